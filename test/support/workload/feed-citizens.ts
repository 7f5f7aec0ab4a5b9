import { NEEDS } from '../../../src/core/form/need-question.ts'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { MONTHLY } from '../../../src/measures/rencana/office-rates.ts'
import { askForHelp } from '../citizen/pertolongan.ts'
import type { Family } from './register.ts'
import { countIn, drawFamily, idOf, OPERATOR, recognise, type World } from './world.ts'

/** In one applying family of so many, somebody needs an accommodation. */
const ONE_NEED_IN = 6
/** An assumption: of so many senders whom the program answers, one goes on to need an officer. */
const ONE_OFFICER_IN = 2
/** Thirty working days are never shorter. */
const KEBERATAN_DAYS = 40

export async function feedProposals(world: World, month: number): Promise<void> {
  const { office, applicants, random } = world
  const families = applicants.splice(0, countIn(world, month, MONTHLY.proposals))
  for (const family of families) await propose(world, family)
  await recognise(world, families)
  for (const { members } of families.slice(0, countIn(world, month, MONTHLY.proposals / ONE_NEED_IN)))
    await office.post(OPERATOR, 'individu/recordAkomodasi', {
      individu_id: idOf(world, members[0]),
      akomodasi: [random.pick(NEEDS)],
    })
}

async function propose({ office }: World, { kode_desa, alamat, no_kk, members }: Family): Promise<void> {
  const anggota_keluarga = members.map(({ hubungan_keluarga, ...one }) => ({
    ...one,
    hubungan: Object.entries(HUBUNGAN).find(([, kode]) => kode === hubungan_keluarga)?.[0],
  }))
  await office.post(OPERATOR, 'individu/startKeluarga', {
    kode_desa,
    alamat,
    no_kk,
    anggota_keluarga,
    program_keluarga: ['BPNT'],
  })
}

/** The villages take turns. */
export async function feedVisits(world: World, month: number): Promise<void> {
  const { office, listed } = world
  const villages = [...new Set(listed.map(({ kode_desa }) => kode_desa))]
  await office.post(OPERATOR, 'kunjungan/assignFamilies', {
    kode_desa: villages[month % villages.length],
    pengunjung_id: office.regency.petugas.asep,
    jumlah_kunjungan: countIn(world, month, MONTHLY.visits),
  })
}

/** Corrections, messages and appeals, in equal parts. */
export async function feedRequests(world: World, month: number): Promise<void> {
  const requests = [askCorrection, sendMessage, sendKeberatan]
  for (let at = 0; at < countIn(world, month, MONTHLY.requests); at += 1)
    await requests[(month + at) % requests.length]?.(world)
}

async function askCorrection(world: World): Promise<void> {
  const [head] = drawFamily(world, ({ members }) => !members[0]?.slip).members
  await world.office.post(OPERATOR, 'individu/startPerubahan', {
    individu_id: idOf(world, head),
    kanal: 'loket',
    kolom: 'nama_ibu_kandung',
    benar: 'Rukmini Wulandari',
  })
}

async function sendMessage({ office, random }: World): Promise<void> {
  const digits = random.range(10_000_000, 99_999_999)
  const telepon = `62840${digits}`
  await askForHelp(office.regency, 'Kapan bantuan saya cair?', { telepon, awaits: 'reading' })
  if (digits % ONE_OFFICER_IN === 0)
    await askForHelp(office.regency, 'PETUGAS', { telepon, sebab: 'minta_petugas' })
}

/** Against the newest stop that can still be contested. Without one, the family sends a message. */
async function sendKeberatan(world: World): Promise<void> {
  const { office } = world
  const [stop] = await office.query<{ akar_id: string }>(
    `select p.perkara_id as akar_id from perkara p join individu i using (individu_id, kode_kabkota)
     where p.status in ('dihentikan', 'dikecualikan')
       and not exists (select from perkara k where k.jenis = 'keberatan' and k.individu_id = p.individu_id)
       and not exists (select from kabar b where b.perkara_id = p.perkara_id and b.sampai_pada < $1::date - ${KEBERATAN_DAYS}
         and b.kode in ('kelayakan.dihentikan', 'kelayakan.berhenti'))
     order by p.created_at desc, i.nama_lengkap limit 1`,
    office.today,
  )
  if (!stop) return sendMessage(world)
  await office.post(OPERATOR, `perkara/${office.newId()}/submitKeberatan`, {
    ...stop,
    kanal: 'loket',
    isi: 'Kami masih miskin.',
  })
}

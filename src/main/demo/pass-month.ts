import { sql } from 'kysely'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findReceives } from '../../core/kepesertaan/receives.ts'
import type { IndividuVersi } from '../../core/penduduk/individu.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { dateOf, nextPeriode, periodeOf } from '../../core/periode/wib.ts'
import { getRow, type PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { idOfAct, MonthBroken, Officer } from '../../demo/simulasi/month/client.ts'
import { endorse, printLetter } from '../../demo/simulasi/month/letter.ts'
import { determine, promiseSeed } from '../../demo/simulasi/month/ministry.ts'
import { type OfficerName, OFFICERS, signIn, type Team } from '../../demo/simulasi/month/officers.ts'
import { payAll } from '../../demo/simulasi/month/payments.ts'
import type { Stage } from '../../demo/simulasi/month/stage.ts'
import type { Receipt } from '../../demo/simulasi/month/visitor.ts'
import { dwellingIn, visit } from '../../demo/simulasi/month/visits.ts'
import { HOME_HABITS } from '../../demo/simulasi/other-regencies.ts'
import type { DukcapilProcess } from '../../demo/simulasi/dukcapil/spawn-dukcapil.ts'
import type { Setara } from '../assembly/setara.ts'
import { runJobs, skipTo } from './demo-clock.ts'

/** The running demo. */
interface Scenery {
  /** With the fake civil registry in its settings. */
  setara: Setara
  address: string
  dukcapil: Pick<DukcapilProcess, 'enrol'>
}

/** What the demo's officers do for a visitor's proposal. */
export interface TourHelpers {
  visit(perkara_id: string): Promise<void>
  passMonth(perkara_id: string): Promise<Receipt | null>
}

export function createTourHelpers(scenery: Scenery): TourHelpers {
  return { visit: (id) => visitOwn(scenery, id), passMonth: (id) => passMonth(scenery, id) }
}

const PROGRAM = 'BPNT'
const SISTEM = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '' }
/** The jobs that move a proposal, in its order. */
const JOBS = ['pengesahan.bergeser', 'pengesahan.kirim', 'pemadanan.padankan', 'sampel.undi']

/**
 * Moves the demo's clock to the next month, in which its officers take a visitor's proposal to a payment through the API,
 * as in the months that were played. Returns the visitor's ticket; null, with nothing changed, for a proposal that has
 * ended or is secret. Throws MonthBroken.
 */
async function passMonth(scenery: Scenery, perkara_id: string): Promise<Receipt | null> {
  const { setara, dukcapil } = scenery
  const read = () => runAct(setara, SISTEM, (act) => getRow(act, perkara_id))
  const first = await read()
  const { individu_id } = first
  if (individu_id === null || first.jalur !== 'langsung' || !(first.status in STEPS)) return null
  const fakta = await runAct(setara, SISTEM, (act) => findFakta(act, individu_id))
  const nik = fakta.nik ?? drawNik(fakta)
  await dukcapil.enrol(formatForDukcapil(fakta, nik))
  const stage = await beginNextMonth(scenery, first.kode_kabkota)
  for (let round = 0; ; round++) {
    await runJobs(setara, JOBS)
    const perkara = await read()
    const step = STEPS[perkara.status]
    if (step === null) break
    if (step === undefined || round > MOST_ROUNDS) throw new MonthBroken(`usulan: ${perkara.status}`)
    await step(stage, perkara, nik)
  }
  await decide(setara, stage, individu_id)
  await pay(setara, stage, await read())
  const akses = uuidFrom('tur', individu_id, stage.periode)
  const known = { individu_id, dikenal: 'KTP-nya dilihat di Dinas Sosial.' }
  const { hasil = null } = await stage.team.verifikator.take<Receipt>(akses, 'openAkses', known)
  return hasil
}

/** The field officer records an example visit, if the proposal still waits for one. */
async function visitOwn({ setara, address }: Scenery, perkara_id: string): Promise<void> {
  const [perkara, hari] = await runAct(
    setara,
    SISTEM,
    async (act) => [await getRow(act, perkara_id), dateOf(act.now)] as const,
  )
  if (perkara.status !== 'diajukan' || perkara.jalur !== 'langsung') return
  const officer = new Officer(address, await tokenPetugas(setara, OFFICERS.lapangan.nama, TOKEN_DAYS))
  await visit({ hari, fates: new Map() }, officer, perkara)
}

type Step = (stage: Stage, perkara: PerkaraRow, nik: string) => Promise<unknown>

const MOST_ROUNDS = 15
const wait: Step = async () => {}
const sign: Step = async (stage) => {
  await printLetter(stage, 'usulan')
  await endorse(stage, 'usulan')
}

/** Who acts next, also in a step that the visitor has left out. Null: it is the minister's turn. */
const STEPS: Readonly<Record<string, Step | null>> = {
  diajukan: (stage, perkara) => visit(stage, stage.team.lapangan, perkara),
  perlu_verifikasi_ulang: (stage, perkara) => visit(stage, stage.team.lapangan_lain, perkara),
  terverifikasi_lapangan: ({ team }, { perkara_id, urutan }) =>
    team.verifikator.take(perkara_id, 'verifyUsulan', { ke: 'layak', urutan }),
  layak: sign,
  menunggu_pengesahan: sign,
  disahkan: wait,
  dikirim: wait,
  menunggu_nik: ({ team }, { perkara_id }, nik) => team.dukcapil.take(perkara_id, 'recordNik', { nik }),
  async perlu_perbaikan({ team }, { perkara_id }) {
    await team.verifikator.take(perkara_id, 'acceptMatch')
    await team.pusdatin.take(perkara_id, 'acceptMatch')
  },
  padan: wait,
  qa: ({ team }, { perkara_id, kode_desa }) =>
    team.university.take(perkara_id, 'recordQa', {
      ke: 'lolos',
      bukti: 'Wawancara ulang oleh mahasiswa.',
      kriteria: dwellingIn(kode_desa),
    }),
  lolos: null,
  ditetapkan: null,
}

/** The minister first decides the running month, if its draft still waits. */
async function beginNextMonth({ setara, address }: Scenery, kode_kabkota: string): Promise<Stage> {
  const running = await runAct(setara, SISTEM, async ({ now }) => periodeOf(now))
  const team = await signInAll(setara, address)
  if (await runAct(setara, SISTEM, (act) => hasDraft(act, running))) {
    await team.menteri.act('penetapan', 'determineMonth', running, {})
    await runJobs(setara, [])
  }
  const periode = nextPeriode(running)
  const hari = `${periode}-02`
  await skipTo(setara, `${hari} 09:00`)
  const nobody = { families: [], files: [], residents: [], receipts: [], truth: new Map(), fates: new Map() }
  const stage = { ...nobody, address, kode_kabkota, periode, hari, team, habits: HOME_HABITS }
  await promiseSeed(stage)
  return stage
}

/** Until the end of the next month. */
const TOKEN_DAYS = 62

async function signInAll(setara: Setara, address: string): Promise<Team> {
  const tokens: Partial<Record<string, string>> = {}
  for (const [name, { nama }] of Object.entries(OFFICERS))
    tokens[name] = await tokenPetugas(setara, nama, TOKEN_DAYS)
  return signIn(address, tokens as Record<OfficerName, string>)
}

async function hasDraft({ tx }: Act, periode: string): Promise<boolean> {
  const { rows } = await sql`
    select from usul_tindakan where usul_id = ${idOfAct('determineMonth', periode)} and diambil_pada is null
      and not exists (select from penetapan where periode >= ${periode})`.execute(tx)
  return rows.length > 0
}

/** The family is ranked poorest, and the ministry gives the regency a place for every family. */
async function decide(setara: Setara, stage: Stage, individu_id: string): Promise<void> {
  const { team, kode_kabkota, periode } = stage
  await team.pusdatin.act('desil', 'rankKeluarga', `tur ${periode}`, {
    individu_id,
    desil: 1,
    sumber_desil: 'DTSEN',
  })
  const { rows } = await runAct(setara, SISTEM, ({ tx }) =>
    sql<{ jumlah: number }>`
      select count(*)::int as jumlah from keluarga where kode_kabkota = ${kode_kabkota}`.execute(tx),
  )
  await team.pusdatin.act('kuota', 'recordKuota', `tur ${periode}`, {
    program: PROGRAM,
    kode_kabkota,
    periode,
    jumlah: rows[0]?.jumlah,
    dasar: 'SK Contoh 6/2026 tentang tambahan kuota',
  })
  await determine(stage)
  await runJobs(setara, ['log.susun'])
}

/** The bank pays the month's list, which must have the family. */
async function pay(setara: Setara, stage: Stage, { keluarga_id }: PerkaraRow): Promise<void> {
  const { kode_kabkota } = stage
  const asked = { kode_kabkota, program: PROGRAM, keluargaIds: keluarga_id === null ? [] : [keluarga_id] }
  const places = await runAct(setara, SISTEM, (act) => findReceives(act, asked))
  if (!places.some(({ status }) => status === 'ikut')) throw new MonthBroken(`${PROGRAM}: tanpa tempat`)
  await payAll(stage, PROGRAM)
}

const WOMEN_DAYS = 40

/** District, birth date and a serial number from 9000, as a civil registry makes one. */
function drawNik({ individu_id, kode_desa, tanggal_lahir, jenis_kelamin }: IndividuVersi): string {
  const [tahun = '', bulan = '', hari = ''] = (tanggal_lahir ?? '1970-01-01').split('-')
  const day = String(Number(hari) + (jenis_kelamin === 'P' ? WOMEN_DAYS : 0)).padStart(2, '0')
  const serial = 9000 + (Number.parseInt(individu_id.slice(-6), 16) % 1000)
  return `${kode_desa.slice(0, 6)}${day}${bulan}${tahun.slice(2)}${serial}`
}

function formatForDukcapil(fakta: IndividuVersi, nik: string): Record<string, string> {
  return {
    NIK: nik,
    NAMA_LGKP: fakta.nama_lengkap,
    TGL_LHR: fakta.tanggal_lahir ?? '1970-01-01',
    JENIS_KLMIN: fakta.jenis_kelamin === 'L' ? 'Laki-Laki' : 'Perempuan',
    ...(fakta.nama_ibu_kandung && { NAMA_LGKP_IBU: fakta.nama_ibu_kandung }),
    EKTP_STATUS: 'SUDAH REKAM',
    RESPON: 'Data Ditemukan',
  }
}

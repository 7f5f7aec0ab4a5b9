import { isUrbanVillage } from '../../../core/export/letterhead.ts'
import { readTable } from '../../../core/table/read-table.ts'
import { addPeriode } from '../../../core/periode/periode.ts'
import type { Known } from '../cast.ts'
import { idOfAct, MonthBroken, type Officer } from './client.ts'
import type { Scene } from './month.ts'
import { sendPayments } from './payments.ts'
import { listOverdue } from './routine/overdue.ts'
import type { Saga } from './stage.ts'

// Two programmes that are made by form: the regency's aid for the elderly, by bank, and a village's BLT, in cash.

const ROUNDS = 3
const MONTHS = 12
const FOR_ELDERS = 400_000
const FOR_VILLAGERS = 300_000

interface Own {
  anggaran_id: string
  program: string
  /** The month of the first round. */
  mulai: string
  /** Who prepares, and who confirms. */
  pair: readonly [Officer, Officer]
}

type Play = (saga: Saga, own: Own) => Promise<void>

/** From the first month until today. The hours are those of other scenes: each new hour costs a turn of the clock. */
export function ownAid(first: string, today: string): readonly Scene<Saga>[] {
  const second = addPeriode(first, 1)
  // a programme lies within one year, so one that is made in November or December pays earlier months late
  const mulai = [first, `${first.slice(0, 4)}-${MONTHS - ROUNDS + 1}`].toSorted()[0] ?? first
  const inRegency = (play: Play) => (saga: Saga) =>
    play(saga, ownOf(saga.kode_kabkota, mulai, [saga.team.verifikator, saga.team.kepala]))
  const inVillage = (play: Play) => (saga: Saga) =>
    play(saga, ownOf(villageOf(saga), mulai, [saga.team.operator, saga.team.camat]))
  return [
    [`${first}-05`, '09:00', 'adegan.programDaerah', inRegency(decreeElders)],
    [`${first}-05`, '09:00', 'adegan.bltDesa', inVillage(decreeVillagers)],
    [`${first}-12`, '09:00', '', inRegency(payFirstRound)],
    [`${first}-12`, '09:00', '', inVillage((saga, own) => handOver(saga, own, 1))],
    [`${first}-16`, '09:00', '', inRegency(carryFailure)],
    [`${second}-28`, '16:00', '', inRegency((_, own) => openRound(own, 2, own.pair))],
    [`${second}-28`, '16:00', '', inRegency(paySecondRound)],
    [`${second}-28`, '16:00', '', inVillage((saga, own) => handOver(saga, own, 2))],
    [today, '00:10', 'adegan.penerimaDiganti', inRegency(replaceDead)],
    [today, '00:10', '', inVillage(openLastRound)],
    ...(today.slice(0, 4) > first.slice(0, 4) ? [[today, '00:10', '', beginYear] as const] : []),
  ]
}

/** In January and February those programmes are last year's. Each is decreed again, and pays its first round. */
async function beginYear(saga: Saga): Promise<void> {
  const { team, periode } = saga
  const regency = ownOf(saga.kode_kabkota, periode, [team.verifikator, team.kepala])
  await decreeElders(
    saga,
    regency,
    saga.cast.elders.filter((one) => one !== rolesOf(saga).dead),
  )
  await transfer(saga, regency, 1, new Map())
  const village = ownOf(villageOf(saga), periode, [team.operator, team.camat])
  await decreeVillagers(saga, village)
  await handOver(saga, village, 1)
}

function ownOf(owner: string, mulai: string, pair: Own['pair']): Own {
  const program = `D${owner}_${mulai.slice(0, 4)}_1`
  return { anggaran_id: idOfAct('createAnggaran', program), program, mulai, pair }
}

function villageOf({ cast }: Saga): string {
  return cast.villagers[0]?.kode_desa ?? ''
}

/** Each of the officers sends the same act about the programme. `step` tells acts of one kind apart. */
async function take(
  officers: readonly Officer[],
  { anggaran_id, program }: Own,
  [tindakan, step = '']: readonly [string, (string | number)?],
  input: object,
): Promise<void> {
  for (const officer of officers)
    await officer.act('anggaran', tindakan, `${program} ${step}`, { anggaran_id, ...input })
}

async function create(
  { program, mulai, pair }: Own,
  places: number,
  nilai: number,
  terms: object,
): Promise<void> {
  await pair[0].act('anggaran', 'createAnggaran', program, {
    tahun_anggaran: Number(mulai.slice(0, 4)),
    bulan_pertama: Number(mulai.slice(5)),
    bulan_tahap: 1,
    jumlah_tahap: ROUNDS,
    nilai_tahap: nilai,
    pagu_program: places * nilai * ROUNDS,
    ...terms,
  })
}

/** The draft is frozen, signed on paper, and recorded by two officers. */
async function decree({ hari }: Saga, own: Own, nomor_sk: string, paper: object = {}): Promise<void> {
  const { anggaran_id, program, pair } = own
  const name = `${program} ${nomor_sk}`
  const { draf_id } = await pair[0].act<{ draf_id: string }>('anggaran', 'freezeKeputusan', name, {
    anggaran_id,
  })
  await take(pair, own, ['recordKeputusan', nomor_sk], { draf_id, nomor_sk, tanggal_sk: hari, ...paper })
}

function openRound(own: Own, nomor_tahap: number, officers: readonly Officer[]): Promise<void> {
  return take(officers, own, ['openTahap', nomor_tahap], { nomor_tahap })
}

async function closeFirstRound({ program, mulai, pair }: Own): Promise<void> {
  await pair[0].act('pembayaran', 'closeTahap', program, { program, periode: mulai })
}

/** The numbers are nobody's. */
function accountOf({ nik }: Known, nama_bank = 'BJB'): { nama_bank: string; nomor_rekening: string } {
  return { nama_bank, nomor_rekening: `00${nik.slice(-10)}` }
}

/** To whom something happens. The last of the elders waits for a place. */
function rolesOf({ cast: { elders } }: Saga) {
  const [returned, dead, short, ...others] = elders
  const successor = others.at(-1)
  if (!returned || !dead || !short || !successor) throw new MonthBroken('too few old people')
  return {
    returned,
    dead,
    short,
    successor,
    absent: others.slice(0, -1).slice(0, 2),
    named: elders.slice(0, -1),
  }
}

async function decreeElders(
  saga: Saga,
  own: Own,
  named: readonly Known[] = rolesOf(saga).named,
): Promise<void> {
  await create(own, named.length, FOR_ELDERS, {
    nama_program: 'Bantuan Lansia',
    untuk_siapa: 'individu',
    disalurkan: 'bank',
    sumber_dana: 'APBD',
  })
  const rows = named.map((one) => [one.nik, ...Object.values(accountOf(one))].join())
  await take([own.pair[0]], own, ['uploadPenerima'], { tabel: ['NIK,Bank,No Rekening', ...rows].join('\n') })
  await decree(saga, own, 'SK Contoh 460/1')
  await openRound(own, 1, own.pair)
}

type Said = Partial<Record<'keadaan' | 'jumlah', string>>

/** The bank gets the round's file, and reports each transfer as paid, unless `said` has something else for its NIK. */
async function transfer(saga: Saga, own: Own, round: number, said: ReadonlyMap<string, Said>): Promise<void> {
  const { program, mulai, pair } = own
  const file = await pair[0].download(
    `/petugas/program/${program}/tahap/${addPeriode(mulai, round - 1)}/bank.csv`,
  )
  const columns = ['nik', 'periode', 'jumlah'] as const
  const { rows } = await readTable(file, { field: 'bank', columns, missing: 'galat.required', check() {} })
  const report = rows
    .filter(({ jumlah }) => jumlah !== '')
    .map((row) => {
      const { keadaan = 'dibayar', jumlah = row.jumlah } = said.get(row.nik) ?? {}
      return [row.nik, program, row.periode, keadaan, saga.hari, jumlah, 'bank', '', '1']
    })
  await sendPayments(saga, report, program)
}

function payFirstRound(saga: Saga, own: Own): Promise<void> {
  return transfer(saga, own, 1, new Map([[rolesOf(saga).returned.nik, { keadaan: 'dikembalikan' }]]))
}

/** An account was closed. An amendment names the new one, and the transfer goes out again with the next round. */
async function carryFailure(saga: Saga, own: Own): Promise<void> {
  const { program, mulai, pair } = own
  const { returned } = rolesOf(saga)
  const place = { tercantum_id: returned.individu_id, mulai_tahap: 1 }
  await take([pair[0]], own, ['changePenerima', 'rekening'], { ...place, ...accountOf(returned, 'BRI') })
  await decree(saga, own, 'SK Contoh 460/2')
  for (const officer of pair)
    await officer.act('pembayaran', 'resolveTemuan', program, {
      program,
      periode: mulai,
      jenis_temuan: 'gagal',
      jawaban_temuan: 'dibawa',
      keterangan_temuan: 'Rekeningnya sudah ditutup. Dibayar bersama tahap 2, ke rekening baru.',
    })
  await closeFirstRound(own)
}

/** Its findings are left for the visitors of the demo. */
function paySecondRound(saga: Saga, own: Own): Promise<void> {
  const { short, absent } = rolesOf(saga)
  const said = new Map<string, Said>([[short.nik, { jumlah: String(FOR_ELDERS / 10) }]])
  for (const { nik } of absent) said.set(nik, { keadaan: 'tidak_transaksi', jumlah: '' })
  return transfer(saga, own, 2, said)
}

/** A recipient has died, and an amendment names a successor. The last round waits for the visitor, as the head. */
async function replaceDead(saga: Saga, own: Own): Promise<void> {
  const { team, hari } = saga
  const { dead, successor } = rolesOf(saga)
  const { individu_id } = dead
  for (const [officer, sumber, bukti] of [
    [team.operator, 'keluarga', 'Surat kematian dari desa.'],
    [team.lapangan, 'kunjungan', 'Melayat, dan bertemu ketua RT.'],
  ] as const) {
    const said = { individu_id, arah: 'meninggal', tanggal_meninggal: hari, sumber, bukti }
    await officer.act('individu', 'tellKematian', `${individu_id} ${sumber}`, said)
  }
  await take([own.pair[0]], own, ['changePenerima', 'pengganti'], {
    tercantum_id: individu_id,
    calon_id: successor.individu_id,
    mulai_tahap: ROUNDS,
    ...accountOf(successor),
  })
  await decree(saga, own, 'SK Contoh 460/3')
  await openRound(own, ROUNDS, [own.pair[0]])
}

/** The village's meeting has chosen the families. A kelurahan has no Dana Desa, and its head makes no regulations. */
async function decreeVillagers(saga: Saga, own: Own): Promise<void> {
  const { villagers } = saga.cast
  const isUrban = isUrbanVillage(villageOf(saga))
  await create(own, villagers.length, FOR_VILLAGERS, {
    nama_program: isUrban ? 'BLT Kelurahan' : 'BLT Dana Desa',
    untuk_siapa: 'keluarga',
    disalurkan: 'tunai',
    sumber_dana: isUrban ? 'APBD' : 'Dana Desa',
    desa_pemilik: villageOf(saga),
  })
  const calon_dipilih = villagers.map(({ individu_id }) => individu_id)
  await take([own.pair[0]], own, ['addPenerima'], { calon_dipilih })
  await decree(saga, own, `${isUrban ? 'SK Lurah' : 'Perkades'} Contoh 141/1`, { tanggal_musdes: saga.hari })
}

/** The visitor opens it while that is in time, and hands it over in any case. */
async function openLastRound(saga: Saga, own: Own): Promise<void> {
  const [operator] = own.pair
  if ((await listOverdue(saga, operator, 'buka_tahap_desa')).length > 0)
    await take([operator], own, ['openTahapDesa', ROUNDS], { nomor_tahap: ROUNDS })
}

/** The operator opens a round, prints its sheet and ticks off the cash. After the first round one family does not come. */
async function handOver({ cast, hari }: Saga, own: Own, nomor_tahap: number): Promise<void> {
  const [operator] = own.pair
  const periode = addPeriode(own.mulai, nomor_tahap - 1)
  await take([operator], own, ['openTahapDesa', nomor_tahap], { nomor_tahap })
  await operator.download(`/petugas/program/${own.program}/tahap/${periode}/tanda-terima.pdf`)
  const penerima_tunai = cast.villagers.map(({ individu_id }, at) => ({
    tercantum_id: individu_id,
    hasil_tunai: nomor_tahap > 1 && at === 0 ? 'tidak_diambil' : 'diserahkan',
  }))
  await take([operator], own, ['recordTunai', nomor_tahap], { periode, tanggal_serah: hari, penerima_tunai })
}

import type { Ukuran } from '../survei/published-store.ts'
import { akomodasiRows } from './rows/akomodasi-rows.ts'
import {
  deductionRows,
  interviewRows,
  KABAR_KINDS,
  kabarRows,
  keberatanRows,
  musyawarahRows,
  penilaianRows,
  rujukanRows,
  usulanRows,
} from './rows/case-rows.ts'
import { CAKUPAN_LINES, cakupanRows } from './rows/cakupan-rows.ts'
import { corongRows } from './rows/corong-rows.ts'
import type { Rows } from './rows/month.ts'
import { amountRows, timeRows } from './rows/payment-rows.ts'
import { peopleRows } from './rows/people-rows.ts'
import { kuotaRows, placeRows, removalRows } from './rows/place-rows.ts'

export { KELOMPOK } from './rows/kelompok-rows.ts'
export { monthsOf, triwulanOf } from './triwulan.ts'

/**
 * The definitions by which months are counted now; each is stored with its number. By the first, "paid in full" meant at least a
 * place's worth, and only a report gave a due date. The first two rounded counts down to tens. The fourth added needs. The files
 * of the third and fourth give the middle of a narrow bound as its percentage.
 */
export const DEFINISI = 5
export const LAST_IN_TENS = 2
export const LAST_WITH_MIDDLE = 4

/** The five T: aid is right in its target, amount, time, quality and administration. */
export type Tepat = 'sasaran' | 'jumlah' | 'waktu' | 'kualitas' | 'administrasi'
export type Bidang = Tepat | 'pembaruan' | 'kelompok'

/** How its counts are related, and were rounded down to tens (bound.ts). */
export type Aturan = 'survei' | 'bagian' | 'terpisah' | 'per_penerima' | 'selisih' | 'tahap'

/** What is counted: the rows for which `dari` holds, and of them those for which `bagian` does. Both are SQL about the rows' columns. */
export interface Query {
  rows: Rows
  dari?: string
  bagian: string
  /** Boolean columns of the rows. Each gives a line of that name beside everybody's. */
  kelompok?: readonly string[]
  /** The figure is unknown while this holds for fewer than ten. */
  diketahui?: string
  /** The rows keep no history, so only the month that has just ended is counted. */
  isCurrent?: true
  /** Its lists are stored when the month is counted (keep-lists.ts). Their rows name no case. */
  isKept?: true
  /** The rows that an officer wants to see first: those that went wrong, unless they are secret. */
  listed: 'bagian' | 'sisa' | null
}

/** One figure. Its name, meaning and method stand in the words files under its `kode`. */
export interface Indikator<Kode extends string = KodeIndikator> {
  /** A figure that only explains an indicator has that one's number. */
  nomor: number
  kode: Kode
  bidang: Bidang
  kala: 'bulan' | 'triwulan' | 'survei'
  /** Which way is better; null: neither. */
  baik: 'tinggi' | 'rendah' | null
  perProgram: boolean
  aturan: Aturan
  /** The first definitions that have it. The files of earlier months don't name it. */
  sejak?: number
  /** By the second definitions its totals were rounded once, as the files of those months say. */
  isAddedExactly?: true
  /** The definitions that last changed what it counts. Months before and after are not compared. */
  redefinedBy?: number
  /** The figure that splits it into kinds whose mix moves it. */
  kinds?: Kode
  /** Its whole is the register's people, so it also moves when people are added or removed. */
  isStock?: true
  /** One of the two. */
  query?: Query
  ukuran?: Ukuran
}

const SURVEY = {
  bidang: 'sasaran',
  kala: 'survei',
  baik: 'rendah',
  perProgram: true,
  aturan: 'survei',
} as const
const PLAIN = { kala: 'bulan', perProgram: false, aturan: 'bagian' } as const
const BY_PROGRAM = { ...PLAIN, perProgram: true } as const
const EXACTLY = { isAddedExactly: true } as const
const STAGE = {
  nomor: 20,
  bidang: 'kelompok',
  kala: 'triwulan',
  baik: 'tinggi',
  perProgram: false,
  aturan: 'tahap',
} as const
const ANSWER = { ...BY_PROGRAM, nomor: 12, bidang: 'kualitas', baik: 'tinggi' } as const

const STOCK = { ...PLAIN, baik: 'tinggi', isStock: true } as const
const COVERAGE = { ...STOCK, nomor: 22, bidang: 'kelompok', sejak: 3 } as const
const NEED = { ...PLAIN, nomor: 23, bidang: 'kelompok', baik: 'rendah', sejak: 4 } as const

/** Its people are in the officers' lists, which guard each group (exact-cakupan.ts). */
function covered(dari: string): Query {
  return {
    rows: cakupanRows,
    dari,
    bagian: 'is_menerima',
    kelompok: CAKUPAN_LINES,
    isCurrent: true,
    listed: null,
  }
}

const [ASKED, NOT_ASKED] = ['akomodasi is not null', 'akomodasi is null']

/** A month from before needs were recorded would say that nobody had one. Nobody is listed by a need. */
function waited(dari: string, bagian: string): Query {
  return { rows: akomodasiRows, dari, bagian, isCurrent: true, listed: null }
}

function answered(column: string): Query {
  return { rows: penilaianRows, dari: `${column} is not null`, bagian: column, listed: 'sisa' }
}

function reached(tahap: number): Query {
  return { rows: corongRows, bagian: `tahap >= ${tahap}`, listed: 'sisa' }
}

// biome-ignore format: one indicator, two lines
const DECLARED = [
  { ...SURVEY, nomor: 1, kode: 'eksklusi', ukuran: 'eksklusi' },
  { ...SURVEY, nomor: 2, kode: 'inklusi', ukuran: 'inklusi' },
  { ...SURVEY, nomor: 3, kode: 'di_luar_daftar', ukuran: 'luar_register' },
  { ...BY_PROGRAM, nomor: 4, kode: 'di_luar_kuota', bidang: 'sasaran', baik: 'rendah', aturan: 'terpisah',
    query: { rows: kuotaRows, bagian: 'is_menunggu', listed: 'bagian' } },
  { ...BY_PROGRAM, nomor: 5, kode: 'ditinjau', bidang: 'sasaran', baik: null,
    query: { rows: placeRows, bagian: 'is_ditinjau', listed: 'bagian' } },
  { ...BY_PROGRAM, nomor: 6, kode: 'dilaporkan', bidang: 'jumlah', baik: 'tinggi',
    query: { rows: placeRows, dari: 'is_disalurkan', bagian: 'is_dilaporkan', isKept: true, listed: 'sisa' } },
  { ...BY_PROGRAM, ...EXACTLY, nomor: 7, kode: 'dibayar_penuh', bidang: 'jumlah', baik: 'tinggi', redefinedBy: 2,
    query: { rows: amountRows, bagian: 'is_penuh', isKept: true, listed: 'sisa' } },
  { ...PLAIN, nomor: 8, kode: 'potongan', bidang: 'jumlah', baik: 'rendah', aturan: 'per_penerima',
    query: { rows: deductionRows, bagian: 'true', listed: null } },
  { ...BY_PROGRAM, ...EXACTLY, nomor: 9, kode: 'dibayar_tepat', bidang: 'waktu', baik: 'tinggi', redefinedBy: 2,
    query: { rows: timeRows, bagian: 'is_tepat', isKept: true, listed: 'sisa' } },
  { ...PLAIN, ...EXACTLY, nomor: 10, kode: 'tanpa_putusan', bidang: 'waktu', baik: 'rendah',
    query: { rows: usulanRows, bagian: 'not is_selesai', listed: 'bagian' } },
  { ...PLAIN, ...EXACTLY, nomor: 11, kode: 'nik_terbit', bidang: 'waktu', baik: 'tinggi',
    query: { rows: rujukanRows, bagian: 'is_selesai', listed: 'sisa' } },
  { ...ANSWER, ...EXACTLY, kode: 'berguna', query: answered('berguna') },
  { ...STOCK, nomor: 13, kode: 'padan', bidang: 'kualitas',
    query: { rows: peopleRows, bagian: `status_padan = 'padan'`, diketahui: `status_padan <> 'belum_dicek'`, isCurrent: true, listed: 'sisa' } },
  { ...PLAIN, ...EXACTLY, nomor: 14, kode: 'wawancara_sama', bidang: 'kualitas', baik: 'tinggi',
    query: { rows: interviewRows, bagian: 'is_sama', listed: 'sisa' } },
  { ...PLAIN, ...EXACTLY, nomor: 15, kode: 'diberitahu', bidang: 'administrasi', baik: 'tinggi', kinds: 'diberitahu_jenis',
    query: { rows: kabarRows, bagian: 'is_sampai', listed: 'sisa' } },
  { ...PLAIN, ...EXACTLY, nomor: 16, kode: 'dikabulkan', bidang: 'administrasi', baik: null,
    query: { rows: keberatanRows, bagian: 'is_dikabulkan', listed: 'bagian' } },
  { ...PLAIN, ...EXACTLY, nomor: 17, kode: 'musyawarah_inklusif', bidang: 'administrasi', baik: 'tinggi',
    query: { rows: musyawarahRows, bagian: 'kuorum_inklusi', listed: 'sisa' } },
  { ...STOCK, nomor: 18, kode: 'diperbarui', bidang: 'pembaruan',
    query: { rows: peopleRows, dari: 'is_awal', bagian: 'is_diperbarui', listed: 'bagian' } },
  { ...STOCK, nomor: 19, kode: 'mutakhir', bidang: 'pembaruan',
    query: { rows: peopleRows, bagian: 'is_mutakhir', listed: 'sisa' } },
  { ...STAGE, kode: 'corong', query: reached(4) },
  { ...BY_PROGRAM, nomor: 21, kode: 'dikeluarkan', bidang: 'kelompok', baik: null, aturan: 'selisih',
    query: { rows: removalRows, bagian: 'is_keluar', listed: 'bagian' } },
  { ...COVERAGE, kode: 'cakupan', query: covered('is_miskin') },
  { ...NEED, kode: 'akomodasi', baik: 'tinggi', query: waited(ASKED, `akomodasi = 'terpenuhi'`) },
] as const satisfies readonly Indikator<string>[]

const BESIDE = [
  { ...ANSWER, kode: 'kartu_sampai', query: answered('sampai') },
  { ...ANSWER, kode: 'kartu_utuh', query: answered('utuh') },
  { ...ANSWER, kode: 'kartu_tepat', query: answered('tepat_waktu') },
  { ...STAGE, kode: 'corong_diverifikasi', query: reached(1) },
  { ...STAGE, kode: 'corong_terdaftar', query: reached(2) },
  { ...STAGE, kode: 'corong_menerima', query: reached(3) },
  { ...COVERAGE, kode: 'cakupan_tanpa_desil', baik: null, query: covered('not is_miskin') },
  {
    ...PLAIN,
    nomor: 15,
    kode: 'diberitahu_jenis',
    bidang: 'administrasi',
    baik: null,
    sejak: 3,
    query: { rows: kabarRows, bagian: 'is_sampai', kelompok: KABAR_KINDS, listed: 'sisa' },
  },
  { ...NEED, kode: 'akomodasi_diminta', baik: null, query: waited('true', ASKED) },
  { ...NEED, kode: 'akomodasi_belum', query: waited(ASKED, `akomodasi = 'belum'`) },
  { ...NEED, kode: 'akomodasi_tak_tercatat', query: waited(ASKED, `akomodasi = 'tak_tercatat'`) },
  { ...NEED, kode: 'akomodasi_menunggu', query: waited(ASKED, `akomodasi = 'menunggu'`) },
  { ...NEED, kode: 'akomodasi_10_hari', query: waited(ASKED, 'hari > 10') },
  { ...NEED, kode: 'akomodasi_30_hari', query: waited(ASKED, 'hari > 30') },
  { ...NEED, kode: 'tanpa_akomodasi_10_hari', query: waited(NOT_ASKED, 'hari > 10') },
  { ...NEED, kode: 'tanpa_akomodasi_30_hari', query: waited(NOT_ASKED, 'hari > 30') },
] as const satisfies readonly Indikator<string>[]

/** Indicator 1 seen from the other side, so that higher is better. Files have only the indicator itself. */
export const REACHED = { ...SURVEY, nomor: 1, kode: 'terjangkau', baik: 'tinggi' } as const

export type KodeIndikator = (typeof DECLARED | typeof BESIDE)[number]['kode'] | typeof REACHED.kode

/** The 23, in their order. */
export const INDIKATOR: readonly Indikator[] = DECLARED

/** The 23, and the figures that explain them. */
export const FIGURES: readonly Indikator[] = [...DECLARED, ...BESIDE]

export function findIndikator(kode: string): Indikator | undefined {
  return kode === REACHED.kode ? REACHED : FIGURES.find((one) => one.kode === kode)
}

/** What each T is. Higher is better in all five, and nothing stands in for one that is unknown. There is no combined score. */
export const LIMA_T: Readonly<Record<Tepat, KodeIndikator>> = {
  sasaran: 'terjangkau',
  jumlah: 'dibayar_penuh',
  waktu: 'dibayar_tepat',
  kualitas: 'berguna',
  administrasi: 'diberitahu',
}

/** The citizens' scorecard: did the aid arrive, in full, on time, and could it be used? */
export const KARTU = ['kartu_sampai', 'kartu_utuh', 'kartu_tepat', 'berguna'] as const

/** The ways by which people were proposed. They are open to everybody, and never shown as groups. */
export const KANAL = [
  'kanal.web',
  'kanal.kertas',
  'kanal.sms',
  'kanal.loket',
  'kanal.suara',
  'kanal.impor',
  'kanal.pendamping',
  'kanal.sistem',
] as const
export const JALUR = ['jalur.desa', 'jalur.langsung', 'jalur.khusus', 'jalur.kemensos'] as const

export const TAHAP = ['diusulkan', 'diverifikasi', 'terdaftar', 'menerima', 'dibayar'] as const
export type Tahap = (typeof TAHAP)[number]

/** The figure of each stage after the first. */
export const STAGE_CODES = ['corong_diverifikasi', 'corong_terdaftar', 'corong_menerima', 'corong'] as const

/** Which figure is meant. `periode`: a month or a quarter; '' stands for the nation, all programmes, everybody. */
export interface Key {
  kode: KodeIndikator
  periode: string
  kode_wilayah: string
  program: string
  kelompok: string
}

/** Who may open `casesPath`. Above a regency it lists regencies, and a province sees no person in them. */
export const CASE_READERS: readonly string[] = ['kepala_opd', 'provinsi', 'pusdatin', 'menteri']

/** The officers' page of the cases behind a figure. Null for a survey, whose answers no officer sees. */
export function casesPath({ kode, periode, kode_wilayah, program, kelompok }: Key): string | null {
  if (!findIndikator(kode)?.query) return null
  const asked = Object.entries({ periode, wilayah: kode_wilayah, program, kelompok }).filter(
    ([, text]) => text !== '',
  )
  return `/petugas/indikator/${kode}?${new URLSearchParams(asked).toString()}`
}

import type { StoredReport } from '../laporan/stored-reports.ts'
import type { Complaint } from './complaints.ts'
import type { Recorder } from './recorders.ts'
import type { WriteOff } from '../write-off/find-write-offs.ts'

/** In rupiah, for a line or a sum of lines: owed + excess = paid + outstanding + cancelled. */
export interface Amounts {
  owed: number
  /** Reported as paid, less what came back. It includes the excess. */
  paid: number
  excess: number
  /** Not reported as paid. That alone never makes it payable again. */
  outstanding: number
  /** Owed by the regency to which the holder has moved, or written off. */
  cancelled: number
  /** What was reported as sent back. It stands outside the equation, because `paid` is net of it. */
  returned: number
}

export type LineState =
  | 'dibayar'
  | 'sebagian'
  | 'belum' // no report says what became of it
  | 'tidak_diambil'
  | 'gagal'
  | 'dikembalikan'
  | 'ditahan' // it waits for a payee, for a list of arrears, or for the answer to a finding of `HELD`
  | 'gugur'
  | 'tanpa_hak' // only a report names it

/** One place in one period of its programme, or payments for which there is no place. */
export interface Line extends Amounts {
  /** The period's first month. */
  periode: string
  /** The family or person; of a row that counts for nobody, that row. */
  holder_id: string
  keluarga_id: string | null
  /** The payee, where a list or a report names one. */
  individu_id: string | null
  /** Where a list pays it. */
  kode_desa: string | null
  /** `tercatat`: no round has the place, so it is only expected. `lepas`: a row of `pembayaran_lepas`. */
  source: 'ledger' | 'tercatat' | 'laporan' | 'lepas'
  /** Nobody here knows the amount. `owed` is then what was paid, up to the most that the rule gives. */
  isUnknown: boolean
  /** Set by `selectVisible`: the amounts count in sums, and must not stand beside the name. */
  hidesAmounts?: true
  /** By `decideSusulan`, or because the family has died out. A local programme's officers answer its finding instead. */
  writeOff?: WriteOff | undefined
  state: LineState
  /** The part of `outstanding` that no payer has. Null: of an unknown amount. */
  unsent: number | null
  /** Its state is `belum` because no list has carried it, so no payer could report it. */
  isUnordered: boolean
  /** Somebody has to hand it over by then. */
  handover: { owner: Sender; due: Date } | null
  /** Of a local programme: its finding is answered and it is still unpaid. Somebody has to pay it or write it off by then. */
  carried?: { owner: Owner; due: Date } | undefined
  /** As the column `segel`: 1 is hidden from the village's offices, 2 from every outside role. */
  segel: number
  /** Oldest first, each with its rupiah in this period. */
  reports: readonly PeriodReport[]
  findings: Finding[]
  /** Of unplanned aid, oldest first. */
  handOuts?: readonly HandOut[] | undefined
}

/** One grant's share of a month's unplanned aid. */
export interface HandOut extends Pick<Amounts, 'owed' | 'paid' | 'cancelled'> {
  nama_id: string
  granted: Date
  reports: readonly PeriodReport[]
  /** The line's finding of `SHORTFALLS` is about it. */
  isShort: boolean
}

export interface PeriodReport {
  of: StoredReport
  jumlah: number | null
}

/** Money went where it should not, or a report needs a second look. */
export const ABOUT_PAYMENT = [
  'tanpa_hak',
  'tanpa_perintah',
  'rekening_lain',
  'meninggal',
  'dicatat_meninggal',
  'dua_kali',
  'lebih',
  'nama_lain',
  'pengambil_lain',
  'keterangan',
  'diralat',
  'disetor',
  'sebelum_dibuka',
] as const
/** One finding of the round, which stands on each line that it concerns: they share its id, count and answer. */
export const ABOUT_ROUND = ['sebelum_dibuka'] as const
/** A reported payment settles nothing until two officers have answered these. */
export const HELD = ['tanpa_perintah', 'rekening_lain'] as const
/** Money has not arrived. At most one of these is open on a line. */
export const SHORTFALLS = ['kurang', 'tanpa_kabar', 'kartu', 'tidak_dipakai', 'gagal', 'ditahan'] as const
/** Only the payer can settle these, so it is asked once about a period. */
export const ASKED_OF_PAYER = ['tanpa_kabar', 'kartu'] as const
/** What a recipient says. Of the office only its owner may know who. */
export const COMPLAINTS = ['dipotong', 'tidak_sampai'] as const
/** No page offers one answer for all of these. */
export const ANSWERED_ALONE = ['meninggal', 'dicatat_meninggal', 'ditahan', ...COMPLAINTS] as const
export const FINDING_KINDS = [...ABOUT_PAYMENT, ...SHORTFALLS, ...COMPLAINTS] as const
export type FindingKind = (typeof FINDING_KINDS)[number]

/** `susulan`: the head decides it with `decideSusulan`, which has its own work. */
export type Owner = 'verifikator' | 'kepala_opd' | 'operator_desa' | 'susulan'

/** Who sees to it that a list is handed over. */
export type Sender = Extract<Owner, 'kepala_opd' | 'operator_desa'>

/** Of a finding that doubts whether a payment was made. */
export interface Dispute {
  /** The reports that an answer is about. */
  payments: readonly StoredReport[]
  /** Two officers have found that it was not, and it is paid again. That is final. */
  isDenied: boolean
  complaints?: readonly Complaint[]
  /** Who must not look into a complaint. */
  recorder?: Recorder | undefined
}

export interface Finding extends Partial<Dispute> {
  /** The same for all periods that one report spans. */
  temuan_id: string
  jenis: FindingKind
  /** Rupiah at stake, if known. */
  jumlah: number | null
  /** When its newest evidence was stored. */
  sejak: Date
  /** The months of that evidence. */
  span: Pick<Resolution, 'periode' | 'jumlah_bulan'>
  owner: Owner
  /** Null: it is older than the ledger, and raises no work. */
  due: Date | null
  putusan: Resolution | null
  /** Of a finding about a death: who has died. The line's payee may be her heir. */
  deceased_id?: string | null
}

/** A row of `pembayaran_putusan`. */
export interface Resolution {
  temuan_id: string | null
  periode: string
  jumlah_bulan: number
  jenis: FindingKind | null
  /** In order; carried forward, so that it stays in the account; written off; opened again; the period is closed. */
  hasil: 'sesuai' | 'dibawa' | 'gugur' | 'dibuka' | 'ditutup'
  keterangan: string | null
  /** Of an answer for all of a kind: the findings that there were. */
  meliputi: ReadonlySet<string> | null
  /** Only of a round that has closed by itself: whether for the case team, or for the roles outside it. */
  lengkap: boolean | null
  petugas_pertama: string | null
  petugas_id: string | null
  sampai: Date
  waktu: Date
  /** Of a copy that carries a denied payment forward: the kind of finding that was answered. */
  deniedAs?: FindingKind | null
}

/** It only carries forward a payment whose own finding every reader of the line sees, so it is not listed or counted again. */
export function isRepeat({ putusan }: Pick<Finding, 'putusan'>): boolean {
  return isAmong(HELD, putusan?.deniedAs ?? null)
}

/** A complaint opens a closed period again, until it is answered and what it has won is paid. */
export function reopensPeriod({ findings, outstanding }: Pick<Line, 'findings' | 'outstanding'>): boolean {
  return findings.some(
    ({ jenis, putusan, isDenied }) => jenis === 'tidak_sampai' && (!putusan || (isDenied && outstanding > 0)),
  )
}

/** It is reported as paid without an order or to another account, and nothing is sent for it until two officers have answered. */
export function awaitsAnswer({ findings }: Pick<Line, 'findings'>): boolean {
  return findings.some(({ jenis, putusan }) => isAmong(HELD, jenis) && !putusan)
}

export function isAmong(kinds: readonly FindingKind[], jenis: FindingKind | null): boolean {
  return kinds.some((one) => one === jenis)
}

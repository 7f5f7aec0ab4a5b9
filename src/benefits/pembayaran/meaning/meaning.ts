// What a report says about the money. It is decided once, when the report is stored, and no money code reads a sender's words.
import { type RawBuilder, sql } from 'kysely'
import { CODES, type KodeKeadaan } from '../keadaan.ts'

export type ReportMeaning =
  | 'dibayar'
  | 'diproses' // on its way
  | 'gagal' // a transfer failed, so it can be sent again
  | 'dikembalikan' // the same, but several such sums add up
  | 'tertahan' // not paid, but the payer may still pay it
  | 'tidak_diambil'
  | 'kartu' // not collected, because the card has not reached its holder
  | 'dikeluarkan'
  | 'tanpa_jumlah' // called paid, which counts only with an amount
  | 'disebut_dibayar' // called successful without an order, or stored before its word meant "paid"
  | 'tak_dikenal'

/** Only a code says "paid". */
export type WordedMeaning = Exclude<ReportMeaning, 'dibayar'>

export interface ReportStatus {
  keadaan: KodeKeadaan
  /** Of `lain`. Null there: the job has not reached it, or it stands for a payment that does not count. */
  arti: WordedMeaning | null
}

const OF_CODE: Readonly<Record<KodeKeadaan, ReportMeaning>> = {
  calon_penerima: 'diproses',
  terdaftar: 'diproses',
  proses_burekol: 'diproses',
  proses_spm: 'diproses',
  sukses_spm: 'diproses',
  omspan: 'diproses',
  gagal_omspan: 'gagal',
  si: 'diproses',
  beda_data: 'tertahan',
  exclude: 'dikeluarkan',
  exclude_pekerjaan: 'dikeluarkan',
  exclude_meninggal: 'dikeluarkan',
  exclude_tidak_layak_daerah: 'dikeluarkan',
  tidak_layak_gis: 'dikeluarkan',
  overlap_sdm_kesos: 'dikeluarkan',
  dibayar: 'dibayar',
  tidak_transaksi: 'tidak_diambil',
  dikembalikan: 'dikembalikan',
  lain: 'tak_dikenal',
}

export const FAILED_MEANINGS: readonly ReportMeaning[] = ['gagal', 'dikembalikan']

export function meaningOfReport({ keadaan, arti }: ReportStatus): ReportMeaning {
  return arti ?? OF_CODE[keadaan]
}

function means(report: ReportStatus | undefined, ...meanings: ReportMeaning[]): boolean {
  return report !== undefined && meanings.includes(meaningOfReport(report))
}

/** The money did not reach the payee, and is not on its way. */
export function meansFailed(report: ReportStatus | undefined): boolean {
  return means(report, ...FAILED_MEANINGS)
}

/** The money lies untouched in her account, or its card at the bank. */
export function meansUncollected(report: ReportStatus | undefined): boolean {
  return means(report, 'tidak_diambil', 'kartu')
}

/** It failed, came back, or was stopped before any transfer. */
export function meansUndelivered(report: ReportStatus | undefined): boolean {
  return means(report, ...FAILED_MEANINGS, 'tertahan', 'dikeluarkan')
}

/** It counts as no payment, but may well be one. */
export function meansCalledPaid(report: ReportStatus | undefined): boolean {
  return means(report, 'tanpa_jumlah', 'disebut_dibayar')
}

/** Nothing can be said of the money. */
export function meansUnknown(report: ReportStatus | undefined): boolean {
  return means(report, 'tak_dikenal') || meansCalledPaid(report)
}

/** The ministry has taken her off its list. */
export function meansExcluded(report: ReportStatus | undefined): boolean {
  return means(report, 'dikeluarkan')
}

/** A failure in any words follows and overtakes other reports as the coded one does. */
export function codeOfReport(report: ReportStatus): KodeKeadaan {
  if (report.arti === 'dikembalikan') return report.arti
  return report.arti === 'gagal' ? 'gagal_omspan' : report.keadaan
}

export const FAILED_CODES: readonly KodeKeadaan[] = CODES.filter((kode) =>
  FAILED_MEANINGS.includes(OF_CODE[kode]),
)

/** Whether a row of `pembayaran` has one of these meanings. */
export function meansSql(...meanings: ReportMeaning[]): RawBuilder<boolean> {
  const codes = CODES.filter((kode) => meanings.includes(OF_CODE[kode]))
  return sql`(keadaan = any (${codes}::text[]) or arti = any (${meanings}::text[]))`
}

/** `putusan_susulan`, which an earlier release left empty beside a failure in its sender's words. */
export const FAILURE_DECISION: RawBuilder<unknown> = sql`coalesce(putusan_susulan, case when arti in ('gagal', 'dikembalikan') then 'menunggu' end)`

/** A failure that two officers have not decided. It repeats the conditions of two partial indexes. */
export const IS_WAITING_FAILURE: RawBuilder<boolean> = sql`(
  putusan_susulan = 'menunggu' and keadaan in ('gagal_omspan', 'dikembalikan')
  or arti in ('gagal', 'dikembalikan') and coalesce(putusan_susulan, 'menunggu') = 'menunggu')`

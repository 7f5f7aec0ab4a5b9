import type { Account } from '../../../../platform/lib/formats/table/table-account.ts'
import { say } from '../../../../platform/lib/language.ts'
import type { RowPlace } from '../../../../core/table/table-gather.ts'
import { tellPlaces } from '../../../../core/perkara/tell-table.ts'
import { BUT_ZERO, CARD_KEPT, NOT_DELIVERED, NOT_PAID } from '../../keadaan.ts'
import type { PaymentRow } from '../payment-row.ts'
import { meansFailed, type WordedMeaning } from '../../meaning/meaning.ts'

const FIRST_ROWS = 10

/** What is known of a file's sound rows as a whole. */
export interface PaymentSummary {
  count: number
  /** The rows that say "paid", and their rupiah. */
  paid: { jumlah: number; rupiah: number }
  /** Paid rows whose account can't be read. */
  unchecked: RowPlace[]
  /** A sample, which shows how the file names its people. */
  first: PaymentRow[]
  programs: Set<string>
  periods: Set<string>
  lastDay: string
  undated: number
  /** The rows with a day that only fills its cell. */
  fillers: RowPlace[]
  /** Paid rows without their day, or without their amount. */
  lacking: Record<'tanggal' | 'jumlah', { jumlah: number; first?: RowPlace }>
  /** Each status in its sender's words, with how many rows have it. */
  words: Map<string, { arti: WordedMeaning | null; rows: number }>
  /** The rows that say "paid" beside 0 or no amount. */
  withoutMoney: RowPlace[]
  /** The rows that were read as paid, and have turned out to lack an order. */
  unordered: RowPlace[]
  /** The rows that have a `keterangan`. */
  doubted: RowPlace[]
}

export function createPaymentSummary(): PaymentSummary {
  return {
    count: 0,
    paid: { jumlah: 0, rupiah: 0 },
    unchecked: [],
    first: [],
    programs: new Set(),
    periods: new Set(),
    lastDay: '',
    undated: 0,
    fillers: [],
    lacking: { tanggal: { jumlah: 0 }, jumlah: { jumlah: 0 } },
    words: new Map(),
    withoutMoney: [],
    unordered: [],
    doubted: [],
  }
}

/** It says "paid", and would count as paid if it had an amount. */
export function lacksAmount({ arti }: Pick<PaymentRow, 'arti'>): boolean {
  return arti === 'tanpa_jumlah'
}

export function addToPaymentSummary(summary: PaymentSummary, row: PaymentRow): void {
  const { baris, lembar, program, tanggal, kata_pengirim: kata } = row
  summary.count += 1
  if (row.keadaan === 'dibayar') {
    summary.paid.jumlah += 1
    summary.paid.rupiah += row.jumlah ?? 0
  }
  for (const what of ['tanggal', 'jumlah'] as const) {
    if (row[what] || !(row.keadaan === 'dibayar' || lacksAmount(row))) continue
    summary.lacking[what].jumlah += 1
    summary.lacking[what].first ??= { baris, lembar }
  }
  if (summary.first.length <= FIRST_ROWS) summary.first.push(row)
  summary.programs.add(program)
  summary.periods.add(row.periode)
  if (tanggal > summary.lastDay) summary.lastDay = tanggal
  if (tanggal === '' && row.keadaan !== 'dibayar') summary.undated += 1
  if (row.keterangan) summary.doubted.push({ baris, lembar })
  if (kata === null || kata === CARD_KEPT || kata === NOT_DELIVERED) return
  if (row.rekening && meansFailed(row)) return
  if (kata === NOT_PAID || lacksAmount(row) || kata.endsWith(BUT_ZERO))
    summary.withoutMoney.push({ baris, lembar })
  else summary.words.getOrInsert(kata, { arti: row.arti, rows: 0 }).rows += 1
}

export function notePaymentUnordered(summary: PaymentSummary, row: PaymentRow): void {
  summary.paid.jumlah -= 1
  summary.paid.rupiah -= row.jumlah ?? 0
  summary.words.getOrInsert(row.kata_pengirim ?? '', { arti: row.arti, rows: 0 }).rows += 1
  summary.unordered.push({ baris: row.baris, lembar: row.lembar })
}

export function notePaymentSummary(
  account: Account,
  { undated, fillers, words, withoutMoney, doubted }: PaymentSummary,
  hari: string,
): void {
  if (fillers.length > 0)
    account.notes.push(say('tabel.pembayaran.bukan_tanggal', { baris: tellPlaces(fillers) }))
  if (undated > 0) account.notes.push(say('tabel.pembayaran.tanpa_tanggal', { jumlah: undated, hari }))
  for (const [kata, { arti, rows }] of words)
    if (arti === 'tak_dikenal') account.words.push({ kolom: 'keadaan', kata, rows })
    else
      account.notes.push(
        say('tabel.pembayaran.diartikan', { kata, jumlah: rows, arti: say([`arti_keadaan.${arti}`]) }),
      )
  if (account.words.length > 0) account.notes.push(KEPT)
  if (withoutMoney.length > 0)
    account.notes.push(say('tabel.pembayaran.tanpa_uang', { baris: tellPlaces(withoutMoney) }))
  if (doubted.length > 0)
    account.notes.push(say('tabel.pembayaran.diragukan', { baris: tellPlaces(doubted) }))
}

const KEPT =
  'Keadaan yang tidak dikenal disimpan seperti tertulis, dan dibaca begitu oleh orangnya. Itu tidak dihitung sebagai dibayar, dan tidak menghentikan bantuan.'

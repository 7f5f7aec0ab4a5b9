import type { KodeKeadaan } from '../../keadaan.ts'
import type { Group, Index, Shelf } from './shelf.ts'
import type { Said, Stored, Placed } from '../report-types.ts'
import { senderWordsOf, listPossibleReportIds } from './report-id.ts'

/** Two such rows of one file are two sums of money. Any other status says nothing new the second time. */
export const REPEATABLE_STATUSES: readonly KodeKeadaan[] = ['dibayar', 'dikembalikan']

export function isToOtherAccount({ ditandai }: Pick<Stored, 'ditandai'>): boolean {
  return ditandai === 'rekening_lain'
}

export function hasSameColumns(a: Said, b: Said): boolean {
  return a.lewat === b.lewat && a.jatuh_tempo === b.jatuh_tempo && a.jumlah_bulan === b.jumlah_bulan
}

export function newsKeyOf(said: Said): string {
  return `${said.keadaan} ${said.tanggal} ${said.jumlah} ${senderWordsOf(said)}`
}

export function undatedKeyOf(said: Said): string {
  return newsKeyOf({ ...said, tanggal: '' })
}

export function columnsKeyOf(said: Said): string {
  return `${said.lewat} ${said.jatuh_tempo} ${said.jumlah_bulan} ${newsKeyOf(said)}`
}

const ANYBODY = '*'

/** An index by something that a row says, and by the member whom it names. */
export function indexByMember(keyOfRow: (said: Said) => string): Index {
  return { keysOf: (stored) => [ANYBODY, stored.disebut_id].map((id) => `${id} ${keyOfRow(stored)}`) }
}

/** The keys of such an index for rows that name this member or nobody. Null: whomever they name. */
export function listMemberKeys(key: string, individu_id: string | null): string[] {
  return (individu_id === null ? [ANYBODY] : [individu_id, null]).map((id) => `${id} ${key}`)
}

/** The rows that say the same as this one in other words. */
export function listErasedReports(shelf: Shelf, placed: Placed): { row: Stored; group: Group }[] {
  const { row } = placed.report
  if (row.kata_pengirim === null) return []
  return listPossibleReportIds(placed)
    .flatMap((id) => shelf.get(id) ?? [])
    .filter((one) => senderWordsOf(one.row) !== senderWordsOf(row) && saysSameNews(one.row, placed))
}

/** Erasure rewrites the sender's words, but not the id. */
export function saysSameNews(stored: Stored, placed: Placed): boolean {
  const { row } = placed.report
  const isAlike =
    stored.keadaan === row.keadaan && stored.tanggal === row.tanggal && stored.jumlah === row.jumlah
  return (
    isAlike &&
    (senderWordsOf(stored) === senderWordsOf(row) ||
      listPossibleReportIds(placed).includes(stored.pembayaran_id))
  )
}

/** So is money that went to another member of the family. */
export function isSameMember({ report: { row, one } }: Placed, rows: readonly Stored[]): boolean {
  return row.keadaan !== 'dibayar' || isCompatible(rows, 'disebut_id', one.individu_id)
}

export function isCompatible(
  rows: readonly Stored[],
  column: 'lewat' | 'disebut_id' | 'mitra_id',
  value: string | null,
): boolean {
  return (
    value === null ||
    rows.every((stored) => stored[column] === null) ||
    rows.some((stored) => stored[column] === value)
  )
}

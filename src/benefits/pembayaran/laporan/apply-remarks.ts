import type { TableAnswers, TableQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import type { RowPlace } from '../../../core/table/table-gather.ts'
import type { Replaced } from '../../../core/table/table-replace.ts'
import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { isAcuan } from '../receivers.ts'
import { tellPlaces } from '../../../core/perkara/tell-table.ts'
import { FAILED, PASSED_ON } from '../keadaan.ts'
import type { PaymentRow } from './read-payments.ts'
import { askAboutCells, CONTRADICTION, REPLACEMENT } from './ask-rows.ts'
import type { Named } from './read-remarks.ts'

interface Said {
  failure: string | undefined
  replacement: Named | null
  /** The first recipient, where the sender has had the replacement read in their place. */
  replaced: Replaced | undefined
  collector: Named | null
}

type Quoted = RowPlace & { text: string }

const LONGEST_QUOTE = 80

/** The rows of a file whose other cells say that the money did not arrive, or went to somebody else. */
export interface Remarked {
  failed: Quoted[]
  replaced: Quoted[]
}

/** Changes a row by what its other cells say, unless the sender has answered otherwise, and adds it to the file's `Remarked`. */
export function applyRemark(
  row: PaymentRow,
  { failure, replacement, collector, replaced: first }: Said,
  { answers, byNik }: { answers: TableAnswers; byNik: boolean },
  { failed, replaced }: Remarked,
): void {
  if (row.keadaan !== 'dibayar' && !FAILED.includes(row.keadaan)) return
  const { baris, lembar } = row
  if (collector) row.pengambil = collector
  const isNamed = first?.isOther && (isAcuan(first.nik) || (byNik && isWellFormed(first.nik)))
  if (isNamed && !row.masked) row.asal = first.nik
  if (replacement && !isSame(row, replacement)) {
    replaced.push({ baris, lembar, text: `${replacement.nama} ${replacement.nik}`.trim() })
    if (answers[REPLACEMENT] === 'tidak') row.pengambil = replacement
    else Object.assign(row, { asal: row.nik, nik: byNik ? replacement.nik : '', nama: replacement.nama })
  }
  if (failure === undefined || row.keadaan !== 'dibayar') return
  failed.push({ baris, lembar, text: failure.slice(0, LONGEST_QUOTE) })
  // a remark is no report of a failure, on which the head could pay again
  if (answers[CONTRADICTION] !== 'tidak') Object.assign(row, { keadaan: 'tidak_transaksi', jumlah: null })
}

/** Returns the questions about these rows, and adds to `notes` what was done with them. */
export function askAboutRemarks(
  { failed, replaced }: Remarked,
  answers: TableAnswers,
  notes: string[],
): TableQuestion[] {
  if (answers[REPLACEMENT] !== 'tidak' && replaced.length > 0)
    notes.push(say('tabel.pembayaran.pengganti.dicatat', { baris: tellPlaces(replaced) }))
  if (answers[CONTRADICTION] !== 'tidak' && failed.length > 0)
    notes.push(say('tabel.pembayaran.keterangan.dicatat', { baris: tellPlaces(failed) }))
  return [...askAboutCells(REPLACEMENT, replaced, answers), ...askAboutCells(CONTRADICTION, failed, answers)]
}

/** For each row that paid a replacement: that the first recipient did not get the money. */
export function listImplied(rows: readonly PaymentRow[]): PaymentRow[] {
  return rows
    .filter(({ asal, keadaan }) => asal !== undefined && keadaan === 'dibayar')
    .map(({ asal = '', nama: _nama, pengambil: _pengambil, ...row }) => ({
      ...row,
      nik: asal,
      keadaan: 'lain',
      kata_pengirim: PASSED_ON,
      jumlah: null,
      isImplied: true,
    }))
}

/** Some lists repeat the recipient where nobody replaced them. */
function isSame(row: PaymentRow, { nik, nama }: Named): boolean {
  return nik === '' ? isLikeNama(row.nama ?? '', nama) : nik === row.nik
}

import type { TableAnswers, TableQuestion } from '../../../platform/lib/formats/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import type { RowPlace } from '../../../core/table/table-gather.ts'
import { tellPlaces } from '../../../core/perkara/tell-table.ts'
import { FAILED } from '../keadaan.ts'
import type { PaymentRow } from '../read-payments.ts'
import { askAboutCells, CONTRADICTION, REPLACEMENT } from './ask-rows.ts'
import type { Named } from './read-remarks.ts'

interface Said {
  failure: string | undefined
  replacement: Named | null
  collector: Named | null
}

type Quoted = RowPlace & { text: string }

const LONGEST_QUOTE = 80
/** Stored as the sender's words. */
const PASSED_ON = 'Dialihkan kepada pengganti'

/**
 * Changes the rows whose other cells say that the money did not arrive, or went to somebody else, unless the sender has answered
 * otherwise. Returns the questions about them, and adds to `notes` what was done.
 */
export function applyRemarks(
  rows: readonly PaymentRow[],
  { answers, byNik, notes }: { answers: TableAnswers; byNik: boolean; notes: string[] },
  saidOf: (row: PaymentRow) => Said,
): TableQuestion[] {
  const [failed, replaced]: [Quoted[], Quoted[]] = [[], []]
  const isFailed = answers[CONTRADICTION] !== 'tidak'
  const isReplaced = answers[REPLACEMENT] !== 'tidak'
  for (const row of rows) {
    if (row.keadaan !== 'dibayar' && !FAILED.includes(row.keadaan)) continue
    const { failure, replacement, collector } = saidOf(row)
    const { baris, lembar } = row
    if (collector) row.pengambil = collector
    if (replacement && !isSame(row, replacement)) {
      replaced.push({ baris, lembar, text: `${replacement.nama} ${replacement.nik}`.trim() })
      if (isReplaced)
        Object.assign(row, { asal: row.nik, nik: byNik ? replacement.nik : '', nama: replacement.nama })
      else row.pengambil = replacement
    }
    if (failure === undefined || row.keadaan !== 'dibayar') continue
    failed.push({ baris, lembar, text: failure.slice(0, LONGEST_QUOTE) })
    // a remark is no report of a failure, on which the head could pay again
    if (isFailed) Object.assign(row, { keadaan: 'tidak_transaksi', jumlah: null })
  }
  if (isReplaced && replaced.length > 0)
    notes.push(say('tabel.pembayaran.pengganti.dicatat', { baris: tellPlaces(replaced) }))
  if (isFailed && failed.length > 0)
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

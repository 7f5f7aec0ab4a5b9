import { readCodeCell, readNumberCell } from '../../../../platform/lib/formats/table/cell-values.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import type { TableAnswers } from '../../../../platform/lib/formats/table/table-question.ts'
import { tellColumn } from '../../../../core/table/table-choose.ts'
import type { FoundRow } from '../../../../core/table/table-gather.ts'
import type { Reading } from '../../../../core/table/table-reading.ts'
import { findAsked } from '../../../../core/table/table-row-notes.ts'
import { hasNik } from '../../../../core/table/table-tally.ts'
import { contradictsPaid } from './contradiction.ts'

const RECEIVED =
  /^(?:jumlah|jml|nominal|nilai|uang|dana|yang|yg)*(?:diterima|(?:di|ter)?(?:cair|salur|bayar)(?:kan)?|realisasi|netto|bersih)(?:kpm|penerima|rp)*$/
const DEDUCTED = /^(?:jumlah|jml|nominal|nilai)?(?:potongan|dipotong)(?:rp)?$/
const SUCCESSOR = /penerus|ganti|alih/
/** A smaller number is a tick or a count. */
const LEAST_RUPIAH = 1_000

type Doubt = (cell: string, row: { amount: number | null; jumlah: number | null; nik: string }) => boolean

/** What an unread column can say against a payment by its figures. A balance or a fee says nothing. */
const DOUBTS: readonly (readonly [heading: RegExp, Doubt])[] = [
  [RECEIVED, (_, { amount, jumlah }) => amount === 0 || ((amount ?? 0) >= LEAST_RUPIAH && amount !== jumlah)],
  [DEDUCTED, (_, { amount }) => (amount ?? 0) >= LEAST_RUPIAH],
  [SUCCESSOR, (cell, { nik }) => hasNik(cell) && readCodeCell(cell) !== nik],
]

/**
 * Returns a function that quotes what contradicts a paid row besides its remarks: another amount received, a successor's NIK, a note
 * or a title. What the sender has answered for in `sent` is settled.
 */
export function doubtReader(
  reading: Reading,
  sent: TableAnswers,
): (row: FoundRow<string>, jumlah: number | null) => string[] {
  const columns = reading.columns.flatMap((column) => {
    const { sebagai, judul, place } = column
    const isSettled = sebagai !== '' || `kolom.${place}` in sent || `saring.${place}` in sent
    const doubts = DOUBTS.find(([heading]) => heading.test(headingKey(judul)))?.[1]
    return doubts && !isSettled ? { column, doubts } : []
  })
  const placesOn = new Map(reading.sheets.map(({ sheet, places }) => [sheet.nama, places]))
  return ({ record, lembar, cells }, jumlah) => {
    const quotes = columns.flatMap(({ column, doubts }) => {
      const at = placesOn.get(lembar)?.indexOf(column.place) ?? -1
      const cell = record.cells[at] ?? ''
      const amount = readNumberCell(cell, record.numbers?.includes(at))
      const nik = readCodeCell(cells['nik'] ?? '')
      return doubts(cell, { amount, jumlah, nik }) ? `${tellColumn(column)}: ${cell}` : []
    })
    for (const note of record.notes ?? []) {
      const asked = findAsked(note, reading.questions)
      if (asked in sent || !contradictsPaid(note.text)) continue
      // a free note may name other people, whose erasure would not find it here
      const question = note.kind === 'catatan' && reading.questions.find((one) => one.parameter === asked)
      quotes.push(question ? question.teks : note.text)
    }
    return quotes
  }
}

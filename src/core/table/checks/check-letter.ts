import { readNumberCell } from '../../../platform/lib/formats/table/cell-values.ts'
import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { askQuestion, type TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { CHECK } from './row-checks.ts'

/** Which rows a figure is of: all that take part, or only the paid ones. */
export type Counted = 'hasil' | 'dibayar'

/**
 * Compares the covering letter's count of rows or recipients, or its total in rupiah, with the `result`; null while that is not known yet.
 * No row can be blamed for a difference, so a door stores nothing while this fails. The sender may clear the figure.
 */
export function checkLetter(
  what: 'count' | 'recipients' | 'total',
  result: number | null,
  answers: TableAnswers,
  counted: Counted = 'hasil',
): SheetCheck {
  const teks = say('periksa_lembar.surat', { what })
  const parameter = what === 'total' ? CHECK.total : CHECK.count
  const field = askQuestion({ tentang: 'baris', parameter, teks, pilihan: [], bawaan: '' }, answers)
  const line = (state: SheetCheck['state'], text: string): SheetCheck => ({
    state,
    text,
    holdsFile: true,
    fields: [{ ...field, label: teks }],
  })
  const typed = field.jawaban?.trim() ?? ''
  const surat = readNumberCell(typed)
  if (typed !== '' && surat === null) return line('gagal', say('periksa_lembar.surat.angka'))
  if (result === null) return line('lulus', say('periksa_lembar.surat.nanti'))
  const found = say(`periksa_lembar.surat.${counted}`, { what, result })
  if (surat === null) return line('lulus', found)
  return surat === result
    ? line('lulus', `${found} ${say('periksa_lembar.surat.sama')}`)
    : line('gagal', `${found} ${say('periksa_lembar.surat.beda', { surat })}`)
}

import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { readAidMark } from '../../../core/table/vocabulary/mark-words.ts'
import { wordField } from './apply-answers.ts'
import type { Asking } from './doubt.ts'
import { HEAD_NAME } from './guess-columns.ts'

const RELATION = 'hubungan_keluarga'

/** In a list without relations, reads a column that ticks the heads of families. The others stay without a relation. */
export function fillHeadMarks({ columns, susunan, tujuan }: Asking): TableAnswers {
  if (tujuan === 'desil' || susunan.kolom.includes(RELATION)) return {}
  const isTicked = (text: string): boolean | null => readAidMark('pkh', text)
  const column = columns.find(
    ({ sebagai, judul, words }) =>
      sebagai === '' &&
      HEAD_NAME.test(headingKey(judul)) &&
      words.every(({ text }) => isTicked(text) !== null) &&
      words.some(({ text }) => isTicked(text)),
  )
  if (!column) return {}
  const meanings = column.words.map(({ text }) => [
    wordField(RELATION, text),
    isTicked(text) ? 'kepala keluarga' : '-',
  ])
  return { [`kolom.${column.place}`]: RELATION, ...Object.fromEntries(meanings) }
}

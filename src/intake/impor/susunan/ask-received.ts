import type { Question } from '../../../platform/lib/formats/table/table-question.ts'
import { tellMeaning } from '../account/tell-account.ts'
import { RECEIVED } from '../../../core/table/vocabulary/column-names.ts'
import { AID_COLUMNS } from '../../../core/table/vocabulary/mark-words.ts'
import { programParameter, splitPrograms } from '../read/values/received-programs.ts'
import type { Asking } from './doubt.ts'

const OTHER = { nilai: 'lain', label: 'Hal lain: tidak dicatat' }

/** Asks about each name in a column of programmes that is none of ours. */
export function askReceived({ columns }: Asking): Question[] {
  const column = columns.find(({ sebagai }) => sebagai === RECEIVED)
  if (!column) return []
  const unknown = column.words.flatMap(({ text }) => splitPrograms(text)).filter(({ aid }) => !aid)
  return unknown.map(({ text }) => ({
    tentang: 'kolom',
    parameter: programParameter(column.place, text),
    teks: `Program apa yang dimaksud di kolom "${column.judul}"?`,
    contoh: [text],
    pilihan: [...AID_COLUMNS.map((nilai) => ({ nilai, label: tellMeaning(nilai, 'register') })), OTHER],
    bawaan: OTHER.nilai,
  }))
}

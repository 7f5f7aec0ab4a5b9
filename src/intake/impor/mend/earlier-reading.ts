import { wordKey } from '../../../core/penduduk/cells/cell.ts'
import type { DwellingColumn } from '../../../core/table/vocabulary/dwelling-words.ts'
import type { WordColumn } from '../read/values/word-columns.ts'
import type { Susunan } from '../read/layout/susunan.ts'

/**
 * Part of every file's hash. Under another name the same bytes are a new import, which mends what the one before stored;
 * the first reading had none.
 */
export const READING = 'bacaan 2/'

/** The words of a column that the officer has mapped: the cells no longer show them. */
export function mappedWords(susunan: Susunan | null, kolom: WordColumn): string[] {
  return Object.keys(susunan?.kata?.[kolom] ?? {}).map(wordKey)
}

/** Did the first reading take this mark for "receives"? */
export function wasYes(mark: string): boolean {
  return /^(ya|y|1|true|v|x|aktif|penerima|menerima|terdaftar)\b/.test(mark)
}

/** The first reading did not know these. */
const NEVER_MISREAD: readonly DwellingColumn[] = ['kepemilikan', 'bahan_bakar', 'kloset', 'pembuangan']

/** The first reading took the first of these words that stood anywhere in a cell, even after "tidak". */
const FIRST_WORDS: Readonly<Partial<Record<DwellingColumn, string>>> = {
  lantai: 'marmer granit|keramik|parket vinil karpet|ubin tegel teraso|kayu papan|semen bata|bambu|tanah',
  dinding: 'tembok|plesteran|kayu papan|anyaman|batang|bambu',
  atap: 'beton|genteng|seng|asbes|kayu sirap|bambu|jerami ijuk rumbia daun',
  air: 'kemasan|isi|leding pam pdam|bor pompa',
  jamban: 'sendiri|bersama|komunal|umum',
}

/** What the first reading stored for this cell of a dwelling; 0 or NaN for nothing. */
export function wasDwelling(kolom: DwellingColumn, cell: string): number {
  const answers = FIRST_WORDS[kolom]?.split('|').map((words) => words.split(' '))
  if (NEVER_MISREAD.includes(kolom)) return 0
  if (!answers) return Number.parseInt(cell, 10)
  const codes = cell.split(/[^a-z]+/).map((word) => answers.findIndex((words) => words.includes(word)) + 1)
  return codes.find((code) => code > 0) ?? 0
}

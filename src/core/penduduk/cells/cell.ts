/** Reads the cells of an import, always by the rules of KODE.md "Reading a cell". */

const NON_ASCII = /\P{ASCII}/u
/** Signs without width, which come along when a text is copied from a chat or a web page. */
const INVISIBLE = /[\u200b\u200e\u200f\u202a-\u202e\u2060\ufeff]/g
/** How a program's export keeps a spreadsheet from rounding a long number. */
const QUOTED_NUMBER = /^="([\d ./-]*)"$/
const SPACES = /\s+/g
const AROUND_SLASH = / ?\/ ?/g
const EMPTY_WORDS = new Set(['-', 'tidak tahu', 'tdk tahu', 'n/a'])
const LONGEST_EMPTY_WORD = 40

/** Trimmed, NFKC, without invisible signs, one leading apostrophe (', ‘ or ’) or the `=""` round a number. */
export function readCell(raw: string): string {
  let text = raw.trim()
  if (NON_ASCII.test(text)) text = text.normalize('NFKC').replace(INVISIBLE, '').trim()
  const first = text.charCodeAt(0)
  if (first === 0x3d) return QUOTED_NUMBER.exec(text)?.[1]?.trim() ?? text
  return first === 0x27 || first === 0x2018 || first === 0x2019 ? text.slice(1).trim() : text
}

/** Reads a cell in which `-`, `tidak tahu`, `tdk tahu` and `n/a` mean that it is empty. */
export function readOptionalCell(raw: string | undefined): string {
  if (raw === undefined || raw === '') return ''
  const text = readCell(raw)
  return isEmptyWord(text) ? '' : text
}

/** Normalises words for comparison: any case, repeated spaces as one, no spaces around `/`. */
export function wordKey(cell: string): string {
  return cell.toLowerCase().replace(SPACES, ' ').replace(AROUND_SLASH, '/')
}

const NOT_LETTER_OR_DIGIT = /[^\p{L}\p{N}]+/gu
const NUMBER_IN_FRONT = /^\d{1,2} ?[.):=-]? (?=\p{L})|^\d{1,2}[.):=-](?=\p{L})/u
const NONE = new Set(
  `tidak tdk bukan no none nihil kosong tidakada tdkada takada gakada belumada blmada tidakpunya tdkpunya gakpunya
  belumpunya blmpunya tidakmemiliki belummemiliki belumrekam blmrekam belumperekaman null`.split(/\s+/),
)
/** "Belum ada NIK" */
const LACKING = /(?<=ada|punya|memiliki|rekam)(nik|e?ktp(el)?|kk)$/

/** A word without case, spaces and signs, and without the number that a form puts before it: `2. Laki - Laki`. */
export function looseKey(cell: string): string {
  return wordKey(cell).replace(NUMBER_IN_FRONT, '').replace(NOT_LETTER_OR_DIGIT, '')
}

/** Does the cell say that there is none: `tidak ada`, `belum punya`, `nihil`, `0`, a dash? */
export function saysNone(cell: string): boolean {
  return /^(0|[-–—_.]+)$/.test(cell) || NONE.has(looseKey(cell).replace(LACKING, ''))
}

function isEmptyWord(text: string): boolean {
  if (text === '-') return true
  const first = text.charCodeAt(0) | 0x20
  if ((first !== 0x74 && first !== 0x6e) || text.length > LONGEST_EMPTY_WORD) return false
  return EMPTY_WORDS.has(wordKey(text))
}

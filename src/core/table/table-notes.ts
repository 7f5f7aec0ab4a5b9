import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { type Footnote, type Footnotes, footnoteOf, MOST_NOTES } from './table-footnotes.ts'
import { type LaidSheet, NO_HEAD } from './table-layout.ts'
import { findRunning } from './table-outline.ts'
import { isName } from './table-replace.ts'
import { findPlaceKind, speaksAgainst, textOf } from './table-titles.ts'
import type { FateOf } from './table-walk.ts'

/** A text around a list to which no mark refers, with the names in the rows that it is about. */
export type Note = Footnote & { baris: number; rows: ReadonlyMap<number, string> }

export type JudgedRecord = { record: FileRecord; fate: ReturnType<FateOf> }

/** A sheet as its door has judged it. `places`: where the cells of its rows of data were put. */
interface JudgedSheet extends Pick<LaidSheet, 'head'> {
  records: readonly JudgedRecord[]
  footnotes: Footnotes
  /** What each cell is read as. */
  names: readonly string[]
  places?: readonly number[]
  /** Above some people, such a text has a question of its own. */
  isTitle(text: string): boolean
}

/** `key`: the name as `wordsOf` writes it. */
type Person = { baris: number; number: number; nama: string; key: string; nik: string }
type Line = { baris: number; text: string; isHeaded: boolean }

const HEADED = /^\W*(?:catatan\b|n\.?b\b|(?:keterangan|ket|cat|note)\s*(?:[:.]|$))\W*/i
/** "no. 2, 4 dan 7-9", but not a decree's "Nomor 2 Tahun 2026". */
export const NUMBERS =
  /\b(no|nom[oe]r|urut(?:an)?|baris)(?:[ .:-]|ke)*(\d+(?:(?:[ ,&–-]|dan|s[./]?d\.?|sampai)+\d+)*)(?![\d/]| tahun)/gi
const RANGE = /(\d+)(?: ?(?:[–-]|s[./]?d\.?|sampai) ?(\d+))?/gi

/** The notes of a sheet: texts that are headed so, and others that name somebody above them. */
export function findNotes(sheet: JudgedSheet): Note[] {
  const { rows, lines } = splitRecords(sheet)
  if (lines.length === 0) return []
  const people = listPeople(rows, sheet)
  const marks = [...new Set(sheet.records.flatMap(({ record }) => sheet.footnotes.find(record)?.text || []))]
  return lines.slice(-MOST_NOTES).flatMap(({ baris, text, isHeaded }) => {
    if (marks.some((mark) => text.includes(mark))) return []
    const next = people.find((person) => person.baris > baris)
    // a family may stand under the name of its head
    if (!isHeaded && next && wordsOf(text).endsWith(next.key)) return []
    const near = people.filter((person) => isHeaded || person.baris < baris)
    const found = near.filter(personMatcher(text))
    const named = found.length > 0 || next ? found : findByFirstName(text, near)
    const isTitle = baris < ((sheet.isTitle(text) ? people.at(-1) : sheet.head)?.baris ?? 0)
    if (named.length === 0 && (!isHeaded || isTitle)) return []
    return { ...footnoteOf(text, 'catatan'), baris, rows: new Map(named.map((one) => [one.baris, one.nama])) }
  })
}

function splitRecords({ records, head, names }: JudgedSheet): { rows: FileRecord[]; lines: Line[] } {
  const rows: FileRecord[] = []
  const lines: Line[] = []
  const titles = new Set<string>()
  let isHeaded = false
  for (const { record, fate } of records) {
    if (fate === 'isi' && !HEADED.test(record.cells.find(Boolean) ?? '') && !isProse(record, names)) {
      rows.push(record)
      isHeaded = false
      continue
    }
    const text = textOf(record)
    const isAbove = record.baris <= (head?.last ?? 0)
    const isIdle = fate === 'jumlah' || (/^(kosong|nomor|tanda_tangan)$/.test(fate) && !speaksAgainst(text))
    // a heading holds for the lines right under it
    isHeaded = HEADED.test(text) || (isHeaded && !isIdle && !isAbove && !findPlaceKind(text))
    const isHead = isAbove && record.baris >= (head?.baris ?? 0)
    if ((isHeaded || !(isIdle || isAbove)) && !isHead && text.replace(HEADED, '') && !titles.has(text))
      lines.push({ baris: record.baris, text, isHeaded })
    if (isAbove) titles.add(text)
  }
  return { rows, lines }
}

function listPeople(rows: readonly FileRecord[], { head, names, places }: JudgedSheet): Person[] {
  const running = findRunning(head ?? NO_HEAD)
  const [name, nik] = [names.findIndex(isName), names.indexOf('nik')]
  return rows.map(({ baris, cells }, n) => {
    const nama = cells[name] ?? ''
    const number = Number.parseInt(cells[places?.[running] ?? running] ?? `${n + 1}`, 10)
    const key = wordsOf(nama.replace(/[([,].*/, ''))
    return { baris, number, nama, key, nik: cells[nik]?.replace(/\D/g, '') ?? '' }
  })
}

/** A sentence that is read as a row of data, because it stands among the names or has a NIK in it. */
function isProse({ cells }: FileRecord, names: readonly string[]): boolean {
  const at = cells.findIndex(Boolean)
  const text = cells[at] ?? ''
  if (cells.findLastIndex(Boolean) !== at || names[at] === 'alamat' || !text.includes(' ')) return false
  return !isName(names[at] ?? '') || /\d|^\p{Lu}.* (?!binti)\p{Ll}{4}/u.test(text) || speaksAgainst(text)
}

/** A name alone is a signature. "Baris 4" may count the list's rows or the sheet's. */
function personMatcher(text: string): (person: Person) => boolean {
  const words = findPlaceKind(text) ? '' : wordsOf(text)
  const ranges = [...text.matchAll(NUMBERS)].flatMap(([, label = '', list = '']) =>
    [...list.matchAll(RANGE)].map(([, from, to = from]) => ({
      isRow: /baris/i.test(label),
      has: (n: number): boolean => n >= Number(from) && n <= Number(to),
    })),
  )
  return ({ baris, number, key, nik }) =>
    (words !== key && words.includes(key) && key !== ' ') ||
    (nik.length === 16 && text.includes(nik)) ||
    ranges.some(({ isRow, has }) => has(number) || (isRow && has(baris)))
}

/** Only in a sentence: a signer's name has no word in small letters. */
function findByFirstName(text: string, people: readonly Person[]): Person[] {
  const words = / \p{Ll}{4}/u.test(text) ? wordsOf(text).split(' ') : []
  return people.filter(({ key }) => words.some((word) => word.length > 2 && key.startsWith(` ${word} `)))
}

function wordsOf(text: string): string {
  return ` ${text.toLowerCase()} `.replace(/\P{L}+/gu, ' ')
}

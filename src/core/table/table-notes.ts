import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { type Footnote, type Footnotes, footnoteOf, MOST_NOTES } from './table-footnotes.ts'
import { type LaidSheet, NO_HEAD } from './table-layout.ts'
import { findRunning } from './table-outline.ts'
import { isName } from './table-replace.ts'
import { findPlaceKind, speaksAgainst, textOf } from './table-titles.ts'
import type { FateOf } from './table-walk.ts'

/** A text around a list to which no mark refers, with the names in the rows that it is about. */
export type Note = Footnote & { baris: number; rows: ReadonlyMap<number, string> }

/** `nth`: which row of data it is, where rows before it are left out. */
export type JudgedRecord = { record: FileRecord; fate: ReturnType<FateOf>; nth?: number }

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

export const HEADED = /^\W*(?:catatan\b|n\.?b\b|(?:keterangan|ket|cat|note)\s*(?:[:.]|$))\W*/i
/** "no. 2, 4 dan 7-9", but not a decree's "Nomor 2 Tahun 2026". */
export const NUMBERS =
  /\b(no|nom[oe]r|urut(?:an)?|baris)(?:[ .:-]|ke)*(\d+(?:(?:[ ,&–-]|dan|s[./]?d\.?|sampai)+\d+)*)(?![\d/]| tahun)/gi
const RANGE = /(\d+)(?: ?(?:[–-]|s[./]?d\.?|sampai) ?(\d+))?/gi

/** The notes of a sheet: texts that are headed so, and others that name somebody above them. */
export function findNotes(sheet: JudgedSheet): Note[] {
  const { rows, lines } = splitRecords(sheet)
  if (lines.length === 0) return []
  const readPerson = personReader(sheet)
  const people = rows.map(({ record, nth }, n) => readPerson(record, nth ?? n + 1))
  const marks = [...new Set(sheet.records.flatMap(({ record }) => sheet.footnotes.find(record)?.text || []))]
  // a note may stand among a thousand titles
  const likely = lines.filter(
    (one, n) => n >= lines.length - MOST_NOTES || one.isHeaded || speaksAgainst(one.text),
  )
  return likely.slice(-2 * MOST_NOTES).flatMap(({ baris, text, isHeaded }) => {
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

function splitRecords({ records, head, names }: JudgedSheet): { rows: JudgedRecord[]; lines: Line[] } {
  const rows: JudgedRecord[] = []
  const lines: Line[] = []
  const titles = new Set<string>()
  let isHeaded = false
  for (const judged of records) {
    const { record, fate } = judged
    if (isRowOfData(judged, names)) {
      rows.push(judged)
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

export function isRowOfData({ record, fate }: JudgedRecord, names: readonly string[]): boolean {
  return fate === 'isi' && !HEADED.test(record.cells.find(Boolean) ?? '') && !isProse(record, names)
}

export function personReader({
  head,
  names,
  places,
}: Pick<JudgedSheet, 'head' | 'names' | 'places'>): (record: FileRecord, nth: number) => Person {
  const running = findRunning(head ?? NO_HEAD)
  const [name, nik] = [names.findIndex(isName), names.indexOf('nik')]
  return ({ baris, cells }, nth) => {
    const nama = cells[name] ?? ''
    const number = Number.parseInt(cells[places?.[running] ?? running] ?? `${nth}`, 10)
    const key = wordsOf(nama.replace(/[([,].*/, ''))
    return { baris, number, nama, key, nik: cells[nik]?.replace(/\D/g, '') ?? '' }
  }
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

/** Returns a function that says whether any of these texts names a person, wholly or by the first name. Most people cost it no search. */
export function mentionFinder(texts: readonly string[]): (person: Person) => 'whole' | 'first' | undefined {
  const all = wordsOf(texts.join(' '))
  const words = new Set(all.split(' ').filter(Boolean))
  const niks = new Set(texts.join(' ').match(/\d{16}/g))
  const isNumbered = personMatcher(
    [...new Set(texts.flatMap((text) => text.match(NUMBERS) ?? []))].join('; '),
  )
  return (person) => {
    const { key, nik } = person
    if (niks.has(nik) || isNumbered(person)) return 'whole'
    if (!words.has(key.slice(1, key.indexOf(' ', 1)))) return undefined
    return all.includes(key) ? 'whole' : 'first'
  }
}

/** Only in a sentence: a signer's name has no word in small letters. */
function findByFirstName(text: string, people: readonly Person[]): Person[] {
  const words = / \p{Ll}{4}/u.test(text) ? wordsOf(text).split(' ') : []
  return people.filter(({ key }) => words.some((word) => word.length > 2 && key.startsWith(` ${word} `)))
}

function wordsOf(text: string): string {
  return ` ${text.toLowerCase()} `.replace(/\P{L}+/gu, ' ')
}

import type { FileRecord } from '../../../../platform/lib/formats/csv/csv-file.ts'
import { type Footnote, type Footnotes, footnoteOf } from '../../../../core/table/table-footnotes.ts'
import { findPlaceKind, speaksAgainst, textOf } from '../../../../core/table/table-titles.ts'
import { readLabels } from './labels.ts'
import type { SheetLayout } from './lay-out.ts'
import { SheetRows } from './sheet-rows.ts'
import type { Susunan } from './susunan.ts'
import { readTitle } from './titles.ts'

/** A text around a list to which no mark refers, with the rows that it names. */
export type Note = Footnote & { baris: number; rows: ReadonlySet<number> }

type Person = { baris: number; number: number; nama: string; nik: string }
type Line = { baris: number; text: string; isHeaded: boolean }

const HEADED = /^\W*(?:catatan\b|n\.?b\b|(?:keterangan|ket|cat|note)\s*(?:[:.]|$))\W*/i
/** "no. 2, 4 dan 7-9", but not a decree's "Nomor 2 Tahun 2026". */
const NUMBERS =
  /\b(no|nom[oe]r|urut(?:an)?|baris)(?:[ .:-]|ke)*(\d+(?:(?:[ ,&–-]|dan|s[./]?d\.?|sampai)+\d+)*)(?![\d/]| tahun)/gi
const RANGE = /(\d+)(?: ?(?:[–-]|s[./]?d\.?|sampai) ?(\d+))?/gi

/** The notes in the sample of a sheet: those that are headed so, and other texts that name somebody above them. */
export function findNotes(one: SheetLayout, kolom: Susunan['kolom'], footnotes: Footnotes): Note[] {
  const { people, lines } = splitSample(one, kolom)
  const marks = lines.length > 0 ? one.sample.flatMap((row) => footnotes.find(row)?.text || []) : []
  return lines.flatMap(({ baris, text, isHeaded }) => {
    if (marks.some((mark) => text.includes(mark))) return []
    const isNamed = personMatcher(text)
    const next = people.find((person) => person.baris > baris)
    // a family may stand under the name of its head
    if (!isHeaded && next && wordsOf(text).endsWith(next.nama)) return []
    const near = people.filter((person) => isHeaded || person.baris < baris)
    const named = near.some(isNamed) || next ? near.filter(isNamed) : findByFirstName(text, near)
    // titles have their own questions
    const isTitle = baris < ((readTitle(text) ? people.at(-1) : one.head)?.baris ?? 0)
    if (named.length === 0 && (!isHeaded || isTitle)) return []
    return { ...footnoteOf(text, 'catatan'), baris, rows: new Set(named.map((person) => person.baris)) }
  })
}

/** A note below the sample comes too late to find its people. */
export function findLateNote(record: FileRecord): Footnote | null {
  const text = textOf(record)
  return HEADED.test(text) ? footnoteOf(text, 'catatan') : null
}

function splitSample(one: SheetLayout, kolom: Susunan['kolom']): { people: Person[]; lines: Line[] } {
  const rows = new SheetRows(one)
  const fateOf = rows.follow(kolom.length)
  const people: Person[] = []
  const lines: Line[] = []
  const titles = new Set<string>()
  let isHeaded = false
  for (const written of one.sample) {
    const record = { ...written }
    const fate = fateOf(record)
    const { baris, cells } = record
    const text = textOf(written)
    const nama = cells[kolom.indexOf('nama_lengkap')] ?? ''
    const nik = cells[kolom.indexOf('nik')] ?? ''
    const isAbove = baris <= (one.head?.last ?? 0)
    const isPerson = fate === 'isi' && !HEADED.test(text) && !isProse(record, kolom)
    const isIdle =
      /^(kosong|nomor|jumlah|tanda_tangan)$/.test(fate) && (fate === 'jumlah' || !speaksAgainst(text))
    // a heading holds for the lines right under it
    isHeaded = HEADED.test(text) || (isHeaded && !isPerson && !isIdle && !isAbove && !findPlaceKind(text))
    if (isPerson) {
      const number = Number.parseInt(written.cells[rows.outline.running] ?? `${people.length + 1}`, 10)
      people.push({ baris, number, nama: wordsOf(nama.replace(/[([,].*/, '')), nik: nik.replace(/\D/g, '') })
    } else if ((isHeaded || !isIdle) && text.replace(HEADED, '') && !titles.has(text) && !readLabels(cells))
      lines.push({ baris, text, isHeaded })
    if (isAbove) titles.add(text)
  }
  return { people, lines }
}

/** A sentence that is read as a row of data, because it stands among the names or has a NIK in it. */
function isProse({ cells }: FileRecord, kolom: Susunan['kolom']): boolean {
  const at = cells.findIndex(Boolean)
  const text = cells[at] ?? ''
  if (cells.findLastIndex(Boolean) !== at || kolom[at] === 'alamat' || !text.includes(' ')) return false
  return kolom[at] !== 'nama_lengkap' || /\d|^\p{Lu}.* (?!binti)\p{Ll}{4}/u.test(text) || speaksAgainst(text)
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
  return ({ baris, number, nama, nik }) =>
    (nama.trim() !== '' && words !== nama && words.includes(nama)) ||
    (nik.length === 16 && text.includes(nik)) ||
    ranges.some(({ isRow, has }) => has(number) || (isRow && has(baris)))
}

/** Only in a sentence: a signer's name has no word in small letters. */
function findByFirstName(text: string, people: readonly Person[]): Person[] {
  const words = / \p{Ll}{4}/u.test(text) ? wordsOf(text).split(' ') : []
  return people.filter(({ nama }) => words.some((word) => word.length > 2 && nama.startsWith(` ${word} `)))
}

function wordsOf(text: string): string {
  return ` ${text.toLowerCase()} `.replace(/\P{L}+/gu, ' ')
}

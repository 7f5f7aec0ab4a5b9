import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import { type Head, headingKey } from '../../platform/lib/formats/table/table-head.ts'
import type { RowKind } from '../../platform/lib/formats/table/table-rows.ts'
import { isSixteenDigits } from '../../platform/lib/fields/nik.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { findLoneText, findPlaceKind, speaksAgainst, textOf, withoutCounter } from './table-titles.ts'

/** A text within a list that may be about the rows below it. */
export interface Title {
  baris: number
  text: string
  /** Why it may be a row of data: it stands among names or remarks, or nothing marks it as a title. */
  doubt?: 'cell' | 'unmarked'
}

/** What a door knows about the words of titles. */
interface Vocabulary {
  /** Does this text say what its people are? */
  isTelling(text: string): boolean
  isName?(text: string): boolean
  /** May this line of counts be taken for the foot of the section above it? */
  maySumUp?(title: Title): boolean
}

/** What holds at a row. Its sets have kinds of places, such as `desa` or `rt`. */
interface Level {
  heading: Title | null
  /** Those that have had a title. */
  seen: ReadonlySet<string>
  /** Those that the heading is a part of: the next such title ends it. */
  outer: ReadonlySet<string>
}

const MOST_TITLES = 5
const COUNT = /[:=] ?\d{1,6}(?: (?:orang|jiwa|kk|kpm))?(?: ?[|,;/] ?| |$)/i
const PAGE_NOTE = /^(?:halaman|hal\b|page|dicetak|diunduh|tanggal cetak|sumber|lanjutan)/i

/** Finds the titles of one sheet from top to bottom, and which of them holds at each row. Every door walks its rows with one. */
export class Outline {
  readonly running: number
  readonly #head: Head
  readonly #sample: readonly FileRecord[]
  readonly #words: Vocabulary
  readonly #name: number
  readonly #above: readonly string[]
  /** Since the last row of data. */
  #titles: Title[] = []
  // the first village of a list may stand above its head
  #level: Level = { heading: null, seen: new Set(['desa']), outer: new Set() }

  constructor(head: Head, sample: readonly FileRecord[], words: Vocabulary) {
    this.running = findRunning(head)
    this.#head = head
    this.#sample = sample
    this.#words = words
    this.#name = head.names.findIndex((name) => name === 'nama' || name === 'nama_lengkap')
    this.#above = sample.filter(({ baris }) => baris <= head.last).map(textOf)
  }

  /** What the next row stands under, apart from places. Null: only the title of its sheet. */
  get heading(): Title | null {
    return this.#follow().heading
  }

  /** The title that a record is, or may be. */
  find(record: FileRecord, kind: RowKind): Title | null {
    const { baris, cells } = record
    if (kind === 'jumlah' || cells.some(isSixteenDigits)) return null
    const { names } = this.#head
    const lone = findLoneText(record, names)
    if (lone && !record.isCut && this.#isSure(record, kind, lone)) return { baris, text: textOf(record) }
    const beside = kind === 'isi' && this.#findBeside(cells)
    if (beside) return { baris, text: beside.trim() }
    if (!lone || kind === 'tanda_tangan') return null
    const text = textOf(record)
    const isCell = (/^(nama|alamat|ket)/.test(names[lone.at] ?? '') || lone.at > 2) && !findPlaceKind(text)
    return isCell && /\d/.test(lone.counter) ? null : { baris, text, doubt: isCell ? 'cell' : 'unmarked' }
  }

  /** Lets a title hold for the rows below. False for what every printed page repeats. */
  take(title: Title): boolean {
    const { baris, text } = title
    const isRepeated = baris > this.#head.last && this.#above.includes(text)
    // a page begins, so what stands above it is the foot of the last
    if (isRepeated && text === this.#above[0])
      this.#titles = this.#titles.filter((one) => speaksAgainst(one.text))
    if (PAGE_NOTE.test(text) || (isRepeated && withoutCounter(text) === text)) return false
    if (countFigures(text) === 0) this.dropCounts()
    // "B." right under "A.": nobody stands under the first
    this.#titles = [...this.#titles.filter((one) => title.doubt === 'cell' || !isNext(one, title)), title]
    if (this.#titles.length > MOST_TITLES)
      this.#titles.splice(
        this.#titles.findIndex((one) => !speaksAgainst(one.text)),
        1,
      )
    return true
  }

  /** Call it at each row of data. Returns the titles since the last one; null for none. */
  enter(): Title[] | null {
    if (this.#titles.length === 0) return null
    this.#level = this.#follow()
    return this.#titles.splice(0)
  }

  /** Several counts before a new title or label sum up the rows above. A single one may be a title that counts its own people. */
  dropCounts(): void {
    const counts = this.#titles.filter((one) => countFigures(one.text) > 0 && this.#words.maySumUp?.(one))
    if (sumBy(counts, ({ text }) => countFigures(text)) > 1)
      this.#titles = this.#titles.filter((one) => !counts.includes(one))
  }

  #follow(): Level {
    let { heading } = this.#level
    let outer = new Set(this.#level.outer)
    const seen = new Set(this.#level.seen)
    // somebody's name does not end the section that they stand in
    const titles = this.#titles.filter(
      (one) => one.doubt !== 'cell' || this.#words.isTelling(one.text) || isNext(heading, one),
    )
    const worded = titles.filter(({ text }) => findPlaceKind(text) === null || this.#words.isTelling(text))
    for (const title of titles) {
      const kind = findPlaceKind(title.text)
      if (title === worded[0]) {
        heading = { baris: title.baris, text: worded.map(({ text }) => text).join('; ') }
        outer = new Set([...seen, kind ?? ''])
      } else if (kind !== null && worded.length > 0) outer.delete(kind)
      else if (kind !== null && outer.has(kind)) heading = null
      if (kind !== null) seen.add(kind)
    }
    return { heading, seen, outer }
  }

  /** One text alone on its row. Where the names stand it may be a person, so more must speak for a title. */
  #isSure(record: FileRecord, kind: RowKind, lone: { text: string; at: number; counter: string }): boolean {
    const { names } = this.#head
    const { text, at, counter } = lone
    const place = findPlaceKind(text)
    if (kind === 'catatan' || kind === 'judul' || isHamlet(text)) return true
    // the second line of an address or a remark
    if (names[at] === 'alamat' || (place === null && at > Math.max(2, this.#name))) return false
    const isNumbered = /\d/.test(counter)
    const mayBeName =
      at === this.#name && (isNumbered || !names.includes('nik') || this.#words.isName?.(text))
    const next = this.#findNext(record)
    const restarts = /^1\.?$/.test(next?.cells[this.running] ?? '')
    if (place !== null || this.#words.isTelling(text)) return !mayBeName || restarts
    const isAside = at === this.running || (at < this.#name && (at === 0 || !names[at]))
    const isLettered = counter !== '' && record.cells[this.running]?.trim() === counter
    return kind === 'isi' && !isNumbered && (isAside || restarts || isLettered || text.endsWith(':'))
  }

  /** The first record of the sample below this one. */
  #findNext({ baris }: FileRecord): FileRecord | undefined {
    let [from, to] = [0, this.#sample.length]
    while (from < to) {
      const middle = (from + to) >> 1
      if ((this.#sample[middle]?.baris ?? 0) > baris) to = middle
      else from = middle + 1
    }
    return this.#sample[from]
  }

  /** Words in place of a number, on a row without a name, are a title: also where a column was filled down beside them. */
  #findBeside(cells: readonly string[]): string | undefined {
    const { names } = this.#head
    const isPerson = (cell: string, n: number): boolean =>
      /\d{6}/.test(cell) || (cell.trim() !== '' && /^nama(_lengkap)?$/.test(names[n] ?? ''))
    if (cells.some(isPerson) || cells.filter(Boolean).length > Math.max(2, names.length / 2)) return undefined
    return cells.find((cell, n) =>
      n === this.running
        ? /^\D*\p{L}{4}/u.test(withoutCounter(cell))
        : /^(nik|no_kk)$/.test(names[n] ?? '') && (speaksAgainst(cell) || withoutCounter(cell) !== cell),
    )
  }
}

/** The column of the running numbers, or -1. */
export function findRunning({ headings }: Head): number {
  return headings.findIndex((judul) => /^(no|nomor)(urut)?$/.test(headingKey(judul)))
}

/** Does a title name a place within a village? */
export function isHamlet(text: string): boolean {
  return ![null, 'desa', 'kecamatan'].includes(findPlaceKind(text))
}

/** How many counts a text has that is nothing but labels with their counts. "RT: 2" names a place, and "B." begins a title. */
function countFigures(text: string): number {
  if (findPlaceKind(text) !== null || withoutCounter(text) !== text) return 0
  const labels = text.split(COUNT)
  return labels.pop() === '' && labels.every((label) => /^[^\d:]+$/.test(label)) ? labels.length : 0
}

const COUNTERS = ' a b c d e f g h, 1 2 3 4 5 6 7 8 9, i ii iii iv v vi vii viii '

/** Is the second title counted on from the first, as "C." from "B."? */
function isNext(first: Title | null, second: Title): boolean {
  const [one, other] = [first, second].map((title) => /^\w+/.exec(title?.text.toLowerCase() ?? '')?.[0])
  return new RegExp(` ${one} ${other}\\b`).test(COUNTERS)
}

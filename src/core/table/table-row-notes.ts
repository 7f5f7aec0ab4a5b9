import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { Question, TableAnswers, TableChoice } from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { type Footnote, footnoteOf } from './table-footnotes.ts'
import type { Note } from './table-notes.ts'
import { speaksAgainst } from './table-titles.ts'

/** It is about `jumlah` rows. `baris` is the first of them, or where a note stands. */
export interface CountedNote extends Footnote {
  jumlah: number
  baris: number
  /** The sheet of that row. */
  sheet?: number
  people?: { baris: number; nama: string }[]
  /** Those who are asked about one by one. `place` ends their parameter. */
  each?: { baris: number; nama: string; place: string }[]
  /** It was found after its rows were read, so they can only be left out one by one. */
  isLate?: boolean
}

interface NotedSheet {
  /** Its number in the file. */
  n: number
  notes: readonly Note[]
  /** The cells with the name of the person, or of a replacement. */
  names: readonly number[]
  answers: TableAnswers
  /** Is what stands beside this name to be asked about? */
  isAsked(cell: string): boolean
  /** Such a bracket has a question of its own, however many there are. */
  isTelling?(note: Footnote): boolean
}

/** The answer that has a question asked for each person. */
export const EACH = 'tiap'
const NO_NAME = 'bukan_nama'
/** What a bracket, a dash or another sign sets off from a name. A hyphen within it, or a comma before a degree, does not. */
const ASIDE = /(?:[([{/:→–—]|\s-|-\s)[^\p{L}]{0,20}\p{L}.*/su
/** After so many questions, further brackets share one: a list may give everybody a nickname. */
const MOST_ASKED = 10
const MOST_LISTED = 300
const LONGEST_NAME = 120
const OTHER_BRACKETS: Footnote = { text: '', parameter: 'saring.kaki.lain', kind: 'lain' }

/** What a sheet says about single rows outside its columns, at any door: by a footnote, a note, or a remark beside a name. */
export class RowNotes {
  readonly #sheet: NotedSheet
  readonly #counted: CountedNote[] | undefined
  /** The questions that are answered person by person. */
  readonly #each: readonly string[]

  /** @param counted gets each note with its rows, for `askNote` */
  constructor(sheet: NotedSheet, counted?: CountedNote[]) {
    const { answers, notes } = sheet
    this.#sheet = sheet
    this.#counted = counted
    this.#each = Object.keys(answers).filter((one) => one.startsWith('saring.kaki') && answers[one] === EACH)
    for (const note of notes) this.#list(note, note.baris)
  }

  /** The notes about a row of data. The `parameter` of each is that whose answer holds for this row. */
  find({ baris, cells }: FileRecord, mark: Footnote | null): Footnote[] {
    const { n, notes, names, answers } = this.#sheet
    const own: Footnote[] = notes.filter(({ rows }) => rows.has(baris))
    if (mark) own.unshift(mark)
    for (const at of names) {
      const aside = this.#findAside(cells[at] ?? '')
      if (aside) own.push(aside)
    }
    if (own.length + this.#each.length === 0) return own
    if (this.#counted) this.#count(own, baris, names.flatMap((at) => cells[at] || []).join(' / '))
    const singles = this.#each.map((one) => ({ text: '', parameter: `${one}.${n}.${baris}` }))
    return [...own, ...singles.filter(({ parameter }) => (answers[parameter] || 'ya') !== 'ya')]
  }

  /** Counts a note whose rows have passed. */
  addLate(note: Note): void {
    Object.assign(this.#list(note, note.baris), { isLate: true })
    for (const [baris, nama] of note.rows) this.#add(note, baris, nama)
  }

  /** A name without what is no part of it, by the sender's answer or by its words. */
  trimName(cell: string): string {
    const aside = this.#findAside(cell)
    if (!aside) return cell
    const { answers } = this.#sheet
    const said = answers[aside.parameter] ?? answers[OTHER_BRACKETS.parameter]
    const rest = cell.replace(ASIDE, (text) => /^[([{].*[)\]}](.*)/su.exec(text)?.[1] ?? '')
    return said === NO_NAME || speaksAgainst(aside.text) ? rest.trim() || cell : cell
  }

  #findAside(cell: string): Footnote | null {
    const aside = findAside(cell)
    return aside && this.#sheet.isAsked(cell) ? aside : null
  }

  #count(own: readonly Footnote[], baris: number, nama: string): void {
    const { n, notes } = this.#sheet
    for (const note of own) this.#add(note, baris, nama)
    // a note may mean somebody whom it names in another way
    for (const note of notes.filter((one) => !own.includes(one))) {
      const { each } = this.#list(note, note.baris)
      if (each && each.length < MOST_LISTED) each.push({ baris, nama, place: `${n}.${baris}` })
    }
  }

  #add(note: Footnote, baris: number, nama: string): void {
    const counted = this.#list(note, baris)
    counted.jumlah += 1
    if (counted.jumlah > MOST_LISTED) return
    const person = { baris, nama: nama.slice(0, LONGEST_NAME) }
    counted.people?.push(person)
    counted.each?.push({ ...person, place: `${this.#sheet.n}.${baris}` })
  }

  #list({ text, parameter, kind }: Footnote, baris: number): CountedNote {
    const counted = this.#counted ?? []
    const known = counted.find((one) => one.parameter === parameter)
    if (known) return known
    const most = this.#sheet.isTelling?.({ text, parameter, kind }) ? MOST_LISTED : MOST_ASKED
    if (kind === 'kurung' && counted.length >= most) return this.#list(OTHER_BRACKETS, baris)
    const own: CountedNote = { text, parameter, kind, baris, sheet: this.#sheet.n, jumlah: 0, people: [] }
    if (this.#each.includes(parameter)) own.each = []
    counted.push(own)
    return own
  }
}

/** The remark beside a name. */
export function findAside(cell: string): Footnote | null {
  const text = ASIDE.exec(cell)?.[0]
  return text ? footnoteOf(text.trim(), 'kurung') : null
}

/** Could this cell be a name with a remark? An address has a digit first. */
export function mayHaveAside(cell: string): boolean {
  return ASIDE.test(/^\D*/.exec(cell)?.[0] ?? '')
}

/** The parameter of the question that covers a row's note, among those that were asked. */
export function findAsked({ parameter, kind }: Footnote, asked: readonly Question[]): string {
  const isShared = kind === 'kurung' && asked.every((one) => one.parameter !== parameter)
  return isShared ? OTHER_BRACKETS.parameter : parameter
}

/** It quotes nothing. */
export function formatNote({ kind, jumlah, baris }: CountedNote): string {
  return say('tabel.kaki.ada', { hal: kind ?? 'kaki', jumlah, baris })
}

/** For a door that stores names. */
export function offerTrimming({ kind }: Footnote): TableChoice[] {
  return kind === 'kurung' || kind === 'lain' ? [{ nilai: NO_NAME, label: say('tabel.kaki.bukan_nama') }] : []
}

/** Whether its people stay on the list, or at a door with `statuses`, which they get; on request, the same for each of them. */
export function askNote(
  one: CountedNote,
  bawaan: string | null,
  more: readonly TableChoice[],
  statuses: readonly TableChoice[] = [],
): Question[] {
  const { text, parameter, kind, jumlah, isLate, people = [], each = [] } = one
  const words = statuses.length > 0 ? 'tabel.status' : 'tabel.kaki'
  const stay = { nilai: 'ya', label: say(`${words}.ikut`) }
  const skip = { nilai: 'tidak', label: say(`${words}.lewati`) }
  const maySkip = jumlah > 0 && kind !== 'lain' && !isLate
  const maySplit = (kind === 'catatan' && !isLate) || (jumlah > Number(maySkip) && jumlah <= MOST_LISTED)
  const pilihan = [stay, ...more]
  if (maySkip) pilihan.push(...statuses, skip)
  if (maySplit) pilihan.push({ nilai: EACH, label: say('tabel.kaki.tiap') })
  const sentences = [formatNote(one), say(`${words}.tanya`, { jumlah })]
  if (!maySkip && !maySplit) sentences.push(say('tabel.kaki.hapus'))
  const contoh = people.map((person) => say('tabel.kaki.orang', person))
  if (text && kind !== 'kurung') contoh.unshift(text)
  if (people.length < jumlah) contoh.push(say('tabel.kaki.lainnya', { jumlah: jumlah - people.length }))
  const singles = each.map(
    (person, n): Question => ({
      tentang: 'baris',
      parameter: `${parameter}.${person.place}`,
      teks: say('tabel.kaki.orang', person),
      pilihan: [stay, ...statuses, skip],
      // one open question is enough to have them all shown
      bawaan: n === 0 && bawaan === null ? null : stay.nilai,
    }),
  )
  return [{ tentang: 'baris', parameter, teks: sentences.join(' '), contoh, pilihan, bawaan }, ...singles]
}

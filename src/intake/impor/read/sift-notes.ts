import type { RowFate } from '../../../platform/lib/formats/table/table-account.ts'
import {
  countFootnote,
  EACH,
  type Footnote,
  footnoteOf,
  Footnotes,
  MOST_LISTED,
  withoutMark,
} from '../../../core/table/table-footnotes.ts'
import { listReplacements } from '../../../core/table/table-replace.ts'
import { SKIP } from '../../../core/table/table-sheets.ts'
import type { PersonRecord } from './guard-answers.ts'
import type { Layout, SheetLayout } from './layout/lay-out.ts'
import { findLateNote, findNotes } from './layout/notes.ts'
import type { Section } from './layout/sections.ts'
import type { Susunan } from './layout/susunan.ts'
import type { Tally } from './tally.ts'
import { isGoneRemark, remarkFinder } from './values/gone-remarks.ts'
import { isAid } from './values/mark-words.ts'

type Pass = { layout: Layout; susunan: Susunan; kolom: Susunan['kolom']; tally: Tally | undefined }

/** What a bracket, a dash or another sign sets off from a name. A hyphen within it, or a comma before a degree, does not. */
const ASIDE = /(?:[([{/:→–—]|\s-|-\s)[^\p{L}]{0,20}\p{L}.*/su
/** After so many questions, further brackets share one: a list may give everybody a nickname. */
const MOST_ASKED = 10
const OTHER_BRACKETS: Footnote = { text: '', parameter: 'saring.kaki.lain', kind: 'lain' }

/**
 * A footnote that says dead or gone is the row's remark. In a list for aid, other footnotes, notes, and brackets beside a name are
 * counted for a question. `sift` takes the people of the sheet, and `see` its other rows.
 */
export class NoteSifter {
  readonly #pass: Pass
  readonly #sheet: SheetLayout
  readonly #givesAid: boolean
  readonly #footnotes: Footnotes
  readonly #notes: ReturnType<typeof findNotes>
  /** The columns with the name of the person, or of a replacement. */
  readonly #names: readonly number[]
  /** The questions that are answered person by person. */
  readonly #each: readonly string[]
  readonly #findGone = remarkFinder([''], ['nama_lengkap'])

  constructor(sheet: SheetLayout, { subject }: Section, pass: Pass) {
    const { susunan, kolom, tally } = pass
    const { pintu, jenis, jawaban = {} } = susunan
    this.#pass = pass
    this.#sheet = sheet
    this.#givesAid = pintu === 'usulan' || jenis === 'penerima' || kolom.some(isAid) || isAid(subject)
    this.#footnotes = new Footnotes(sheet.sample)
    this.#notes = this.#givesAid ? findNotes(sheet, susunan.kolom, this.#footnotes) : []
    this.#names = [
      kolom.indexOf('nama_lengkap'),
      ...listReplacements(jawaban).flatMap(({ name }) => name ?? []),
    ]
    this.#each = Object.keys(jawaban).filter((one) => one.startsWith('saring.kaki') && jawaban[one] === EACH)
    if (tally) for (const note of this.#notes) countFootnote(tally.footnotes, note, note.baris)
  }

  see(record: PersonRecord): void {
    const { tally } = this.#pass
    const isLate = this.#givesAid && record.baris > (this.#sheet.sample.at(-1)?.baris ?? 0)
    const note = isLate && findLateNote(record)
    if (tally && note) countFootnote(tally.footnotes, note, record.baris)
  }

  sift(person: PersonRecord): RowFate {
    const { susunan, kolom, tally, layout } = this.#pass
    const mark = this.#footnotes.find(person)
    if (mark) {
      const isName = (at: number): boolean => this.#names.includes(at) || kolom[at] === 'nama_ibu_kandung'
      person.cells = person.cells.map((cell, at) => (isName(at) ? this.#footnotes.unmark(cell) : cell))
      if (isGoneRemark(withoutMark(mark.text))) person.mark = mark
    }
    const own = this.#givesAid ? this.#findOwn(person, person.mark ? null : mark) : []
    if (!mark && own.length + this.#each.length === 0) return 'isi'
    const { baris, cells } = person
    const nama = this.#names.flatMap((at) => cells[at] || []).join(' / ')
    const place = `${layout.sheets.indexOf(this.#sheet)}.${baris}`
    if (tally) this.#count(tally, own, { baris, nama, place })
    const parameters = [...own, ...(mark ? [mark] : [])].map((one) => one.parameter)
    parameters.push(...this.#each.map((one) => `${one}.${place}`))
    return parameters.some((one) => susunan.jawaban?.[one] === SKIP) ? 'disaring' : 'isi'
  }

  #findOwn({ baris, cells }: PersonRecord, mark: Footnote | null): Footnote[] {
    const own: Footnote[] = this.#notes.filter(({ rows }) => rows.has(baris))
    for (const at of this.#names) {
      const cell = cells[at] ?? ''
      const text = ASIDE.exec(cell)?.[0]
      if (text && this.#findGone([cell]) < 0) own.push({ ...footnoteOf(text.trim(), 'kurung'), text: '' })
    }
    return mark ? [mark, ...own] : own
  }

  #count(
    { footnotes }: Tally,
    own: readonly Footnote[],
    person: { baris: number; nama: string; place: string },
  ): void {
    const find = (parameter: string) => footnotes.find((one) => one.parameter === parameter)
    const counted = own.map((one) =>
      one.kind === 'kurung' && footnotes.length >= MOST_ASKED && !find(one.parameter) ? OTHER_BRACKETS : one,
    )
    for (const one of counted) countFootnote(footnotes, one, person.baris, person.nama)
    for (const parameter of this.#each) {
      const isOf = (one: Footnote): boolean => one.parameter === parameter
      const asked = find(parameter)
      if (!asked) continue
      asked.each ??= []
      // a note may mean somebody whom it names in another way
      const isOffered = this.#notes.some(isOf) && asked.each.length < MOST_LISTED
      if (isOffered || (counted.some(isOf) && asked.jumlah <= MOST_LISTED)) asked.each.push(person)
    }
  }
}

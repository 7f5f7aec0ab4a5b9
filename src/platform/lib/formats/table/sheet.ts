import type { RowFate } from './table-account.ts'
import type { TableAnswers, TableChoice, TableQuestion } from './table-question.ts'
import type { ChosenColumn, Word } from './table-reading.ts'

/** A sent file as its sender sees it, at any door. */
export interface Sheet {
  columns: readonly ChosenColumn[]
  /** What a column can be read as, besides "not read". */
  choices: readonly TableChoice[]
  fields: readonly SheetField[]
  page: SheetPage
  checks: readonly SheetCheck[]
  ranges?: SheetRanges
}

/** A row by the number of its sheet, from 0, and its own number as a spreadsheet shows it. */
export interface RowAt {
  sheet: number
  baris: number
}

/** Something that the sender can say. It stands beside what it is about; without a place it is about the whole list. */
export interface SheetField extends TableQuestion {
  /** One to three words. Without it the label is `teks`. */
  label?: string
  column?: number
  /** The value in `column` that it gives a meaning. */
  word?: Word
  row?: RowAt
  /** It says what `row` is, and stands in place of its result. */
  isResult?: boolean
}

/** In the order of the filters. `ikut`: read, at a door that compares nothing. `dilihat`: a failed check holds it. */
export const RESULT_KINDS = ['dilihat', 'baru', 'berubah', 'sama', 'ikut', 'keluar'] as const
export type ResultKind = (typeof RESULT_KINDS)[number]

export interface RowResult {
  kind: ResultKind
  /** A few words: what changes, or why the row is held or left out. */
  text?: string
  /** The columns whose cells are marked. */
  columns?: readonly number[]
}

export interface SheetRow extends RowAt {
  /** Counted on through the sheets that are read, as an import numbers its rows. */
  number: number
  fate: RowFate
  isHead: boolean
  /** As they were sent. */
  cells: readonly string[]
  /** The file's column of each cell; -1 for none. */
  places: readonly number[]
  /** Titles and notes have none. */
  result?: RowResult
}

/** Which rows the sender wants to see. Without `sheet`, those of the first that is read. */
export interface SheetView {
  sheet?: number | undefined
  from: number
  only?: ResultKind
}

export interface SheetPage {
  view: SheetView & { sheet: number }
  sheets: readonly { nama: string; isRead: boolean }[]
  /** The file's column of each of this sheet's. */
  places: readonly number[]
  rows: readonly SheetRow[]
  counts: Partial<Record<ResultKind, number>>
  /** The rows that are counted. A long sheet is counted one block at a time. */
  block: { first: number; last: number; isWhole: boolean }
  /** Where the pages before and after this one begin. */
  previous: number | null
  next: number | null
}

/** One press that gives these answers and reads the file again. `isOn`: it is a switch, and stands so. */
export interface SheetButton {
  label: string
  sets: TableAnswers
  isOn?: boolean
}

/**
 * `gagal` holds its rows until it is answered. `perhatikan` holds nothing, and says what the sender can do. `catatan` only says how
 * the file was read.
 */
export interface SheetCheck {
  state: 'lulus' | 'catatan' | 'perhatikan' | 'gagal'
  text: string
  /** It stands above the sheet, as every failed check does: overlooked, it could move the wrong people's aid. */
  isAbove?: boolean
  /** No row can be blamed, so nothing is stored while it fails. */
  holdsFile?: true
  /** The typed fields elsewhere on the sheet that answer it. */
  parameters?: readonly string[]
  /** The first row, or the column, that it is about. */
  row?: RowAt
  column?: number
  /** Its answers. One without choices is typed. */
  fields?: readonly SheetField[]
  buttons?: readonly SheetButton[]
  /** The answer that it usually gets, which may share one button with those of other checks. */
  likely?: SheetButton
  /** For some columns, a switch for each value. */
  toggles?: readonly { label: string; column: number; buttons: readonly SheetButton[] }[]
  /** What is not in the sheet, such as the families that it lacks. */
  list?: { label: string; items: readonly { text: string; href?: string }[] }
}

/** What a range of rows can be given. The form sends `rentang.lembar`, `rentang.dari`, `rentang.sampai` and `rentang.<name>`. */
export interface SheetRanges {
  /** Without choices it is typed. */
  gives: readonly { name: string; label: string; pilihan: readonly TableChoice[] }[]
  /** What ranges have got. An empty answer takes it back. */
  given: readonly SheetField[]
}

/** The form's field with the view that is shown, and the name of the buttons that ask for another. */
export const SHOWN_VIEW = 'tampilan'
export const NEXT_VIEW = 'tampilkan'
export const SAME_VIEW = 'lagi'

/** The name of the buttons that answer a check. */
export const PRESSED = 'jawab'

/** A sheet's form with the answers of its pressed button in their fields. `isAnswer`: the fields that a button may set. */
export function withPressed<V>(
  { [PRESSED]: pressed, ...form }: Readonly<Record<string, V>>,
  isAnswer: (parameter: string) => boolean,
): Record<string, V | string> {
  if (typeof pressed !== 'string') return form
  const answers = [...new URLSearchParams(pressed)].filter(([parameter]) => isAnswer(parameter))
  return { ...form, ...Object.fromEntries(answers), [NEXT_VIEW]: SAME_VIEW }
}

/** One press that gives the answers of all these buttons, and says so. */
export function joinButtons(buttons: readonly SheetButton[]): SheetButton {
  const sets = Object.fromEntries(buttons.flatMap((one) => Object.entries(one.sets)))
  return { label: buttons.map(({ label }) => label).join('. '), sets }
}

export function formatView({ sheet, from, only }: SheetView): string {
  return [sheet, from, only].join('.')
}

export function readView(form: Readonly<Record<string, unknown>> = {}): SheetView {
  const text = (form[NEXT_VIEW] ?? SAME_VIEW) === SAME_VIEW ? form[SHOWN_VIEW] : form[NEXT_VIEW]
  const [, sheet, from = 1, kind] =
    (typeof text === 'string' && /^(\d{0,4})\.(\d{1,9})\.(\w*)$/.exec(text)) || []
  const only = RESULT_KINDS.find((one) => one === kind)
  return { ...(sheet && { sheet: Number(sheet) }), from: Number(from), ...(only && { only }) }
}

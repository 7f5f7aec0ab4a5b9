import type { RowAt, RowResult, SheetCheck, SheetRow } from '../../platform/lib/formats/table/sheet.ts'
import { bahasaShown, showIn } from '../../platform/lib/language.ts'
import type { RowPlace } from './table-gather.ts'
import type { Reading } from './table-reading.ts'
import { FIGURES, type Figures } from './checks/require-letter.ts'
import { checkLetter, type Counted } from './checks/check-letter.ts'

/** `marks`: the door's names of the columns whose cells are marked. */
export interface DoorResult extends Omit<RowResult, 'columns'> {
  marks?: readonly string[]
}

/**
 * Takes what an act's preview finds, for the block of rows that its page shows. A preview runs in Indonesian, so it passes
 * functions, which are called in the page's language.
 */
export class SheetResults {
  readonly checks: SheetCheck[] = []
  /** The covering letter says otherwise, so nothing can be stored. */
  isRefused = false
  readonly #reading: Reading
  readonly #rows: ReadonlyMap<number, SheetRow>
  readonly #bahasa = bahasaShown()

  constructor(reading: Reading, rows: readonly SheetRow[]) {
    this.#reading = reading
    this.#rows = new Map(rows.map((row) => [row.baris, row]))
  }

  /** The shown rows of data. */
  get places(): RowPlace[] {
    const { sheets, survey } = this.#reading
    const nameOf = (sheet: number): string => (sheets.length > 1 && survey.sheets[sheet]?.sheet.nama) || ''
    return [...this.#rows.values()]
      .filter(({ fate }) => fate === 'isi')
      .map(({ baris, sheet }) => ({ baris, lembar: nameOf(sheet) }))
  }

  /** An amount that the file lacks, and that its sender has yet to type for all rows. */
  isAmountUnsaid(column: string): boolean {
    const { wanted, columns, answers } = this.#reading
    const isRead = columns.some(({ sebagai }) => sebagai === column)
    return (wanted.amounts?.includes(column) ?? false) && !isRead && !answers[`semua.${column}`]
  }

  /** The shown row at this place, if there is one. */
  find(place: RowPlace): SheetRow | undefined {
    const row = this.#rows.get(place.baris)
    return row && row.sheet === this.#locate(place).sheet ? row : undefined
  }

  /** Gives those of these rows that are shown their result, in place of an earlier one. */
  set<R extends RowPlace>(rows: Iterable<R>, resultOf: (row: R) => DoorResult | undefined): void {
    const read = this.#reading.columns.filter(({ sebagai }) => sebagai !== '')
    showIn(this.#bahasa, () => {
      for (const one of rows) {
        const row = this.find(one)
        const result = row && resultOf(one)
        if (!row || !result) continue
        const { marks = [], ...told } = result
        const columns = read.flatMap(({ sebagai, place }) => (marks.includes(sebagai) ? place : []))
        row.result = { ...told, columns }
      }
    })
  }

  /** `first`: the first row that the check is about, shown or not. */
  addCheck(describe: () => SheetCheck, first?: RowPlace): void {
    this.checks.push({ ...showIn(this.#bahasa, describe), ...(first && { row: this.#locate(first) }) })
  }

  /** Offers to compare these with the covering letter. Storing must call `requireLetter` with the same. */
  addLetter(figures: Figures, counted: Counted = 'hasil'): void {
    for (const what of FIGURES.filter((one) => one in figures)) {
      this.addCheck(() => checkLetter(what, figures[what] ?? null, this.#reading.answers, counted))
      this.isRefused ||= this.checks.at(-1)?.state === 'gagal'
    }
  }

  #locate({ baris, lembar }: RowPlace): RowAt {
    const { sheets, survey } = this.#reading
    const sheet = survey.sheets.findIndex((one) => (lembar ? one.sheet.nama === lembar : one === sheets[0]))
    return { sheet, baris }
  }
}

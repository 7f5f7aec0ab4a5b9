import { judgeDateOrder } from '../../../platform/lib/formats/table/cell-values.ts'
import { readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import { DAY_COLUMNS, type Susunan } from '../read/layout/susunan.ts'
import { withoutPlace } from '../read/values/birth-cell.ts'

/** Finds the order of day and month that a file's columns of days show further down than its first rows. */
export class DayOrders {
  /** By column; null while the first rows were right. */
  revised: NonNullable<Susunan['urutan']> | null = null
  readonly #guessed: NonNullable<Susunan['urutan']>
  readonly #places: readonly number[]
  readonly #isOnSheet: boolean

  constructor({ kolom, urutan = [], ditampilkan = false }: Susunan) {
    this.#isOnSheet = ditampilkan
    this.#guessed = urutan
    this.#places = DAY_COLUMNS.map((one) => kolom.indexOf(one)).filter((at) => at in urutan)
  }

  see(cells: readonly string[]): void {
    for (const at of this.#places) {
      const orders = this.revised ?? this.#guessed
      const cell = readOptionalCell(cells[at])
      const shown = judgeDateOrder([this.#isOnSheet ? withoutPlace(cell) : cell])
      if (shown === null || shown === orders[at] || orders[at] === 'campur') continue
      this.revised = orders.with(at, orders[at] === null ? shown : 'campur')
    }
  }
}

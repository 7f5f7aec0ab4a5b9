import type { FileRecord } from '../../platform/lib/formats/csv/csv-file.ts'
import type { SheetPage, SheetRow, SheetView } from '../../platform/lib/formats/table/sheet.ts'
import type { RowFate } from '../../platform/lib/formats/table/table-account.ts'
import { say } from '../../platform/lib/language.ts'
import type { LaidSheet } from './table-layout.ts'
import { type FateOf, SET_ASIDE, type SheetWalk } from './table-walk.ts'

const PAGE_ROWS = 50
const BLOCK_ROWS = 5_000
const BLOCK_CELLS = 250_000

/**
 * Keeps one block of a sheet's rows as they were sent, while `walkTable` passes over the file. The door then gives `rows` their
 * results. A block's size is bounded, so memory stays flat.
 */
export class SheetWindow {
  readonly rows: SheetRow[] = []
  readonly #sheets: readonly LaidSheet[]
  readonly #view: SheetView
  readonly #read = new Map<LaidSheet, boolean>()
  /** The headings stand on every page. */
  readonly #head: SheetRow[] = []
  #sheet: number | undefined
  /** The nearest rows outside the block. */
  #before: number | null = null
  #after: number | null = null

  constructor(sheets: readonly LaidSheet[], view: SheetView) {
    this.#sheets = sheets
    this.#view = { ...view, sheet: sheets[view.sheet ?? -1] ? view.sheet : undefined }
  }

  /** The pass may end: it has left the block behind. */
  get isFull(): boolean {
    return this.#after !== null && (this.#view.sheet !== undefined || this.#hasRead())
  }

  /** Returns the walk's `fateOf`, which also keeps the rows if this sheet is shown. Its rows are numbered on from `after`. */
  watch(one: LaidSheet, walk: SheetWalk<unknown>, after: number): FateOf {
    const sheet = this.#sheets.indexOf(one)
    const isShown = this.#isShown(sheet, walk.isRead)
    this.#read.set(one, walk.isRead)
    if (!isShown) return walk.fateOf
    this.#begin(sheet)
    const size = Math.max(PAGE_ROWS, Math.min(BLOCK_ROWS, Math.floor(BLOCK_CELLS / widthOf(one))))
    const first = Math.floor(Math.max(0, this.#view.from - 1) / size) * size + 1
    const { baris: headFirst = 0, last: headLast = 0 } = one.head ?? {}
    return (record) => {
      const { baris } = record
      const isHead = baris >= headFirst && baris <= headLast
      const isInside = baris >= first && baris < first + size
      // the door changes cells in place
      const cells = isHead || isInside ? [...record.cells] : null
      const fate = walk.fateOf(record)
      if (fate === 'kosong') return fate
      if (baris < first) this.#before = baris
      else if (!isInside) this.#after ??= baris
      if (!cells) return fate
      const places = placesOf(record, one, walk)
      const row = { sheet, baris, number: after + baris, fate, isHead, cells, places, ...resultOf(fate) }
      if (isHead) this.#head.push(row)
      if (isInside) this.rows.push(row)
      return fate
    }
  }

  toPage(): SheetPage {
    const { from, only } = this.#view
    const sheet = this.#sheet ?? 0
    const counts: SheetPage['counts'] = {}
    for (const { result } of this.rows) if (result) counts[result.kind] = (counts[result.kind] ?? 0) + 1
    const wanted = this.rows.filter(({ result }) => !only || result?.kind === only)
    const start = wanted.filter(({ baris }) => baris < from).length
    const shown = wanted.slice(start, start + PAGE_ROWS)
    const head = this.#head.filter((row) => !shown.includes(row))
    const earlier = start > 0 ? wanted[Math.max(0, start - PAGE_ROWS)] : undefined
    const before = this.#before
    return {
      view: { ...this.#view, sheet },
      sheets: this.#sheets.map((one) => ({ nama: one.sheet.nama, isRead: this.#read.get(one) ?? true })),
      places: this.#sheets[sheet]?.places ?? [],
      rows: [...head, ...shown].toSorted((a, b) => a.baris - b.baris),
      counts,
      block: {
        first: this.rows[0]?.baris ?? 0,
        last: this.rows.at(-1)?.baris ?? 0,
        isWhole: before === null && this.#after === null,
      },
      previous: earlier?.baris ?? (before === null ? null : Math.max(1, before - PAGE_ROWS + 1)),
      next: wanted[start + PAGE_ROWS]?.baris ?? this.#after,
    }
  }

  /** Without a wish, the first sheet stands in until one is read. */
  #isShown(sheet: number, isRead: boolean): boolean {
    if (this.#view.sheet !== undefined) return sheet === this.#view.sheet
    return this.#sheet === undefined || (isRead && !this.#hasRead())
  }

  #hasRead(): boolean {
    return [...this.#read.values()].includes(true)
  }

  #begin(sheet: number): void {
    this.#sheet = sheet
    this.rows.length = 0
    this.#head.length = 0
    this.#before = null
    this.#after = null
  }
}

function widthOf({ sample }: LaidSheet): number {
  return Math.max(1, ...sample.map(({ cells }) => cells.length))
}

/** Under a later head the columns may stand in another order. */
function placesOf({ movedTo }: FileRecord, one: LaidSheet, walk: SheetWalk<unknown>): readonly number[] {
  return movedTo?.map((at) => walk.places?.[at] ?? at) ?? one.places
}

function resultOf(fate: RowFate): Pick<SheetRow, 'result'> {
  if (fate === 'isi') return { result: { kind: 'ikut' } }
  if (!SET_ASIDE.includes(fate)) return {}
  return { result: { kind: 'keluar', text: say([`pratinjau.sebab.${fate}`]).toLowerCase() } }
}

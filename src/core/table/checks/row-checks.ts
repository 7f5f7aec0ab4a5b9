import type { FileRecord } from '../../../platform/lib/formats/csv/csv-file.ts'
import { listLongNumbers, withoutSigns } from '../../../platform/lib/formats/table/cell-values.ts'
import type { RowAt } from '../../../platform/lib/formats/table/sheet.ts'
import type { RowFate } from '../../../platform/lib/formats/table/table-account.ts'
import type { TableAnswers } from '../../../platform/lib/formats/table/table-question.ts'
import { isMasked, isSixteenDigits } from '../../../platform/lib/fields/nik.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { readOptionalCell } from '../../penduduk/cells/cell.ts'
import type { Layout } from '../table-layout.ts'
import { isName, listReplacements } from '../table-replace.ts'
import { listBystanders } from '../table-rivals.ts'
import { ALL_ROWS } from '../table-splits.ts'
import { hasNik } from '../table-tally.ts'
import { hasShapeChecks, isUndecided, SHAPE_ANSWER, type ShapeCheck, shapeHoldFinder } from './shape-holds.ts'
import { holdsNikList, isBirthOf, isOneName, listSplitPairs, sampleColumns } from './pair-columns.ts'

/** The parameters that answer the checks. */
export const CHECK = {
  numbers: (place: number) => `periksa.nomor.${place}`,
  outside: 'periksa.nomor',
  people: 'periksa.orang',
  holder: 'periksa.nik',
  whole: 'periksa.lengkap',
  count: 'periksa.jumlah',
  total: 'periksa.total',
  unaided: 'periksa.penerima',
  staying: 'periksa.tinggal',
} as const
/** The answer that lets a check's rows go on. */
export const DISMISSED = 'lewati'

/** Why a row waits: an unread number, two people, somebody else's NIK, an unread day, a NIK that is its card, or a doubt of the sheet. */
export interface Hold {
  check: 'nomor' | 'orang' | 'nik' | 'hari' | 'sama' | ShapeCheck
  columns: readonly number[]
}

/** So many, and where the first stands. */
export interface Counted {
  jumlah: number
  row: RowAt
}

/** What a pass has found. It quotes no cell. */
export interface Checked {
  rows: number
  /** The numbers of 16 digits that are read. */
  read: number
  /** Of those, the numbers of family cards. */
  cards?: number
  /** Those in other columns that repeat a number which their row has read. */
  copies?: number
  /** Those in rows that are left out for a reason that the sheet shows. */
  leftOut?: number
  /** Those that are not read, by their column. `isKnown`: they hold no row, even without an answer. */
  unread: (Counted & { place: number; isKnown: boolean })[]
  /** Those in titles, notes, hidden rows and unread sheets. */
  outside?: (Counted & { sheets?: number[] }) | undefined
  /** Rows that mix two people, and the columns that show it in the first. */
  mixed?: Counted & Pick<Hold, 'columns'>
  /** Rows whose NIK is the number of their card. */
  twice?: Counted
  /** The sheet's doubts that hold some row. */
  shaped?: ShapeCheck[]
  /** Rows that a value leaves out. */
  sifted?: number
  /** Those of `rows` that wait for a value which speaks against them. */
  undecided?: number
}

export interface Checking {
  layout: Layout
  /** What each of the file's columns is read as. */
  names: readonly string[]
  answers: TableAnswers
  isAboutAid: boolean
  /** Columns whose numbers a named layout or the office has explained. */
  known?: readonly number[]
  /** A row whose own status books nothing need not wait for its other values. */
  isOut?(cellAt: CellAt): boolean
}

type CellAt = (place: number) => string

/** Of the columns that are read, only these would lose a NIK. An account's number is read as what it is. */
const FREE_TEXT = /^(nama(_lengkap)?|alasan|keterangan|catatan|)$/
const IDENTIFIES = /^(nik|no_kk)/
/** The sheet shows these rows with the reason. */
const EXPLAINED: readonly RowFate[] = ['disaring', 'dicoret', 'bagian_lain']
const MOST_PENDING = 100

/** The checks that need only the file, for one pass at any door: every long number is read, and no row mixes two people. */
export class RowChecks {
  readonly #checked: Checked & Record<'cards' | 'copies' | 'leftOut', number> = {
    rows: 0,
    read: 0,
    cards: 0,
    copies: 0,
    leftOut: 0,
    unread: [],
  }
  readonly #answers: TableAnswers
  readonly #numbered: readonly number[]
  readonly #cards: readonly number[]
  readonly #texts: readonly number[]
  readonly #known: readonly number[]
  readonly #findMix: (cellAt: CellAt) => number[] | null
  readonly #findShaped: ReturnType<typeof shapeHoldFinder>
  readonly #checking: Checking
  /** A title's number may be the card of the rows below it. */
  readonly #pending = new Map<string, Counted>()
  /** The sheets of those that are no longer pending. */
  readonly #outsideOn = new Set<number>()

  constructor(checking: Checking) {
    const { layout, names, answers, isAboutAid, known = [] } = checking
    const columns = sampleColumns(layout, names)
    const replacing = listReplacements(answers).map(({ from }) => from)
    const places = [...names.keys()]
    this.#answers = answers
    this.#numbered = places.filter((at) => IDENTIFIES.test(names[at] ?? '') || replacing.includes(at))
    this.#cards = places.filter((at) => names[at] === 'no_kk')
    this.#texts = places.filter((at) => FREE_TEXT.test(names[at] ?? '') && !replacing.includes(at))
    this.#known = [...known, ...listBystanders(columns, isAboutAid)]
    this.#findMix = mixFinder(columns, checking)
    this.#findShaped = shapeHoldFinder(answers, names)
    this.#checking = checking
  }

  /**
   * Returns a function for every record of a sheet, before a replacement changes its cells. It says why a row of data must wait.
   * `places`: the file's column of each cell, unless they stand in those already.
   */
  watch(sheet: number, places?: readonly number[]): (record: FileRecord, fate: RowFate) => Hold | null {
    const own = places && new Map(places.map((place, n) => [place, n]))
    const indexOf = (at: number): number => (own ? (own.get(at) ?? -1) : at)
    const seeTwice = this.#twiceWatcher(indexOf)
    return ({ baris, cells }, fate) => {
      const row = { sheet, baris }
      if (fate === 'isi') {
        const cellAt: CellAt = (at) => cells[indexOf(at)] ?? ''
        const twice = seeTwice?.(cells, row)
        const [numbered, shaped] = [this.#seeRow(cellAt, row), this.#seeShapes(cellAt)]
        return twice ?? numbered ?? shaped
      }
      if (fate === 'disaring') this.#checked.sifted = (this.#checked.sifted ?? 0) + 1
      if (EXPLAINED.includes(fate)) this.#checked.leftOut += cells.flatMap(listNumbers).length
      // a parent's row is read with its members
      else if (fate !== 'induk') this.#seeOutside(cells, row)
      return null
    }
  }

  /** For a number that a row got from a title. */
  seeCarried(number: string, isCard = true): void {
    const seen = this.#pending.size > 0 && this.#pending.get(number)
    if (!seen) return
    this.#pending.delete(number)
    this.#checked.read += seen.jumlah
    if (isCard) this.#checked.cards += seen.jumlah
  }

  toChecked(): Checked {
    const { outside } = this.#checked
    const pending = [...this.#pending.values()]
    const row = outside?.row ?? pending[0]?.row
    const jumlah = (outside?.jumlah ?? 0) + sumBy(pending, (one) => one.jumlah)
    const sheets = new Set([...this.#outsideOn, ...pending.map((one) => one.row.sheet)])
    return { ...this.#checked, outside: row && { row, jumlah, sheets: [...sheets] } }
  }

  #seeRow(cellAt: CellAt, row: RowAt): Hold | null {
    const checked = this.#checked
    const read: string[] = []
    const open: number[] = []
    for (const at of this.#numbered) {
      const number = withoutSigns(cellAt(at))
      const isCard = this.#cards.includes(at)
      if (isSixteenDigits(number) || (number.length === 16 && isMasked(number))) {
        read.push(number)
        if (isCard) checked.cards += 1
      } else if (this.#seeUnread(at, number, [], row)) open.push(at)
      this.seeCarried(number, isCard)
    }
    for (const at of this.#texts) if (this.#seeUnread(at, cellAt(at), read, row)) open.push(at)
    checked.rows += 1
    checked.read += read.length
    const columns = this.#findMix(cellAt)
    if (columns) (checked.mixed ??= { jumlah: 0, row, columns }).jumlah += 1
    if (columns && this.#answers[CHECK.people] !== DISMISSED) return { check: 'orang', columns }
    return open.length > 0 ? { check: 'nomor', columns: open } : null
  }

  /** Returns a function that holds a row whose NIK is its card, or empties the cell that the sender has called wrong. */
  #twiceWatcher(indexOf: (place: number) => number): ((cells: string[], row: RowAt) => Hold | null) | null {
    const { names } = this.#checking
    const columns = [names.indexOf('nik'), names.indexOf('no_kk')]
    const [nik = -1, card = -1] = columns.map(indexOf)
    if (!hasShapeChecks(this.#answers) || nik < 0 || card < 0) return null
    const said = this.#answers[SHAPE_ANSWER.twice]
    return (cells, row) => {
      const number = withoutSigns(cells[nik] ?? '')
      if (number !== withoutSigns(cells[card] ?? '') || !hasNik(number) || isMasked(number)) return null
      ;(this.#checked.twice ??= { jumlah: 0, row }).jumlah += 1
      if (said !== 'nik' && said !== 'no_kk') return { check: 'sama', columns }
      cells[said === 'nik' ? card : nik] = ''
      return null
    }
  }

  #seeShapes(cellAt: CellAt): Hold | null {
    const found = this.#findShaped?.(cellAt).filter(
      ({ check }) => check !== 'isi' || !this.#checking.isOut?.(cellAt),
    )
    if (!found?.length) return null
    const seen = (this.#checked.shaped ??= [])
    for (const { check } of found) if (!seen.includes(check)) seen.push(check)
    const holds = found.filter((one) => !isUndecided(one))
    if (holds.length < found.length) this.#checked.undecided = (this.#checked.undecided ?? 0) + 1
    const [first] = holds
    if (!first) return null
    const own = holds.filter(({ check }) => check === first.check && check !== 'desa')
    return { check: first.check, columns: own.map(({ place }) => place) }
  }

  /** Counts the cell's numbers, and says whether one holds the row. A copy of a number that is `read` does not. */
  #seeUnread(place: number, cell: string, read: readonly string[], row: RowAt): boolean {
    if (cell.length < 16) return false
    const all = listNumbers(cell)
    const jumlah = all.filter((number) => !read.includes(number)).length
    this.#checked.copies += all.length - jumlah
    if (jumlah === 0) return false
    const { unread } = this.#checked
    let column = unread.find((one) => one.place === place)
    if (!column) unread.push((column = { place, row, jumlah: 0, isKnown: this.#known.includes(place) }))
    column.jumlah += jumlah
    return !column.isKnown && !isDismissed(place, this.#answers)
  }

  #seeOutside(cells: readonly string[], row: RowAt): void {
    // a merged title stands in each of its cells
    for (const number of new Set(cells.flatMap(listLongNumbers))) {
      const seen = this.#pending.get(number) ?? { jumlah: 0, row }
      this.#pending.set(number, { ...seen, jumlah: seen.jumlah + 1 })
    }
    for (const [number, { jumlah, row: at }] of this.#pending) {
      if (this.#pending.size <= MOST_PENDING) return
      this.#pending.delete(number)
      this.#checked.outside ??= { jumlah: 0, row: at }
      this.#checked.outside.jumlah += jumlah
      this.#outsideOn.add(at.sheet)
    }
  }
}

/** A public list hides some digits. */
function listNumbers(cell: string): string[] {
  if (cell.length < 16) return []
  return cell.length === 16 && isMasked(cell) ? [cell] : listLongNumbers(cell)
}

/** Has the sender said that this column's numbers need not be read? */
export function isDismissed(place: number, answers: TableAnswers): boolean {
  const said = [answers[CHECK.numbers(place)], answers['nik_lain']]
  return said.includes(DISMISSED) || answers[`saring.${place}`] === ALL_ROWS
}

/** Returns a function that gives the NIK's column and the one that is somebody else's, in a row that mixes two people. */
function mixFinder(
  columns: ReturnType<typeof sampleColumns>,
  { names, answers }: Checking,
): (cellAt: CellAt) => number[] | null {
  const [nik, name, birth] = [names.indexOf('nik'), names.findIndex(isName), names.indexOf('tanggal_lahir')]
  const replacing = listReplacements(answers).map(({ from }) => from)
  const split = listSplitPairs(columns)
  const isMended = split.some((pair) => replacing.includes(pair.nik))
  const others = columns.filter(
    (one) => one.place !== nik && holdsNikList(one) && !replacing.includes(one.place),
  )
  if (nik < 0 || isMended || split.length + others.length === 0) return () => null
  return (cellAt) => {
    const own = withoutSigns(cellAt(nik))
    if (!isSixteenDigits(own)) return null
    const votes = split.map((pair) => {
      const half = withoutSigns(readOptionalCell(cellAt(pair.nik === nik ? pair.name : pair.nik)))
      if (half === '') return null
      return pair.nik === nik ? isOneName(half, cellAt(name)) : half === own
    })
    if (votes.includes(false) && !votes.includes(true)) return [nik, name]
    const date = cellAt(birth)
    const isOthers = ({ place }: { place: number }): boolean => {
      const other = withoutSigns(cellAt(place))
      // the year rules out most rows without reading a date
      return other !== own && date.includes(other.slice(10, 12)) && isBirthOf(date, other) === true
    }
    return date !== '' && others.some(isOthers) && !isBirthOf(date, own) ? [nik, birth] : null
  }
}

import type { FileRecord } from '../../../../platform/lib/formats/csv/csv-file.ts'
import { type RowKind, rowJudge } from '../../../../platform/lib/formats/table/table-rows.ts'
import { isSixteenDigits, readDigits } from '../../../../platform/lib/fields/nik.ts'
import { readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { headingKey } from '../../../../platform/lib/formats/table/table-head.ts'
import { NO_HEAD } from '../../../../core/table/table-layout.ts'
import { isHamlet, Outline, type Title } from '../../../../core/table/table-outline.ts'
import { findLoneText, textOf } from '../../../../core/table/table-titles.ts'
import { findKolom } from './column-names.ts'
import { type Labels, readLabels } from './labels.ts'
import type { SheetLayout } from './lay-out.ts'
import { readGoneMark } from '../values/mark-words.ts'
import { isEmptyRecord } from '../row.ts'
import { readTitle } from './titles.ts'

/** An address so many rows above a card number is the family's; higher up it is the office's letterhead. */
const BLOCK_ROWS = 3
const LEAST_NUMBERS = 4
const LEAST_NAMED = 3
const DIGIT = /\d/
const CARD_IN_TEXT = /^(?!.*nik).*(?:kk|keluarga)\b\D*(\d{16})(?!\d)/i

/** What stands above the head of a sheet. */
export function titleOf({ sample, head }: SheetLayout): string {
  const above = sample.filter(({ baris, cells }) => baris < (head?.baris ?? 0) && !readLabels(cells))
  return above.map(textOf).join('; ')
}

/** One pass over the records of a sheet: says which are people, and puts their cells into the columns of the file. */
export class SheetRows {
  /** What stands above the row that was last judged. */
  labels: Labels = {}
  readonly outline: Outline
  /** For each column of the sheet, the column of the file; -1 for none. Null when they are the same. */
  #places: readonly number[] | null
  readonly #layout: SheetLayout
  readonly #judge: (record: FileRecord) => RowKind
  readonly #isPlain: boolean
  /** The columns of the card number and of the name. */
  readonly #lone: readonly [number, number]
  #block: { baris: number; labels: Labels }[] = []

  /** `isPlain`: every row under the head is a person, except the numbers of the columns. */
  constructor(layout: SheetLayout, isPlain = false) {
    const { head, places, sheet } = layout
    this.#layout = layout
    this.#places = places.every((at, n) => at === n) ? null : places
    this.#isPlain = isPlain
    this.outline = new Outline(head ?? NO_HEAD, layout.sample, {
      isTelling: (text) => readTitle(text) !== null,
      isName: (text) => readGoneMark(text) !== '',
    })
    this.#lone = [head?.names.indexOf('no_kk') ?? -1, head?.names.indexOf('nama_lengkap') ?? -1]
    this.#judge = !head
      ? () => 'catatan'
      : isPlain
        ? (record) => judgePlainly(record, head.last)
        : rowJudge(head)
    if (!isPlain && /^\s*(desa|kelurahan|ds\.|kel\.)\s*\S/i.test(sheet.nama))
      this.labels = { nama_desa: sheet.nama }
  }

  kindOf(record: FileRecord): RowKind {
    if (isEmptyRecord(record.cells)) return 'kosong'
    if (!this.#isPlain && isOnlyCopied(record)) return 'kosong'
    const labels = this.#isPlain ? null : (readLabels(record.cells) ?? this.#readLoneCard(record.cells))
    if (labels) {
      const { nama_desa, nama_kecamatan = '' } = labels
      const text = `Desa ${nama_desa}, Kecamatan ${nama_kecamatan || (this.labels.nama_kecamatan ?? '')}`
      if (nama_desa && nama_desa !== this.labels.nama_desa) this.#takeTitle({ baris: record.baris, text })
      this.#takeLabels(record.baris, labels)
      return 'judul'
    }
    const kind = this.#judge(record)
    if (!this.#isPlain && !record.cells.some((cell) => cell.length === 16 && isSixteenDigits(cell))) {
      if ((kind === 'isi' || kind === 'judul') && this.#isHead(record)) return 'judul'
      if (this.#isTitle(record, kind)) return kind === 'isi' ? 'judul' : kind
    }
    if (kind === 'isi' && this.#block.length > 0) this.#block = []
    return kind
  }

  /** The record in the columns of the file. Cells beyond the sheet's columns go behind these. */
  place(record: FileRecord, width: number): FileRecord {
    const places = this.#places
    if (!places) return record
    const placeOf = (n: number) => (places[n] === -1 ? width + n : (places[n] ?? width + n))
    const length = Math.max(width, ...record.cells.map((cell, n) => (cell === '' ? 0 : placeOf(n) + 1)))
    const cells = Array.from({ length }, () => '')
    for (const [n, cell] of record.cells.entries()) if (cell !== '') cells[placeOf(n)] = cell
    return {
      ...record,
      cells,
      numbers: record.numbers?.map(placeOf) ?? [],
      ...(record.struck && { struck: record.struck.map(placeOf) }),
    }
  }

  /** A name is enough for a person, so a doubtful title is none. Before lists had sections, only a hamlet was one. */
  #isTitle(record: FileRecord, kind: RowKind): boolean {
    const { head, isUnsplit } = this.#layout
    if (isUnsplit) {
      const lone = !record.isCut && findLoneText(record, head?.names ?? [])
      return Boolean(lone && lone.counter === '' && isHamlet(lone.text))
    }
    const title = this.outline.find(record, kind)
    if (!title || title.doubt) return false
    this.#takeTitle(title)
    return true
  }

  #takeTitle(title: Title): void {
    if (title.baris > (this.#layout.head?.last ?? 0)) this.outline.take(title)
  }

  /** The head of another table, whose columns hold from there on. */
  #isHead({ baris, cells }: FileRecord): boolean {
    const { head, places } = this.#layout
    if (!head || baris <= head.last || head.last > head.baris || cells.some((cell) => DIGIT.test(cell)))
      return false
    const names = cells.map(findKolom)
    if (!names.includes('nama_lengkap') || names.filter(Boolean).length < LEAST_NAMED) return false
    const taken = new Set<number>()
    this.#places = cells.map((cell, n) => {
      const find = (isSame: (at: number) => boolean) =>
        places.findIndex((_, at) => !taken.has(at) && isSame(at))
      const same = find((at) => headingKey(head.headings[at] ?? '') === headingKey(cell))
      const at = same < 0 ? find((other) => names[n] !== '' && head.names[other] === names[n]) : same
      taken.add(at)
      return places[at] ?? -1
    })
    return true
  }

  /** A card number on a row of its own is that of the people below it. */
  #readLoneCard(cells: readonly string[]): Labels | null {
    const [card, nama] = this.#lone
    const first =
      this.#layout.isUnsplit || this.outline.running < 0 ? '' : (cells[this.outline.running] ?? '')
    if (first.length >= 16 && !cells.some((cell) => cell !== first && /\d{15}/.test(cell))) {
      const number = CARD_IN_TEXT.exec(first.slice(0, 200))?.[1] ?? /^'?(\d{16})(?!\d)/.exec(first)?.[1]
      if (number && this.#layout.head?.names.includes('nik')) return { no_kk: number }
    }
    if (card < 0 || nama < 0 || cells[nama]) return null
    const no_kk = readDigits(readOptionalCell(cells[card]))
    return isSixteenDigits(no_kk) && cells.every((cell, n) => n === card || cell.trim() === '')
      ? { no_kk }
      : null
  }

  /** The village stays until another is named; all else is of one family. */
  #takeLabels(baris: number, labels: Labels): void {
    if (labels.no_kk !== undefined)
      this.#block = this.#block.filter(
        (one) => one.baris >= baris - BLOCK_ROWS && one.labels.no_kk === undefined,
      )
    this.#block.push({ baris, labels })
    const { nama_desa = '', nama_kecamatan = '', nama_kabkota = '' } = this.labels
    const own = this.#block.slice(-4 * BLOCK_ROWS).map((one) => one.labels)
    // the title of a new page may stand in the middle of a family
    const isFamily = own.some((one) => one.no_kk !== undefined || one.alamat !== undefined)
    this.labels = Object.assign(
      {},
      isFamily ? { nama_desa, nama_kecamatan, nama_kabkota } : this.labels,
      ...own,
    )
  }
}

/** The second row of a person whose cells are all merged, or a spare row under a merged card number. */
function isOnlyCopied({ cells, merged }: FileRecord): boolean {
  return merged !== undefined && cells.every((cell, n) => merged.includes(n) || cell.trim() === '')
}

function judgePlainly({ baris, cells }: FileRecord, baris_judul: number): RowKind {
  if (baris !== baris_judul + 1) return baris <= baris_judul ? 'judul' : 'isi'
  const numbers = cells.map((cell) => cell.trim()).filter((cell) => cell !== '')
  return numbers.length >= LEAST_NUMBERS && numbers.every((cell, n) => cell === String(n + 1))
    ? 'nomor'
    : 'isi'
}

import type { FileRecord } from '../../../../platform/lib/formats/csv/csv-file.ts'
import type { RowKind } from '../../../../platform/lib/formats/table/table-rows.ts'
import { isSixteenDigits, readDigits } from '../../../../platform/lib/fields/nik.ts'
import type { RowFate } from '../../../../platform/lib/formats/table/table-account.ts'
import { readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { NO_HEAD } from '../../../../core/table/table-layout.ts'
import { isHamlet, Outline, type Title } from '../../../../core/table/table-outline.ts'
import { findLoneText, textOf } from '../../../../core/table/table-titles.ts'
import { type FateOf, matchHead, rowFollower } from '../../../../core/table/table-walk.ts'
import { findKolom } from '../../../../core/table/vocabulary/column-names.ts'
import { isDateline, listPreamble } from './frame-rows.ts'
import { type Labels, readKnownLabels, readLabels } from './labels.ts'
import type { SheetLayout } from './lay-out.ts'
import { readGoneMark } from '../../../../core/table/vocabulary/mark-words.ts'
import { isEmptyRecord } from '../row.ts'
import { readTitle } from './titles.ts'

/** An address so many rows above a card number is the family's; higher up it is the office's letterhead. */
const BLOCK_ROWS = 3
const LEAST_NUMBERS = 4
const LEAST_NAMED = 3
const CARD_IN_TEXT = /^(?!.*nik).*(?:kk|keluarga)\b\D{0,200}(\d{16})(?!\d)/i

/** What stands above the head of a sheet. */
export function titleOf({ sample, head }: SheetLayout): string {
  const above = sample.filter(({ baris, cells }) => baris < (head?.baris ?? 0) && !readLabels(cells))
  return above.map(textOf).join('; ')
}

/** What an import knows about the rows of a sheet, for one pass: the labels above a family, and which texts are no names. */
export class SheetRows {
  /** What stands above the row that was last judged. */
  labels: Labels = {}
  readonly outline: Outline
  readonly #layout: SheetLayout
  readonly #isPlain: boolean
  /** The columns of the card number and of the name. */
  readonly #lone: readonly [number, number]
  readonly #preamble: readonly number[]
  #block: { baris: number; labels: Labels }[] = []

  /** `isPlain`: every row under the head is a person, except the numbers of the columns. */
  constructor(layout: SheetLayout, isPlain = false, maySumUp: (title: Title) => boolean = () => false) {
    const { head, sheet } = layout
    this.#layout = layout
    this.#isPlain = isPlain
    this.#preamble = layout.skipsFrame ? listPreamble(layout) : []
    this.outline = new Outline(head ?? NO_HEAD, layout.sample, {
      isTelling: (text) => readTitle(text) !== null,
      isName: (text) => readGoneMark(text) !== '',
      maySumUp,
    })
    this.#lone = [head?.names.indexOf('no_kk') ?? -1, head?.names.indexOf('nama_lengkap') ?? -1]
    if (!isPlain && /^\s*(desa|kelurahan|ds\.|kel\.)\s*\S/i.test(sheet.nama))
      this.labels = { nama_desa: sheet.nama }
  }

  /** Puts each person's cells into the `width` columns of the file, and lets `sift` say whether they are read. */
  follow(width: number, sift: (record: FileRecord) => RowFate = () => 'isi'): FateOf {
    const { places } = this.#layout
    const head = this.#layout.head ?? NO_HEAD
    const padded = { ...head, headings: places.map((_, n) => head.headings[n] ?? '') }
    return rowFollower(head, {
      places: places.every((at, n) => at === n) ? null : places,
      width,
      judge: (record) => this.#judge(record, head.last),
      findPlaces(cells) {
        const names = cells.map(findKolom).filter(Boolean)
        if (!names.includes('nama_lengkap') || names.length < LEAST_NAMED) return undefined
        return matchHead(padded, cells, findKolom).map((at) => places[at] ?? -1)
      },
      takeTitle: (record, kind) => this.#isTitle(record, kind),
      sift: (record) => {
        if (this.#isDateline(record)) return 'tanda_tangan'
        if (this.#block.length > 0) this.#block = []
        return sift(record)
      },
    })
  }

  #judge(record: FileRecord, baris_judul: number): RowKind | null {
    if (isEmptyRecord(record)) return 'kosong'
    if (this.#isPlain) return judgePlainly(record, baris_judul)
    if (isOnlyCopied(record)) return 'kosong'
    const labels = this.#readLabels(record) ?? this.#readLoneCard(record.cells)
    if (!labels) return null
    this.outline.dropCounts()
    const { nama_desa, nama_kecamatan = '' } = labels
    const text = `Desa ${nama_desa}, Kecamatan ${nama_kecamatan || (this.labels.nama_kecamatan ?? '')}`
    if (nama_desa && nama_desa !== this.labels.nama_desa) this.#takeTitle({ baris: record.baris, text })
    this.#takeLabels(record.baris, labels)
    return 'judul'
  }

  #isDateline(record: FileRecord): boolean {
    const { skipsFrame, head, places } = this.#layout
    if (!skipsFrame || record.cells.some(isSixteenDigits)) return false
    return isDateline(record, (at) => head?.names[places.indexOf(at)] ?? '')
  }

  #readLabels({ baris, cells }: FileRecord): Labels | null {
    if (!this.#layout.skipsLabels) return readLabels(cells)
    const isUnderCard = this.#block.at(-1)?.baris === baris - 1 && this.#block.some((one) => one.labels.no_kk)
    const labels = readKnownLabels(cells, isUnderCard)
    // right under a card, "KK" is its head
    if (isUnderCard && labels?.no_kk === '' && !cells.some(namesCard)) delete labels.no_kk
    return labels
  }

  /** A name is enough for a person, so a doubtful title is none. Before lists had sections, only a hamlet was one. */
  #isTitle(record: FileRecord, kind: RowKind): boolean {
    const { head, isUnsplit } = this.#layout
    if (isUnsplit) {
      const lone = !record.isCut && findLoneText(record, head?.names ?? [])
      return Boolean(lone && lone.counter === '' && isHamlet(lone.text))
    }
    const title = this.outline.find(record, kind)
    if (!title || title.doubt) return this.#preamble.includes(record.baris)
    this.#takeTitle(title)
    return true
  }

  #takeTitle(title: Title): void {
    if (title.baris > (this.#layout.head?.last ?? 0)) this.outline.take(title)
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

function namesCard(cell: string): boolean {
  return findKolom(cell.split(':')[0] ?? '') === 'no_kk'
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

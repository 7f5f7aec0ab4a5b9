import type { FileRecord } from '../../../platform/lib/formats/csv-file.ts'
import type { NamedPlace } from '../../../core/wilayah/village-by-name.ts'
import { readCell } from '../../../core/penduduk/cell.ts'
import { nameColumns } from './header.ts'
import { isEmptyRecord } from './row.ts'
import type { Kolom } from './column-names.ts'
import { readMonthFirst, readMonthName } from './other-dates.ts'

/** The head is looked for in so many records that are not empty. */
export const HEAD_WITHIN = 20

/** How a file is to be read: where its columns stand, and what it writes in its own way. */
export interface Susunan {
  /** The record with the names of the columns. What stands before it is skipped. */
  baris_judul: number
  /** What each column of the file is for us; '' for one that is ignored. */
  kolom: readonly (Kolom | '')[]
  /** Dates are written month first. */
  bulan_dulu: boolean
  /** Dates have the name of the month. */
  nama_bulan: boolean
  /** The village of all rows, when no column says it; else ''. */
  kode_desa: string
}

/** How a file with our own names is read. Titles above the head are skipped. Null when no record is a head. */
export function plainSusunan(records: readonly FileRecord[], kode_desa: string): Susunan | null {
  const filled = records.filter(({ cells }) => !isEmptyRecord(cells)).slice(0, HEAD_WITHIN)
  const known = filled.map(({ cells }) => nameColumns(cells).filter((kolom) => kolom !== '').length)
  const head = known[0] ? filled[0] : filled[known.findIndex((count) => count > 1)]
  if (!head) return null
  const kolom = nameColumns(head.cells)
  const plain = { baris_judul: head.baris, kolom, bulan_dulu: false, nama_bulan: false }
  return { ...plain, kode_desa: kolom.includes('kode_desa') ? '' : kode_desa }
}

type FindDesa = (place: NamedPlace) => string

/**
 * The same records with our column names. A village is added to each row when it follows from its name, or is the
 * same for the whole file. Row numbers stay those of the file.
 */
export async function* arrangeRecords(
  batches: AsyncIterable<FileRecord[]>,
  susunan: Susunan,
  findDesa: FindDesa,
): AsyncGenerator<FileRecord[]> {
  const { baris_judul } = susunan
  const arrange = cellsArranger(susunan, findDesa)
  for await (const batch of batches)
    yield batch.map((record) => {
      const { baris, cells } = record
      if (baris > baris_judul + 1) return arrange === null ? record : { ...record, cells: arrange(cells) }
      if (baris < baris_judul || (baris > baris_judul && isNumbering(cells))) return { baris, cells: [] }
      if (baris === baris_judul) return { baris, cells: headOf(cells, susunan) }
      return arrange === null ? record : { baris, cells: arrange(cells) }
    })
}

/**
 * The head with our names; a name that says the same in its own way stays. An ignored column stands in brackets when
 * its name would be taken for one of ours.
 */
function headOf(cells: readonly string[], susunan: Susunan): string[] {
  const { kolom, kode_desa } = susunan
  const own = kolom.map((one, at) => {
    const text = cells[at] ?? ''
    if (nameColumns([text])[0] === one) return text
    return one === '' ? `(${text})` : one
  })
  return kode_desa !== '' || isPlaceByName(kolom) ? [...own, 'kode_desa'] : own
}

/** Does a column say where each person lives? */
export function hasPlace(kolom: Susunan['kolom']): boolean {
  return kolom.includes('kode_desa') || kolom.includes('nama_desa')
}

function isPlaceByName(kolom: Susunan['kolom']): boolean {
  return kolom.includes('nama_desa') && !kolom.includes('kode_desa')
}

/** Null when the cells stay as they are. */
function cellsArranger(
  { kolom, bulan_dulu, nama_bulan, kode_desa }: Susunan,
  findDesa: FindDesa,
): ((cells: readonly string[]) => string[]) | null {
  const byName = isPlaceByName(kolom)
  if (!bulan_dulu && !nama_bulan && !byName && kode_desa === '') return null
  const lahir = kolom.indexOf('tanggal_lahir')
  const [desa, kecamatan, kabkota] = [
    ...[kolom.indexOf('nama_desa'), kolom.indexOf('nama_kecamatan'), kolom.indexOf('nama_kabkota')],
  ]
  return (cells) => {
    const own = kolom.map((_, n) => cells[n] ?? '')
    const text = own[lahir]
    if (text !== undefined) {
      const named = nama_bulan ? readMonthName(text) : text
      own[lahir] = bulan_dulu ? readMonthFirst(named) : named
    }
    if ((!byName && kode_desa === '') || isEmptyRecord(own)) return own
    const name = (n = -1) => readCell(own[n] ?? '')
    const place = { desa: name(desa), kecamatan: name(kecamatan), kabkota: name(kabkota) }
    return [...own, byName ? findDesa(place) : kode_desa]
  }
}

const LEAST_NUMBERS = 4

/** A row with the numbers of the columns under their names: 1, 2, 3, 4 ... */
function isNumbering(cells: readonly string[]): boolean {
  const numbers = cells.map((cell) => cell.trim()).filter((cell) => cell !== '')
  return numbers.length >= LEAST_NUMBERS && numbers.every((cell, n) => cell === String(n + 1))
}

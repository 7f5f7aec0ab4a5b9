import {
  isDigits,
  isSixteenDigits,
  isWellFormed,
  nikBirth,
  type NikBirth,
  readDigits,
  unlessStandIn,
} from '../../../platform/lib/fields/nik.ts'
import { readTanggal } from '../../../platform/lib/date.ts'
import { oncePerCell } from '../../../platform/lib/formats/table/cell-values.ts'
import { readCell, readOptionalCell } from '../../../core/penduduk/cells/cell.ts'
import {
  pregnancyReader,
  hubunganReader,
  jenisKelaminReader,
  type RelationCodes,
  marriageReader,
  occupationReader,
  educationReader,
} from '../../../core/penduduk/cells/code-tables.ts'
import type { Header } from '../../../core/table/vocabulary/header.ts'

/** One record as the rules see it; numbers as in `code-tables.ts`, dates as in `lib/tanggal.ts`. */
export interface Baris {
  nik: string
  nik_well_formed: boolean
  /** Null unless nik has sixteen digits with a possible day. */
  nik_birth: NikBirth | null
  no_kk: string
  no_kk_well_formed: boolean
  nama_lengkap: string
  nama_ibu_kandung: string
  tanggal_lahir: number
  jenis_kelamin: number
  hubungan_keluarga: number
  status_kawin: number
  pendidikan: number
  pekerjaan: number
  hamil: boolean
  kode_desa: string
}

export type BarisReader = (cells: readonly string[]) => Baris

/**
 * Creates the reader for the records of one file (KODE.md "Reading a cell").
 * @param thisYear the year of the import: a single number above it is not accepted as a year of birth.
 */
export function barisReader(header: Header, kamus: RelationCodes, thisYear: number): BarisReader {
  const readJenisKelamin = byRawCell(jenisKelaminReader())
  const readHubungan = byRawCell(hubunganReader(kamus))
  const readMarriage = byRawCell(marriageReader())
  const readEducation = byRawCell(educationReader())
  const readOccupation = byRawCell(occupationReader())
  const readPregnancy = byRawCell(pregnancyReader())
  const readBirth = byRawCell((cell) => readTanggal(cell, thisYear))
  return (cells) => {
    const nik = unlessStandIn(readNumber(cells[header.nik]))
    const no_kk = unlessStandIn(readNumber(cells[header.no_kk]))
    const nik_well_formed = isWellFormed(nik)
    return {
      nik,
      nik_well_formed,
      nik_birth: nik_well_formed || isSixteenDigits(nik) ? nikBirth(nik) : null,
      no_kk,
      no_kk_well_formed: isWellFormed(no_kk),
      nama_lengkap: readOptionalCell(cells[header.nama_lengkap]),
      nama_ibu_kandung: readCell(cells[header.nama_ibu_kandung] ?? ''),
      tanggal_lahir: readBirth(cells[header.tanggal_lahir]),
      jenis_kelamin: readJenisKelamin(cells[header.jenis_kelamin]),
      hubungan_keluarga: readHubungan(cells[header.hubungan_keluarga]),
      status_kawin: readMarriage(cells[header.status_kawin]),
      pendidikan: readEducation(cells[header.pendidikan]),
      pekerjaan: readOccupation(cells[header.pekerjaan]),
      hamil: readPregnancy(cells[header.hamil]) === 1,
      kode_desa: readNumber(cells[header.kode_desa]),
    }
  }
}

/** These columns have few different cells, so each is cleaned and read once. */
function byRawCell(read: (cell: string) => number): (raw: string | undefined) => number {
  return oncePerCell((raw) => (raw ? read(readOptionalCell(raw)) : 0))
}

function readNumber(raw = ''): string {
  return isDigits(raw) ? raw : readDigits(readOptionalCell(raw))
}

const NO_NAME = /^(?:\P{L}*|#.*|null|nan|tanpa nama|tidak ada|belum ada|kosong)$/iu

/** Empty, without a letter, a spreadsheet's error such as #REF!, or a word for nothing. */
export function isNameless(nama_lengkap: string): boolean {
  return NO_NAME.test(nama_lengkap)
}

/** A record with only empty cells, including unknown columns: it counts as a row but is not written. */
export function isEmptyRecord({ cells }: { cells: readonly string[] }): boolean {
  return cells.every((cell) => !(cell.length > 0 && isDigits(cell)) && readOptionalCell(cell) === '')
}

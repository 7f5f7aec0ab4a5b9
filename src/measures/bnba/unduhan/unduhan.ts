import { parse } from 'node:querystring'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import type { ProblemCode } from '../../../platform/lib/problem.ts'
import { COLUMNS, type ColumnKey } from '../columns.ts'
import type { Reader, Unit } from '../conditions.ts'
import { type Filter, readFilter, VILLAGE_DIGITS } from '../filter.ts'

export const UNDUHAN_PAGE = '/petugas/unduhan'
export const UNDUHAN_JOB = 'unduhan.lanjut'
export const EXPIRY_JOB = 'unduhan.hapus'
/** How long a file can be downloaded once it is ready. */
export const OPEN_DAYS = 1

/** Who may take names as a file. A village's scope is the village. */
export const TAKERS = ['operator_desa', 'verifikator', 'kepala_opd', 'pusdatin'] as const

export const BENTUK = ['xlsx', 'csv', 'pdf', 'opensid'] as const
export type Bentuk = (typeof BENTUK)[number]

/** The purposes that an officer chooses from. Everybody in the file can read which one it was. */
export const PURPOSES = [
  'berkas_musyawarah',
  'berkas_kunjungan',
  'berkas_bantuan',
  'berkas_laporan',
  'ekspor',
] as const satisfies readonly Keperluan[]

/** What an officer asked for. */
export interface Asked {
  /** The filter, as its address. */
  saringan: string
  kolom: readonly ColumnKey[]
  bentuk: Bentuk
  keperluan: (typeof PURPOSES)[number]
}

/** What a file says about itself: names with their texts. */
export type About = readonly (readonly [string, string])[]

/** Reads a filter from its address, as this officer. Problems: those of `readFilter`. */
export function filterOf(saringan: string, reader: Reader): Filter {
  return readFilter(parse(saringan), reader)
}

const PLACE_AND_AID = ['alamat', 'desa', 'kecamatan', 'desil', 'bantuan'] as const
export const USUAL_COLUMNS: Readonly<Record<Unit, readonly ColumnKey[]>> = {
  individu: ['nama', 'nik', 'no_kk', 'jenis_kelamin', 'umur', ...PLACE_AND_AID],
  keluarga: ['nama', 'nik', 'no_kk', 'jumlah_anggota', ...PLACE_AND_AID],
}

const WIDTHS: Readonly<Partial<Record<ColumnKey, number>>> = {
  nama: 24,
  nama_ktp: 24,
  kepala: 24,
  alamat: 30,
  rw: 5,
  rt: 5,
  desil: 7,
  umur: 7,
  jumlah_anggota: 9,
}
const WIDTH_OF_TYPE = {
  text: 15,
  digits: 19,
  number: 7,
  date: 12,
  boolean: 11,
  code: 12,
  programs: 14,
} as const

/** How wide a column's cells usually are, in characters. */
export function widthOf(key: ColumnKey): number {
  return WIDTHS[key] ?? WIDTH_OF_TYPE[COLUMNS[key].type]
}

/** A PDF is set in memory. A sheet's first row has the headings. */
export const MOST_ROWS = { pdf: 2_000, xlsx: LIMITS.sheetRows - 1 } as const
/** More do not fit across a page. */
export const MOST_PDF_COLUMNS = 12

/** Why a list of so many rows can't have this form, or null. A CSV holds every list. */
export function findObstacle(bentuk: Bentuk, filter: Filter, jumlah: number): ProblemCode | null {
  switch (bentuk) {
    case 'csv':
      return null
    case 'opensid':
      return filter.wilayah.length === VILLAGE_DIGITS && !filter.dilindungi ? null : 'unduhan.satu_desa'
    case 'pdf':
    case 'xlsx':
      return jumlah > MOST_ROWS[bentuk] ? 'unduhan.terlalu_panjang' : null
  }
}

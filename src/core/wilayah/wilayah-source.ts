import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { CsvSplitter } from '../../platform/lib/formats/csv/csv-splitter.ts'
import { kodeInduk, readKode, type Tingkat, tingkatOf } from './code.ts'

export type JenisWilayah =
  'provinsi' | 'kabupaten' | 'kota' | 'kecamatan' | 'kelurahan' | 'desa' | 'desa_adat'

/** A current region; a row of the table `wilayah`. */
export interface Wilayah {
  /** Kemendagri code, digits only. */
  kode: string
  nama: string
  /** 1 province, 2 regency or city, 3 district, 4 village. */
  tingkat: Tingkat
  kode_induk: string | null
  jenis: JenisWilayah
}

/** A code that was abolished since 2016; a row of the table `wilayah_riwayat`. */
export interface WilayahRiwayat {
  kode: string
  nama: string
  /** Years of the first and the last edition with this code. */
  edisi_pertama: number
  edisi_terakhir: number
  /** The code that replaced it, if that is certain enough, and the reason for it. */
  kode_pengganti: string | null
  dasar_pengganti: string | null
}

const AREA_DATA = new URL('../data/', import.meta.resolve('idn-area-data'))
const AREA_FILES = ['provinces.csv', 'regencies.csv', 'districts.csv', 'villages.csv']
const RIWAYAT_FILE = new URL('../../../data/wilayah-riwayat.csv', import.meta.url)

/** All regions in the edition of the package idn-area-data, parents before children. */
export function readWilayahRows(): Wilayah[] {
  return AREA_FILES.flatMap((file) =>
    readTable(new URL(file, AREA_DATA), ['code', 'name']).map(([code, name]) => toWilayah(code, name)),
  )
}

/** All abolished codes of data/wilayah-riwayat.csv. */
export function readRiwayatRows(): WilayahRiwayat[] {
  return readTable(RIWAYAT_FILE, [
    ...(['kode', 'nama', 'edisi_pertama', 'edisi_terakhir', 'kode_pengganti', 'dasar_pengganti'] as const),
  ]).map(([kode, nama, pertama, terakhir, pengganti, dasar]) => ({
    kode,
    nama,
    edisi_pertama: Number(pertama),
    edisi_terakhir: Number(terakhir),
    kode_pengganti: pengganti || null,
    dasar_pengganti: dasar || null,
  }))
}

/** The cells of these columns. Every process that starts reads 90,000 rows, so this must be quick. */
function readTable<const C extends readonly string[]>(url: URL, columns: C): { [K in keyof C]: string }[] {
  const splitter = new CsvSplitter(',')
  const [header = [], ...records] = [...splitter.push(read(url).toString()), ...splitter.end()]
  const places = columns.map((column) => header.indexOf(column))
  if (places.includes(-1)) throw new Error(`${url.pathname} has not all of the columns ${columns.join(', ')}`)
  return records.map((cells) => places.map((at) => cells[at] ?? '') as { [K in keyof C]: string })
}

/** SHA-256 of all source files, hex. It changes when the regions change. */
export function sidikWilayah(): string {
  const hash = createHash('sha256')
  for (const file of AREA_FILES) hash.update(read(new URL(file, AREA_DATA)))
  return hash.update(read(RIWAYAT_FILE)).digest('hex')
}

function toWilayah(code: string, name: string): Wilayah {
  const kode = readKode(code)
  if (!kode) throw new Error(`idn-area-data holds the code ${code}, which is no Kemendagri code`)
  const tingkat = tingkatOf(kode)
  return {
    kode,
    nama: name.trim(),
    tingkat,
    kode_induk: kodeInduk(kode),
    jenis: jenisOf(kode, tingkat),
  }
}

// Regency numbers 71 to 99 are cities; a village number starts with 1 for a kelurahan, 2 for a desa, 3
// for a desa adat.
function jenisOf(kode: string, tingkat: Tingkat): JenisWilayah {
  if (tingkat === 1) return 'provinsi'
  if (tingkat === 2) return kode.slice(2) >= '71' ? 'kota' : 'kabupaten'
  if (tingkat === 3) return 'kecamatan'
  const first = kode.charAt(6)
  if (first === '1') return 'kelurahan'
  return first === '3' ? 'desa_adat' : 'desa'
}

function read(url: URL): Buffer {
  return readFileSync(fileURLToPath(url))
}

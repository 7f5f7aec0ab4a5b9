import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { csvLine } from '../src/platform/lib/formats/csv/csv-write.ts'
import { Random } from '../src/demo/simulasi/random.ts'
import { generatePopulation } from '../src/demo/simulasi/population/generate-populasi.ts'
import { blurIbu, blurTanggal, misspell } from '../src/demo/simulasi/population/typing-errors.ts'
import type { SyntheticIndividu, SyntheticKeluarga } from '../src/demo/simulasi/population/make-family.ts'
import { CULTURES } from '../src/demo/simulasi/population/name-cultures.ts'

/** Regencies where nearly everybody has the same ethnic group, so that the group of a record is known. */
export const KABKOTA_CULTURE: Readonly<Record<string, string>> = {
  5108: 'bali',
  9501: 'papua',
  3205: 'sunda',
  3310: 'jawa',
  1202: 'batak',
  3529: 'madura',
  5303: 'ntt',
  1307: 'minang',
  7308: 'bugis',
  6303: 'banjar',
}

const COLUMNS = [
  ['nik', 'nik'],
  ['no_kk', 'no_kk'],
  ['nama_lengkap', 'nama'],
  ['nama_ibu_kandung', 'nama'],
  ['tanggal_lahir', 'tanggal'],
  ['jenis_kelamin', 'kategori'],
  ['tempat_lahir', 'tempat'],
  ['kode_desa', 'kode_desa'],
  ['alamat', 'alamat'],
] as const

interface Baris {
  /** The line in the file, which begins with the id of the real person. */
  teks: string
  kelompok: readonly string[]
  /** Written again by another clerk. */
  isCopy: boolean
}

export interface SyntheticSet {
  /** Path of the file that describes the set. */
  set: string
  /** The groups of each record, in the order of the file. */
  kelompok: (readonly string[])[]
}

/**
 * Writes a set of about `jumlah` generated records, with the true answer, to a folder. Copies have the errors of
 * another clerk from src/demo/simulasi/population/typing-errors.ts, `kali` times as often. The name normaliser is not used.
 */
export function writeSyntheticSet(folder: string, jumlah: number, seed: number, kali = 1.6): SyntheticSet {
  const rows = createBaris(jumlah, seed, kali)
  shuffle(rows, seed)
  writeBaris(join(folder, 'tiruan.csv'), rows)
  const set = writeSet(folder, 'duplikat', ['tiruan.csv'])
  return { set, kelompok: rows.map(({ kelompok }) => kelompok) }
}

/**
 * Writes two files of about `jumlah` records each, to be linked: the data of a first office and of a second one. Some
 * people are in only one file, and some are twice in the second. Returns the path of the file that describes the set.
 */
export function writeSyntheticLinks(folder: string, jumlah: number, seed: number, kali = 1.6): string {
  const rows = createBaris(jumlah * 2, seed, kali)
  shuffle(rows, seed)
  const random = new Random(seed, 'berkas')
  const [pertama, kedua]: [Baris[], Baris[]] = [[], []]
  for (const row of rows) (row.isCopy || random.chance(ONLY_SECOND) ? kedua : pertama).push(row)
  writeBaris(join(folder, 'pertama.csv'), pertama)
  writeBaris(join(folder, 'kedua.csv'), kedua)
  return writeSet(folder, 'tautan', ['pertama.csv', 'kedua.csv'])
}

/** Share of people who are missing in the first office; with this value the files have equal length. */
const ONLY_SECOND = 0.2

function shuffle(rows: Baris[], seed: number): void {
  const random = new Random(seed, 'urutan')
  for (let i = rows.length - 1; i > 0; i -= 1) {
    const j = random.int(i + 1)
    const [a, b] = [rows[i], rows[j]]
    if (a && b) [rows[i], rows[j]] = [b, a]
  }
}

function writeBaris(path: string, rows: readonly Baris[]): void {
  writeFileSync(path, csvLine(['orang_id', ...COLUMNS.map(([kolom]) => kolom)]))
  for (let i = 0; i < rows.length; i += 50_000) {
    const part = rows.slice(i, i + 50_000).map(({ teks }) => teks)
    writeFileSync(path, part.join(''), { flag: 'a' })
  }
}

function writeSet(folder: string, jenis: 'duplikat' | 'tautan', berkas: readonly string[]): string {
  const set = join(folder, 'tiruan.set.json')
  const kolom = COLUMNS.map(([name, kind]) => ({ kolom: name, jenis: kind }))
  const about = { nama: 'individu tiruan', jenis, berkas, kebenaran: { kolom: 'orang_id' }, kolom }
  writeFileSync(set, JSON.stringify(about))
  return set
}

function createBaris(jumlah: number, seed: number, kali: number): Baris[] {
  const rows: Baris[] = []
  const random = new Random(seed, 'salinan')
  const each = jumlah / Object.keys(KABKOTA_CULTURE).length
  for (const [at, [kode_kabkota, culture]] of Object.entries(KABKOTA_CULTURE).entries()) {
    let family: SyntheticKeluarga | undefined
    for (const keluarga of generatePopulation({ kode_kabkota, keluarga: jumlah, seed })) {
      if (rows.length >= (at + 1) * each) break
      addKeluarga(rows, random, keluarga, family ?? keluarga, culture, kali)
      family = keluarga
    }
  }
  return rows
}

/** Half of the people have a second record, and some a third. */
function addKeluarga(
  rows: Baris[],
  random: Random,
  keluarga: SyntheticKeluarga,
  other: SyntheticKeluarga,
  culture: string,
  kali: number,
): void {
  for (const [i, individu] of keluarga.anggota.entries()) {
    const orang = keluarga.kebenaran[i]?.orang_id ?? ''
    const kelompok = kelompokOf(individu, culture)
    const line = (cells: readonly string[]) => csvLine([orang, ...cells])
    rows.push({ teks: line(cellsOf(individu, keluarga.no_kk)), kelompok, isCopy: false })
    for (
      let copies = random.weighted([
        [0, 50],
        [1, 40],
        [2, 10],
      ]);
      copies > 0;
      copies -= 1
    ) {
      const teks = line(copyCells(random, individu, keluarga, other, kali))
      rows.push({ teks, kelompok, isCopy: true })
    }
  }
}

function cellsOf(individu: SyntheticIndividu, no_kk: string | null): string[] {
  const rt = individu.rt === '' ? '' : ` RT ${individu.rt} RW ${individu.rw}`
  return [
    individu.nik ?? '',
    no_kk ?? '',
    individu.nama_lengkap,
    individu.nama_ibu_kandung ?? '',
    individu.tanggal_lahir ?? '',
    individu.jenis_kelamin ?? '',
    individu.tempat_lahir ?? '',
    individu.kode_desa,
    `${individu.alamat ?? ''}${rt}`,
  ]
}

/**
 * The cells as another clerk writes them. The error rates are our own estimate; a person who moved has another card,
 * village and address.
 */
function copyCells(
  random: Random,
  individu: SyntheticIndividu,
  keluarga: SyntheticKeluarga,
  other: SyntheticKeluarga,
  kali: number,
): string[] {
  const happens = (share: number) => random.chance(Math.min(0.9, share * kali))
  const moved = happens(0.08)
  const home = moved ? other : keluarga
  const [nik, no_kk, nama, ibu, tanggal, sex, tempat, , alamat] = cellsOf(individu, home.no_kk) as [
    ...[string, string, string, string, string, string, string, string, string],
  ]
  const street = moved ? (other.anggota[0]?.alamat ?? '') : alamat
  return [
    happens(0.09) ? '' : happens(0.03) ? slipDigit(random, nik) : nik,
    happens(0.06) ? '' : happens(0.02) ? slipDigit(random, no_kk) : no_kk,
    happens(0.22) ? misspell(random, nama) : nama,
    happens(0.15) ? blurIbu(random, ibu) : ibu,
    happens(0.05) ? blurTanggal(random, tanggal) : tanggal,
    happens(0.005) ? (sex === 'L' ? 'P' : 'L') : sex,
    happens(0.04) ? '' : tempat.toUpperCase(),
    moved ? home.kode_desa : individu.kode_desa,
    happens(0.2) ? street.replace(/^Jl\. /, 'JALAN ').replace(/ RT.*/, '') : street,
  ]
}

/** One digit is wrong, or two neighbouring digits are swapped. */
function slipDigit(random: Random, number: string): string {
  if (number.length < 2) return number
  const at = random.int(number.length - 1)
  if (random.chance(0.5)) return number.slice(0, at) + number[at + 1] + number[at] + number.slice(at + 2)
  return number.slice(0, at) + String(random.int(10)) + number.slice(at + 1)
}

const CLAN = new Set(CULTURES.batak.marga?.split(' '))

/** The groups of the report that the person belongs to. */
function kelompokOf(
  { nama_lengkap, nik, jenis_kelamin, tanggal_lahir }: SyntheticIndividu,
  culture: string,
): string[] {
  const out = ['semua']
  const words = nama_lengkap
    .replace(/,.*$/, '')
    .split(' ')
    .filter((word) => !word.endsWith('.'))
  if (culture !== 'batak') out.push(culture)
  if (CLAN.has(words.at(-1) ?? '')) out.push('batak')
  if (words.length === 1) out.push('satu kata')
  if (/ (bin|binti) /.test(nama_lengkap)) out.push('patronim')
  if (/oe|tj|dj/i.test(nama_lengkap)) out.push('ejaan lama')
  if (nik === null) out.push('tanpa NIK')
  if (jenis_kelamin === 'P') out.push('perempuan')
  if (tanggal_lahir !== null && tanggal_lahir < '1966-11-01') out.push('lanjut usia')
  return out
}

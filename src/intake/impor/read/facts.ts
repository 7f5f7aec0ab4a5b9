import { DISABILITAS, type Disabilitas } from '../../../core/penduduk/disabilitas.ts'
import type { NewIndividu } from '../../../core/penduduk/individu.ts'
import { addDays, isFullTanggal, isYearAlone, toIso } from '../../../platform/lib/date.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import type { Baris } from './row.ts'
import { readOptionalCell, wordKey } from '../../../core/penduduk/cell.ts'
import type { Header, Column } from './header.ts'
import { WIFE, PARENT_OR_IN_LAW, HUSBAND, SPOUSE } from '../../../core/penduduk/code-tables.ts'
import { BIT } from './codes.ts'

/** A record to store, with its codes. */
export interface RowToStore {
  baris: number
  mask: number
  read: Baris
  cells: readonly string[]
  /** The current village; for an old code its successor, if known. */
  kode_desa: string
  /** The person's data in the record. */
  fakta: Fakta
}
type Fakta = Omit<NewIndividu, 'individu_id'>

const PREGNANCY_DAYS = 280
/** The same maximum lengths as in the web form. */
const MAX_PROGRAM = 40
const MAX_MESSAGE = 8_000
const SPLIT = /\s*[,;+&]\s*|\s+dan\s+/
/** Words, and the old numbers of `cacat`, with the register's codes. */
const DISABILITAS_WORDS: Readonly<Record<string, readonly Disabilitas[]>> = {
  1: ['fisik'],
  fisik: ['fisik'],
  daksa: ['fisik'],
  2: ['melihat'],
  netra: ['melihat'],
  3: ['mendengar', 'bicara'],
  rungu: ['mendengar'],
  wicara: ['bicara'],
  'rungu/wicara': ['mendengar', 'bicara'],
  4: ['mental'],
  mental: ['mental'],
  'mental/jiwa': ['mental'],
  5: ['fisik', 'mental'],
  intelektual: ['belajar'],
  grahita: ['belajar'],
  6: ['lainnya'],
  ...Object.fromEntries(
    DISABILITAS.map((kode): [string, readonly Disabilitas[]] => [kode.replaceAll('_', ' '), [kode]]),
  ),
}
const NO_DISABILITAS = new Set(['', '0', '7', 'tidak', 'tidak ada', 'bukan'])
const SUMBER_USULAN = ['musdes', 'warga', 'pendamping', 'dinsos', 'kemensos'] as const

/** The person's data in a record. Impossible values are left out; the original text stays in the file. */
export function individuOf(simpan: Omit<RowToStore, 'fakta'>, header: Header, tanggal: string): Fakta {
  const { read, cells, mask } = simpan
  const cell = (kolom: Column) => readOptionalCell(cells[header[kolom]]) || null
  const hasTanggal =
    !(mask & BIT.A16) && (isFullTanggal(read.tanggal_lahir) || isYearAlone(read.tanggal_lahir))
  return {
    nama_lengkap: read.nama_lengkap,
    nik: read.nik || null,
    nama_ibu_kandung: mask & BIT.A15 ? null : read.nama_ibu_kandung,
    tempat_lahir: cell('tempat_lahir'),
    tanggal_lahir: hasTanggal ? toIso(read.tanggal_lahir) : null,
    presisi_tanggal: isYearAlone(read.tanggal_lahir) ? 'tahun' : 'hari',
    jenis_kelamin: read.jenis_kelamin === 1 ? 'L' : read.jenis_kelamin === 2 ? 'P' : null,
    telepon: cell('telepon'),
    alamat: addressOf(cell('alamat'), cell('rt'), cell('rw')),
    kode_desa: simpan.kode_desa,
    status_kawin: known(read.status_kawin),
    pendidikan: known(read.pendidikan),
    pekerjaan: known(read.pekerjaan),
    disabilitas: disabilitasOf(cell('disabilitas') ?? ''),
    hamil_sampai: read.hamil && !(mask & BIT.A23) ? addDays(tanggal, PREGNANCY_DAYS) : null,
    sumber: 'impor',
    tanggal_sumber: tanggal,
  }
}

/** What a record asks for: source, path and programme. Only a national officer may use the ministry's path. */
export function usulanOf({ cells }: RowToStore, header: Header, peran: string) {
  const word = wordKey(readOptionalCell(cells[header.sumber_usulan]))
  const sumber_usulan = SUMBER_USULAN.find((sumber) => sumber === word) ?? 'musdes'
  const program = readOptionalCell(cells[header.program_usulan]).slice(0, MAX_PROGRAM) || null
  const isMinistry = sumber_usulan === 'kemensos' && peran === 'pusdatin'
  const jalur = isMinistry ? 'kemensos' : sumber_usulan === 'warga' ? 'langsung' : 'desa'
  // the village's reason for proposing this person, in its own words
  const pesan = readOptionalCell(cells[header.alasan]).slice(0, MAX_MESSAGE)
  return { jenis_usulan: 'masuk_dtks', sumber_usulan, jalur, program, pesan } as const
}

/**
 * The relation as a SIAK code. The DTKS code for husband or wife is decided by sex; a relation that stays unclear
 * becomes unknown.
 */
export function hubunganOf({ hubungan_keluarga, jenis_kelamin }: Baris): number | null {
  if (hubungan_keluarga === SPOUSE) return jenis_kelamin === 1 ? HUSBAND : jenis_kelamin === 2 ? WIFE : null
  return hubungan_keluarga === PARENT_OR_IN_LAW ? null : known(hubungan_keluarga)
}

/** The current village for a code; returns the code itself when no successor is known. */
export function desaOfToday(kode_desa: string, wilayah: Pick<WilayahList, 'read'>): string {
  const arti = wilayah.read(kode_desa)
  return arti.arti === 'riwayat' && arti.pengganti?.tingkat === 4 ? arti.pengganti.kode : kode_desa
}

function known(n: number): number | null {
  return n > 0 ? n : null
}

function addressOf(alamat: string | null, rt: string | null, rw: string | null): string | null {
  const parts = [alamat, rt && `RT ${rt}`, rw && `RW ${rw}`].filter((part) => part !== null && part !== '')
  return parts.length > 0 ? parts.join(' ') : null
}

function disabilitasOf(cell: string): string[] | null {
  const key = wordKey(cell)
  if (NO_DISABILITAS.has(key)) return null
  return [
    ...new Set(
      key.split(SPLIT).flatMap((word): readonly Disabilitas[] => DISABILITAS_WORDS[word] ?? ['lainnya']),
    ),
  ]
}

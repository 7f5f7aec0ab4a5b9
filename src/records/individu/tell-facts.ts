import { CODE_WORDS } from '../../core/penduduk/code-tables.ts'
import { isWellFormed } from '../../platform/lib/nik.ts'
import { phrase } from '../../platform/lib/language.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { expectedBirth } from '../../core/penduduk/kehamilan.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'

/** The facts in the order in which they are read, by name. */
export const FACTS = {
  nama_lengkap: 'Nama',
  nik: 'NIK',
  tempat_lahir: 'Tempat lahir',
  tanggal_lahir: 'Lahir',
  jenis_kelamin: 'Jenis kelamin',
  nama_ibu_kandung: 'Ibu kandung',
  kode_desa: 'Tinggal di',
  alamat: 'Alamat',
  telepon: 'Telepon',
  status_kawin: 'Status kawin',
  pendidikan: 'Pendidikan',
  pekerjaan: 'Pekerjaan',
  disabilitas: 'Disabilitas',
  hamil_sampai: 'Kehamilan',
} as const satisfies Partial<Record<keyof IndividuFakta, string>>
export type FactName = keyof typeof FACTS

/** Facts that a visitor asks for when the register does not have them. */
const ASKED = [
  ...['nik', 'tanggal_lahir', 'jenis_kelamin', 'nama_ibu_kandung', 'alamat', 'telepon'],
] as readonly FactName[]

/** Is this fact missing? A NIK that can't be one was stored as it was written, and tells nothing. */
export function isMissing(name: FactName, fakta: IndividuFakta): boolean {
  return fakta[name] === null || (name === 'nik' && !isWellFormed(fakta.nik ?? ''))
}

export function findMissing(fakta: IndividuFakta): FactName[] {
  return ASKED.filter((name) => isMissing(name, fakta))
}

const PRECISION: Readonly<Record<IndividuFakta['presisi_tanggal'], string>> = {
  ...{ hari: '', bulan: ' (harinya perkiraan)', tahun: ' (hanya tahunnya)', perkiraan: ' (perkiraan)' },
}

/** One fact in words. `namaDesa`: a village by its code. */
export function tellFact(name: FactName, fakta: IndividuFakta, namaDesa: (kode: string) => string): string {
  const value = fakta[name]
  if (value === null || value === '') return phrase('belum diketahui')
  if (Array.isArray(value))
    return value.map((one) => phrase(one.replaceAll('_', ' '))).join(', ') || phrase('tidak ada')
  if (name === 'tanggal_lahir') return formatTanggal(String(value)) + phrase(PRECISION[fakta.presisi_tanggal])
  if (name === 'jenis_kelamin') return value === 'L' ? phrase('laki-laki') : phrase('perempuan')
  if (name === 'kode_desa') return namaDesa(String(value))
  if (name === 'hamil_sampai') return `anaknya kira-kira lahir ${formatTanggal(expectedBirth(String(value)))}`
  if (name in CODE_WORDS)
    return phrase(CODE_WORDS[name as keyof typeof CODE_WORDS][Number(value) - 1] ?? String(value))
  return String(value)
}

const SOURCES: Readonly<Record<string, string>> = {
  dtks: 'DTKS',
  dtsen: 'DTSEN',
  warga: 'orangnya atau keluarganya',
  musdes: 'musyawarah desa',
  dinsos: 'dinas sosial',
  kemensos: 'Kementerian Sosial',
  kementerian: 'jawaban Kementerian Sosial',
  penetapan: 'penetapan bulanan',
  dukcapil: 'catatan sipil',
  impor: 'berkas yang diimpor',
  ralat: 'ralat atas berkas yang salah terbaca',
  daerah_asal: 'daerah asalnya',
  dokumen: 'dokumen yang ditunjukkan',
  kunjungan: 'petugas yang berkunjung',
  bpjs: 'BPJS Kesehatan',
}

export function tellSource(sumber: string): string {
  return phrase(SOURCES[sumber] ?? sumber.replaceAll('_', ' '))
}

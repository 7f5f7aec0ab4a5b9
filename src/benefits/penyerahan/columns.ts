import { textOf } from '../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga/keluarga.ts'
import { DWELLING } from '../../core/penduduk/hunian/rumah.ts'

/** The columns of a hand-over's files, in order. Programs read them by their place, so new ones go to the end. */
export const COLUMN_NAMES = [
  'nomor',
  'nomor_surat',
  'nik',
  'no_kk',
  'nama_lengkap',
  'jenis_kelamin',
  'tempat_lahir',
  'tanggal_lahir',
  'nama_ibu_kandung',
  'hubungan_keluarga',
  'alamat',
  'kode_desa',
  'desa',
  'kecamatan',
  'diminta',
  'program',
  'alasan',
  'tanggal_kunjungan',
  'hasil_kunjungan',
  'titik',
  ...KRITERIA_262,
  'foto',
  'pekerjaan',
  'pendidikan',
  'kelas',
  'disabilitas',
  'disabilitas_berat',
  'sakit_menahun',
  'hamil',
  ...DWELLING,
  'rekomendasi',
  'akurasi_m',
  'status_kawin',
  'rt',
  'rw',
  'kabkota',
  'provinsi',
  'tanggal_mulai_hamil',
] as const
export type Column = (typeof COLUMN_NAMES)[number]

/** What a template can be filled with: those, and some of them as the ministry's forms spell them. */
export const TEMPLAT_COLUMNS = [
  ...COLUMN_NAMES,
  'program_per_baris',
  'jenis_kelamin_kata',
  'pekerjaan_kk',
  'status_disabilitas',
  'kode_disabilitas',
] as const
export type TemplatColumn = (typeof TEMPLAT_COLUMNS)[number]

export const DATE_COLUMNS: readonly TemplatColumn[] = [
  'tanggal_lahir',
  'tanggal_kunjungan',
  'tanggal_mulai_hamil',
]

/** A column's heading in Indonesian, as the ministry's forms have it. */
export function headingOf(column: TemplatColumn): string {
  return textOf('id', `kantor.isi_kolom.${column}`)
}

import { textOf } from '../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga.ts'
import { DWELLING } from '../../core/penduduk/rumah.ts'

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
] as const
export type Column = (typeof COLUMN_NAMES)[number]

/** A column's heading in Indonesian, as the ministry's forms have it. */
export function headingOf(column: Column): string {
  return textOf('id', `kantor.isi_kolom.${column}`)
}

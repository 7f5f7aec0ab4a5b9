import { textOf } from '../../platform/lib/words/words.ts'
import { KRITERIA_262 } from '../../core/penduduk/keluarga.ts'

/** The columns of a hand-over's files, in order. */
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
] as const
export type Column = (typeof COLUMN_NAMES)[number]

/** A column's heading in Indonesian, as the ministry's forms have it. */
export function headingOf(column: Column): string {
  return textOf('id', `kantor.isi_kolom.${column}`)
}

import { KRITERIA_WORDS } from '../../records/individu/look-hunian.ts'

/** The columns of a hand-over's files, in order, with the words that officers read. */
export const COLUMNS = {
  nomor: 'Nomor urut',
  nomor_surat: 'Nomor surat pengesahan',
  nik: 'NIK',
  no_kk: 'Nomor KK',
  nama_lengkap: 'Nama lengkap',
  jenis_kelamin: 'Jenis kelamin',
  tempat_lahir: 'Tempat lahir',
  tanggal_lahir: 'Tanggal lahir',
  nama_ibu_kandung: 'Nama ibu kandung',
  hubungan_keluarga: 'Hubungan keluarga',
  alamat: 'Alamat',
  kode_desa: 'Kode desa',
  desa: 'Desa atau kelurahan',
  kecamatan: 'Kecamatan',
  diminta: 'Yang diminta',
  program: 'Program',
  alasan: 'Alasan',
  tanggal_kunjungan: 'Tanggal kunjungan',
  hasil_kunjungan: 'Hasil kunjungan',
  titik: 'Titik rumah',
  ...KRITERIA_WORDS,
  foto: 'Berkas foto',
} as const
export type Column = keyof typeof COLUMNS

export const COLUMN_NAMES = Object.keys(COLUMNS) as Column[]

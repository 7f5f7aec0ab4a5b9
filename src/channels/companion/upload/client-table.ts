import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { TableKind } from '../../../core/table/read-table.ts'
import { findKolom } from '../../../core/table/vocabulary/column-names.ts'

/** Those that a file of proposals has too, with its headings. */
const SHARED = [
  ...([
    'nik',
    'no_kk',
    'tanggal_lahir',
    'jenis_kelamin',
    'nama_ibu_kandung',
    'hubungan_keluarga',
    'telepon',
  ] as const),
  ...([
    'alamat',
    'nama_desa',
    'nama_kecamatan',
    'kode_desa',
    'id_keluarga',
    'tersegel',
    'nama_pilihan',
  ] as const),
]
/** `nomor_kiriman` and `nomor_induk` tie the rows of a repeat group in Kobo or ODK to their form. */
const OWN = [
  'umur',
  'daftar_anggota',
  'keterangan',
  'setuju',
  'saksi_satu',
  'saksi_dua',
  'nomor_kiriman',
  'nomor_induk',
] as const

export type ClientColumn = 'nama_lengkap' | (typeof SHARED)[number] | (typeof OWN)[number]

const HEADINGS: Readonly<Partial<Record<ClientColumn, string>>> = {
  nama_lengkap:
    'namaklien namadampingan namaresponden namawarga namakepalakeluarga namakk namakrt name fullname',
  umur: 'usia age umuranggota usiaanggota',
  nik: 'nikklien nikresponden nikkepalakeluarga nikkrt',
  hubungan_keluarga: 'hubungandenganresponden hubungananggota',
  daftar_anggota: 'anggota anggotakeluarga anggotalain',
  keterangan: 'ket catatan kebutuhan',
  setuju: 'persetujuan bersedia consent',
  saksi_satu: 'saksi1 saksii saksipertama namasaksi1 namasaksipertama witness1',
  saksi_dua: 'saksi2 saksiii saksikedua namasaksi2 namasaksikedua witness2',
  nomor_kiriman: 'index',
  nomor_induk: 'parentindex',
}

const BY_HEADING: ReadonlyMap<string, ClientColumn> = new Map(
  (['nama_lengkap', ...SHARED, ...OWN] as const).flatMap((column) =>
    [headingKey(column), ...(HEADINGS[column]?.split(' ') ?? [])].map((key) => [key, column] as const),
  ),
)

/** A form's question may be the heading, as in "Apakah Anda setuju didampingi?". A misread one would send or expose somebody. */
const QUESTIONS: readonly (readonly [RegExp, ClientColumn])[] = [
  [/rahasia/i, 'tersegel'],
  [/^(?!.*(foto|tanggal|tgl|bukti|cara|bahasa|url)).*(setuju|bersedia)/i, 'setuju'],
]

function nameColumn(heading: string): ClientColumn | '' {
  const kolom = findKolom(heading)
  return (
    BY_HEADING.get(headingKey(heading)) ??
    (['nama_lengkap', ...SHARED] as const).find((one) => one === kolom) ??
    ''
  )
}

export const CLIENT_TABLE: TableKind<ClientColumn> = {
  field: 'berkas',
  columns: ['nama_lengkap'],
  others: [...SHARED, ...OWN],
  // the sheet of a form whose people all stand in its repeat group
  instead: { nama_lengkap: ['nomor_kiriman'] },
  many: ['keterangan', 'alamat'],
  leastNamed: 1,
  // Kobo writes a question's groups before it
  nameOf: (heading) =>
    nameColumn(heading) ||
    nameColumn(heading.split('/').at(-1) ?? '') ||
    (QUESTIONS.find(([pattern]) => pattern.test(heading))?.[1] ?? ''),
  dates: ['tanggal_lahir'],
  missing: 'galat.kolom_dampingan',
}

import { generatePopulation } from '../../src/demo/simulasi/population/generate-populasi.ts'
import type { SyntheticKeluarga } from '../../src/demo/simulasi/population/make-family.ts'

const MOST_MEMBERS = 5
const COLUMNS = [
  'nik',
  'nama_lengkap',
  'tempat_lahir',
  'tanggal_lahir',
  'jenis_kelamin',
  'nama_ibu_kandung',
  'hubungan_keluarga',
  'status_kawin',
  'alamat',
  'rt',
  'rw',
] as const
/** What the families ask for, in turn. The fifth asks only to be listed. */
const PROGRAMS = ['PKH', 'BPNT', 'PKH', 'BPNT', '']

/** Generated families of one to five, each with a family card and its head first. Everybody has a NIK. */
export function generateFamilies(count: number): SyntheticKeluarga[] {
  const all = [...generatePopulation({ kode_kabkota: '3201', keluarga: 2 * count, seed: 46 })]
  return all
    .filter(
      ({ no_kk, anggota }) => no_kk && anggota.length <= MOST_MEMBERS && anggota.every(({ nik }) => nik),
    )
    .slice(0, count)
}

/** The village's file of these families, one row a person. As in a clerk's file, the programme stands in every member's row. */
export function formatVillageFile(families: readonly SyntheticKeluarga[], kode_desa: string): string {
  const rows = families.flatMap(({ no_kk, anggota }, n) =>
    anggota.map((one) => [
      no_kk,
      ...COLUMNS.map((column) => one[column]),
      kode_desa,
      'musdes',
      PROGRAMS[n % PROGRAMS.length],
    ]),
  )
  return [['no_kk', ...COLUMNS, 'kode_desa', 'sumber_usulan', 'program_usulan'], ...rows]
    .map((row) => `${row.map((cell) => `"${cell ?? ''}"`).join()}\n`)
    .join('')
}

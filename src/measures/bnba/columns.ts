import type { Actor } from '../../platform/db/transaction.ts'
import { HEALTH_READERS, listHouseReaders, READERS, type Unit } from './conditions.ts'
import { HOUSE_FACTS } from './house.ts'

/** What a row holds under a column; null: not known. `sayCell` (words.ts) writes it for a reader. */
export type Value = string | number | boolean | readonly string[] | null

export interface Column {
  /** `digits` is a number that must stay text in a spreadsheet; `date` is YYYY-MM-DD, or the year alone. */
  type: 'text' | 'digits' | 'number' | 'date' | 'boolean' | 'code' | 'programs'
  /** In a list of families, a column about `individu` describes the head. */
  about: Unit
  roles: readonly string[]
}

const person = (type: Column['type'], roles = READERS): Column => ({ type, about: 'individu', roles })
const family = (type: Column['type'], roles = READERS): Column => ({ type, about: 'keluarga', roles })

const HOUSE = Object.fromEntries(
  HOUSE_FACTS.map((name) => [name, family('boolean', listHouseReaders(name))]),
) as Record<(typeof HOUSE_FACTS)[number], Column>

/** Every column of a list, in the order of a file. `sayColumn` gives its heading. */
export const COLUMNS = {
  /** The chosen name, where there is one. */
  nama: person('text'),
  nama_ktp: person('text'),
  nik: person('digits'),
  no_kk: family('digits'),
  jenis_kelamin: person('code'),
  tempat_lahir: person('text'),
  tanggal_lahir: person('date'),
  umur: person('number'),
  hubungan: person('code'),
  kepala: family('text'),
  jumlah_anggota: family('number'),
  alamat: family('text'),
  dusun: family('text'),
  rw: family('digits'),
  rt: family('digits'),
  desa: family('text'),
  kecamatan: family('text'),
  kabkota: family('text'),
  kode_desa: family('digits'),
  /** Of a family: whether a member is listed. */
  terdaftar: family('boolean'),
  /** `3`, or `6-10`. */
  desil: family('text'),
  bantuan: family('programs'),
  gagal_bayar: family('boolean'),
  status_kawin: person('code'),
  pendidikan: person('code'),
  pekerjaan: person('code'),
  sekolah: person('code'),
  disabilitas: person('boolean', HEALTH_READERS),
  hamil: person('boolean', HEALTH_READERS),
  ...HOUSE,
} satisfies Record<string, Column>

export type ColumnKey = keyof typeof COLUMNS

/** The columns that this role may read. */
export function listColumns({ peran }: Pick<Actor, 'peran'>): ColumnKey[] {
  return (Object.keys(COLUMNS) as ColumnKey[]).filter((key) => COLUMNS[key].roles.includes(peran))
}

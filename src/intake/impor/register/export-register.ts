import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { csvLine } from '../../../platform/lib/formats/csv-write.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga.ts'
import { OPENSID } from './opensid.ts'
import { type Columns, type Person, readPeople } from './read-people.ts'

const gets = (program: string) => (person: Person) => (person.programs.has(program) ? 'ya' : '')

/**
 * Columns by format. `siks` has our own names, which SIKS-NG's lists also use; `dtks` those of the older lists. Each can be
 * imported again and gives the same people. What somebody's health or telephone number is stays here.
 */
export const EXPORTS = {
  siks: {
    no_kk: (one) => one.no_kk,
    nik: ({ fakta }) => fakta.nik,
    nama_lengkap: ({ fakta }) => fakta.nama_lengkap,
    tempat_lahir: ({ fakta }) => fakta.tempat_lahir,
    tanggal_lahir: ({ fakta }) => birthOf(fakta),
    jenis_kelamin: ({ fakta }) => fakta.jenis_kelamin,
    nama_ibu_kandung: ({ fakta }) => fakta.nama_ibu_kandung,
    hubungan_keluarga: (one) => one.hubungan_keluarga,
    status_kawin: ({ fakta }) => fakta.status_kawin,
    pendidikan: ({ fakta }) => fakta.pendidikan,
    pekerjaan: ({ fakta }) => fakta.pekerjaan,
    alamat: ({ fakta }) => fakta.alamat,
    kode_desa: ({ fakta }) => fakta.kode_desa,
    bpnt: gets('BPNT'),
    pkh: gets('PKH'),
    pbi: gets('PBI'),
    // a spreadsheet would turn 6-10 into a date
    desil: (one) => one.desil?.replace('-', ' s.d. ') ?? null,
  },
  opensid: OPENSID,
  dtks: {
    kode_wilayah: ({ fakta }) => fakta.kode_desa,
    alamat: ({ fakta }) => fakta.alamat,
    nomor_kk: (one) => one.no_kk,
    nomor_nik: ({ fakta }) => fakta.nik,
    nama: ({ fakta }) => fakta.nama_lengkap,
    tanggal_lahir: ({ fakta }) => birthOf(fakta),
    tempat_lahir: ({ fakta }) => fakta.tempat_lahir,
    jenis_kelamin: ({ fakta }) => fakta.jenis_kelamin,
    nama_ibu_kandung: ({ fakta }) => fakta.nama_ibu_kandung,
    // in words, because its numbers merge parents with parents-in-law
    hubungan_keluarga: (one) => tellHubungan(one.hubungan_keluarga),
  },
} as const satisfies Record<string, Columns>

/** The people of a village as CSV. */
export async function exportVillage(
  act: Act,
  kode_desa: string,
  format: keyof typeof EXPORTS,
): Promise<string> {
  const people = await openVillage(act, kode_desa)
  const columns: Columns = EXPORTS[format]
  const lines = people.map((one) => csvLine(Object.values(columns).map((read) => String(read(one) ?? ''))))
  return `\ufeff${csvLine(Object.keys(columns))}${lines.join('')}`
}

/** The people of a village, for a file. Every person gets an entry that they can read. */
export async function openVillage(act: Act, kode_desa: string): Promise<Person[]> {
  const people = await readPeople(act, { kode_desa })
  await recordAuditBulk(
    act,
    people.map(({ individu_id, kode_kabkota }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id: individu_id,
      isi: { keperluan: 'ekspor' },
    })),
  )
  return people
}

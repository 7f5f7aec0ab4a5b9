import { buffer } from 'node:stream/consumers'
import { Type } from 'typebox'
import { csvLine } from '../../../platform/lib/formats/csv/csv-write.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggalOf } from '../../../platform/lib/words/format.ts'
import { defineExport } from '../../../core/export/define-export.ts'
import { birthOf } from '../../../core/penduduk/individu.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga/keluarga.ts'
import { KodeDesa } from '../../../core/perkara/fields.ts'
import { findOwnName } from '../../../core/petugas/petugas-store.ts'
import { REGISTER_ROLES } from '../run-impor.ts'
import { OPENSID, writeOpensid } from './opensid.ts'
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

const PAGE = '/petugas/impor/register'

/** The people of a village, as SIKS-NG, OpenSID, older lists of the DTKS and this program read them. */
export const exportRegister = defineExport('register_desa', {
  path: `${PAGE}/ekspor.csv`,
  roles: REGISTER_ROLES,
  people: { purpose: 'ekspor' },
  // OpenSID takes only the workbook
  query: { kode_desa: KodeDesa, bentuk: Type.Enum(['siks', 'opensid', 'opensid_xlsx', 'dtks']) },
  async open(act, { kode_desa, bentuk }) {
    const people = await readPeople(act, { kode_desa })
    const file = { people, kode_kabkota: kode_desa.slice(0, 4), from: PAGE }
    if (bentuk !== 'opensid_xlsx')
      return { ...file, name: `${bentuk}-${kode_desa}.csv`, bytes: formatPeople(people, bentuk) }
    // the day and not the hour: the file must stay the same until it is signed
    const taken = `${await findOwnName(act)}, ${formatTanggalOf('id', act.now)}`
    const bytes = await buffer(writeOpensid([people], [[say('unduhan.diambil'), taken]]))
    return { ...file, name: `opensid-${kode_desa}.xlsx`, bytes }
  },
})

/** As CSV. */
export function formatPeople(people: readonly Person[], format: keyof typeof EXPORTS): string {
  const columns: Columns = EXPORTS[format]
  const lines = people.map((one) => csvLine(Object.values(columns).map((read) => String(read(one) ?? ''))))
  return `\ufeff${csvLine(Object.keys(columns))}${lines.join('')}`
}

import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { type Asked, findReceives } from '../../../core/kepesertaan/receives.ts'
import { csvLine } from '../../../platform/lib/formats/csv-write.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { tellHubungan } from '../../../core/penduduk/keluarga.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { withSuccessors } from '../../../core/penduduk/with-successors.ts'

interface Member {
  individu_id: string
  keluarga_id: string | null
  hubungan_keluarga: number | null
  kode_kabkota: string
  /** `3`, or a range such as `6-10`. */
  desil: string | null
}

interface Person extends Member {
  fakta: IndividuVersi
  no_kk: string
  programs: ReadonlySet<string>
}

type Columns = Readonly<Record<string, (person: Person) => string | number | null>>

const gets = (program: string) => (person: Person) => (person.programs.has(program) ? 'ya' : '')

/** A birth date as exact as it is known: `1961` when only the year is. */
function birthOf({ fakta: { tanggal_lahir, presisi_tanggal } }: Person): string | null {
  return presisi_tanggal === 'hari' ? tanggal_lahir : (tanggal_lahir?.slice(0, 4) ?? null)
}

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
    tanggal_lahir: birthOf,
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
  opensid: {
    alamat: ({ fakta }) => fakta.alamat,
    nama: ({ fakta }) => fakta.nama_lengkap,
    no_kk: (one) => one.no_kk,
    nik: ({ fakta }) => fakta.nik,
    sex: ({ fakta }) => ({ L: 1, P: 2, '': null })[fakta.jenis_kelamin ?? ''],
    tempatlahir: ({ fakta }) => fakta.tempat_lahir,
    tanggallahir: birthOf,
    pendidikan_kk_id: ({ fakta }) => fakta.pendidikan,
    pekerjaan_id: ({ fakta }) => fakta.pekerjaan,
    status_kawin: ({ fakta }) => fakta.status_kawin,
    kk_level: (one) => one.hubungan_keluarga,
    nama_ibu: ({ fakta }) => fakta.nama_ibu_kandung,
  },
  dtks: {
    kode_wilayah: ({ fakta }) => fakta.kode_desa,
    alamat: ({ fakta }) => fakta.alamat,
    nomor_kk: (one) => one.no_kk,
    nomor_nik: ({ fakta }) => fakta.nik,
    nama: ({ fakta }) => fakta.nama_lengkap,
    tanggal_lahir: birthOf,
    tempat_lahir: ({ fakta }) => fakta.tempat_lahir,
    jenis_kelamin: ({ fakta }) => fakta.jenis_kelamin,
    nama_ibu_kandung: ({ fakta }) => fakta.nama_ibu_kandung,
    // in words, because its numbers merge parents with parents-in-law
    hubungan_keluarga: (one) => tellHubungan(one.hubungan_keluarga),
  },
} as const satisfies Record<string, Columns>

/**
 * The people of a village as CSV. Those who are protected, have died or moved away are not in it. Every person gets an entry that
 * they can read.
 */
export async function exportVillage(
  act: Act,
  kode_desa: string,
  format: keyof typeof EXPORTS,
): Promise<string> {
  const kode_kabkota = kode_desa.slice(0, 4)
  const members = await findMembers(act, kode_desa)
  const ids = members.map((one) => one.individu_id)
  const [facts, cards] = [await findFaktaBulk(act, ids), await findNoKkBulk(act, ids)]
  const keluargaIds = members.flatMap((one) => one.keluarga_id ?? [])
  const programsOf = await findAid(act, { individuIds: ids, keluargaIds, kode_kabkota })
  await recordAuditBulk(
    act,
    ids.map((subject_id) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id,
      isi: { keperluan: 'ekspor' },
    })),
  )
  const columns: Columns = EXPORTS[format]
  const lines = members.flatMap((member) => {
    const fakta = facts.get(member.individu_id)
    if (!fakta) return []
    const own = [member.individu_id, member.keluarga_id ?? ''].flatMap((id) => programsOf.get(id) ?? [])
    const programs = new Set(own.map(({ program }) => program))
    const person = { ...member, fakta, no_kk: cards.get(member.individu_id) ?? '', programs }
    return csvLine(Object.values(columns).map((read) => String(read(person) ?? '')))
  })
  return `\ufeff${csvLine(Object.keys(columns))}${lines.join('')}`
}

/** The programmes of each person and family, by their id. */
async function findAid(act: Act, whose: Asked): Promise<ReadonlyMap<string, readonly { program: string }[]>> {
  const places = (await findReceives(act, whose)).filter(({ status }) => status === 'ikut')
  return Map.groupBy(places, ({ individu_id, keluarga_id }) => individu_id ?? keluarga_id ?? '')
}

async function findMembers(act: Act, kode_desa: string): Promise<Member[]> {
  const { rows } = await sql<Member>`
    select i.individu_id, a.keluarga_id, a.hubungan_keluarga, i.kode_kabkota, (
      select concat_ws('-', d.desil, d.desil_sampai) from desil d where d.keluarga_id = a.keluarga_id and d.kode_kabkota = a.kode_kabkota
      order by d.tanggal desc, d.versi desc limit 1) as desil
    from individu i
    left join anggota_keluarga a
      on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_desa = ${kode_desa} and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and i.digabung_ke is null
    order by a.keluarga_id, a.hubungan_keluarga, i.individu_id`.execute(act.tx)
  return withSuccessors(act, rows)
}

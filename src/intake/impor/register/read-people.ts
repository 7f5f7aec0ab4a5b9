import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { type Asked, findReceives } from '../../../core/kepesertaan/receives.ts'
import type { IndividuVersi } from '../../../core/penduduk/individu.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findAddressed } from '../../../core/penduduk/addresses.ts'
import { withSuccessors } from '../../../core/penduduk/with-successors.ts'

interface Member {
  individu_id: string
  keluarga_id: string | null
  hubungan_keluarga: number | null
  kode_kabkota: string
  /** `3`, or a range such as `6-10`. */
  desil: string | null
}

/** Somebody in a file for another program. */
export interface Person extends Member {
  fakta: IndividuVersi
  no_kk: string
  programs: ReadonlySet<string>
}

export type Batches = Iterable<readonly Person[]> | AsyncIterable<readonly Person[]>
/** A format: its cells by their heading. */
export type Columns = Readonly<Record<string, (person: Person) => string | number | null>>

interface Which {
  kode_desa: string
  /** Only these of its people. */
  individuIds?: readonly string[]
}

/** The people of a village, by family. Those who are protected, have died or moved away are left out. Writes no audit entry. */
export async function readPeople(act: Act, which: Which): Promise<Person[]> {
  const members = await findMembers(act, which)
  const individuIds = members.map((one) => one.individu_id)
  const [facts, cards] = [await findAddressed(act, individuIds), await findNoKkBulk(act, individuIds)]
  const keluargaIds = members.flatMap((one) => one.keluarga_id ?? [])
  const programsOf = await findAid(act, {
    individuIds,
    keluargaIds,
    kode_kabkota: which.kode_desa.slice(0, 4),
  })
  return members.flatMap((member) => {
    const fakta = facts.get(member.individu_id)
    if (!fakta) return []
    const own = [member.individu_id, member.keluarga_id ?? ''].flatMap((id) => programsOf.get(id) ?? [])
    const programs = new Set(own.map(({ program }) => program))
    return { ...member, fakta, no_kk: cards.get(member.individu_id) ?? '', programs }
  })
}

async function findMembers(act: Act, { kode_desa, individuIds }: Which): Promise<Member[]> {
  const { rows } = await sql<Member>`
    select i.individu_id, a.keluarga_id, a.hubungan_keluarga, i.kode_kabkota, (
      select concat_ws('-', d.desil, d.desil_sampai) from desil d where d.keluarga_id = a.keluarga_id and d.kode_kabkota = a.kode_kabkota
      order by d.tanggal desc, d.versi desc limit 1) as desil
    from individu i
    left join anggota_keluarga a
      on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where i.kode_desa = ${kode_desa} and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and i.digabung_ke is null
      ${individuIds ? sql`and i.individu_id = any (${individuIds}::uuid[])` : sql``}
    order by a.keluarga_id, a.hubungan_keluarga, i.individu_id`.execute(act.tx)
  return withSuccessors(act, rows)
}

/** The programmes of each person and family, by their id. */
async function findAid(act: Act, whose: Asked): Promise<ReadonlyMap<string, readonly { program: string }[]>> {
  const places = (await findReceives(act, whose)).filter(({ status }) => status === 'ikut')
  return Map.groupBy(places, ({ individu_id, keluarga_id }) => individu_id ?? keluarga_id ?? '')
}

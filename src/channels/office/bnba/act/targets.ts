import { sql } from 'kysely'
import type { Act } from '../../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../../platform/audit/keperluan.ts'
import { inRegency } from '../../../../platform/db/citus.ts'
import { shownName } from '../../../../core/penduduk/individu.ts'
import { findFaktaBulk } from '../../../../core/penduduk/open-individu.ts'

/** A living person of the officer's region who is not protected. */
export interface Target {
  individu_id: string
  /** Null for somebody without a family, who is a family of one. */
  keluarga_id: string | null
  kode_desa: string
  kode_kabkota: string
  tahun_lahir: string | null
}

/** The people of one family whom an act is about. */
export type Relatives<T = Target> = readonly [T, ...T[]]

export type Named = Target & { nama: string }

/** These people by family, in their order. Whoever is no `Target` is left out. `withRelatives` adds the other members. */
export async function groupTargets(
  act: Act,
  ids: readonly string[],
  withRelatives = false,
): Promise<Relatives[]> {
  const byId = Map.groupBy(
    await findTargets(act, sql`i.individu_id = any (${ids}::uuid[])`),
    (one) => one.individu_id,
  )
  const own = [...new Set(ids)].flatMap((id) => byId.get(id) ?? [])
  const families = withRelatives ? own.flatMap(({ keluarga_id }) => keluarga_id ?? []) : []
  const members =
    families.length === 0 ? [] : await findTargets(act, sql`a.keluarga_id = any (${families}::uuid[])`)
  const all = [...own, ...members.filter(({ individu_id }) => !byId.has(individu_id))]
  return [...Map.groupBy(all, (one) => one.keluarga_id ?? one.individu_id).values()].flatMap(
    ([first, ...others]) => (first ? [[first, ...others] as const] : []),
  )
}

async function findTargets({ tx }: Act, where: ReturnType<typeof sql>): Promise<Target[]> {
  const { rows } = await sql<Target>`
    select i.individu_id, a.keluarga_id, i.kode_desa, i.kode_kabkota, left(i.tanggal_lahir::text, 4) as tahun_lahir
    from individu i
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = i.kode_kabkota and a.sampai is null
    where ${where} and i.protection_level = 'biasa' and i.status_hidup = 'hidup' and i.digabung_ke is null
      and ${inRegency(tx, 'i')}
    order by i.tanggal_lahir, i.individu_id`.execute(tx)
  return rows
}

/** Gives each person their name. That is on record, and counts toward the hour's budget. Problem bukaan.habis. */
export async function nameTargets(
  act: Act,
  families: readonly Relatives[],
  keperluan: Keperluan,
): Promise<Relatives<Named>[]> {
  const people = families.flat()
  await recordAuditBulk(
    act,
    people.map(({ individu_id: subject_id, kode_kabkota }) => {
      return { jenis: 'individu.list', kode_kabkota, subject_id, isi: { keperluan } }
    }),
  )
  const facts = await findFaktaBulk(
    act,
    people.map(({ individu_id }) => individu_id),
  )
  const name = (one: Target): Named => {
    const fakta = facts.get(one.individu_id)
    return { ...one, nama: fakta ? shownName(fakta) : '' }
  }
  return families.map(([first, ...others]) => [name(first), ...others.map(name)])
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import { type FamilyMember, SUCCESSION } from './keluarga/head-keluarga.ts'
import { HUBUNGAN } from './keluarga/keluarga.ts'
import { relationsTo } from './keluarga/new-head.ts'

interface Shown {
  individu_id: string
  keluarga_id: string | null
  hubungan_keluarga: number | null
  kode_kabkota: string
}

/**
 * The members whom a page or file shows. Where it leaves out a sealed head, they get the relations that they would have
 * if the head had moved away (`passHead`): a family without a head would tell that somebody is protected. Members
 * that came by family, relation and id stay in that order.
 */
export async function withSuccessors<M extends Shown>(act: Act, members: readonly M[]): Promise<M[]> {
  const headed = new Set(
    members.filter((one) => one.hubungan_keluarga === HUBUNGAN.kepala_keluarga).map((one) => one.keluarga_id),
  )
  const headless = members.filter(({ keluarga_id }) => keluarga_id !== null && !headed.has(keluarga_id))
  if (headless.length === 0) return [...members]
  const left = await withScope(act, SCOPE.protected, () => findLeftBehind(act, headless))
  const relations = new Map(
    [...Map.groupBy(left, ({ keluarga_id }) => keluarga_id).values()].flatMap((family) =>
      family[0] ? [...relationsTo(family[0], family)] : [],
    ),
  )
  const told = members.map((one) => ({
    ...one,
    hubungan_keluarga: relations.get(one.individu_id) ?? one.hubungan_keluarga,
  }))
  return [...Map.groupBy(told, ({ keluarga_id }) => keluarga_id).values()].flatMap((family) =>
    family.some(({ individu_id }) => relations.has(individu_id)) ? family.toSorted(byRelation) : family,
  )
}

const UNKNOWN_LAST = 99

function byRelation(a: Shown, b: Shown): number {
  const difference = (a.hubungan_keluarga ?? UNKNOWN_LAST) - (b.hubungan_keluarga ?? UNKNOWN_LAST)
  return difference || (a.individu_id < b.individu_id ? -1 : 1)
}

/** The unprotected members of those of their families whose head is sealed, the successor first. */
async function findLeftBehind({ tx }: Act, members: readonly Shown[]): Promise<FamilyMember[]> {
  const distinct = (key: keyof Shown) => [...new Set(members.map((one) => one[key]))]
  const { rows } = await sql<FamilyMember>`
    select a.individu_id, a.keluarga_id, a.hubungan_keluarga, i.jenis_kelamin from anggota_keluarga h
    join anggota_keluarga a on a.keluarga_id = h.keluarga_id and a.kode_kabkota = h.kode_kabkota and a.sampai is null
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where h.keluarga_id = any (${distinct('keluarga_id')}::uuid[]) and h.kode_kabkota = any (${distinct('kode_kabkota')}::text[])
      and h.sampai is null and h.hubungan_keluarga = ${HUBUNGAN.kepala_keluarga} and h.segel = 2
      and i.protection_level = 'biasa' and i.status_hidup = 'hidup'
    order by ${SUCCESSION}`.execute(tx)
  return rows
}

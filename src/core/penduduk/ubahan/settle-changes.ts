import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { isUndecidedSql } from '../catatan-bantuan.ts'
import { enqueueComparison, type Mark, isShownBySql } from './ubahan.ts'
import { findFoundDisabilities } from './found-disabilities.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { PLAN_ONCE } from '../../../platform/db/statements/plan-once.ts'

type Verified = Record<'perkara_id' | 'kode_kabkota', string> &
  Record<'keluarga_id' | 'individu_id', string | null>

/**
 * A desk check settles only what others recorded by that case's own steps: the entry of people who are not listed yet,
 * a dwelling, and a disability. Only the page of a single case shows the dwelling before and after, and only that of one family
 * the disability. Not what the head has refused.
 */
export async function settleVerified(act: Act, cases: readonly Verified[]): Promise<void> {
  const { petugas_id, isUnconfirmed } = act.actor
  if (petugas_id === null || isUnconfirmed) return
  const families = new Set(cases.map((one) => one.keluarga_id ?? one.perkara_id))
  const shown = families.size === 1 && !act.isBulk ? cases.map(({ perkara_id }) => perkara_id) : []
  for (const [kode_kabkota, own] of Map.groupBy(cases, (one) => one.kode_kabkota)) {
    const marks = await findRecordedBy(act, kode_kabkota, own)
    const entered = marks.filter(({ hal, isListed, keluarga_id }) =>
      hal === 'hunian' ? cases.length === 1 : hal === 'anggota' && !isListed && keluarga_id === null,
    )
    const mayHaveFound =
      marks.some(({ hal }) => hal === 'fakta') || own.some((one) => one.keluarga_id === null)
    const seen = [...entered, ...(mayHaveFound ? await findFoundDisabilities(act, shown) : [])]
    if (seen.length === 0) continue
    await sql`update ubahan u set pemutus_id = ${petugas_id}, diputus_pada = ${act.now}
      where u.ubahan_id = any (${seen.map(({ ubahan_id }) => ubahan_id)}::uuid[]) and u.kode_kabkota = ${kode_kabkota}
        and u.pemutus_id is null and u.pencatat_id <> ${petugas_id} and ${isUndecidedSql('u', 'refused')}`.execute(
      act.tx,
    )
    if (seen.some(({ catatan_id }) => catatan_id !== null)) await enqueueComparison(act, kode_kabkota, 'all')
  }
}

/** The open changes that the steps of these cases made in their families. */
export function findRecordedBy(
  act: Act,
  kode_kabkota: string,
  cases: readonly Verified[],
): ReturnType<typeof findMarks> {
  const bySteps = sql`u.pemutus_id is null and (u.pencatat_id, u.waktu) in (
    select e.petugas_id, date_trunc('milliseconds', e.waktu) from peristiwa e
    where e.perkara_id = any (${cases.map(({ perkara_id }) => perkara_id)}::uuid[]) and e.kode_kabkota = ${kode_kabkota})`
  return findMarks(
    act,
    kode_kabkota,
    cases.flatMap(({ keluarga_id }) => keluarga_id ?? []),
    bySteps,
  )
}

/** The last step of these cases, a verification, is taken back: what it settled waits again. */
export async function reopenVerified(
  act: Act,
  cases: readonly (Verified & { urutan: number })[],
): Promise<void> {
  for (const { perkara_id, urutan, keluarga_id, individu_id, kode_kabkota } of cases) {
    const byStep = sql`(u.pemutus_id, u.diputus_pada) in (select e.petugas_id, date_trunc('milliseconds', e.waktu) from peristiwa e
      where e.perkara_id = ${perkara_id} and e.urutan = ${urutan} and e.kode_kabkota = ${kode_kabkota})`
    const settled = await findMarks(act, kode_kabkota, [keluarga_id ?? [], individu_id ?? []].flat(), byStep)
    if (settled.length === 0) continue
    await sql`update ubahan set pemutus_id = null, diputus_pada = null
      where ubahan_id = any (${settled.map(({ ubahan_id }) => ubahan_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
    await enqueueComparison(act, kode_kabkota, 'all')
  }
}

/** The changes `u` of these families' members and dwellings, oldest first. */
async function findMarks(
  { tx }: Act,
  kode_kabkota: string,
  keluargaIds: readonly string[],
  which: RawBuilder<unknown>,
): Promise<(Mark & { isListed: boolean })[]> {
  const { rows } = await sql<Mark & { isListed: boolean }>`${PLAN_ONCE}
    select u.*, (select i.terdaftar_sejak from individu i
      where i.individu_id = u.individu_id and i.kode_kabkota = ${kode_kabkota}) is not null as "isListed"
    from ubahan u
    where u.kode_kabkota = ${kode_kabkota} and ${which}
      and u.tentang_id = any (array(select unnest(${keluargaIds}::uuid[]) union all select a.individu_id from anggota_keluarga a
        where a.keluarga_id = any (${keluargaIds}::uuid[]) and a.kode_kabkota = ${kode_kabkota} and a.sampai is null))
    order by u.n`.execute(tx)
  return rows
}

/** Settles exactly the changes that these notes showed. Problem catatan.tidak_menunggu when one was replaced meanwhile. */
export async function settleNoted(
  act: Act,
  kode_kabkota: string,
  catatanIds: readonly string[],
): Promise<void> {
  if (catatanIds.length === 0) return
  const { rows } = await sql<{ catatan_id: string }>`
    update ubahan set pemutus_id = ${act.actor.petugas_id}, diputus_pada = ${act.now}
    where catatan_id = any (${catatanIds}::uuid[]) and kode_kabkota = ${kode_kabkota} and pemutus_id is null
    returning catatan_id`.execute(act.tx)
  if (new Set(rows.map(({ catatan_id }) => catatan_id)).size < catatanIds.length)
    throw new Problem('catatan.tidak_menunggu', { isian: 'catatan_dipilih' })
  await enqueueComparison(act, kode_kabkota, 'recent')
}

/** Settles what the act of this note changed along with it. */
export async function settleAlong(act: Act, kode_kabkota: string, catatan_id: string): Promise<void> {
  await sql`update ubahan u set pemutus_id = ${act.actor.petugas_id}, diputus_pada = ${act.now}
    where u.kode_kabkota = ${kode_kabkota} and u.pemutus_id is null and ${isShownBySql([catatan_id])}`.execute(
    act.tx,
  )
}

/** A condition on the note `c`: it shows open changes `u` that meet `which`. */
export function hasOpenChangesSql(which: RawBuilder<unknown> = sql`true`): RawBuilder<unknown> {
  return sql`exists (select u.ubahan_id from ubahan u
    where u.catatan_id = c.catatan_id and u.kode_kabkota = c.kode_kabkota and u.pemutus_id is null and ${which})`
}

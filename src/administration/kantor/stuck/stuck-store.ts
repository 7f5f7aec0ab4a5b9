import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import type { CaseAct } from '../../../core/perkara/act.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { isOn, type Step } from '../../../core/perkara/steps.ts'
import { inForce } from '../../../core/petugas/petugas-store.ts'
import { type Appointed, findAwaited, findMissing, type Standing, findTakers } from './find-missing.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'
import { classSql } from '../../../core/perkara/typist.ts'
import { findAbsences } from '../../../core/petugas/absence.ts'
import { INHERITED } from '../../../core/wilayah/former-villages.ts'

/** Open cases that are alike in all that decides who may go on. */
interface Alike extends Standing, Pick<PerkaraRow, 'jenis' | 'jalur' | 'status' | 'kode_kabkota'> {
  jumlah: number
  terlambat: number
  /** One of them, a late one if there is any. */
  perkara_id: string
  tenggat: Date
}

/** An appointed officer. `sampai` is the last day of their absence, if they are away today. */
export interface Officer extends Appointed {
  nama: string
  sampai: string | undefined
}

/** Cases that are late, or for which no officer who is here may take the next step. */
export interface Stuck extends Alike {
  steps: readonly Step[]
  /** The roles of which one more officer would help; none when somebody can go on. */
  missing: readonly string[]
  awaited: readonly Officer[]
}

/** The cases of the actor's regencies that are late or wait in nobody's queue, the most urgent first. */
export async function findStuck(act: Act, acts: readonly CaseAct[]): Promise<Stuck[]> {
  const stuck: Stuck[] = []
  const byKind = Map.groupBy(acts, ({ kind }) => kind.jenis)
  const all = acts.flatMap(({ kind, tindakan, aside }) =>
    aside ? [] : kind.steps.filter((step) => step.tindakan === tindakan && isOn(step, act.luar)),
  )
  for (const kode_kabkota of act.actor.kabkota.split(',')) {
    const officers = await findAppointed(act, kode_kabkota)
    const present = officers.filter(({ sampai }) => !sampai)
    // a kept generic plan takes minutes for a regency's cases
    const cases = await withPlan(act, 'onePass', () =>
      readAlike(act, kode_kabkota, sql`p.tenggat is not null`, { steps: all, officers }),
    )
    for (const same of Map.groupBy(cases, (one) => `${one.jenis} ${one.jalur} ${one.status}`).values()) {
      const [first] = same
      const steps = first ? findAwaited(byKind.get(first.jenis) ?? [], act.luar, first) : []
      for (const one of same) {
        const missing = findMissing(steps, one, present)
        if (missing.length > 0 || one.terlambat > 0)
          stuck.push({ ...one, steps, missing, awaited: findTakers(steps, one, officers) })
      }
    }
  }
  return stuck.toSorted((a, b) => a.tenggat.getTime() - b.tenggat.getTime())
}

/** May an officer who is here take one of these steps of this case? */
export async function hasTaker(
  act: Act,
  { perkara_id, kode_kabkota }: PerkaraRow,
  steps: readonly Step[],
): Promise<boolean> {
  const officers = (await findAppointed(act, kode_kabkota)).filter(({ sampai }) => !sampai)
  const cases = await readAlike(act, kode_kabkota, sql`p.perkara_id = ${perkara_id}`, { steps, officers })
  return cases.every((one) => findMissing(steps, one, officers).length === 0)
}

/** Who has which role today, in the regency or above it. */
export async function findAppointed(act: Act, kode_kabkota: string): Promise<Officer[]> {
  const { rows } = await sql<Omit<Officer, 'sampai'>>`
    select g.petugas_id, p.nama, g.peran, array_agg(distinct w.kode) as tugas
    from penugasan g join petugas p on p.petugas_id = g.petugas_id, unnest(g.kode_wilayah || ${INHERITED}) w (kode)
    where (starts_with(g.kode_wilayah, ${kode_kabkota}) or starts_with(${kode_kabkota}, g.kode_wilayah)) and ${inForce('g')}
    group by 1, 2, 3 order by 2, 3`.execute(act.tx)
  const away = new Map((await findAbsences(act)).map(({ petugas_id, sampai }) => [petugas_id, sampai]))
  return rows.map((one) => ({ ...one, sampai: away.get(one.petugas_id) }))
}

/**
 * What officers have done is read only where it matters to one of these steps. Each appeal stands alone, because a
 * reviewer is invited for one.
 */
async function readAlike(
  { tx, now }: Act,
  kode_kabkota: string,
  where: RawBuilder<unknown>,
  { steps, officers }: { steps: readonly Step[]; officers: readonly Appointed[] },
): Promise<Alike[]> {
  const isAt = (own: readonly Step[]) =>
    sql`p.jenis || ' ' || p.status = any (${[...new Set(own.map(({ jenis, dari }) => `${jenis} ${dari}`))]}::text[])`
  const hasSekali = isAt(steps.filter(({ syarat }) => syarat === 'sekali'))
  const cases = sql`p.kode_kabkota = ${kode_kabkota} and ${where}`
  const { rows } = await sql<Alike>`
    select jenis, jalur, status, kode_desa, kode_kabkota, count(*)::int as jumlah,
      count(*) filter (where tenggat <= ${now})::int as terlambat,
      coalesce(pelaku, '{}') as pelaku, coalesce(paraf, '[]') as paraf, coalesce(sekali, '[]') as sekali,
      min(tenggat) as tenggat,
      coalesce(min(perkara_id::text collate "C") filter (where tenggat <= ${now}), min(perkara_id::text collate "C")) as perkara_id
    from (
      select p.perkara_id, p.jenis, p.jalur, p.status, p.kode_desa, p.kode_kabkota, p.tenggat,
        case when p.jenis = 'keberatan' then p.perkara_id end as sendiri,
        a.pelaku, e.sekali,
        case when p.paraf_urutan = p.urutan then (
          select jsonb_agg(jsonb_build_object('tindakan', f.tindakan, 'petugas_id', f.petugas_id))
          from paraf f where f.perkara_id = p.perkara_id and f.urutan = p.urutan and f.kode_kabkota = p.kode_kabkota)
        end as paraf
      from perkara p
      left join (select p.perkara_id, p.kode_kabkota,
          jsonb_object_agg(a.petugas_id, ${classSql(tx)} order by a.kedua) as pelaku from perkara p
        join pelaku a on a.akar_id = p.akar_id and a.kode_kabkota = p.kode_kabkota
        where ${cases} and ${isBarredSql(steps, officers)}
        group by 1, 2) a on a.perkara_id = p.perkara_id and a.kode_kabkota = p.kode_kabkota
      left join (select p.perkara_id, p.kode_kabkota,
          jsonb_agg(jsonb_build_object('tindakan', e.tindakan, 'petugas_id', e.petugas_id) order by e.urutan) as sekali
        from perkara p join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        where ${cases} and ${hasSekali} and e.syarat in ('sekali', 'ulang') and ${standsSql()}
        group by 1, 2) e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
      where ${cases}) c
    group by kode_desa, jenis, jalur, status, kode_kabkota, c.pelaku, c.paraf, c.sekali, sendiri`.execute(tx)
  return rows
}

/** The class `a` may bar its officer from a step that their role has in the status of case `p`. */
function isBarredSql(steps: readonly Step[], officers: readonly Appointed[]): RawBuilder<unknown> {
  const parts = steps.flatMap(({ jenis, dari, peran, kelas, peran_kedua, kelas_kedua }) => [
    { at: `${jenis} ${dari}`, peran, kelas },
    { at: `${jenis} ${dari}`, peran: peran_kedua, kelas: kelas_kedua },
  ])
  const barred = [...Map.groupBy(officers, ({ peran }) => peran)].flatMap(([peran, holders]) => {
    const ofRole = parts.filter((one) => one.peran === peran)
    const classes = [...Map.groupBy(ofRole, ({ kelas }) => kelas)].map(
      ([kelas, own]) => sql`a.kelas <> ${kelas}
        and p.jenis || ' ' || p.status = any (${[...new Set(own.map(({ at }) => at))]}::text[])`,
    )
    if (classes.length === 0) return []
    return sql`a.petugas_id = any (${holders.map((one) => one.petugas_id)}::uuid[]) and (${sql.join(classes, sql` or `)})`
  })
  // `is true` keeps the planner from testing each branch on every case before the join as well
  return sql`(${sql.join([sql`false`, ...barred], sql` or `)}) is true`
}

import { sql } from 'kysely'
import {
  type Belonging,
  findBelonging,
  isStillHereSql,
  type Member,
  transferPlace,
} from '../../core/kepesertaan/hak/transfer.ts'
import { monthOf } from '../../core/periode/wib.ts'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Listed } from './programs.ts'
import type { Scope } from './scope.ts'
import { findListedFamilies, listPayees } from './split-families.ts'

/** A place that needs a holder: its own is gone since the last list (`beralih`), or it came from another regency (`datang`). */
interface Loose extends Belonging {
  program: string
  hal: 'beralih' | 'datang'
  asal_id: string
  dari: string
  pecah: boolean | null
  alasan: string | null
}

/** A living record, as the person that it stands for. */
interface Person extends Member {
  record_id: string
  isLeaving: boolean
}

/** Finds who holds each loose place now, and keeps that among the list's facts. */
export async function transferPlaces(
  act: Pick<Act, 'tx'>,
  scope: Scope,
  programs: readonly Listed[],
): Promise<void> {
  const { kode_kabkota, lalu } = scope
  const loose = new Map<Listed, Loose[]>()
  for (const own of programs) loose.set(own, await findLoose(act, scope, own))
  const all = [...loose.values()].flat()
  if (all.length === 0) return
  const families = all.map(({ keluarga_id }) => keluarga_id)
  const belonging = await findBelonging(act, { kode_kabkota, periode: lalu ?? '' }, 'keluarga_id', families)
  const people = await findLiving(act, scope, [...all, ...belonging])
  const former = Map.groupBy(belonging, ({ keluarga_id }) => keluarga_id)
  const known = await findListedFamilies(act.tx, scope, [
    ...families,
    ...Array.from(people.values(), (one) => one.keluarga_id),
  ])
  const rows: object[] = []
  const toList = new Set<string>()
  for (const [{ rule, asksRegister }, places] of loose)
    for (const place of places) {
      const { program, hal, asal_id, dari, pecah, alasan } = place
      const fact = { program, hal, asal_id, dari, pecah, alasan, kode_kabkota }
      const payee = people.get(place.individu_id)
      const others = (former.get(place.keluarga_id) ?? [])
        .flatMap(({ individu_id }) => people.get(individu_id) ?? [])
        // a family that has left the register cannot keep the place
        .filter((one) => !one.isLeaving && (hal === 'datang' || one.keluarga_id !== place.keluarga_id))
      const members = payee ? [payee, ...others] : others
      const id = rule.isPersonal
        ? payee?.individu_id
        : transferPlace({ ...place, individu_id: payee?.individu_id ?? '' }, members)
      if (!id || (hal === 'beralih' && id === asal_id)) continue
      rows.push({ id, ...fact })
      if (rule.isPersonal) continue
      if (asksRegister && !payee?.isLeaving && (hal === 'datang' || known.has(place.keluarga_id)))
        toList.add(id)
      if (hal === 'beralih') continue
      // no list here has the family yet, so followFamilies cannot see it split
      for (const part of new Set(members.map(({ keluarga_id }) => keluarga_id)))
        if (part !== id && !known.has(part)) rows.push({ id: part, ...fact, asal_id: null, pecah: true })
    }
  await insertRows(act.tx, 'fakta_program', rows)
  if (toList.size > 0) await listPayees(act.tx, scope, sql`k.keluarga_id = any (${[...toList]}::uuid[])`)
}

async function findLoose(
  { tx }: Pick<Act, 'tx'>,
  scope: Scope,
  { rule, asksRegister }: Listed,
): Promise<Loose[]> {
  const { kode_kabkota, periode, lalu } = scope
  const isGone = rule.isPersonal
    ? sql`exists (select o.individu_id from fakta_orang o where o.individu_id = l.individu_id and o.lebur
        and o.kode_kabkota = l.kode_kabkota and o.kode_kabkota = ${kode_kabkota})`
    : sql`not exists (select k.keluarga_id from fakta_keluarga k where k.keluarga_id = l.keluarga_id
        and k.kode_kabkota = l.kode_kabkota and k.kode_kabkota = ${kode_kabkota} ${asksRegister ? sql`and k.terdaftar` : sql``})`
  const { rows } = await sql<Loose>`
    select program, 'beralih' as hal, ${sql.ref(rule.isPersonal ? 'individu_id' : 'keluarga_id')} as asal_id,
      keluarga_id, individu_id, sejak as dari, null::boolean as pecah, alasan
    from penetapan_butir l
    where kode_kabkota = ${kode_kabkota} and program = ${rule.program} and periode = ${lalu ?? ''} and nomor is not null
      and ${isGone} and ${isStillHereSql('l', 'periode')}
    union all
    select program, 'datang', individu_id, coalesce(keluarga_id, individu_id), individu_id, sejak, pecah, null
    from pindah_program p
    where kode_kabkota = ${kode_kabkota} and program = ${rule.program} and dipakai is null and terakhir < ${monthOf(periode)}
      and ${isStillHereSql('p', 'terakhir')}`.execute(tx)
  return rows
}

/** By record. */
async function findLiving(
  { tx }: Pick<Act, 'tx'>,
  { kode_kabkota }: Scope,
  asked: readonly Belonging[],
): Promise<Map<string, Person>> {
  const { rows } = await sql<Person>`
    select individu_id as record_id, case when lebur then digabung_ke else individu_id end as individu_id,
      keluarga_id, umur, keluar is not null as "isLeaving"
    from fakta_orang where kode_kabkota = ${kode_kabkota} and hilang is null
      and individu_id = any (${asked.map(({ individu_id }) => individu_id)}::uuid[])`.execute(tx)
  return new Map(rows.map((row) => [row.record_id, row]))
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { fence, inRegency } from '../../platform/db/citus.ts'
import { PLAN_ONCE } from '../../platform/db/statements/plan-once.ts'
import { say } from '../../platform/lib/language.ts'
import type { Perkara, PerkaraRow } from './perkara-store.ts'
import { TAKE_BACK } from './undo/standing.ts'
import { type Kind, listFamilyKinds } from './steps.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import { relationOrderSql } from '../penduduk/keluarga/head-keluarga.ts'

// A bundle is the cases of one kind and one family that stand at the same step. It is derived, never stored.

/**
 * The id by which a case is grouped: the family that its person belongs to today, or else the case's own id. A case on the
 * special path, or of a sealed person, always stands alone, so that no family's row hints at it. `p` is a row of `perkara`.
 */
export function familyOfCaseSql(tx: Act['tx'], p = 'p'): RawBuilder<string> {
  const column = (name: string) => sql.ref(`${p}.${name}`)
  return sql<string>`coalesce((select ba.keluarga_id from anggota_keluarga ba
    join individu bi on bi.individu_id = ba.individu_id and bi.kode_kabkota = ba.kode_kabkota
    where ba.individu_id = ${column('individu_id')} and ba.kode_kabkota = ${column('kode_kabkota')}
      and ba.sampai is null and bi.protection_level = 'biasa' and ${column('jalur')} not like '%khusus'
      and ${inRegency(tx, 'ba')} and ${inRegency(tx, 'bi')}), ${column('perkara_id')})`
}

/** "41 keluarga (123 orang)", in the language of the page. A count may be text, such as "400+". */
export function formatFamilies(keluarga: number | string, orang: number | string): string {
  return say('label.jumlah_keluarga', { keluarga, orang })
}

/** A case of a bundle. */
export type Member = Pick<PerkaraRow, 'perkara_id' | 'urutan'>

/**
 * The bundle of each of these cases, the head of the family first. It holds only what the session may see. A case that
 * stands alone has no entry.
 */
export async function findBundles(
  act: Act,
  kind: Kind,
  perkara_ids: readonly string[],
): Promise<Map<string, Member[]>> {
  if (!kind.family || perkara_ids.length === 0) return new Map()
  const branches = sql.join(kind.family.jalur.map((jalur) => sql.lit(jalur)))
  const { rows } = await sql<Member & { place: string; status: string; jalur: string }>`${PLAN_ONCE}
    select f.keluarga_id || s.kode_desa || s.jenis as place, s.status, s.perkara_id, s.urutan, s.jalur
    from ${familiesSql(act.tx, sql`p.perkara_id = any (${perkara_ids}::uuid[])`)},
    lateral (select tanggal_lahir from individu i
      where i.individu_id = s.individu_id and i.kode_kabkota = f.kode_kabkota and i.protection_level = 'biasa'
        and ${inRegency(act.tx, 'i')} ${fence(act.tx)}) i
    where s.status = any (f.statuses) and s.jalur in (${branches})
    order by ${relationOrderSql()}, i.tanggal_lahir, s.individu_id, s.created_at, s.perkara_id`.execute(
    act.tx,
  )
  const groups = Map.groupBy(
    rows,
    ({ place, status, jalur }) => `${place} ${status} ${stepOf(kind, status, jalur)}`,
  )
  const asked = new Set(perkara_ids.map((id) => id.toLowerCase()))
  const bundles = new Map<string, Member[]>()
  for (const group of [...groups.values()].filter(({ length }) => length > 1)) {
    const members = group.map(({ perkara_id, urutan }) => ({ perkara_id, urutan }))
    // a sealed person's case is not among those of the family, and learns of none
    for (const { perkara_id } of members) if (asked.has(perkara_id)) bundles.set(perkara_id, members)
  }
  return bundles
}

/**
 * A FROM list: each case `p` that meets `where`, with every membership `a` of its person's family and every case `s` of that
 * member, its own too. It does not leave out who is sealed.
 */
export function familyCasesSql(tx: Act['tx'], where: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`${ownFamilySql(tx, where)}, ${memberCasesSql(tx, 'own')}`
}

/** The same with each family `f` once, in place of its cases `p`. Their ids and statuses are `f.asked` and `f.statuses`. */
export function familiesSql(tx: Act['tx'], where: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`(select own.keluarga_id, p.kode_kabkota, array_agg(p.perkara_id) as asked, array_agg(p.status) as statuses
      from ${ownFamilySql(tx, where)} group by own.keluarga_id, p.kode_kabkota) f,
    ${memberCasesSql(tx, 'f')}`
}

function ownFamilySql(tx: Act['tx'], where: RawBuilder<unknown>): RawBuilder<unknown> {
  return sql`(select * from perkara p where ${where} and ${inRegency(tx, 'p')} ${fence(tx)}) p,
    lateral (select keluarga_id from anggota_keluarga own
      where own.individu_id = p.individu_id and own.kode_kabkota = p.kode_kabkota and own.sampai is null
        and ${inRegency(tx, 'own')} ${fence(tx)}) own`
}

function memberCasesSql(tx: Act['tx'], family: 'own' | 'f'): RawBuilder<unknown> {
  const kode_kabkota = sql.raw(family === 'f' ? 'f.kode_kabkota' : 'p.kode_kabkota')
  return sql`lateral (select individu_id, hubungan_keluarga from anggota_keluarga a
      where a.keluarga_id = ${sql.raw(family)}.keluarga_id and a.kode_kabkota = ${kode_kabkota} and a.sampai is null
        and ${inRegency(tx, 'a')} ${fence(tx)}) a,
    lateral (select * from perkara s
      where s.individu_id = a.individu_id and s.kode_kabkota = ${kode_kabkota} and ${inRegency(tx, 's')} ${fence(tx)}) s`
}

/** A value that is equal for the cases of one bundle, for counting those of one status. `p` is a row of `perkara`. */
export function bundleOfCaseSql(act: Act, kind: Kind, status: string): RawBuilder<unknown> {
  const alone = sql`p.perkara_id::text`
  if (!kind.family) return alone
  return sql`coalesce(${stepOfCaseSql(kind, status)} || ${countedFamilySql(act)}::text, ${alone})`
}

/** The same for open cases of any kind and status. */
export function bundleOfOpenCaseSql(act: Act): RawBuilder<unknown> {
  const steps = listFamilyKinds().flatMap((kind) =>
    Object.keys(kind.tempo).map(
      (status) => sql`when ${sql.lit(`${kind.jenis} ${status}`)} then ${stepOfCaseSql(kind, status)}`,
    ),
  )
  return sql`coalesce(case p.jenis || ' ' || p.status ${sql.join(steps, sql` `)} end
    || ${countedFamilySql(act)}::text, p.perkara_id::text)`
}

/** What the cases of one bundle share besides their family; null for a case that is in no bundle. */
export function stepOfCaseSql(kind: Kind, status: string): RawBuilder<unknown> {
  if (!kind.family) return sql`null::text`
  const steps = kind.family.jalur.map(
    (jalur) => sql`when ${sql.lit(jalur)} then ${sql.lit(stepOf(kind, status, jalur))}`,
  )
  return sql`case p.jalur ${sql.join(steps, sql` `)} end || p.kode_desa`
}

/** `familyOfCaseSql`. A session that sees everybody of its regions reads the seal from the membership, and looks up no person. */
export function countedFamilySql({ tx, actor }: Act): RawBuilder<string> {
  if (actor.desa !== '' || !seesProtected(actor)) return familyOfCaseSql(tx)
  return sql`coalesce((select ba.keluarga_id from anggota_keluarga ba
    where ba.individu_id = p.individu_id and ba.kode_kabkota = p.kode_kabkota and ba.sampai is null
      and ba.segel < 2 and p.jalur not like '%khusus' and ${inRegency(tx, 'ba')}), p.perkara_id)`
}

/** Whether the page of this case takes the act on the whole family. A take-back does where the step that it undoes does. */
export function isFamilyAct(
  { kind, tindakan }: { kind: Kind; tindakan: string },
  { last }: Pick<Perkara, 'last'>,
): boolean {
  return kind.family?.acts.includes(tindakan === TAKE_BACK ? (last?.tindakan ?? '') : tindakan) ?? false
}

const STEPS = new Map<string, string>()

/** Branches stand at the same step where the same acts can follow. The first of them names it. */
function stepOf(kind: Kind, status: string, jalur: string): string {
  const key = `${kind.jenis} ${status} ${jalur}`
  const actsOf = (branch: string) => {
    const steps = kind.steps.filter((step) => step.jalur === branch && step.dari === status)
    return [...new Set(steps.map(({ tindakan }) => tindakan))].toSorted().join()
  }
  const step = STEPS.get(key) ?? kind.family?.jalur.find((one) => actsOf(one) === actsOf(jalur)) ?? jalur
  STEPS.set(key, step)
  return step
}

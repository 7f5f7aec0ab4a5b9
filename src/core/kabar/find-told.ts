import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { StoredChange } from './changes.ts'
import { TOLD_AT, IS_CLOSED } from './paper.ts'

/** The office's print run of the case's newest notice with one of these codes. */
export async function findOfficePrint(
  { tx }: Pick<Act, 'tx'>,
  {
    perkara_id,
    individu_id,
    kode_kabkota,
  }: { perkara_id: string; individu_id: string | null; kode_kabkota: string },
  codes: readonly string[],
): Promise<string | null | undefined> {
  const { rows } = await sql<{ cetakan_dinas_id: string | null }>`
    select cetakan_dinas_id from kabar
    where individu_id = ${individu_id}::uuid and perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}
      and kode = any (${codes}::text[])
    order by created_at desc limit 1`.execute(tx)
  return rows[0]?.cetakan_dinas_id
}

/**
 * When the decision reached the person with its reason. Null when this is not known, so the deadline has not started. A later
 * notice, such as a correction, does not stand in for the one with the reason: both must have arrived.
 */
export async function findTold(act: Act, perkara: Noticed): Promise<Date | null> {
  return (await findToldBulk(act, [perkara])).get(perkara.perkara_id) ?? null
}

interface Noticed {
  perkara_id: string
  individu_id: string | null
}

/** The same for many cases. Those whose time has not started are left out. */
export async function findToldBulk(act: Act, cases: readonly Noticed[]): Promise<ReadonlyMap<string, Date>> {
  const people = new Map(cases.map(({ perkara_id, individu_id }) => [perkara_id, individu_id]))
  const { rows } = await sql<Noticed & { told: Date | null; hasReason: boolean }>`
    select perkara_id, individu_id, ${TOLD_AT} as told, ${IS_CLOSED} as "hasReason" from kabar k
    where individu_id = any (${[...people.values()]}::uuid[]) and perkara_id = any (${[...people.keys()]}::uuid[])
      and status <> 'batal'
    order by created_at desc`.execute(act.tx)
  const own = rows.filter(({ perkara_id, individu_id }) => people.get(perkara_id) === individu_id)
  const found = new Map<string, Date>()
  for (const [perkara_id, notices] of Map.groupBy(own, (one) => one.perkara_id)) {
    const [newest] = notices
    const decision = notices.find(({ hasReason }) => hasReason) ?? newest
    if (newest?.told && decision?.told)
      found.set(perkara_id, newest.told > decision.told ? newest.told : decision.told)
  }
  return found
}

/**
 * When the time to contest a month's refusal starts: when that month's letter arrived, or with the decision if it repeats what
 * an earlier letter has told. Null while no reason has arrived.
 */
export async function findMonthTold(
  { tx }: Act,
  { individu_id, kode_kabkota }: { individu_id: string | null; kode_kabkota: string },
  { waktu }: { waktu: Date },
): Promise<Date | null> {
  const { rows } = await sql<{ told: Date | null }>`
    select ${TOLD_AT} as told from kabar k where individu_id = ${individu_id}::uuid and kode_kabkota = ${kode_kabkota}
      and kode = 'penetapan.hasil' and status <> 'batal' and coalesce(alasan not like 'nilai.%', true)
    order by least(created_at, ${waktu}) desc, antar is null, told limit 1`.execute(tx)
  const told = rows[0]?.told ?? null
  return told && (told > waktu ? told : waktu)
}

/** An unprinted notice of the same change already waits for the person `i`. */
export function hasWaitingChangeSql(berubah: readonly StoredChange[], since: Date): RawBuilder<unknown> {
  return sql`exists (select from kabar k where k.individu_id = i.individu_id
    and k.kode_kabkota = i.kode_kabkota and k.kode_desa = i.kode_desa
    and k.kode = 'individu.berubah' and k.status = 'antre' and k.kanal <> 'halaman' and k.dicetak_pada is null
    and k.created_at >= ${since} and coalesce(k.berubah, '') = ${berubah.join(' ')})`
}

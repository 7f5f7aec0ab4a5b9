import { sql } from 'kysely'
import type { Tx } from '../../platform/db/transaction.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { changeRows, noteStale } from '../../platform/db/stale/note-stale.ts'

/**
 * For merged records: the record that each one finally points to. Records that were not merged are missing from the
 * map.
 */
export async function findAkarBulk(
  act: { tx: Tx },
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (individuIds.length === 0) return new Map()
  const { rows } = await sql<{ individu_id: string; digabung_ke: string }>`
    select individu_id, digabung_ke from individu
    where individu_id = any(${individuIds}::uuid[]) and digabung_ke is not null
      and ${inRegency(act.tx)}`.execute(act.tx)
  // Usually this finds nothing. It recurses once for each merge of an already merged record.
  const further = await findAkarBulk(
    act,
    rows.map((row) => row.digabung_ke),
  )
  return new Map(rows.map(({ individu_id, digabung_ke: next }) => [individu_id, further.get(next) ?? next]))
}

/** The record that this one was merged into, or this one itself. */
export async function findAkar(act: { tx: Tx }, individu_id: string): Promise<string> {
  return (await findAkarBulk(act, [individu_id])).get(individu_id) ?? individu_id
}

/** For each record: all records of the same person, including itself. */
export async function findSeorangBulk(
  act: { tx: Tx },
  individuIds: readonly string[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const akarOf = await findAkarBulk(act, individuIds)
  const roots = new Map(individuIds.map((id) => [id, akarOf.get(id) ?? id]))
  const members = new Map([...roots.values()].map((root) => [root, [root]]))
  for (let level = [...members.keys()], rootOf = new Map(level.map((id) => [id, id])); level.length > 0;) {
    const { rows } = await sql<{ individu_id: string; digabung_ke: string }>`
      select individu_id, digabung_ke from individu where digabung_ke = any(${level}::uuid[]) and ${inRegency(act.tx)}`.execute(
      act.tx,
    )
    rootOf = new Map(rows.map((row) => [row.individu_id, rootOf.get(row.digabung_ke) ?? row.digabung_ke]))
    for (const [id, root] of rootOf) members.get(root)?.push(id)
    level = [...rootOf.keys()]
  }
  return new Map([...roots].map(([id, root]) => [id, members.get(root) ?? [id]]))
}

/** Makes a record point to another one of the same person because of this merge; `to` null removes the pointer. */
export async function pointIndividu(
  act: { tx: Tx },
  { individu_id, kode_kabkota }: { individu_id: string; kode_kabkota: string },
  to: { penggabungan_id: string; digabung_ke: string } | null,
): Promise<void> {
  // afterwards nothing leads to the record that it had been merged into
  if (!to) noteStale(act.tx, kode_kabkota, (await findAkarBulk(act, [individu_id])).values())
  await changeRows(
    act.tx,
    'individu',
    sql`
    update individu set penggabungan_id = ${to?.penggabungan_id ?? null}, digabung_ke = ${to?.digabung_ke ?? null}
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}`,
  )
}

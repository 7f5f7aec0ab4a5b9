import { isDeepStrictEqual } from 'node:util'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'
import { type Circle, findCircle } from '../circle.ts'
import type { Unit } from '../conditions.ts'
import { UNITS } from '../filter.ts'
import { withListed } from '../question.ts'
import { cutStretch, inStretch, type Stretch, stretchOf, villageAfter } from '../stretches.ts'
import { recordRebuild, recordRefill } from './built-store.ts'
import {
  type Derived,
  type DerivedRow,
  deriveRows,
  findHouseholds,
  findScattered,
  TABLES,
} from './derive-rows.ts'
import { findTouched } from './touched.ts'

/** A batch has whole villages, with about so many records. Rows pass through memory, because Citus refuses `insert … select` here. */
const BATCH = 10_000

/** Makes a regency's rows true, as the system. Returns the families whose rows were not. It leaves the marks alone. */
export function rebuild(act: Act, kode_kabkota: string): Promise<string[]> {
  return withListed(act, { dilindungi: false }, async () => {
    await recordRebuild(act, kode_kabkota)
    const differing: string[][] = []
    for (let rest = stretchOf(kode_kabkota); rest.from <= rest.to;) {
      const stretch = await cutStretch(act, rest, BATCH)
      const circle = await findCircle(act, stretch, { dilindungi: false })
      const derived = await deriveStored(act, { circle, stretch })
      for (const unit of UNITS) {
        const stored = sql`${sql.table(TABLES[unit])} i where ${inStretch(stretch)}`
        differing.push(await replaceRows(act, { unit, kode_kabkota, stored }, derived[unit]))
      }
      rest = { ...rest, from: villageAfter(stretch.to) }
    }
    return [...new Set(differing.flat())]
  })
}

/** The same for the rows that can have changed with these people and families. */
export function refill(act: Act, kode_kabkota: string, ids: readonly string[]): Promise<string[]> {
  return withListed(act, { dilindungi: false }, async () => {
    await recordRefill(act, kode_kabkota)
    const touched = await findTouched(act, kode_kabkota, ids)
    const circle = await findHouseholds(act, stretchOf(kode_kabkota), touched.individu)
    const derived = circle && (await deriveStored(act, { circle }))
    const differing: string[][] = []
    for (const unit of UNITS) {
      const keys = new Set(touched[unit])
      const stored = sql`${byIdsSql(TABLES[unit], `${unit}_id`, uuidArray(keys), kode_kabkota)} r`
      const rows = derived?.[unit].filter((row) => keys.has(row[`${unit}_id`])) ?? []
      differing.push(await replaceRows(act, { unit, kode_kabkota, stored }, rows))
    }
    return [...new Set(differing.flat())]
  })
}

/** Without `luar`, no waiting change keeps a payee (holders.ts). That depends on who reads, so readers derive it. */
async function deriveStored(act: Act, where: { circle: Circle; stretch?: Stretch }): Promise<Derived> {
  const derived = await deriveRows({ ...act, luar: [] }, where)
  const scattered = new Set(await findScattered(act, where.circle))
  for (const row of [...derived.individu, ...derived.keluarga]) {
    row.terpencar = scattered.has(row.keluarga_id)
    row.kode_kabkota = where.circle.kode_kabkota
  }
  return derived
}

/** Writes only what differs, so that a rebuild locks few rows and leaves few dead ones. Returns their families. */
async function replaceRows(
  { tx }: Act,
  { unit, kode_kabkota, stored }: { unit: Unit; kode_kabkota: string; stored: RawBuilder<unknown> },
  derived: readonly DerivedRow[],
): Promise<string[]> {
  const key = `${unit}_id` as const
  const { rows } = await sql<DerivedRow>`select * from ${stored}`.execute(tx)
  const outdated = new Map(rows.map((row) => [row[key], row]))
  const written: DerivedRow[] = []
  for (const row of derived) {
    if (isDeepStrictEqual(row, outdated.get(row[key]))) outdated.delete(row[key])
    else written.push(row)
  }
  // a row that is new here may be stored in another village
  const differing = [...outdated.values(), ...written]
  if (differing.length === 0) return []
  await sql`delete from ${sql.table(TABLES[unit])}
    where kode_kabkota = ${kode_kabkota} and ${sql.ref(key)} = any (${uuidArray(differing.map((row) => row[key]))})`.execute(
    tx,
  )
  await insertRows(tx, TABLES[unit], written)
  return differing.map(({ keluarga_id }) => keluarga_id)
}

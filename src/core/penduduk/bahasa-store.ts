import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { BAHASA, type Bahasa } from '../../platform/lib/words/words.ts'
import { findSeorangBulk } from './merged-store.ts'

/**
 * The language of each person's notices: that of their record, or else of one that was merged with it. People whose language is
 * unknown are missing from the map, and get Indonesian.
 */
export async function findBahasaBulk(
  act: Act,
  people: readonly string[],
): Promise<ReadonlyMap<string, Bahasa>> {
  if (people.length === 0) return new Map()
  const recordsOf = await findSeorangBulk(act, people)
  const { rows } = await sql<{ individu_id: string; bahasa: Bahasa }>`
    select individu_id, bahasa from individu
    where individu_id = any (${[...recordsOf.values()].flat()}::uuid[]) and bahasa = any (${BAHASA}::text[])
      and ${inRegency(act.tx)}`.execute(act.tx)
  const stored = new Map(rows.map(({ individu_id, bahasa }) => [individu_id, bahasa]))
  return new Map(
    [...recordsOf].flatMap(([individu_id, records]) => {
      const bahasa = [individu_id, ...records].map((id) => stored.get(id)).find(Boolean)
      return bahasa ? [[individu_id, bahasa]] : []
    }),
  )
}

/** Stores the language that the person of these records chose. The caller makes sure that it was the person. */
export async function recordBahasa({ tx }: Act, records: readonly string[], bahasa: Bahasa): Promise<void> {
  await sql`update individu set bahasa = ${bahasa}
    where individu_id = any (${records}::uuid[]) and bahasa is distinct from ${bahasa} and ${inRegency(tx)}`.execute(
    tx,
  )
}

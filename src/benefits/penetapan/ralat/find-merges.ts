import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { byIdsSql, uuidArray } from '../../../platform/db/statements/by-ids.ts'
import type { LateFact } from './later-facts.ts'
import { findConfirmedPairs, readMerges, type Merge } from '../../../records/ganda/merge-history.ts'

/** Records that two officers have found to be one person. */
export interface Merges {
  /** Both records of each merge that is to be examined, with each family that they have been in. */
  facts: readonly LateFact[]
}

export interface Roots {
  /** The record that stands for this one, as lists take it. */
  rootOf: (individu_id: string) => string
}

/** To be examined are those made since then, and those of the records that corrections have `named`. */
export async function findMerges(
  act: Act,
  kode_kabkota: string,
  since: Date,
  named: readonly string[],
): Promise<Merges> {
  const pairs = await findConfirmedPairs(act, kode_kabkota, since)
  const fresh = await readMerges(act, kode_kabkota, 'pasangan_id', pairs)
  const merges = await followMerges(act, kode_kabkota, [...named, ...fresh.map((one) => one.individu_id)])
  const rootOf = createRootOf(merges)
  const roots = new Set(named.map(rootOf))
  for (const { individu_id, known } of merges) if (known >= since) roots.add(rootOf(individu_id))
  const knownOf = new Map<string, Date>()
  for (const { individu_id, tujuan_id, known } of merges)
    if (tujuan_id !== null && roots.has(rootOf(individu_id)))
      knownOf.set(individu_id, known).set(tujuan_id, known)
  if (knownOf.size === 0) return { facts: [] }

  const theirs = (table: string): RawBuilder<unknown> =>
    byIdsSql(table, 'individu_id', uuidArray(knownOf.keys()), kode_kabkota)
  const { rows: homes } = await sql<Omit<LateFact, 'known'>>`
    select individu_id, individu_id as keluarga_id from ${theirs('individu')} i
    union select individu_id, keluarga_id from ${theirs('anggota_keluarga')} a
    union select individu_id, asal_id from ${theirs('anggota_pindah')} p`.execute(act.tx)
  return { facts: homes.map((home) => ({ ...home, known: knownOf.get(home.individu_id) ?? since })) }
}

/** Only for these records. */
export async function findRoots(act: Act, kode_kabkota: string, records: readonly string[]): Promise<Roots> {
  return { rootOf: createRootOf(await followMerges(act, kode_kabkota, records)) }
}

/** Every merge that is linked to these records, also through others; oldest first. */
async function followMerges(act: Act, kode_kabkota: string, records: readonly string[]): Promise<Merge[]> {
  const merges: Merge[][] = []
  let asked = new Set<string>()
  for (let next = new Set(records); next.size > 0;) {
    const outward = await readMerges(act, kode_kabkota, 'individu_id', [...next])
    const inward = await readMerges(act, kode_kabkota, 'individu_id_tujuan', [...next])
    merges.push(outward)
    asked = asked.union(next)
    const linked = [...outward.flatMap((one) => one.tujuan_id ?? []), ...inward.map((one) => one.individu_id)]
    next = new Set(linked).difference(asked)
  }
  return merges.flat().toSorted((a, b) => a.known.getTime() - b.known.getTime())
}

function createRootOf(merges: readonly Merge[]): Roots['rootOf'] {
  const targets = new Map(merges.map(({ individu_id, tujuan_id }) => [individu_id, tujuan_id]))
  return (id: string): string => {
    const chain = new Set([id])
    for (const record of chain) chain.add(targets.get(record) ?? record)
    return [...chain].at(-1) ?? id
  }
}

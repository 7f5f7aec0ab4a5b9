import { sql } from 'kysely'
import { mergedIntoSql } from '../../../core/penduduk/awaited.ts'
import type { Act } from '../../../platform/audit/act.ts'
import type { LateFact } from './later-facts.ts'

/** Records that two officers have found to be one person. */
export interface Merges {
  /** Both records of each merge that is to be examined, with each family that they have been in. */
  facts: readonly LateFact[]
  /** The record that stands for this one, as lists take it. */
  rootOf: (individu_id: string) => string
}

interface Merge {
  individu_id: string
  tujuan_id: string | null
  known: Date
}

/** To be examined are those made since then, and those of the records that corrections have `named`. */
export async function findMerges(
  { tx }: Act,
  kode_kabkota: string,
  since: Date,
  named: readonly string[],
): Promise<Merges> {
  const { rows: merges } = await sql<Merge>`
    select i.individu_id, ${mergedIntoSql('i', { kode_kabkota })} as tujuan_id, t.waktu as known from penggabungan g
    join telaah t on t.pasangan_id = g.pasangan_id and t.urutan = g.urutan and t.kode_kabkota = g.kode_kabkota
    join individu i on i.individu_id = g.individu_id and i.kode_kabkota = g.kode_kabkota
    where g.kode_kabkota = ${kode_kabkota} order by t.waktu`.execute(tx)
  const targets = new Map(merges.map(({ individu_id, tujuan_id }) => [individu_id, tujuan_id]))
  const rootOf = (id: string): string => {
    const chain = new Set([id])
    for (const record of chain) chain.add(targets.get(record) ?? record)
    return [...chain].at(-1) ?? id
  }
  const roots = new Set(named.map(rootOf))
  for (const { individu_id, known } of merges) if (known >= since) roots.add(rootOf(individu_id))
  const knownOf = new Map<string, Date>()
  for (const { individu_id, tujuan_id, known } of merges)
    if (tujuan_id !== null && roots.has(rootOf(individu_id)))
      knownOf.set(individu_id, known).set(tujuan_id, known)
  if (knownOf.size === 0) return { facts: [], rootOf }

  const isTheirs = sql`kode_kabkota = ${kode_kabkota} and individu_id = any (${[...knownOf.keys()]}::uuid[])`
  const { rows: homes } = await sql<Omit<LateFact, 'known'>>`
    select individu_id, individu_id as keluarga_id from individu where ${isTheirs}
    union select individu_id, keluarga_id from anggota_keluarga where ${isTheirs}
    union select individu_id, asal_id from anggota_pindah where ${isTheirs}`.execute(tx)
  return { facts: homes.map((home) => ({ ...home, known: knownOf.get(home.individu_id) ?? since })), rootOf }
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { KRITERIA_262, type Kriteria262 } from '../../core/penduduk/keluarga/keluarga.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'

/** An answer of a blind interview, and whether the visit before it had the same; null: the visit had none. */
export interface BlindAnswer {
  jawab: boolean
  sama: boolean | null
}

/** The answers of an interview beside those that the register has. They are compared and never become facts of the register. */
export function compareAnswers(
  answers: Partial<Kriteria262>,
  before: Partial<Kriteria262> = {},
): Partial<Record<keyof Kriteria262, BlindAnswer>> {
  const compared = KRITERIA_262.flatMap((kode) => {
    const [jawab, first] = [answers[kode] ?? null, before[kode] ?? null]
    return jawab === null ? [] : [[kode, { jawab, sama: first === null ? null : first === jawab }]]
  })
  return Object.fromEntries(compared)
}

/** What the register knows of each family's dwelling: keluarga_id → answers. Not shown to who interviews. */
export async function findAnswers(
  { tx }: Act,
  cases: readonly Pick<Perkara, 'keluarga_id'>[],
): Promise<ReadonlyMap<string, Kriteria262>> {
  const ids = cases.flatMap(({ keluarga_id }) => keluarga_id ?? [])
  const { rows } = await sql<Kriteria262 & { keluarga_id: string }>`
    select distinct on (keluarga_id) keluarga_id, ${sql.join(KRITERIA_262.map((kode) => sql.ref(kode)))}
    from hunian where keluarga_id = any (${ids}::uuid[]) order by keluarga_id, versi desc`.execute(tx)
  return new Map(rows.map((row) => [row.keluarga_id, row]))
}

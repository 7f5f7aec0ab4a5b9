import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { RowToStore } from '../read/facts.ts'
import type { Impor } from '../store/impor-store.ts'
import type { Beda } from './beda.ts'
import { findBeda, IS_OPEN, saveWork } from './beda-store.ts'
import type { Registered } from './registered.ts'

/**
 * These rows have given a card to people who had none. If an earlier row of the file left one of them waiting for another
 * card, that difference now starts from her new family. Otherwise its event could be neither applied nor known again.
 */
export async function followJoined(
  act: Act,
  impor: Impor,
  joined: readonly (readonly [RowToStore, Registered])[],
): Promise<void> {
  if (joined.length === 0) return
  const byId = new Map(joined.map(([row, person]) => [person.individu_id, { person, no_kk: row.read.no_kk }]))
  const waiting = await findBeda(
    act,
    sql`b.impor_id = ${impor.impor_id} and b.individu_id = any (${[...byId.keys()]}::uuid[])
      and b.hal = 'keluarga' and ${IS_OPEN}`,
  )
  const work = waiting.flatMap(({ individu_id, baris, hal, menjadi, held }): Beda[] => {
    const { person, no_kk = null } = byId.get(individu_id) ?? {}
    const event = menjadi.no_kk
    if (!person || !event || event === no_kk) return []
    const semula = { no_kk, hubungan_keluarga: person.hubungan_keluarga }
    return [{ baris, hal, person, event, semula, menjadi, isSecondCard: true, ...(held && { held }) }]
  })
  await saveWork(act, impor, work, work)
}

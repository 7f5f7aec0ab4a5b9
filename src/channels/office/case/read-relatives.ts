import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { inRegency } from '../../../platform/db/citus.ts'
import { findBundles, isFamilyAct } from '../../../core/perkara/bundle.ts'
import { findOptions } from '../../../core/perkara/options.ts'
import { type Perkara, readPerkara } from '../../../core/perkara/perkara-store.ts'
import { standsSql } from '../../../core/perkara/undo/standing.ts'
import type { KindOfCase } from '../../../core/perkara/office/declared.ts'

/**
 * Why a decision about the family does not reach a member. `petugas`: this officer can't act on that case. `sebab`: it was
 * refused for another reason. `jawaban`: the person has answered, and that must be read first. `lama`: it ended on another
 * occasion.
 */
export type LeftOut = 'petugas' | 'sebab' | 'jawaban' | 'lama'

/** A case of the bundle that a page shows. */
export interface Relative {
  perkara: Perkara
  leftOut: LeftOut | null
}

/** The bundle of a case, the head of the family first. It holds the case itself too. */
export async function readRelatives(
  act: Act,
  { kind, acts }: KindOfCase,
  lead: Perkara,
): Promise<Relative[]> {
  const members = (await findBundles(act, kind, [lead.perkara_id])).get(lead.perkara_id)
  if (!members) return [{ perkara: lead, leftOut: null }]
  const ids = members.map(({ perkara_id }) => perkara_id)
  const cases = new Map((await readPerkara(act, kind, ids)).map((one) => [one.perkara_id, one]))
  const steps = await findLastSteps(act, ids)
  const together = acts.filter((one) => isFamilyAct(one, lead))
  const leftOutOf = (perkara: Perkara): LeftOut | null => {
    const [own, leads] = [steps.get(perkara.perkara_id), steps.get(lead.perkara_id)]
    if (perkara.perkara_id === lead.perkara_id) return null
    if (lead.tenggat === null && own?.occasion !== leads?.occasion) return 'lama'
    if (findOptions(act, perkara, together).every(({ problem }) => problem !== null)) return 'petugas'
    if (own?.isAnswer) return 'jawaban'
    return own?.alasan === leads?.alasan ? null : 'sebab'
  }
  return ids.flatMap((id) => cases.get(id) ?? []).map((perkara) => ({ perkara, leftOut: leftOutOf(perkara) }))
}

interface LastStep {
  perkara_id: string
  alasan: string | null
  isAnswer: boolean
  /** Equal for steps that were taken together. */
  occasion: string
}

async function findLastSteps({ tx }: Act, perkara_ids: readonly string[]): Promise<Map<string, LastStep>> {
  const { rows } = await sql<LastStep>`
    select distinct on (perkara_id) perkara_id, alasan, dari = ke and kata_enc is not null as "isAnswer",
      concat_ws(' ', tindakan, petugas_id, waktu) as occasion
    from peristiwa e where perkara_id = any (${perkara_ids}::uuid[]) and ${inRegency(tx)} and ${standsSql('e', tx)}
    order by perkara_id, urutan desc`.execute(tx)
  return new Map(rows.map((row) => [row.perkara_id, row]))
}

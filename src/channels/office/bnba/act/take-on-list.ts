import { type ActDeps, runAct } from '../../../../platform/audit/act.ts'
import { problemOfDatabase } from '../../../../platform/db/constraint.ts'
import type { Actor } from '../../../../platform/db/transaction.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../../platform/lib/uuid.ts'
import { isUuidText } from '../../../../core/perkara/read-input.ts'
import type { FormBody } from '../../../../core/perkara/office/form-state.ts'
import { idOf } from '../../forms/take-form.ts'
import type { ListAct, Outcome } from './list-act.ts'
import { groupTargets, type Relatives, type Named, nameTargets } from './targets.ts'

/** So many rows of a list are one form. A longer list is taken part by part. */
export const MOST_ROWS = 100

/** The fields in which the form gives each person's consent begin with this. */
export const CONSENT = 'setuju.'

/** What came of a sent form. */
export interface Taken {
  /** For each family, in the form's order. */
  families: readonly (readonly (Outcome & { nama: string })[])[]
  /** How many of the chosen have died, left or are otherwise on no list of this officer any more. */
  gone: number
}

/**
 * Takes an act on the people whom a form names, each family in a transaction of its own: one that is refused stops no other.
 * Throws a Problem only before anything is done.
 */
export async function takeOnList(
  deps: ActDeps,
  actor: Actor,
  listAct: ListAct,
  body: FormBody,
): Promise<Taken> {
  const take = listAct.read(body)
  const consents = readConsents(body)
  const ids = [...new Set(listAct.scope === 'setuju' ? consents.keys() : [body['pilih'] ?? []].flat())]
  if (ids.length === 0) throw new Problem('tindak.tanpa_pilihan')
  if (!ids.every(isUuidText)) throw new Problem('masukan.tidak_sah')
  const { chosen, gone } = await runAct(deps, actor, async (act) => {
    const found = await groupTargets(act, ids)
    if (found.length > MOST_ROWS) throw new Problem('masukan.tidak_sah')
    const shown = listAct.scope === 'keluarga' ? found.map(([first]) => [first] as const) : found
    const named = await nameTargets(act, shown, listAct.keperluan)
    return { chosen: named, gone: ids.length - found.flat().length }
  })
  const families = []
  for (const people of chosen) {
    const [{ keluarga_id, individu_id }] = people
    const peristiwa_id = uuidFrom(idOf(body), listAct.declared.tindakan, keluarga_id ?? individu_id)
    const outcomes = await runAct(deps, actor, (act) => take(act, { peristiwa_id, people, consents })).catch(
      (error: unknown) => refuseAll(people, error),
    )
    const nameOf = (id: string): string => (people.find((one) => one.individu_id === id) ?? people[0]).nama
    families.push(outcomes.map((one) => ({ ...one, nama: nameOf(one.individu_id) })))
  }
  return { families, gone }
}

function readConsents(body: FormBody): Map<string, string> {
  const given = Object.entries(body).filter(([name, value]) => name.startsWith(CONSENT) && value !== '')
  return new Map(given.map(([name, value]) => [name.slice(CONSENT.length), String(value)]))
}

function refuseAll(people: Relatives<Named>, error: unknown): Outcome[] {
  const why = error instanceof Problem ? error : problemOfDatabase(error)
  if (!why) throw error
  return people.map(({ individu_id }) => ({ individu_id, why }))
}

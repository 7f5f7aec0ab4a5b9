import type { Act } from '../../platform/audit/act.ts'
import { createMemo } from '../../platform/lib/memory/memoize.ts'
import { type AnyAct, type CaseAct, findAbsence, type OfficeAct, takersOf } from './act.ts'
import { isOn, RECORDERS, stepsOfAct } from './steps.ts'
import { isVillageRegister, PIHAK_OF } from '../../platform/db/installation/pihak.ts'
import { listVillageActRoles } from '../petugas/village-preset.ts'

export function isCaseAct(act: AnyAct): act is CaseAct {
  return 'kind' in act
}

export function isOfficeAct(act: AnyAct): act is OfficeAct {
  return 'oleh' in act
}

/** Does this role take part in an act, as the first or the second officer, on any installation? */
export function hasPart(act: AnyAct, peran: string): boolean {
  return rolesOf(act).includes(peran)
}

/** Does this officer take part in it, given who is on this installation? */
export function isOffered(declared: AnyAct, { actor, luar }: Pick<Act, 'actor' | 'luar'>): boolean {
  // there each act opens in the role that it needs
  if (isVillageRegister({ luar })) return listVillageActRoles(actor, declared.tindakan).length > 0
  return !isOutside(actor.peran, luar) && rolesOf(declared, luar).includes(actor.peran)
}

export function isOutside(peran: string, luar: Act['luar']): boolean {
  return luar.some((pihak) => pihak === PIHAK_OF[peran])
}

const knownRoles = createMemo<readonly string[]>()

/** The roles that take part in an act: without these parties, or on any installation. */
export function rolesOf(act: AnyAct, luar?: Act['luar']): readonly string[] {
  return knownRoles(act, luar?.join() ?? 'any', () => listRoles(act, luar))
}

function listRoles(act: AnyAct, luar?: Act['luar']): string[] {
  if (isOfficeAct(act)) {
    if (luar && findAbsence(act, luar)) return []
    const takers = luar ? [takersOf(act, luar)] : [act, act.instead ?? act]
    return [...takers, ...(act.pairs ?? [])].flatMap(({ oleh, kedua }) => (kedua ? [kedua, ...oleh] : oleh))
  }
  if (!isCaseAct(act)) return []
  return stepsOfAct(act)
    .filter((step) => !luar || isOn(step, luar))
    .flatMap((step) => [
      ...(step.peran === 'luar' && !act.through ? RECORDERS : [step.peran]),
      step.peran_kedua,
    ])
    .filter(Boolean)
}

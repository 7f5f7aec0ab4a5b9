import type { Act } from '../../../../platform/audit/act.ts'
import { isOffered } from '../../../../core/perkara/act-roles.ts'
import { addToLocal } from './add-to-local.ts'
import type { ListAct } from './list-act.ts'
import { proposeFamilies, putOnAgenda } from './propose-families.ts'
import { proposeInsurance } from './propose-insurance.ts'
import { proposePersonal } from './propose-personal.ts'
import { referForNik, referToService } from './refer-people.ts'
import { sendVisits } from './send-visits.ts'

export const ACT_PATH = '/petugas/bnba/tindak'

/** What can be done with a list, by its name in the address. */
export const LIST_ACTS: Readonly<Record<string, ListAct>> = {
  kunjungan: sendVisits,
  musyawarah: putOnAgenda,
  program: proposeFamilies,
  program_orang: proposePersonal,
  sendiri: addToLocal,
  pbi: proposeInsurance,
  pelayanan: referToService,
  nik: referForNik,
}

/** The names of those that this officer may take. */
export function offerListActs(act: Act): string[] {
  return Object.entries(LIST_ACTS).flatMap(([name, { declared, choose }]) => {
    const hasOptions = Object.values(choose?.(act) ?? {}).every((options) => options.length > 0)
    return isOffered(declared, act) && hasOptions ? [name] : []
  })
}

import type { FastifyInstance } from 'fastify'
import { redirectAnswer } from '../../platform/http/answer.ts'
import { addOfficerRoute } from '../../platform/http/officer-route.ts'
import { MOVED, pageOfNoun } from '../../core/perkara/office/moved.ts'
import { isOffered } from '../../core/perkara/act-roles.ts'
import type { OfficeDeps } from './frame/office.ts'
import { officeActsOf } from '../../core/perkara/office/declared.ts'
import { listPages } from '../../core/perkara/office/pages.ts'

/** GET /petugas/{noun} for nouns without a page: finished forms go on to where the things are. */
export function addMovedPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const noun of Object.keys(MOVED))
    addOfficerRoute(scope, deps, {
      path: `/petugas/${noun}`,
      peran: (act) => officeActsOf(deps.acts).some((one) => one.noun === noun && isOffered(one, act)),
      answer: async (act) => redirectAnswer(pageOfNoun(noun, listPages(act, deps))),
    })
}

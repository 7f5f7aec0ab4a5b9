import type { FastifyInstance } from 'fastify'
import { redirectAnswer } from '../../platform/http/answer.ts'
import { addOfficerRoute } from '../../platform/http/officer-route.ts'
import { MOVED, pageOfNoun } from './frame/moved.ts'
import { isOffered, type OfficeDeps, officeActsOf } from './frame/office.ts'
import { listPages } from './frame/pages.ts'

/** GET /petugas/{noun} for nouns without a page: bookmarks and finished forms go on to where the things are. */
export function addMovedPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const noun of Object.keys(MOVED))
    addOfficerRoute(scope, deps, {
      path: `/petugas/${noun}`,
      peran: (act) => officeActsOf(deps.acts).some((one) => one.noun === noun && isOffered(one, act)),
      answer: async (act) => redirectAnswer(pageOfNoun(noun, listPages(act, deps))),
    })
}

import type { FastifyInstance } from 'fastify'
import { runAct } from '../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { requireActor } from '../../platform/http/session.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { MOVED, pageOfNoun } from './frame/moved.ts'
import { isOffered, type OfficeDeps, officeActsOf } from './frame/office.ts'
import { listPages } from './frame/pages.ts'

/** GET /petugas/{noun} for nouns without a page: bookmarks and finished forms go on to where the things are. */
export function addMovedPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const noun of Object.keys(MOVED))
    scope.get(`/petugas/${noun}`, async (request, reply) => {
      const page = await runAct(deps, requireActor(request), async (act) => {
        if (!officeActsOf(deps.acts).some((one) => one.noun === noun && isOffered(one, act)))
          throw new Problem('sesi.peran_salah')
        return pageOfNoun(noun, listPages(act, deps))
      })
      return sendAnswer(reply, redirectAnswer(page))
    })
}

import type { FastifyInstance } from 'fastify'
import { redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { addOfficerRoute } from '../../platform/http/officer-route.ts'
import { MOVED, pageOfNoun } from '../../core/perkara/office/moved.ts'
import { isOffered } from '../../core/perkara/act-roles.ts'
import type { OfficeDeps } from './frame/office.ts'
import { officeActsOf } from '../../core/perkara/office/declared.ts'
import { listPages } from '../../core/perkara/office/pages.ts'
import { PLACES } from './frame/menu.ts'
import { withQuery, INBOX } from '../../core/perkara/queue/queue-address.ts'

/** GET /petugas/{noun} for nouns without a page: bookmarks and finished forms go on to where the things are. */
export function addMovedPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const noun of Object.keys(MOVED))
    addOfficerRoute(scope, deps, {
      path: `/petugas/${noun}`,
      peran: (act) => officeActsOf(deps.acts).some((one) => one.noun === noun && isOffered(one, act)),
      answer: async (act) => redirectAnswer(pageOfNoun(noun, listPages(act, deps))),
    })
}

/** Earlier releases showed several pages at one address, and named one of them in `bagian`. */
export function addJoinedRedirect(scope: FastifyInstance): void {
  scope.addHook('onRequest', async ({ method, url }, reply) => {
    const [path = '', search] = url.split('?')
    if (method !== 'GET' || !search || path === INBOX || !PLACES.has(path)) return
    const { bagian, ...query } = Object.fromEntries(new URLSearchParams(search))
    const page = `/petugas/${bagian}`
    if (PLACES.has(page)) return sendAnswer(reply, redirectAnswer(withQuery(page, query)))
  })
}

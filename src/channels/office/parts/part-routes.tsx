import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { type Answer, redirectAnswer } from '../../../platform/http/answer.ts'
import { showAsChosen } from '../../../platform/http/office-language.ts'
import { addPage, answerPage } from '../frame/add-page.tsx'
import { findJoined, hrefOfPart, hrefWithin, type Joined } from '../frame/joined.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { listPages } from '../frame/pages.ts'
import { listParts } from './list-parts.ts'
import { PartPage } from './part-page.tsx'
import { showJoined } from './show-joined.tsx'

const Query = Type.Record(Type.String(), Type.String())

/** GET /petugas/{part}: the part by itself, the joined page that it opens, or a redirect to its place on that page. */
export function addPartPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const part of listParts(deps).filter(({ hasOwnRoute }) => !hasOwnRoute)) {
    const path = hrefOfPart(part.name)
    const joinedOf = (act: Act): Joined | undefined => findJoined(path, listPages(act, deps))
    addPage(scope, deps, {
      path,
      peran: (act) => part.mayOpen(act),
      query: Type.Record(Type.String(), Type.String(), { properties: part.takes ?? {} }),
      movedTo(act, query) {
        const joined = joinedOf(act)
        return joined && joined.href !== path ? hrefWithin(joined, part.name, query) : undefined
      },
      async show(act, { query }) {
        const joined = joinedOf(act)
        if (joined) return showJoined(act, deps, joined, query)
        const view = await part.show(act, query)
        return { title: view.title, body: <PartPage name={part.name} view={view} /> }
      },
    })
  }
}

/** For a part with a route of its own: its joined page or the redirect to it, or null where it stands alone. */
export async function answerJoined(deps: OfficeDeps, request: FastifyRequest): Promise<Answer | null> {
  const { actor, method, query, routeOptions } = request
  if (actor === null || method !== 'GET' || !Value.Check(Query, query)) return null
  const part = listParts(deps).find(({ name }) => hrefOfPart(name) === routeOptions.url)
  if (!part) return null
  const path = hrefOfPart(part.name)
  return showAsChosen(request, () =>
    runAct(deps, actor, async (act) => {
      const joined = findJoined(path, listPages(act, deps))
      if (!joined) return null
      if (joined.href !== path) return redirectAnswer(hrefWithin(joined, part.name, query))
      return answerPage(act, deps, request, { show: () => showJoined(act, deps, joined, query) })
    }),
  )
}

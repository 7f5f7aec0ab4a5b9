import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import type { Static, TObject, TRecord } from 'typebox'
import { type Act, type ActDeps, runAct } from '../audit/act.ts'
import { showIn } from '../lib/language.ts'
import { Problem } from '../lib/problem.ts'
import { type PageContext, renderPage } from '../web/page.tsx'
import { type Answer, htmlAnswer, sendAnswer } from './answer.ts'
import { type Download, sendDownload } from './download.ts'
import { chosenBahasa } from './office-language.ts'
import { pageContext } from './page-context.ts'
import { requireActor, requireRole } from './session.ts'

export type Schema = TObject | TRecord

/** A request after validation. */
export interface OfficerRequest<P extends Schema, Q extends Schema> {
  params: Static<P>
  query: Static<Q>
  request: FastifyRequest
}

/** What every officer's route declares. */
export interface Address<P extends Schema, Q extends Schema, R = undefined> {
  path: string
  /** Who may use it: a list of roles, or a test where that depends on the installation. */
  peran: readonly string[] | ((act: Act) => boolean)
  params?: P
  query?: Q
  /** Runs after the role check and before the transaction, for work that must not hold a database connection. */
  prepare?(asked: OfficerRequest<P, Q>): Promise<R>
}

interface OfficerRoute<P extends Schema, Q extends Schema, B extends Schema, R> extends Address<P, Q, R> {
  /** The default is GET. */
  method?: 'POST'
  body?: B
  answer(act: Act, asked: OfficerRequest<P, Q> & { body: Static<B>; prepared: R }): Promise<Answer | Download>
}

/**
 * Registers a route for officers: a download, a form's target, or the base of a page. It checks the session (401) and the
 * role (403), runs `answer` in one transaction, and sends the result after the commit.
 */
export function addOfficerRoute<P extends Schema, Q extends Schema, B extends Schema, R = undefined>(
  scope: FastifyInstance,
  deps: ActDeps,
  route: OfficerRoute<P, Q, B, R>,
): void {
  const { method = 'GET', path, peran, params, query, body } = route
  const schema = { ...(params && { params }), ...(query && { querystring: query }), ...(body && { body }) }
  scope.route({
    method,
    url: path,
    schema,
    async handler(request, reply) {
      const isTest = typeof peran === 'function'
      const actor = isTest ? requireActor(request) : requireRole(request, peran)
      const runChecked = <T>(run: (act: Act) => Promise<T>): Promise<T> =>
        runAct(deps, actor, (act) => {
          if (isTest && !peran(act)) throw new Problem('sesi.peran_salah')
          return run(act)
        })
      const asked = { params: request.params as Static<P>, query: request.query as Static<Q>, request }
      // the test needs a transaction, and must pass before anything is prepared
      if (isTest && route.prepare) await runChecked(async () => undefined)
      const prepared = (await route.prepare?.(asked)) as R
      const result = await runChecked((act) =>
        route.answer(act, { ...asked, body: request.body as Static<B>, prepared }),
      )
      return 'status' in result ? sendAnswer(reply, result) : sendDownload(reply, result)
    },
  })
}

interface FeaturePage<P extends Schema, Q extends Schema> extends Omit<Address<P, Q>, 'prepare'> {
  /** Its texts have no English. It stays Indonesian inside an English frame, which says so. */
  isIndonesian?: true
  /** Returns a `Page` with this `context`, which puts it into the officers' frame. */
  show(act: Act, asked: OfficerRequest<P, Q> & { context: PageContext }): Promise<VNode>
}

/** A page of a feature's `officePages`, in the public site's markup. For the office's markup use `addPage`. */
export function addFeaturePage<P extends Schema, Q extends Schema>(
  scope: FastifyInstance,
  deps: ActDeps,
  page: FeaturePage<P, Q>,
): void {
  addOfficerRoute(scope, deps, {
    ...page,
    answer(act, asked) {
      const bahasa = page.isIndonesian ? 'id' : chosenBahasa(asked.request)
      const context = { ...pageContext(asked.request), bahasa }
      return showIn(bahasa, async () => htmlAnswer(renderPage(await page.show(act, { ...asked, context }))))
    },
  })
}

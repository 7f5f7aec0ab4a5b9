import type { FastifyInstance } from 'fastify'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { type Answer, htmlAnswer, jsonAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { addIndonesianOnly } from '../../../platform/http/indonesian-only.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { limitToFile } from '../../../platform/http/upload.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { addressOf } from '../../../platform/lib/words/words.ts'
import { ApiPage } from './api-page.tsx'
import { addApiReference, OPENAPI_FILE } from './reference-page.tsx'
import { describeMatch } from '../bnba/match/match-api.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { describeApi, describeExports } from './openapi.ts'
import { type Call, operationsOf } from './operations.ts'
import { mostBytes } from '../forms/take-form.ts'

/** Large enough for a table of numbers as text. */
const JSON_BYTES = LIMITS.jsonBytes

/**
 * The API of the officers' acts: requests with a token, answers in JSON. GET /api says how to begin, GET
 * /api/openapi.json its description for programs.
 */
export function addApiRoutes(app: FastifyInstance, deps: OfficeDeps): void {
  const operations = operationsOf(deps)
  const describe = (): object =>
    describeApi(operations, { ...describeMatch(), ...describeExports(deps.exports), ...deps.others })
  // megabytes that anybody may ask for, so they are written once
  let document: Answer | undefined
  app.get(OPENAPI_FILE, async (_request, reply) => sendAnswer(reply, (document ??= jsonAnswer(describe()))))
  addIndonesianOnly(app, '/api', ['en'])
  for (const bahasa of ['id', 'en'] as const)
    app.get(addressOf(bahasa, '/api'), async (request, reply) => {
      const props = { context: pageContext(request), origin: `${request.protocol}://${request.host}` }
      return sendAnswer(reply, htmlAnswer(showIn(bahasa, () => renderPage(ApiPage(props)))))
    })
  addApiReference(app)
  app.register(async (scope) => {
    scope.addHook('onRequest', async (request) => void requireActor(request))
    scope.addContentTypeParser('*', { parseAs: 'buffer' }, async (_request: unknown, body: Buffer) => body)
    for (const { method, path, isFile, hasFile, run } of operations)
      scope.route({
        method,
        url: path.replaceAll(/\{(\w+)\}/g, ':$1'),
        bodyLimit: isFile ? mostBytes(deps.acts) : JSON_BYTES,
        ...(hasFile && limitToFile(LIMITS.fileBytes, 'asText')),
        handler: async (request, reply) => {
          const call = { params: request.params, query: request.query, body: request.body } as Call
          const answer = await runAct(deps, requireActor(request), (act) => run(act, call))
          return sendAnswer(reply, jsonAnswer(answer))
        },
      })
  })
}

import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { startSession } from '../../../core/petugas/session-store.ts'
import { findExpiry } from '../../../core/petugas/token-store.ts'
import { TokenPage } from './sign-in-pages.tsx'
import { enter, sendDoor } from './sign-in-routes.tsx'

const PATH = '/petugas/masuk/token'
const Token = Type.Object({ token: Type.String({ maxLength: 600, default: '' }) })

/**
 * /petugas/masuk/token opens the pages with a token. Only in registers of invented people: among real ones, tokens are
 * for programs, and people sign in with two factors.
 */
export function tokenRoutes({ db }: Pick<ActDeps, 'db'>): (app: FastifyInstance) => void {
  return (app) => {
    const routes = app.withTypeProvider<TypeBoxTypeProvider>()
    routes.get(PATH, async (request, reply) =>
      sendDoor(reply, <TokenPage context={pageContext(request)} isWrong={false} />),
    )
    // No limit of its own: 256 random bits can't be guessed.
    routes.post(PATH, { schema: { body: Token } }, async (request, reply) => {
      const token = request.body.token.trim()
      const begun = await startSession(db, token)
      if (begun === null)
        return sendDoor(
          reply,
          <TokenPage context={pageContext(request)} isWrong expiry={await findExpiry(db, token)} />,
          422,
        )
      return sendAnswer(reply, redirectAnswer(await enter(db, request, reply, begun)))
    })
  }
}

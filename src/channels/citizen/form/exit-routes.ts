import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { beginRound } from '../../../platform/http/round.ts'
import { EXIT } from '../../../platform/web/client/offline.ts'
import { setFormCookie } from './cookie.ts'
import { FORM_KINDS } from './draft-store.ts'

/**
 * The quick exit: this browser loses every form and every open case, and goes to the weather forecast. Nothing is deleted
 * on the server. It needs no database. POST is for the service worker, after an exit without a connection.
 */
export function addExitRoutes(app: FastifyInstance): void {
  app.get(EXIT.path, async (request, reply) => {
    // a link on another site must not take somebody's form away
    if (request.headers['sec-fetch-site'] !== 'cross-site') leave(request, reply)
    return sendAnswer(reply.header('referrer-policy', 'no-referrer'), redirectAnswer(EXIT.to))
  })
  app.post(EXIT.path, async (request, reply) => {
    leave(request, reply)
    return reply.code(204).send()
  })
}

function leave(request: FastifyRequest, reply: FastifyReply): void {
  for (const kind of FORM_KINDS) setFormCookie(request, reply, kind, null)
  beginRound(request, reply)
}

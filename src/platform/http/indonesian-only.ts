import type { FastifyInstance, FastifyRequest } from 'fastify'
import { addressOf, BAHASA } from '../lib/words/words.ts'
import { redirectAnswer, sendAnswer } from './answer.ts'

/** For pages that exist only in Indonesian: redirects the addresses of other languages to them. `translated`: the languages that have the page at `path` itself. */
export function addIndonesianOnly(
  app: FastifyInstance,
  path: string,
  translated: readonly string[] = [],
): void {
  for (const bahasa of BAHASA) {
    if (bahasa === 'id') continue
    const to = addressOf(bahasa, path)
    const lead = (request: FastifyRequest) => redirectAnswer(request.url.slice(bahasa.length + 1))
    if (!translated.includes(bahasa)) app.get(to, async (request, reply) => sendAnswer(reply, lead(request)))
    app.get(`${to}/*`, async (request, reply) => sendAnswer(reply, lead(request)))
  }
}

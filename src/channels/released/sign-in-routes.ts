import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { Problem } from '../../platform/lib/problem.ts'
import { addressOf, BAHASA } from '../../platform/lib/words/words.ts'

const schema = { body: Type.Object({ token: Type.Optional(Type.String()) }) }

/**
 * POST /petugas/masuk made a browser's session of a token, which is one factor. That is left only among invented people.
 * Signing out had an address in each language.
 */
export function addSignInRoutes(app: FastifyInstance): void {
  for (const bahasa of BAHASA) {
    app.post(addressOf(bahasa, '/petugas/masuk'), { schema }, async (_request, reply) => {
      if (!app.isDemo) throw new Problem('petugas.token_bukan_untuk_masuk')
      return reply.redirect('/petugas/masuk/token', 307)
    })
    if (bahasa !== 'id')
      app.post(addressOf(bahasa, '/petugas/keluar'), async (_request, reply) =>
        reply.redirect('/petugas/keluar', 307),
      )
  }
}

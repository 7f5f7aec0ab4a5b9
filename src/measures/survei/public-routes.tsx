import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import type pg from 'pg'
import { Type } from 'typebox'
import { htmlAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { renderPage } from '../../platform/web/page.tsx'
import { addressOf, BAHASA } from '../../platform/lib/words/words.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { SurveiListPage, SurveiPage } from './public-pages.tsx'
import { listSurvei } from './published-store.ts'

/** GET /survei and /survei/:survei_id in each language: what was announced, and what was found. */
export function addPublicRoutes(app: FastifyInstance, publik: pg.Pool): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  const schema = { params: Type.Object({ survei_id: Uuid }) }
  for (const bahasa of BAHASA) {
    routes.get(addressOf(bahasa, '/survei'), async (request, reply) => {
      const page = <SurveiListPage context={pageContext(request)} list={await listSurvei(publik, {})} />
      return sendAnswer(reply, htmlAnswer(renderPage(page)))
    })
    routes.get(addressOf(bahasa, '/survei/:survei_id'), { schema }, async (request, reply) => {
      const [survei] = await listSurvei(publik, request.params)
      if (!survei) return reply.callNotFound()
      return sendAnswer(
        reply,
        htmlAnswer(renderPage(<SurveiPage context={pageContext(request)} survei={survei} />)),
      )
    })
  }
}

import type { FastifyInstance } from 'fastify'
import type { VNode } from 'preact'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { addressOf, BAHASA, type Bahasa } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { FrontPage } from './front-pages.tsx'
import { WAY_PAGES } from './way-pages.tsx'

const KEEP_S = 60

/** GET / and the pages of its further choices, in each language. `more` is shown below the choices. */
export function addFrontRoutes(
  app: FastifyInstance,
  more: (bahasa: Bahasa) => VNode | null = () => null,
): void {
  for (const bahasa of BAHASA) {
    app.get(addressOf(bahasa, '/'), async (request, reply) =>
      sendAnswer(
        reply,
        htmlAnswer(renderPage(<FrontPage context={pageContext(request)} more={more(bahasa)} />), 200, KEEP_S),
      ),
    )
    for (const [path, WayPage] of Object.entries(WAY_PAGES))
      app.get(addressOf(bahasa, path), async (request, reply) =>
        sendAnswer(reply, htmlAnswer(renderPage(<WayPage context={pageContext(request)} />), 200, KEEP_S)),
      )
  }
}

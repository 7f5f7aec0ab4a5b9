import { readFileSync } from 'node:fs'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { calendarOf } from '../../../core/periode/calendar.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { type PageContext, renderPage } from '../../../platform/web/page.tsx'
import { type Accessibility, TOPICS } from './help.ts'
import { listAudio, readAudio } from './audio.ts'
import { sendAudio } from './send-audio.ts'
import { readSpeech } from './sentences.ts'
import { addKantorRoutes, type KantorDeps } from './kantor-routes.tsx'
import { AccessibilityPage, HelpPage, SchedulePage, EasyReadPage, TopicPage } from './help-pages.tsx'

const KEEP_S = 60

export interface HelpDeps extends KantorDeps {
  now(): Date
}

/** /bantuan and all pages below it, in each language. */
export function addHelpRoutes(app: FastifyInstance, { now, ...kantor }: HelpDeps): void {
  const hasil = readAccessibility()
  const pages: Readonly<Record<string, (context: PageContext) => VNode>> = {
    '': (context) => <HelpPage context={context} />,
    '/jadwal': (context) => {
      const jendela = calendarOf(periodeOf(now()), now(), { kode_kabkota: '', perpanjangan: [] })
      return <SchedulePage context={context} jendela={jendela} />
    },
    '/aksesibilitas': (context) => <AccessibilityPage context={context} hasil={hasil} />,
    ...Object.fromEntries(
      TOPICS.flatMap((topik) => [
        [`/${topik}`, (context: PageContext) => <TopicPage {...{ context, topik }} />],
        [`/mudah/${topik}`, (context: PageContext) => <EasyReadPage {...{ context, topik }} />],
      ]),
    ),
  }
  for (const suara of listAudio()) {
    const opus = readAudio(suara)
    app.get(`/suara/${suara.nama}`, async (request, reply) => {
      if (opus === null) throw new Problem('halaman.tidak_ada')
      return sendAudio(request, reply, opus)
    })
  }
  app.get<{ Querystring: { kode?: unknown } }>('/suara/kalimat', async (request, reply) => {
    const { kode } = request.query
    const opus = typeof kode === 'string' ? readSpeech(kode) : null
    if (opus === null) throw new Problem('halaman.tidak_ada')
    return sendAudio(request, reply, opus)
  })
  addKantorRoutes(app, kantor)
  for (const bahasa of BAHASA)
    for (const [path, page] of Object.entries(pages))
      app.get(addressOf(bahasa, `/bantuan${path}`), async (request: FastifyRequest, reply: FastifyReply) =>
        sendAnswer(reply, htmlAnswer(renderPage(page(pageContext(request))), 200, KEEP_S)),
      )
}

function readAccessibility(): Accessibility {
  const read: Accessibility = JSON.parse(readFileSync(new URL('accessibility.json', import.meta.url), 'utf8'))
  return read
}

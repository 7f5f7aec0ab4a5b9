import { readFileSync } from 'node:fs'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { calendarOf } from '../../../core/periode/calendar.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { addressOf, BAHASA } from '../../../platform/lib/words/words.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { type Accessibility, TOPICS } from './help.ts'
import { listAudio, readAudio } from './audio.ts'
import { sendAudio } from './send-audio.ts'
import { readSpeech } from './sentences.ts'
import { addKantorRoutes, type KantorDeps } from './kantor-routes.tsx'
import {
  AccessibilityPage,
  HelpPage,
  type HelpProps,
  SchedulePage,
  EasyReadPage,
  TopicPage,
} from './help-pages.tsx'
import { addVideoRoute, hasInterpreter, lacksVideos, readSigns, type SignDeps } from './sign-routes.ts'
import { type HelpPageName, pathOfHelp } from '../../../core/petugas/video-isyarat.ts'

const KEEP_S = 60

export interface HelpDeps extends KantorDeps, SignDeps {
  now(): Date
}

/** /bantuan and all pages below it, in each language. */
export function addHelpRoutes(app: FastifyInstance, deps: HelpDeps): void {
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
  addKantorRoutes(app, deps)
  addVideoRoute(app, deps)
  for (const { path, halaman, draw } of listPages(deps))
    for (const bahasa of BAHASA)
      app.get(addressOf(bahasa, path), async (request: FastifyRequest, reply: FastifyReply) => {
        const props = { context: pageContext(request), signs: await readSigns(deps, request, halaman) }
        return sendAnswer(reply, htmlAnswer(renderPage(await draw(props, request)), 200, KEEP_S))
      })
}

interface Listed {
  path: string
  /** Whose video it shows. */
  halaman: HelpPageName
  draw(props: HelpProps, request: FastifyRequest): VNode | Promise<VNode>
}

function listPages(deps: HelpDeps): Listed[] {
  const { now } = deps
  const hasil = readAccessibility()
  const page = (halaman: HelpPageName, draw: Listed['draw']): Listed => ({
    path: pathOfHelp(halaman),
    halaman,
    draw,
  })
  const topics = TOPICS.flatMap((topik) => {
    const drawWith =
      (Shown: typeof TopicPage): Listed['draw'] =>
      async (props, request) => (
        <Shown
          {...props}
          topik={topik}
          hasInterpreter={topik === 'hak' && (await hasInterpreter(deps, request))}
        />
      )
    return [
      page(topik, drawWith(TopicPage)),
      { ...page(topik, drawWith(EasyReadPage)), path: `/bantuan/mudah/${topik}` },
    ]
  })
  return [
    page('awal', (props) => <HelpPage {...props} />),
    page('jadwal', (props) => {
      const jendela = calendarOf(periodeOf(now()), now(), { kode_kabkota: '', perpanjangan: [] })
      return <SchedulePage {...props} jendela={jendela} />
    }),
    page('aksesibilitas', async (props) => (
      <AccessibilityPage {...props} hasil={hasil} lacksVideos={await lacksVideos(deps)} />
    )),
    ...topics,
  ]
}

function readAccessibility(): Accessibility {
  const read: Accessibility = JSON.parse(readFileSync(new URL('accessibility.json', import.meta.url), 'utf8'))
  return read
}

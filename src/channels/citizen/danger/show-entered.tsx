import type { FastifyInstance, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { type Danger, HARMS } from '../../../core/bahaya/danger.ts'
import { listenForDanger } from '../../../core/perkara/protection/pass-danger.ts'
import { readCookie, setCookie } from '../../../platform/http/cookie.ts'
import { chosenBahasa, isOfficeAddress } from '../../../platform/http/office-language.ts'
import { pageContext, showNotice } from '../../../platform/http/page-context.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { NotificationBanner } from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { Helplines } from './danger-notice.tsx'

const ENTERS_FOR_OTHERS = /^(?:\/(?:en|jv|su))?\/(?:petugas|pendamping)\b/
/** Carries the kinds of danger over a redirect. */
const COOKIE = 'bahaya'
const LIFE = { site: 'Strict', age_s: 60 } as const

/** An officer or a companion who enters words that tell of danger sees the numbers to call on the next page. */
export function showEnteredDanger(app: FastifyInstance): void {
  const shown = new WeakMap<FastifyRequest, readonly Danger[]>()
  const show = (request: FastifyRequest, found: readonly string[]): void => {
    const harms = HARMS.filter((one) => found.includes(one) || shown.get(request)?.includes(one))
    if (harms.length === 0) return
    shown.set(request, harms)
    showNotice(request, createNotice(request, harms))
  }
  app.addHook('preHandler', (request, _reply, done) => {
    if (!ENTERS_FOR_OTHERS.test(request.url)) return done()
    show(request, readCookie(request, COOKIE).split('.'))
    listenForDanger((dangers) => show(request, dangers), done)
  })
  app.addHook('onSend', (request, reply, _payload, done) => {
    const harms = shown.get(request)
    if (harms) setCookie(request, reply, [COOKIE, reply.hasHeader('location') ? harms.join('.') : ''], LIFE)
    done()
  })
}

/** Never printed: the page may be a receipt that goes home to the family. */
function createNotice(request: FastifyRequest, dangers: readonly Danger[]): VNode {
  const isOffice = isOfficeAddress(request)
  const bahasa = isOffice ? chosenBahasa(request) : pageContext(request).bahasa
  const title = wordsIn(bahasa).bahaya.web.judulPengisi
  const lines = <Helplines bahasa={bahasa} dangers={dangers} />
  return isOffice ? (
    <div class="card problem screen" role="alert" id="bahaya">
      <strong>{title}</strong>
      {lines}
    </div>
  ) : (
    <div class="tak-cetak">
      <NotificationBanner title={title} titleId="bahaya">
        {lines}
      </NotificationBanner>
    </div>
  )
}

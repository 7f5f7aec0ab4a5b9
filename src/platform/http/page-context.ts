import type { FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { bahasaOf } from '../lib/words/words.ts'
import type { PageContext, Service } from '../web/page.tsx'
import { TOUR_COOKIE, TOUR_STEPS } from '../web/tour-bar.tsx'
import { readCookie } from './cookie.ts'
import { hasStyle } from './headers.ts'
import { chosenBahasa } from './office-language.ts'
import { readRound } from './round.ts'

declare module 'fastify' {
  interface FastifyInstance {
    /** The register contains invented people, and every page says so. */
    isDemo: boolean
    /** The register is there to practise with. */
    isPractice: boolean
    /** The day that the demo's month has reached; null when the month is over. */
    demoDay(): string | null
    /** Who runs the service, as it is known now. */
    service(): Service
  }
  interface FastifyRequest {
    /** The frame of the officers' workbench, for the pages that are shown in it. */
    bench: NonNullable<PageContext['bench']> | null
  }
}

/** Where protection is offered, and the page of every case: an exit for the protected alone would point them out. */
const WITH_EXIT = /^\/(?:usul|kunjungi|pelayanan|kasus|bantuan-saya)(?:\/|$)/

const notices = new WeakMap<FastifyRequest, VNode>()

/** Whichever page answers this request begins with the notice. */
export function showNotice(request: FastifyRequest, notice: VNode): void {
  notices.set(request, notice)
}

export function findNotice(request: FastifyRequest): VNode | undefined {
  return notices.get(request)
}

/**
 * What a page needs to know about a request. The language comes from the address, never from the browser's settings.
 */
export function pageContext(request: FastifyRequest): PageContext {
  const whole = request.url.split('?')[0] ?? '/'
  const bahasa = bahasaOf(whole)
  const path = bahasa === 'id' ? whole : whole.slice(bahasa.length + 1) || '/'
  const { isDemo, isPractice, demoDay } = request.server
  return {
    bahasa,
    path,
    hasStyle: hasStyle(request),
    isDemo,
    isPractice,
    demoDay: demoDay(),
    service: serviceOf(request),
    bench: request.bench,
    hasExit: WITH_EXIT.test(path),
    round: readRound(request),
    notice: () => findNotice(request),
  }
}

/** Who runs the service; in the demo also at which step of the tour this browser is. */
export function serviceOf(request: FastifyRequest): Service {
  const service = request.server.service()
  if (!service.demo) return service
  const cookie = readCookie(request, TOUR_COOKIE)
  const step = TOUR_STEPS.find((one) => cookie.startsWith(`${one}.`))
  return step ? { ...service, demo: { ...service.demo, step } } : service
}

/** For an officer's page that has English: in the language that was chosen for the workbench. */
export function officeContext(request: FastifyRequest): PageContext {
  return { ...pageContext(request), bahasa: chosenBahasa(request) }
}

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { YEAR_S } from '../lib/duration.ts'
import { type OfficeBahasa, showIn } from '../lib/language.ts'
import { BAHASA, type Bahasa } from '../lib/words/words.ts'
import { redirectAnswer, sendAnswer } from './answer.ts'
import { readCookie, setCookie } from './cookie.ts'

const OFFICE_PATH = /^\/petugas(?:[/?]|$)/

/**
 * As on the public pages, the address chooses the language: /en/petugas/... English, /id/petugas/... and the others
 * Indonesian. The browser keeps the choice and goes on to the page, so that the officers' links need no language.
 */
export function addLanguageChoice(app: FastifyInstance): void {
  for (const bahasa of BAHASA)
    for (const path of [`/${bahasa}/petugas`, `/${bahasa}/petugas/*`])
      app.get(path, async (request, reply) => {
        keepBahasa(request, reply, bahasa)
        return sendAnswer(reply, redirectAnswer(request.url.slice(request.url.indexOf('/', 1))))
      })
}

/** Lets this browser show the officers' pages in English, or for any other language in Indonesian. */
export function keepBahasa(request: FastifyRequest, reply: FastifyReply, bahasa: Bahasa): void {
  setCookie(request, reply, ['bahasa', bahasa === 'en' ? bahasa : ''], { site: 'Lax', age_s: YEAR_S })
}

export function isOfficeAddress({ url }: FastifyRequest): boolean {
  return OFFICE_PATH.test(url)
}

/** The language that was chosen for the officers' pages. At every other address it is Indonesian. */
export function chosenBahasa(request: FastifyRequest): OfficeBahasa {
  return readCookie(request, 'bahasa') === 'en' && isOfficeAddress(request) ? 'en' : 'id'
}

/** Reads and renders a page that exists in both languages in the chosen one. */
export function showAsChosen<T>(request: FastifyRequest, show: () => T): T {
  return showIn(chosenBahasa(request), show)
}

/** The address that leads to this page in the other language. What answers a form can't be opened again. */
export function switchAddress(request: FastifyRequest): string {
  const other = chosenBahasa(request) === 'en' ? 'id' : 'en'
  const { method, url, routeOptions, server } = request
  const isPage = method !== 'POST' || server.hasRoute({ method: 'GET', url: routeOptions.url ?? '' })
  return `/${other}${isPage ? url : '/petugas'}`
}

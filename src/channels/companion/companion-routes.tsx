import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { HOUR_MS } from '../../platform/lib/duration.ts'
import { htmlAnswer, jsonAnswer, redirectAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { readCookie } from '../../platform/http/cookie.ts'
import { type RateLimit, takeOrRefuse } from '../../platform/http/rate-limit.ts'
import { pageContext } from '../../platform/http/page-context.ts'
import { acceptFiles } from '../../platform/http/upload.ts'
import { addressForPasskeys, readPasskeyBody } from '../../platform/keys/passkey.ts'
import { PASSKEY_SCRIPT } from '../../platform/web/client/offline.ts'
import { addressOf, BAHASA, type Bahasa } from '../../platform/lib/words/words.ts'
import { renderPage } from '../../platform/web/page.tsx'
import {
  finishDaftar,
  finishSignIn,
  startDaftar,
  startSignIn,
} from '../../fieldwork/pendamping/session/passkey.ts'
import { endSesi, findSesi, PENDAMPING_COOKIE } from '../../fieldwork/pendamping/session/session-store.ts'
import { addClientRoutes } from './case/case-routes.tsx'
import { addUsulanRoutes } from './form/usulan-routes.tsx'
import { benchOf } from './frame.tsx'
import { addListRoutes } from './list/list-routes.tsx'
import { addOrganisationRoutes } from './organisation-routes.tsx'
import { addReportRoutes } from './papers/report-routes.tsx'
import { type PendampingDeps, requirePendamping, setPendampingCookie } from './request-session.ts'
import { DaftarPage, NoScriptPage, SignInPage } from './sign-in-pages.tsx'
import { addUploadRoutes } from './upload/upload-routes.tsx'

/** Attempts to sign in or register, per network and hour. */
const TRIES_AN_HOUR = 120
const KODE_MAX_CHARACTERS = 60

/** /pendamping and all pages below it, in each language. */
export function pendampingRoutes(deps: PendampingDeps): (app: FastifyInstance) => void {
  return (app) => {
    app.register(async (scope) => {
      scope.decorateRequest('pendamping', null)
      scope.addHook('onRequest', async (request) => {
        request.pendamping = await findSesi(deps.db, readCookie(request, PENDAMPING_COOKIE))
      })
      const batas = deps.sharedCounts.createLimit('pendamping.masuk', {
        most: TRIES_AN_HOUR,
        window_ms: HOUR_MS,
      })
      for (const bahasa of BAHASA) {
        addPages(scope, deps, bahasa)
        addSignIn(scope, deps, bahasa, batas)
        addDaftar(scope, deps, bahasa, batas)
      }
      addWorkspace(scope, deps, addUsulanRoutes(scope, deps))
    })
  }
}

/** Pages and forms for signed-in companions. All other requests are refused before their body is read. */
function addWorkspace(
  app: FastifyInstance,
  deps: PendampingDeps,
  addMore: (scope: FastifyInstance) => void,
): void {
  app.register(async (scope) => {
    scope.addHook('onRequest', async (request, reply) => {
      if (request.pendamping === null && request.method === 'GET')
        return sendAnswer(reply, redirectAnswer(addressOf(pageContext(request).bahasa, '/pendamping/masuk')))
      request.bench = benchOf(requirePendamping(request))
    })
    acceptFiles(scope)
    addMore(scope)
    for (const bahasa of BAHASA)
      for (const add of [
        addListRoutes,
        addClientRoutes,
        addUploadRoutes,
        addReportRoutes,
        addOrganisationRoutes,
      ])
        add(scope, deps, bahasa)
  })
}

function addPages(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa): void {
  const to = (path: string) => addressOf(bahasa, path)
  const masuk = redirectAnswer(to('/pendamping/masuk'))
  app.get(to('/pendamping/masuk'), async (request, reply) => {
    const elsewhere = addressForPasskeys(request, deps.asal)
    if (elsewhere !== null) return sendAnswer(reply, redirectAnswer(elsewhere))
    return sendPage(reply, <SignInPage context={pageContext(request)} scriptPath={PASSKEY_SCRIPT.path} />)
  })
  app.get(to('/pendamping/daftar'), async (request, reply) => {
    const elsewhere = addressForPasskeys(request, deps.asal)
    if (elsewhere !== null) return sendAnswer(reply, redirectAnswer(elsewhere))
    const [kode = ''] = /^[0-9A-Z]{17}$/i.exec(fieldOf(request.query, 'kode')) ?? []
    return sendPage(
      reply,
      <DaftarPage context={pageContext(request)} scriptPath={PASSKEY_SCRIPT.path} kode={kode} />,
    )
  })
  app.post(to('/pendamping/keluar'), async (request, reply) => {
    await endSesi(deps.db, readCookie(request, PENDAMPING_COOKIE))
    setPendampingCookie(request, reply, '')
    return sendAnswer(reply, masuk)
  })
}

function addSignIn(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa, batas: RateLimit): void {
  const path = addressOf(bahasa, '/pendamping/masuk')
  app.post(`${path}/mulai`, async (request, reply) => {
    takeOrRefuse(batas, request.ip)
    return sendAnswer(reply, jsonAnswer(await startSignIn(deps, deps.asal)))
  })
  app.post(path, async (request, reply) => {
    const response = readPasskeyBody(request.body)
    if (response === null) return sendNoScript(request, reply)
    takeOrRefuse(batas, request.ip)
    const token = await finishSignIn(deps, deps.asal, response)
    await endSesi(deps.db, readCookie(request, PENDAMPING_COOKIE))
    setPendampingCookie(request, reply, token)
    return sendAnswer(reply, jsonAnswer({ ke: addressOf(bahasa, '/pendamping') }))
  })
}

function addDaftar(app: FastifyInstance, deps: PendampingDeps, bahasa: Bahasa, batas: RateLimit): void {
  const path = addressOf(bahasa, '/pendamping/daftar')
  app.post(`${path}/mulai`, async (request, reply) => {
    takeOrRefuse(batas, request.ip)
    const kode = fieldOf(request.body, 'kode').slice(0, KODE_MAX_CHARACTERS)
    return sendAnswer(reply, jsonAnswer(await startDaftar(deps, deps.asal, kode)))
  })
  app.post(path, async (request, reply) => {
    const response = readPasskeyBody(request.body)
    if (response === null) return sendNoScript(request, reply)
    takeOrRefuse(batas, request.ip)
    await finishDaftar(deps, deps.asal, response)
    return sendAnswer(reply, jsonAnswer({ ke: addressOf(bahasa, '/pendamping/masuk') }))
  })
}

function fieldOf(body: unknown, name: string): string {
  const value: unknown = typeof body === 'object' && body !== null ? Reflect.get(body, name) : undefined
  return typeof value === 'string' ? value : ''
}

function sendPage(reply: FastifyReply, page: VNode, status = 200): FastifyReply {
  return sendAnswer(reply, htmlAnswer(renderPage(page), status))
}

function sendNoScript(request: FastifyRequest, reply: FastifyReply): FastifyReply {
  return sendPage(reply, <NoScriptPage context={pageContext(request)} />, 422)
}

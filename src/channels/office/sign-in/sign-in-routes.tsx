import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { VNode } from 'preact'
import { Type } from 'typebox'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import type { ActDeps } from '../../../platform/audit/act.ts'
import type { Database } from '../../../platform/db/pool.ts'
import { htmlAnswer, jsonAnswer, redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { pageContext } from '../../../platform/http/page-context.ts'
import { networkOf, type RateLimit } from '../../../platform/http/rate-limit.ts'
import { readSessionCookie, requireActor, setSessionCookie } from '../../../platform/http/session.ts'
import type { SharedCounts } from '../../../platform/http/shared-count.ts'
import { addressForPasskeys, type PasskeyOrigin, readPasskeyBody } from '../../../platform/keys/passkey.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { showAsChosen } from '../../../platform/http/office-language.ts'
import type { Instansi } from '../../../core/petugas/akun-instansi.ts'
import { isOwnBrowser } from '../../../core/petugas/akun-store.ts'
import { type Begun, endSession, switchRole, findSignedIn } from '../../../core/petugas/session-store.ts'
import { finishSignIn, signInWithPassword, startSignIn, type Typed } from '../../../core/petugas/sign-in.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { readDevice } from './device.ts'
import { PasswordPage, RolePage, SignInPage } from './sign-in-pages.tsx'

export interface SignInDeps extends ActDeps {
  asal: PasskeyOrigin
  sharedCounts: SharedCounts
  /** The agency's sign-in service, if the operator has configured one. */
  instansi?: Instansi | null
}

const Peran = Type.Object({
  peran: Type.String({ maxLength: 40 }),
  /** The page of the task for which the role is taken. */
  ke: Type.Optional(Type.String({ maxLength: 2000, pattern: '^/petugas(/|$)[!-~]*$' })),
})
const Field = Type.String({ maxLength: 200, default: '' })
export const PasswordBody = Type.Object({ nama_masuk: Field, sandi: Field, angka: Field })
/**
 * Wrong passwords an hour: for an account from one network, and for an account from all browsers that are not the
 * officer's own. Otherwise a stranger who knows the name could lock the officer out.
 */
const TRIES_AN_HOUR = 10
const TRIES_EVERYWHERE = 100
const HOME = '/petugas'

/**
 * /petugas/masuk opens a session in the officer's browser: with a passkey, or with a password and a code;
 * /petugas/masuk/lagi, when somebody signed in wants to change how they sign in. /petugas/peran: an officer with several
 * roles chooses or changes the role. POST /petugas/keluar ends the session.
 */
export function signInRoutes(deps: SignInDeps): (app: FastifyInstance) => void {
  return (app) => {
    addPasskeySignIn(app, deps)
    addPasswordSignIn(app, deps)
    addRoles(app, deps)
    app.post(`${HOME}/keluar`, async (request, reply) => {
      await endSession(deps.db, readSessionCookie(request) ?? '')
      setSessionCookie(request, reply, null)
      return sendDoor(reply, <SignInPage {...doorOf(request, deps)} hasLeft />)
    })
  }
}

function doorOf(request: FastifyRequest, { asal, instansi }: SignInDeps) {
  const elsewhere = addressForPasskeys({ hostname: request.hostname, url: `${HOME}/masuk` }, asal)
  return { context: pageContext(request), elsewhere, instansi: instansi?.nama }
}

function addPasskeySignIn(app: FastifyInstance, deps: SignInDeps): void {
  app.get(`${HOME}/masuk`, async (request, reply) =>
    request.actor === null
      ? sendDoor(reply, <SignInPage {...doorOf(request, deps)} />)
      : sendAnswer(reply, redirectAnswer(HOME)),
  )
  app.get(`${HOME}/masuk/lagi`, async (request, reply) =>
    sendDoor(reply, <SignInPage {...doorOf(request, deps)} />),
  )
  app.post(`${HOME}/masuk/kunci/mulai`, async (_request, reply) =>
    sendAnswer(reply, jsonAnswer(await startSignIn(deps, deps.asal))),
  )
  app.post(`${HOME}/masuk/kunci`, async (request, reply) => {
    const signed = readPasskeyBody(request.body)
    // without scripts there are no passkeys
    if (signed === null) return sendAnswer(reply, redirectAnswer(`${HOME}/masuk/sandi`))
    const begun = await finishSignIn(deps, deps.asal, signed, readDevice(request, reply))
    return sendAnswer(reply, jsonAnswer({ ke: await enter(deps.db, request, reply, begun) }))
  })
}

function addPasswordSignIn(app: FastifyInstance, deps: SignInDeps): void {
  const limit = (name: string, most: number) =>
    deps.sharedCounts.createLimit(`petugas.${name}`, { most, window_ms: HOUR_MS })
  const [near, far] = [limit('sandi', TRIES_AN_HOUR), limit('sandi_semua', TRIES_EVERYWHERE)]
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(`${HOME}/masuk/sandi`, async (request, reply) =>
    sendDoor(reply, <PasswordPage context={pageContext(request)} />),
  )
  routes.post(`${HOME}/masuk/sandi`, { schema: { body: PasswordBody } }, async (request, reply) => {
    const typed = readTyped(request.body)
    const device = readDevice(request, reply)
    const keys: [RateLimit, string][] = [[near, `${typed.nama_masuk} ${networkOf(request.ip)}`]]
    if (!(await isOwnBrowser(deps.db, typed.nama_masuk, device.perangkat_hash)))
      keys.push([far, typed.nama_masuk])
    for (const [batas, key] of keys)
      if (!batas.take(key)) throw new Problem('batas.terlalu_sering', { tunggu_s: batas.waitS(key) })
    try {
      const begun = await signInWithPassword(deps, typed, device)
      // only failures count, so that a busy office is never locked out
      for (const [batas, key] of keys) batas.giveBack(key)
      return await sendAnswer(reply, redirectAnswer(await enter(deps.db, request, reply, begun)))
    } catch (problem) {
      if (!(problem instanceof Problem)) throw problem
      const page = <PasswordPage context={pageContext(request)} {...{ problem, typed }} />
      return sendDoor(reply, page, problem.status)
    }
  })
}

export function readTyped({ nama_masuk, sandi, angka }: Typed): Typed {
  return { nama_masuk: nama_masuk.trim().toLowerCase(), sandi, angka: angka.trim() }
}

/**
 * Gives the browser its session. Returns where to go next: who was signed in already has signed in again to change how
 * they do it.
 */
export async function enter(
  db: Database,
  request: FastifyRequest,
  reply: FastifyReply,
  { session, roles, petugas_id }: Begun,
): Promise<string> {
  // a token names no device, so the cookie alone says which session this browser had
  await endSession(db, readSessionCookie(request) ?? '')
  setSessionCookie(request, reply, session)
  if (request.actor?.petugas_id === petugas_id) {
    await switchRole(db, session, request.actor.peran)
    return `${HOME}/akun`
  }
  // no role opens anything before the account is confirmed
  const hasChoice =
    roles.length > 1 && !request.server.service().desa && !(await findSignedIn(db, session))?.isWaiting
  return hasChoice ? `${HOME}/peran` : HOME
}

function addRoles(app: FastifyInstance, { db }: SignInDeps): void {
  const routes = app.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(`${HOME}/peran`, async (request, reply) => {
    const { roles = [] } = requireActor(request)
    return sendDoor(reply, <RolePage context={pageContext(request)} roles={roles} />)
  })
  routes.post(`${HOME}/peran`, { schema: { body: Peran } }, async (request, reply) => {
    requireActor(request)
    await switchRole(db, readSessionCookie(request) ?? '', request.body.peran)
    return sendAnswer(reply, redirectAnswer(request.body.ke ?? HOME))
  })
}

export function sendDoor(reply: FastifyReply, page: VNode, status = 200): FastifyReply {
  return sendAnswer(
    reply,
    htmlAnswer(
      showAsChosen(reply.request, () => renderPage(page)),
      status,
    ),
  )
}

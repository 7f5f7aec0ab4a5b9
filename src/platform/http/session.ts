import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import type { Actor } from '../db/transaction.ts'
import { runInZone, zoneOf } from '../lib/local-time.ts'
import { Problem } from '../lib/problem.ts'
import { readCookie, setCookie } from './cookie.ts'

/** A signed-in officer in one role, with what the page header shows about the officer. */
export interface SignedIn extends Actor {
  nama?: string
  /** The officer's pseudonym of this year, for the log. */
  samaran?: string
  /** Somebody signed in to this account from a browser that the officer has not confirmed yet. */
  hasNewDevice?: boolean
}

/**
 * Finds the officer of a token or browser session; null when it is unknown, expired or revoked. `peran` chooses one
 * of the officer's roles. main passes this function in.
 */
export type FindActor = (credential: string, peran?: string) => Promise<SignedIn | null>

/** The refusal for a token that has run out; null for any other. */
export type FindExpiry = (token: string) => Promise<Problem | null>

declare module 'fastify' {
  interface FastifyRequest {
    actor: SignedIn | null
  }
  interface FastifyContextConfig {
    /** For other systems, whose keys the route checks itself. No officer's token or cookie counts there. */
    isForMitra?: true
  }
}

/** Options of a route for other systems (src/benefits/mitra). */
export const FOR_MITRA = { config: { isForMitra: true } } as const

const BEARER = /^Bearer ([A-Za-z0-9._~+/-]{16,512}=*)$/
const COOKIE_VALUE = /^[A-Za-z0-9._~+/-]{16,512}=*$/
const OFFICERS_PATH = /^(?:\/(?:en|jv|su))?\/petugas(?:\/|$|\?)/

/**
 * Finds the officer of each request: from `Authorization: Bearer ...`, or on officers' pages from the cookie that
 * /petugas/masuk set. Without either, the request is anonymous.
 * An invalid Authorization header is refused (sesi.tidak_ada), because a wrong token must never get an anonymous
 * response. The cookie counts only for requests from our own pages. A form that another site sends is refused on
 * every path (sesi.asal_lain): otherwise a foreign page could let its readers continue somebody else's form, or sign
 * them in as somebody else.
 */
export function addSession(app: FastifyInstance, findActor: FindActor, findExpiry?: FindExpiry): void {
  app.decorateRequest('actor', null)
  app.addHook('onRequest', async (request) => {
    if (request.routeOptions.config.isForMitra) return
    const { authorization, 'setara-peran': peran } = request.headers
    if (authorization !== undefined) {
      const token = BEARER.exec(authorization)?.[1]
      if (token === undefined) throw new Problem('sesi.tidak_ada')
      request.actor = await findActor(token, typeof peran === 'string' ? peran : undefined)
      if (request.actor === null) throw (await findExpiry?.(token)) ?? new Problem('sesi.tidak_ada')
      return
    }
    const isOfficers = OFFICERS_PATH.test(request.url)
    const from = originOf(request)
    if (!isReading(request) && (from === 'elsewhere' || (from === 'unknown' && isOfficers)))
      throw new Problem('sesi.asal_lain')
    const session = isOfficers && from !== 'elsewhere' ? readSessionCookie(request) : undefined
    if (session !== undefined) request.actor = await findActor(session)
  })
  app.addHook('onRequest', ({ actor, method, url }, _reply, done) => {
    if (actor?.isWaiting && !isForWaiting(method, url)) throw new Problem('petugas.belum_diakui')
    if (actor?.ditelaah && !isForPenelaah(url, actor.ditelaah.perkara_id))
      throw new Problem('sesi.peran_salah')
    done()
  })
  app.addHook('preHandler', ({ actor }, _reply, done) => {
    if (actor === null) done()
    else runInZone(zoneOf(actor.tugas[0] ?? ''), done)
  })
}

/** Who waits for a confirmation signs in and out, and reads what to do. They add no device: its link could be passed on as the invitation. */
function isForWaiting(method: string, url: string): boolean {
  const [path = ''] = url.replace(/^\/(en|jv|su)\//, '/').split('?')
  if (path === '/petugas/akun') return method !== 'POST'
  return /^\/petugas(\/(keluar|peran)|\/(masuk|undangan|panduan)(\/.*)?)?$/.test(path)
}

/** A reviewer from outside has the appeal, their account and the guides. The database shows them nothing else either. */
function isForPenelaah(url: string, perkara_id: string): boolean {
  const [path = '', query] = url.replace(/^\/(en|jv|su)\//, '/').split('?')
  if (path === '/petugas/tugas')
    return (new URLSearchParams(query).get('jenis') ?? 'keberatan') === 'keberatan'
  const own = /^\/petugas(\/(keberatan|akun|keluar|peran)|\/(masuk|undangan|panduan)(\/.*)?)?$/
  return own.test(path) || path === `/petugas/kasus/${perkara_id}`
}

function isReading({ method }: FastifyRequest): boolean {
  return method === 'GET' || method === 'HEAD'
}

/**
 * Where a request comes from. Browsers say so in Sec-Fetch-Site; older ones send Origin with every form. `unknown`:
 * the reader typed the address or opened the page again, or a program or a very old browser sent neither header. Such
 * people must still be able to send their forms, because they have no other browser.
 */
function originOf(request: FastifyRequest): 'here' | 'elsewhere' | 'unknown' {
  const { 'sec-fetch-site': site, origin } = request.headers
  if (site === 'same-origin') return 'here'
  if (site !== undefined) return site === 'none' ? 'unknown' : 'elsewhere'
  if (origin === undefined) return 'unknown'
  return URL.canParse(origin) && new URL(origin).host === hostOf(request) ? 'here' : 'elsewhere'
}

function hostOf({ protocol, host }: FastifyRequest): string {
  const own = `${protocol}://${host}`
  return URL.canParse(own) ? new URL(own).host : ''
}

/** The token or the session cookie that the officer of this request came with. */
export function readCredential(request: FastifyRequest): string {
  return BEARER.exec(request.headers.authorization ?? '')?.[1] ?? readSessionCookie(request) ?? ''
}

/** The session token in the officer's cookie. */
export function readSessionCookie(request: FastifyRequest): string | undefined {
  const value = readCookie(request, 'petugas')
  return COOKIE_VALUE.test(value) ? value : undefined
}

/** Sets the session cookie, which lasts until the browser is closed; null deletes it. */
export function setSessionCookie(request: FastifyRequest, reply: FastifyReply, session: string | null): void {
  setCookie(request, reply, ['petugas', session ?? ''], { site: 'Strict' })
}

/** The officer of this request. Throws sesi.tidak_ada for the public. */
export function requireActor(request: FastifyRequest): SignedIn {
  if (request.actor === null) throw new Problem('sesi.tidak_ada')
  return request.actor
}

/** The officer of this request, who has one of these roles. Throws sesi.tidak_ada or sesi.peran_salah. */
export function requireRole(request: FastifyRequest, roles: readonly string[]): SignedIn {
  const actor = requireActor(request)
  if (!roles.includes(actor.peran)) throw new Problem('sesi.peran_salah')
  return actor
}

import type { FastifyReply, FastifyRequest } from 'fastify'

/**
 * On an encrypted connection the name has the prefix `__Host-`, so that no other host of the domain can set the cookie,
 * and let somebody continue somebody else's form or sign in as somebody else.
 */
function nameOf({ protocol }: Pick<FastifyRequest, 'protocol'>, name: string): string {
  return protocol === 'https' ? `__Host-${name}` : name
}

/** The value of one of our cookies, or ''. */
export function readCookie(request: Pick<FastifyRequest, 'protocol' | 'headers'>, name: string): string {
  const prefix = `${nameOf(request, name)}=`
  const found = (request.headers.cookie ?? '').split(/;\s*/).find((part) => part.startsWith(prefix))
  return found?.slice(prefix.length) ?? ''
}

export interface CookieLife {
  /** Lax: sent also when a link on another site leads here. Strict: only by our own pages. */
  site: 'Strict' | 'Lax'
  /** Without it, the cookie ends with the browser. */
  age_s?: number
}

/** Sets a cookie that no script can read and no other site's form sends; '' deletes it. */
export function setCookie(
  request: FastifyRequest,
  reply: FastifyReply,
  [name, value]: readonly [name: string, value: string],
  { site, age_s }: CookieLife,
): void {
  const secure = request.protocol === 'https' ? '; Secure' : ''
  const last = value === '' ? 0 : age_s
  const age = last === undefined ? '' : `; Max-Age=${last}`
  reply.header(
    'set-cookie',
    `${nameOf(request, name)}=${value}; Path=/; HttpOnly; SameSite=${site}${secure}${age}`,
  )
}

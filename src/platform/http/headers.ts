import { gzip } from 'node:zlib'
import type { FastifyInstance, FastifyRequest } from 'fastify'
import { YEAR_S } from '../lib/duration.ts'
import { OFFICE_SCRIPT, PASSKEY_SCRIPT, SURAT_SCRIPT } from '../web/client/offline.ts'
import { FIGURES_STYLE, STYLE, OFFICE_FONT, OFFICE_STYLE } from '../web/css/stylesheet.ts'
import { PETA_FILES } from '../web/client/peta.ts'

const CSP = [
  "default-src 'none'",
  `style-src 'self' ${STYLE.csp}`,
  "font-src 'self'",
  "img-src 'self' data:",
  "media-src 'self'",
  "script-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "connect-src 'self'",
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
].join('; ')

/** Headers of every response, including those that Fastify sends before any hook. */
export const HEADERS = {
  'content-security-policy': CSP,
  'x-content-type-options': 'nosniff',
  'x-frame-options': 'DENY',
  // With a stricter policy, older browsers would not send the origin of our own forms (src/platform/http/session.ts).
  'referrer-policy': 'same-origin',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  // only the form of a visit asks for a place, when the officer presses its button
  'permissions-policy': 'camera=(), geolocation=(self), microphone=(), payment=(), usb=()',
} as const

/** The request headers that a response depends on, for caches. */
export const VARY = 'Accept-Encoding, Cookie, Sec-Fetch-Site'

const SMALLEST_GZIP_BYTES = 1024

/**
 * Adds the security headers (only our own script file, no foreign content, no framing, no referrer), and compresses
 * texts.
 */
export function addHeaders(app: FastifyInstance): void {
  app.addHook('onRequest', (request, reply, done) => {
    reply.headers(HEADERS)
    if (request.protocol === 'https') reply.header('strict-transport-security', `max-age=${YEAR_S}`)
    done()
  })
  app.addHook<string | Buffer>('onSend', (request, reply, payload, done) => {
    if (typeof payload !== 'string' || reply.hasHeader('content-encoding')) return done()
    reply.header('vary', VARY)
    if (payload.length < SMALLEST_GZIP_BYTES || !acceptsGzip(request)) return done()
    reply.header('content-encoding', 'gzip').removeHeader('content-length')
    gzip(payload, done)
  })
}

export function acceptsGzip(request: FastifyRequest): boolean {
  return /\bgzip\b(?!;\s*q=0(?:\.0*)?(?:,|$))/.test(request.headers['accept-encoding'] ?? '')
}

/**
 * Whether a link to the style sheet is enough. On the first page of a visit (the browser says in Sec-Fetch-Site, W3C
 * Fetch Metadata, that it comes from another site) the style sheet is part of the page, which saves a second on a
 * slow line. On later pages, and for browsers that don't send the header, it is a separate file that the browser
 * caches. This needs no cookie.
 */
export function hasStyle(request: FastifyRequest): boolean {
  const from = request.headers['sec-fetch-site']
  return from === undefined || from === 'same-origin'
}

/**
 * Serves the style sheets, the font, and the scripts of officers and passkeys. Their addresses contain a hash of the content, so browsers may
 * cache them for ever.
 */
export function addStyleRoute(app: FastifyInstance): void {
  const files = [
    ...[STYLE, OFFICE_STYLE, FIGURES_STYLE].map(({ path, css }) => ({ path, text: css, type: 'text/css' })),
    ...[OFFICE_SCRIPT, PASSKEY_SCRIPT, SURAT_SCRIPT].map(({ path, module }) => ({
      path,
      text: module,
      type: 'text/javascript',
    })),
    { ...PETA_FILES.script, type: 'text/javascript' },
    { ...PETA_FILES.style, type: 'text/css' },
  ]
  const serve = (path: string, type: string, body: string | Buffer): void => {
    app.get(path, async (_request, reply) =>
      reply.type(type).header('cache-control', `public, max-age=${YEAR_S}, immutable`).send(body),
    )
  }
  for (const { path, text, type } of files) serve(path, `${type}; charset=utf-8`, text)
  serve(OFFICE_FONT.path, 'font/woff2', OFFICE_FONT.body)
}

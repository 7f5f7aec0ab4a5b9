import type { FastifyReply } from 'fastify'
import { downloadHeaders } from './download.ts'

/** The complete response to a request, decided before anything is sent. */
export interface Answer {
  status: number
  headers: Readonly<Record<string, string>>
  body: string | Buffer
}

const HTML = { 'content-type': 'text/html; charset=utf-8' }

/**
 * An HTML page. It may not be cached, unless `maxAgeS` allows the reader's own browser to keep it for so many
 * seconds.
 */
export function htmlAnswer(body: string, status = 200, maxAgeS = 0): Answer {
  return { status, headers: { ...HTML, 'cache-control': cacheControl(maxAgeS) }, body }
}

export function jsonAnswer(value: unknown, status = 200): Answer {
  const headers = { 'content-type': 'application/json; charset=utf-8', 'cache-control': cacheControl(0) }
  return { status, headers, body: JSON.stringify(value) }
}

/**
 * A picture that only this reader may see: it is never cached, and the browser may not treat it as any other type.
 */
export function imageAnswer(jpeg: Buffer): Answer {
  const headers = downloadHeaders({ name: 'foto.jpg', type: 'image/jpeg', isInline: true })
  return { status: 200, headers, body: jpeg }
}

/** A document for this reader only, to read in the browser or to keep. */
export function pdfAnswer(pdf: Buffer, name: string): Answer {
  const headers = downloadHeaders({ name: `${name}.pdf`, type: 'application/pdf', isInline: true })
  return { status: 200, headers, body: pdf }
}

/** Redirects (303) after a form was accepted or when an address was incomplete. */
export function redirectAnswer(location: string): Answer {
  return { status: 303, headers: { location, 'cache-control': cacheControl(0) }, body: '' }
}

export function sendAnswer(reply: FastifyReply, answer: Answer): FastifyReply {
  return reply.code(answer.status).headers(answer.headers).send(answer.body)
}

function cacheControl(maxAgeS: number): string {
  return maxAgeS === 0 ? 'no-store' : `private, max-age=${maxAgeS}`
}

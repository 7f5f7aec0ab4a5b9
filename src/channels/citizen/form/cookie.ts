import type { FastifyReply, FastifyRequest } from 'fastify'
import { readCookie, setCookie } from '../../../platform/http/cookie.ts'
import { readCode } from '../../../platform/lib/crockford.ts'

/** A cookie with the resume code of the form that this browser is filling in. It is deleted when the browser closes. */
export function readFormCookie(request: FastifyRequest, jenis: string): string | null {
  return readCode(readCookie(request, `isian_${jenis}`))
}

/** `null` deletes the cookie. */
export function setFormCookie(
  request: FastifyRequest,
  reply: FastifyReply,
  jenis: string,
  kode: string | null,
): void {
  setCookie(request, reply, [`isian_${jenis}`, kode ?? ''], { site: 'Lax' })
}

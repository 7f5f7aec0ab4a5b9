import type { FastifyReply, FastifyRequest } from 'fastify'
import { readCookie, setCookie } from '../../../platform/http/cookie.ts'
import { readCode } from '../../../platform/lib/codes/crockford.ts'
import type { Answers } from '../../../core/form/journey.ts'
import { isSecretForm, SECRET_MINUTES } from './secret-form.ts'

/** A cookie with the resume code of the form that this browser is filling in. It is deleted when the browser closes. */
export function readFormCookie(request: FastifyRequest, jenis: string): string | null {
  return readCode(readCookie(request, `isian_${jenis}`))
}

/** `null` deletes the cookie. With secret `answers` it ends by itself: on a telephone the browser is never closed. */
export function setFormCookie(
  request: FastifyRequest,
  reply: FastifyReply,
  jenis: string,
  kode: string | null,
  answers: Answers = {},
): void {
  const life = isSecretForm(answers) && { age_s: SECRET_MINUTES * 60 }
  setCookie(request, reply, [`isian_${jenis}`, kode ?? ''], { site: 'Lax', ...life })
}

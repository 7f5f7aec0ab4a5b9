import { randomBytes } from 'node:crypto'
import type { FastifyReply, FastifyRequest } from 'fastify'
import { Type } from 'typebox'
import { YEAR_S } from '../lib/duration.ts'
import { readCookie, setCookie } from './cookie.ts'

// A browser keeps the forms that it has sent, and its back button sends them again, with ticket and PIN. So each such
// form names the round in which its page was made, and the quick exit begins a new round.

const COOKIE = 'putaran'
const ROUND_BYTES = 6

/** The field of `RoundField`. A form without it comes from a program, which has no back button. */
export const ROUND_FIELD = { putaran: Type.Optional(Type.String({ maxLength: 40 })) }

/** '' until the exit is used in this browser. */
export function readRound(request: FastifyRequest): string {
  return readCookie(request, COOKIE).slice(0, 2 * ROUND_BYTES)
}

export function beginRound(request: FastifyRequest, reply: FastifyReply): void {
  const round = randomBytes(ROUND_BYTES).toString('hex')
  setCookie(request, reply, [COOKIE, round], { site: 'Lax', age_s: YEAR_S })
}

export function isBeforeExit(request: FastifyRequest, { putaran }: { putaran?: string }): boolean {
  return putaran !== undefined && putaran !== readRound(request)
}

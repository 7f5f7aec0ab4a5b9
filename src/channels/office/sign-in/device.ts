import type { FastifyReply, FastifyRequest } from 'fastify'
import { YEAR_S } from '../../../platform/lib/duration.ts'
import { readCookie, setCookie } from '../../../platform/http/cookie.ts'
import { takeRandom } from '../../../platform/keys/random.ts'
import { nameBrowser } from '../../../core/petugas/session.ts'
import type { Device } from '../../../core/petugas/session-store.ts'
import { hashToken } from '../../../core/petugas/token.ts'

const ID_BYTES = 32
const ID_SHAPE = /^[\w-]{43}$/

/** The reader's browser. It gets a cookie of its own, so that officers hear when a new one signs in to their account. */
export function readDevice(request: FastifyRequest, reply: FastifyReply): Device {
  const known = readCookie(request, 'peramban')
  const id = ID_SHAPE.test(known) ? known : takeRandom(ID_BYTES).toString('base64url')
  setCookie(request, reply, ['peramban', id], { site: 'Strict', age_s: YEAR_S })
  return { perangkat: nameBrowser(request.headers['user-agent'] ?? ''), perangkat_hash: hashToken(id) }
}

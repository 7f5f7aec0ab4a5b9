import type { FastifyReply, FastifyRequest } from 'fastify'
import { readRange } from '../../../platform/http/range.ts'
import { DAY_S } from '../../../platform/lib/duration.ts'

/** Sends a recording, or the part that a player asks for. */
export function sendAudio(request: FastifyRequest, reply: FastifyReply, opus: Buffer): FastifyReply {
  const { status, headers, start, end } = readRange(request, opus.length)
  reply.type('audio/ogg').header('cache-control', `public, max-age=${DAY_S}`)
  return reply.code(status).headers(headers).send(opus.subarray(start, end))
}

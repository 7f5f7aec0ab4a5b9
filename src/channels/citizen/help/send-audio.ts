import type { FastifyReply, FastifyRequest } from 'fastify'
import { DAY_S } from '../../../platform/lib/duration.ts'

/** Sends a recording, or the part that a player asks for: without parts, some can't play it and none knows its length. */
export function sendAudio(request: FastifyRequest, reply: FastifyReply, opus: Buffer): FastifyReply {
  reply.type('audio/ogg').header('cache-control', `public, max-age=${DAY_S}`).header('accept-ranges', 'bytes')
  const [, from = '', to = ''] = /^bytes=(\d*)-(\d*)$/.exec(request.headers.range ?? '') ?? []
  if (from === '' && to === '') return reply.send(opus)
  // `-500` are the last 500 bytes
  const start = from === '' ? Math.max(0, opus.length - Number(to)) : Number(from)
  const end = from === '' || to === '' ? opus.length : Math.min(Number(to) + 1, opus.length)
  if (start >= end) return reply.code(416).header('content-range', `bytes */${opus.length}`).send()
  const part = opus.subarray(start, end)
  return reply
    .code(206)
    .header('content-range', `bytes ${start}-${end - 1}/${opus.length}`)
    .send(part)
}

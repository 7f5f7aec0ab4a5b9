import type { FastifyRequest } from 'fastify'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Pendamping } from '../pendamping.ts'

export const COOKIE = 'pendamping'

declare module 'fastify' {
  interface FastifyRequest {
    pendamping: Pendamping | null
  }
}

export function requirePendamping(request: FastifyRequest): Pendamping {
  if (request.pendamping === null) throw new Problem('pendamping.belum_masuk')
  return request.pendamping
}

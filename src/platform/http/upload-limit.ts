import type { FastifyInstance } from 'fastify'
import { Problem } from '../lib/problem.ts'
import { networkOf } from './rate-limit.ts'

/** Limits for requests with a large body, all of them together: photos, scans, imports. */
export interface UploadLimits {
  /** How many may arrive at the same time, and how many of them from one network. Each is held in memory. */
  most: number
  mostOfNetwork: number
  /** A sender who is silent for this long is cut off. Slow lines are welcome. */
  idle_ms: number
}

const LIMITS: UploadLimits = { most: 150, mostOfNetwork: 30, idle_ms: 20_000 }

/** Node closes connections that take longer: 10 s for the headers, 5 minutes for the whole request. */
export const TIME_LIMITS = {
  connectionsCheckingInterval: 5_000,
  headersTimeout: 10_000,
  requestTimeout: 300_000,
}

/**
 * Counts uploads that are under way. The count goes down when the connection or the answer ends, whichever way it ends. Problem
 * masukan.ramai above the limit.
 */
export function addUploadLimit(
  app: FastifyInstance,
  largeBytes: number,
  limits: UploadLimits = LIMITS,
): void {
  const underway = new Map<string, number>()
  const add = (network: string, by: 1 | -1) => {
    const count = (underway.get(network) ?? 0) + by
    if (count === 0) underway.delete(network)
    else underway.set(network, count)
  }
  let total = 0
  app.addHook('onRequest', (request, reply, done) => {
    const { 'content-length': length, 'transfer-encoding': encoding } = request.headers
    if (encoding === undefined && Number(length ?? 0) <= largeBytes) return done()
    const network = networkOf(request.ip)
    if (total >= limits.most || (underway.get(network) ?? 0) >= limits.mostOfNetwork)
      return done(new Problem('masukan.ramai'))
    total += 1
    add(network, 1)
    reply.raw.once('close', () => {
      total -= 1
      add(network, -1)
    })
    done()
  })
  app.server.prependListener('request', (request) => {
    const { 'content-length': length, 'transfer-encoding': encoding } = request.headers
    if (encoding === undefined && Number(length ?? 0) === 0) return
    request.setTimeout(limits.idle_ms, () => request.destroy())
    request.once('end', () => request.setTimeout(0))
  })
}

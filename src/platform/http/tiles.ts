import type { FastifyInstance } from 'fastify'
import { jsonAnswer, sendAnswer } from './answer.ts'
import { HEADERS } from './headers.ts'
import { requireActor } from './session.ts'

/** The address of a map's background with {z}, {x} and {y}, or ''; and whom to credit for it. */
export interface Tiles {
  alamat: string
  sumber: string
}

/** Tells the officers' maps where their background is, and lets only officers' pages load pictures from there. */
export function tileRoutes(tiles: Tiles): (app: FastifyInstance) => void {
  return (app) => {
    app.get('/petugas/peta/ubin.json', async (request, reply) => {
      // the address may hold a key
      requireActor(request)
      return sendAnswer(reply, jsonAnswer(tiles))
    })
    if (tiles.alamat === '') return
    const policy = HEADERS['content-security-policy'].replace(
      'img-src',
      `img-src ${new URL(tiles.alamat).origin}`,
    )
    app.addHook('onRequest', async (request, reply) => {
      if (request.url.startsWith('/petugas/')) reply.header('content-security-policy', policy)
    })
  }
}

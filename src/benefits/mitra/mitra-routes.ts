import type { FastifyInstance } from 'fastify'
import { jsonAnswer, sendAnswer } from '../../platform/http/answer.ts'
import { FOR_MITRA } from '../../platform/http/session.ts'
import type { FindMitra } from './find-mitra.ts'

/** GET /mitra/izin: a partner's own permission, so that its engineers see that the key works, and what it opens. */
export function addMitraRoutes(app: FastifyInstance, { findMitra }: { findMitra: FindMitra }): void {
  app.get('/mitra/izin', FOR_MITRA, async (request, reply) => {
    const {
      mitra_id: _,
      izin_id: _izin,
      kabkota: _regencies,
      ...izin
    } = await findMitra(request.headers.authorization)
    return sendAnswer(reply, jsonAnswer(izin))
  })
}

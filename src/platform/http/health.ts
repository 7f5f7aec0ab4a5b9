import { setTimeout as sleep } from 'node:timers/promises'
import type { FastifyInstance } from 'fastify'
import { describeError } from '../lib/describe-error.ts'
import { VERSI } from '../lib/installation/version.ts'
import { jsonAnswer, sendAnswer } from './answer.ts'

/** Whether the database answers and can write, has every migration of this program, and the disk has room. */
export interface Health {
  basis_data: boolean
  migrasi: boolean
  ruang: boolean
}

const DOWN: Health = { basis_data: false, migrasi: false, ruang: false }
/** Who watches the program must learn within a second that the database does not answer. */
const LIMIT_MS = 900

/** GET /sehat: the version, and 200 when everything is well, otherwise 503. It contains no personal data. */
export function addHealthRoute(app: FastifyInstance, check: () => Promise<Health>): void {
  // one question at a time: a database that does not answer must not collect them
  let underway: Promise<Health> | undefined
  app.get('/sehat', async (request, reply) => {
    underway ??= check().finally(() => {
      underway = undefined
    })
    const asked = underway.catch((error: unknown) => {
      request.log.error(describeError(error), 'gagal')
      return DOWN
    })
    const sehat = await Promise.race([asked, sleep(LIMIT_MS, DOWN, { ref: false })])
    const status = Object.values(sehat).every(Boolean) ? 200 : 503
    return sendAnswer(reply, jsonAnswer({ versi: VERSI, ...sehat }, status))
  })
}

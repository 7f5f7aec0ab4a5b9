import type { FastifyRequest } from 'fastify'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { RateLimit, takeOrRefuse } from '../../../platform/http/rate-limit.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { recordTanda, recordTandaByPassword } from '../../../core/petugas/tanda-kunci.ts'

/** The field of the password. `tanda` then has the code. */
export const SIGNING_PASSWORD = 'tanda_sandi'

const wrongTries = new RateLimit({ most: 10, window_ms: HOUR_MS })

export function hasSigningPassword({ body }: FastifyRequest): boolean {
  return typeof Object(body)[SIGNING_PASSWORD] === 'string'
}

/**
 * Keeps the signature that a form brings, if any. After a wrong password nothing is kept, so the page asks again.
 * Problems: petugas.kunci_salah, batas.terlalu_sering.
 */
export async function recordSentSignature(
  deps: ActDeps,
  request: FastifyRequest,
  peristiwa_id: string,
): Promise<void> {
  const actor = requireActor(request)
  const { isi_tanda, tanda, [SIGNING_PASSWORD]: sandi }: Record<string, unknown> = Object(request.body)
  if (typeof isi_tanda !== 'string' || typeof tanda !== 'string') return
  if (typeof sandi !== 'string') return recordTanda(deps, actor, { peristiwa_id, isi_tanda, tanda })
  const key = actor.petugas_id ?? ''
  takeOrRefuse(wrongTries, key)
  try {
    await recordTandaByPassword(deps, actor, {
      peristiwa_id,
      isi_tanda,
      sandi,
      angka: tanda.replaceAll(' ', ''),
    })
    wrongTries.giveBack(key)
  } catch (error) {
    if (!(error instanceof Problem)) throw error
  }
}

import type { FastifyInstance } from 'fastify'
import type { Database } from '../../../platform/db/pool.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { NASIONAL } from '../../../platform/audit/entry.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { LimitProblem } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findNikOwners } from '../../../core/penduduk/nik-store.ts'
import { readNikList } from './dukcapil-json.ts'
import { enqueueCheck } from '../enqueue-padan.ts'

const BYTES_MAX = 256 * 1024
const NIK_MAX = 1_000

/**
 * POST /dukcapil/perubahan {"NIK":[...]}: the registry (role `dukcapil`) reports that the data of these people
 * changed. Those who are in our register are checked again; other content of the message is ignored. The answer is
 * always the same, because the registry must not learn who is in the register of the poor.
 */
export function dukcapilRoutes(deps: { db: Database; keystore: Keystore }): (app: FastifyInstance) => void {
  return (app) => {
    app.register(async (scope) => {
      // parsed as text: a NIK may come as a number, and the normal JSON parser would lose its last digits
      scope.removeContentTypeParser('application/json')
      scope.addContentTypeParser('application/json', { parseAs: 'string' }, (_, body, done) =>
        done(null, body),
      )
      scope.post('/dukcapil/perubahan', { bodyLimit: BYTES_MAX }, async (request, reply) => {
        const actor = requireRole(request, ['dukcapil'])
        const nikList = readBody(request.body)
        // a national office gets a scope without access to any regency's people, because it needs none
        const kabkota = actor.kabkota === '*' ? NASIONAL : actor.kabkota
        await runAct(deps, { ...actor, kabkota }, (act) => recordChanges(act, nikList))
        return reply.code(202).header('cache-control', 'no-store').send({ diterima: nikList.length })
      })
    })
  }
}

function readBody(body: unknown): string[] {
  try {
    const nikList = readNikList(typeof body === 'string' ? body : '')
    if (nikList.length <= NIK_MAX) return nikList
  } catch (error) {
    if (error instanceof LimitProblem) throw error
    // the Problem below reports it without the sent text, which may contain NIKs
  }
  throw new Problem('masukan.tidak_sah', { isian: 'NIK' })
}

async function recordChanges(act: Act, nikList: readonly string[]): Promise<void> {
  const owners = await findNikOwners(act, nikList)
  for (const owner of owners.values()) await enqueueCheck(act.tx, owner)
  const kode_kabkota = act.actor.kabkota.slice(0, 4)
  const isi = { jumlah: nikList.length }
  await recordAudit(act, { jenis: 'pemadanan.perubahan', kode_kabkota, subject_id: null, isi })
}

import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { enqueue, isEnqueued } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findActor } from '../../core/petugas/petugas-store.ts'
import type { ImporDeps } from './store/impor-run.ts'
import { findImpor, findKnownImpor, findOpenImpor, type Impor, isOpen } from './store/impor-store.ts'
import { narrowHolds } from './narrow-holds.ts'
import { resumeImpor } from './run-impor.ts'

export const IMPOR_JOB = 'impor.lanjut'

const JobInput = Type.Object({ impor_id: Type.String() })

/**
 * Enqueues the rest of an import, so that the request can be answered at once. Enqueuing it twice before it starts
 * gives one job.
 */
export function enqueueImpor(act: Act, { impor_id }: Pick<Impor, 'impor_id'>): Promise<void> {
  return enqueue(act.tx, { nama: IMPOR_JOB, isi: { impor_id }, key: impor_id })
}

/**
 * Job impor.lanjut: continues an import from the stored file, as the officer who started it, with that officer's
 * current scope. Without an import, it enqueues a job for each import that was interrupted, and narrows the holds of 0.11.0.
 * A finished or refused import is not run again, nor one whose officer has that role no longer: it waits for a colleague (hand-over-impor.ts).
 */
export async function continueImpor(deps: ImporDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return spreadImpor(deps, sistem)
  const impor = await runAct(deps, sistem, (act) => findImpor(act, isi.impor_id))
  if (!impor || !isOpen(impor)) return
  const actor = await findActor(deps.db, impor.petugas_id, impor.peran).catch(whoLeft)
  if (actor) await resumeImpor(deps, actor, impor)
}

function whoLeft(error: unknown): null {
  if (error instanceof Problem) return null
  throw error
}

async function spreadImpor(deps: ImporDeps, sistem: Actor): Promise<void> {
  for (const impor of await runAct(deps, sistem, findOpenImpor)) {
    if (impor.is_left) continue
    await runAct(deps, sistem, async (act) => {
      const job = { nama: IMPOR_JOB, key: impor.impor_id }
      if (!(await isEnqueued(act.tx, job))) await enqueueImpor(act, impor)
    })
  }
  await removeLost(deps, sistem)
  await narrowHolds(deps, sistem)
}

/** An interrupted upload may have left a file without an import, which nobody can open. */
async function removeLost({ files, ...deps }: ImporDeps, sistem: Actor): Promise<void> {
  await runAct(deps, sistem, async (act) => {
    const old = await files.listOld(act.now)
    const known = await findKnownImpor(act, old)
    for (const impor_id of old) if (!known.has(impor_id)) await files.remove(impor_id)
  })
}

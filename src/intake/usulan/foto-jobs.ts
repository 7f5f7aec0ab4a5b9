import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { eraseOldFoto } from './foto-store.ts'

export const FOTO_JOB = 'usulan.foto_hapus'

/** Job: deletes pictures ninety days after the end of their case. */
export async function deleteOldFoto(setara: ActDeps, sistem: Actor): Promise<void> {
  await runAct(setara, sistem, eraseOldFoto)
}

// A program's step that must wait for its person is kept beside the case, which stays as it is.
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { jenisOf } from '../../../platform/audit/entry.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Case, CaseAct } from '../act.ts'
import type { PerkaraRow } from '../perkara-store.ts'
import { findKind } from '../steps.ts'
import { subjectOf } from '../write-steps.ts'
import { findPrepared, hasWaitingSql, insertPrepared, isWaiting, type Prepared } from './prepared-store.ts'
import { claimAnswers } from './same-answers.ts'
import { endUsul } from './usul-store.ts'

const NOUN = 'ditunda'

/** The acts with `waitsFor`, by name. The code that takes a held step comes before them in the import order. */
export const HOLDABLE_ACTS = new Map<string, CaseAct>()

/** Keeps the step, in place of one that was held before. Problem perkara.isi_lain. */
export async function holdStep(act: Act, declared: CaseAct, { perkara, input }: Case): Promise<void> {
  const { perkara_id, kode_kabkota } = perkara
  const { tindakan, kind } = declared
  await claimAnswers(act, { tindakan, input, kode_kabkota })
  const earlier = (await findHeldSteps(act, perkara)).find((one) => isWaiting(one, perkara))
  if (earlier?.usul_id === input.peristiwa_id) return
  if (earlier) await endUsul(act, earlier, say('ditunda.diganti'))
  await insertPrepared(act, declared, perkara, input, { noun: NOUN })
  await recordAudit(act, {
    jenis: jenisOf(kind.jenis, 'holdStep'),
    kode_kabkota,
    perkara_id,
    subject_id: subjectOf(kind, perkara),
    isi: { usul_id: input.peristiwa_id, tindakan, ke: input.ke },
  })
}

/** A late retry must not take a step that was dropped. Problem perkara.usul_ditolak. */
export async function requireNotDropped(act: Act, { perkara, input }: Case): Promise<void> {
  const own = (await findHeldSteps(act, perkara)).find(({ usul_id }) => usul_id === input.peristiwa_id)
  if (own && !isWaiting(own, perkara)) throw new Problem('perkara.usul_ditolak')
}

/** All steps that were ever held on a case, oldest first. */
export async function findHeldSteps(act: Act, perkara: PerkaraRow): Promise<Prepared[]> {
  const kind = findKind(perkara.jenis)
  return kind ? findPrepared(act, kind, perkara, NOUN) : []
}

/** A condition on the case `p`. */
export function hasHeldStepSql(tx: Act['tx']): RawBuilder<unknown> {
  return hasWaitingSql(tx, sql`u.noun = ${sql.lit(NOUN)}`)
}

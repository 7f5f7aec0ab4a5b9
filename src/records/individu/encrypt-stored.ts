import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { encryptStoredUsul } from '../../core/perkara/approval/usul-secrets.ts'
import { encryptStoredMoves } from './pindah/other-regency.ts'
import { encryptStoredTexts } from '../../core/kepesertaan/payment-texts.ts'

/** Job: encrypts the reasons and destinations that an earlier version stored in plain text. */
export async function encryptStored(deps: ActDeps, sistem: Actor): Promise<void> {
  for (const encrypt of [encryptStoredUsul, encryptStoredMoves])
    await runAct(deps, sistem, (act) => withScope(act, SCOPE.erasure, () => encrypt(act)))
  let hasMore = true
  while (hasMore)
    hasMore = await runAct(deps, sistem, (act) =>
      withScope(act, SCOPE.erasure, () => encryptStoredTexts(act)),
    )
}

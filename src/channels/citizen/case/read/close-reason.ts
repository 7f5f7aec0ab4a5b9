import type { Act } from '../../../../platform/audit/act.ts'
import type { PerkaraRow } from '../../../../core/perkara/perkara-store.ts'
import type { OwnCase } from '../own-case.ts'
import { isClosed } from '../../../../administration/akses/ticket/hide-reason.ts'

/** A key that the village may know reads no reason that the letters keep from the village. */
export async function closeReason(act: Act, perkara: PerkaraRow, own: OwnCase): Promise<OwnCase> {
  const hasReason = own.reason !== null || own.words !== null
  if (!own.access?.hidesReason || !(hasReason || own.reply)) return own
  if (!(await isClosed(act, perkara))) return own
  return { ...own, reason: null, criterion: null, words: null, reply: null, isReasonClosed: hasReason }
}

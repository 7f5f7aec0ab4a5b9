import { sql } from 'kysely'
import { findSilence, findSilencedHashes } from '../../core/kabar/silence.ts'
import { takesNoCalls } from '../../core/penduduk/akomodasi/akomodasi.ts'
import { hasPhoneForCase, mentionsPhone } from '../../core/perkara/known-phone.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { type Content, dangersOf, findNewest, findSender, mayCallAnyway, needsOf } from './pertolongan.ts'

/** How an officer may reach the sender of a request. */
export interface Reach {
  isSilenced: boolean
  mayCall: boolean
  /** Where a written answer goes; null when none may be sent. */
  replyTo: string | null
}

export async function findReach(act: Act, content: Content): Promise<Reach> {
  const telepon = findNewest(content, 'telepon')
  const sender = findSender(content)
  const address = telepon ?? sender
  const silence = address ? await findSilence(act, address) : undefined
  const hidden = await findSilencedHashes(act, content.hiddenSender ? [content.hiddenSender] : [])
  // a wish on the web silences no number
  const isWished = findNewest(content, 'kanal') === 'web' && dangersOf(content).includes('silence')
  const isSilenced = silence !== undefined || hidden.length > 0 || isWished
  const awaits = content.pesan.at(-1)?.awaits
  const isLifted = content.notes.some(({ hasil }) => hasil === 'boleh_dihubungi')
  const waiting = content.pesan.filter((one) => one.awaits !== 'reading' || one.bahaya?.length)
  const isUnasked = !isLifted && waiting.length > 0 && waiting.every((one) => one.awaits === 'nothing')
  const mayWrite = silence ? silence.boleh_balas && (awaits === 'reply' || awaits === 'reading') : !isUnasked
  // she is written to also at a number that was typed on the web, where anybody else would be called
  const isWritten = takesNoCalls({ needs: needsOf(content) })
  return {
    isSilenced,
    mayCall: Boolean(telepon) && (!(isSilenced || isUnasked || isWritten) || mayCallAnyway(content)),
    replyTo: mayWrite ? (sender ?? (isWritten && !isSilenced ? address : null)) : null,
  }
}

/** Was there a number to call: the sender's, one in her words, or one of the case that her form became? A recording may say one. */
export async function hasNumberToCall(act: Act, content: Content): Promise<boolean> {
  if (content.pesan.some(({ telepon, rekaman, kata }) => telepon || rekaman || mentionsPhone(kata)))
    return true
  const perkara_id = findNewest(content, 'perkara_id')
  if (perkara_id === undefined) return false
  const { rows } = await sql<Pick<PerkaraRow, 'perkara_id' | 'jenis' | 'individu_id' | 'kode_kabkota'>>`
    select perkara_id, jenis, individu_id, kode_kabkota from perkara
    where perkara_id = ${perkara_id} and ${inRegency(act.tx)}`.execute(act.tx)
  return rows[0] !== undefined && hasPhoneForCase(act, rows[0])
}

import { sql } from 'kysely'
import { DAY_MS } from '../../../platform/lib/duration.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { isAsking, type SmsDialog } from './sms.ts'

/** One sender's conversation as it is stored: its state, and the last messages with their answers. */
export interface SmsRecord {
  /** Number of messages handled so far. Saving the same number twice means that another process was faster. */
  urutan: number
  dialog: SmsDialog
  /**
   * Ids of the last messages with their answers, newest last: a message that is delivered twice gets the same answer.
   */
  answered: readonly SmsAnswered[]
}

export interface SmsAnswered {
  pesan: string
  waktu: string
  jawab: string
  /** The answer belongs to a form that is still under way. */
  isInForm?: boolean
}

export const SMS_CLEAN = 'sms.bersih'

interface Row {
  urutan: number
  wrapped: Buffer
  kek_version: number
  isi_enc: Buffer
}

/** The conversation with this sender, or null when there is none or it has expired. */
export async function findDialog(act: Act, pengirim_bi: Buffer): Promise<SmsRecord | null> {
  const { rows } = await sql<Row>`
    select urutan, wrapped, kek_version, isi_enc from sms_dialog
    where pengirim_bi = ${pengirim_bi} and kedaluwarsa > jam()`.execute(act.tx)
  const [row] = rows
  if (!row) return null
  const key = act.keystore.openSubjectKey(row)
  const isi: Omit<SmsRecord, 'urutan'> = JSON.parse(
    act.keystore.decryptField(key, cellOf(pengirim_bi), row.isi_enc),
  )
  return { ...isi, urutan: row.urutan }
}

/**
 * Stores the conversation for one day, under a new key. Returns false when another message of this sender was saved
 * first.
 */
export async function saveDialog(
  act: Act,
  pengirim_bi: Buffer,
  { urutan, ...isi }: SmsRecord,
): Promise<boolean> {
  const [fresh] = act.keystore.newSubjectKeys(1)
  if (!fresh) throw new Error('no key was made')
  const { key, wrapped, kek_version } = fresh
  const isi_enc = act.keystore.encryptField(key, cellOf(pengirim_bi), JSON.stringify(isi))
  const kedaluwarsa = new Date(act.now.getTime() + DAY_MS)
  const { numAffectedRows } = await sql`
    insert into sms_dialog as d (pengirim_bi, urutan, wrapped, kek_version, isi_enc, kedaluwarsa)
    values (${pengirim_bi}, ${urutan}, ${wrapped}, ${kek_version}, ${isi_enc}, ${kedaluwarsa})
    on conflict (pengirim_bi) do update set urutan = excluded.urutan, wrapped = excluded.wrapped,
      kek_version = excluded.kek_version, isi_enc = excluded.isi_enc, kedaluwarsa = excluded.kedaluwarsa
    where d.urutan = excluded.urutan - 1 or d.kedaluwarsa <= ${act.now}`.execute(act.tx)
  return numAffectedRows === 1n
}

/** Notes that an officer has written, so that the sender's "no" or "2" is not taken for an answer to the program. */
export async function interruptDialog(act: Act, pengirim_bi: Buffer): Promise<void> {
  const record = await findDialog(act, pengirim_bi)
  if (!record) return
  const { heard: _heard, menu: _menu, ...kept } = record.dialog
  const dialog: SmsDialog = isAsking(kept) ? { ...kept, isInterrupted: true } : kept
  await saveDialog(act, pengirim_bi, { ...record, urutan: record.urutan + 1, dialog })
}

function cellOf(pengirim_bi: Buffer) {
  return { table: 'sms_dialog', column: 'isi_enc', id: pengirim_bi.toString('hex') }
}

/** Deletes expired conversations. Only the system may do this. Returns how many were deleted. */
export async function deleteOldDialogs(act: Act): Promise<number> {
  const { numAffectedRows } = await sql`delete from sms_dialog where kedaluwarsa <= jam()`.execute(act.tx)
  return Number(numAffectedRows ?? 0n)
}

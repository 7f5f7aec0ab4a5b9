import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { isFromOutsiderSql } from '../../kabar/from-outsider.ts'
import type { PerkaraRow } from '../perkara-store.ts'

// A proposal that an outsider made has two tickets: his, and the one that a letter gives the person.

type CaseKey = Pick<PerkaraRow, 'perkara_id' | 'kode_kabkota'>

/** The `kiriman_id` of the person's ticket. */
export function letterTicketId(perkara_id: string): string {
  return uuidFrom(perkara_id, 'surat')
}

/** Is it the person's ticket? She and the outsider must not see each other's notes and photos. */
export async function isLetterTicket(
  { tx }: Act,
  { tiket, perkara_id, kode_kabkota }: CaseKey & { tiket: string },
): Promise<boolean> {
  const { rows } = await sql`select from tiket
    where tiket = ${tiket} and kode_kabkota = ${kode_kabkota} and kiriman_id = ${letterTicketId(perkara_id)}`.execute(
    tx,
  )
  return rows.length > 0
}

export async function isSentByOutsider({ tx }: Act, { perkara_id, kode_kabkota }: CaseKey): Promise<boolean> {
  const { rows } = await sql`select from perkara p
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and ${isFromOutsiderSql('p')}`.execute(
    tx,
  )
  return rows.length > 0
}

/** Notes on the first ticket of a typed sheet whom its form names as the sender. */
export async function recordSheetSender(
  { tx }: Act,
  { perkara_id, kode_kabkota }: CaseKey,
  pengusul: 'keluarga' | 'lain',
): Promise<void> {
  await sql`update tiket t set pengusul = ${pengusul} from peristiwa e
    where t.perkara_id = ${perkara_id} and t.kode_kabkota = ${kode_kabkota} and t.pengusul is null
      and e.perkara_id = t.perkara_id and e.kode_kabkota = t.kode_kabkota and e.peristiwa_id = t.kiriman_id`.execute(
    tx,
  )
}

import { sql } from 'kysely'
import { type CarrierId, recordReport, type Report } from '../../../core/kabar/record-report.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { HOUR_MS } from '../../../platform/lib/duration.ts'
import type { CarrierReport, ReplyKey } from '../sms/gateway/carrier.ts'
import { recordReplyReport } from './record-reply.ts'

/** How long a failure waits for its reply. Later, an operator may use the id again. */
const EARLY_MS = HOUR_MS

/** Records a report on a notice or on an officer's reply. False when neither is known by its id. */
export async function takeReport(act: Act, report: CarrierReport): Promise<boolean> {
  if ('kabar' in report) return recordReport(act, report)
  if ('ids' in report && (await recordReport(act, report))) return true
  const reply = 'reply' in report ? report.reply : await findReply(act, report)
  if (reply) await recordReplyReport(act, reply, report.hasil)
  return reply !== undefined
}

/** A failure of an unknown message is kept, since its sender may be about to store the id. */
async function findReply(
  act: Act,
  { ids, numbers, hasil }: Report & CarrierId,
): Promise<ReplyKey | undefined> {
  // without the number, another spelling may be the id of somebody else's message
  const hashes = numbers.length === 0 ? hashIds(act, ids.slice(0, 1), ['']) : hashIds(act, ids, numbers)
  if (hasil === 'gagal')
    for (const pesan_bi of hashes)
      await sql`insert into pesan_laporan (pesan_bi, gagal_pada) values (${pesan_bi}, ${act.now})
        on conflict do nothing`.execute(act.tx)
  const { rows } = await sql<ReplyKey>`
    select pertolongan_id, peristiwa_id from pesan_laporan
    where pesan_bi = any (${hashes}::bytea[]) and pertolongan_id is not null
    order by array_position(${hashes}::bytea[], pesan_bi)`.execute(act.tx)
  return rows[0]
}

/** Stores the carrier's id for a reply, and applies a failure that was reported before it. */
export async function saveCarrierId(
  act: Act,
  reply: ReplyKey,
  pesan_id: string,
  nomor: string,
): Promise<void> {
  const values = hashIds(act, [pesan_id], ['', nomor]).map(
    (pesan_bi) => sql`(${pesan_bi}, ${reply.pertolongan_id}, ${reply.peristiwa_id})`,
  )
  const { rows } = await sql<{ gagal_pada: Date | null }>`
    insert into pesan_laporan as l (pesan_bi, pertolongan_id, peristiwa_id)
    values ${sql.join(values)}
    on conflict (pesan_bi) do update set pertolongan_id = excluded.pertolongan_id, peristiwa_id = excluded.peristiwa_id,
      gagal_pada = case when l.pertolongan_id is null then l.gagal_pada end
    returning gagal_pada`.execute(act.tx)
  if (rows.some(({ gagal_pada }) => gagal_pada && act.now.getTime() - gagal_pada.getTime() < EARLY_MS))
    await recordReplyReport(act, reply, 'gagal')
}

function hashIds({ keystore }: Act, ids: readonly string[], numbers: readonly string[]): Buffer[] {
  return ids
    .map((id) => id.replace(/^0+/, '').toLowerCase())
    .flatMap((id) => numbers.map((nomor) => keystore.blindIndex('telepon', `laporan/${nomor}/${id}`)))
}

/** Forgets the failures that no reply has claimed. The other rows go with their requests. */
export async function deleteOldReports({ tx, now }: Act): Promise<void> {
  const oldest = new Date(now.getTime() - EARLY_MS)
  await sql`delete from pesan_laporan where pertolongan_id is null and gagal_pada <= ${oldest}`.execute(tx)
}

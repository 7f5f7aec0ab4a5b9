import { createHmac } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from './act.ts'
import { recordAuditBulk } from './audit-store.ts'

const JENIS = 'audit.redact'

/** An entry without a subject, and its content. */
export interface PlainEntry {
  audit_id: string
  isi: string
  kode_kabkota: string
}

/**
 * Gives these entries a new content; only an erasure may. Their commitments stay, so the public log stays valid. A new
 * entry commits to each new content, which tells this from tampering.
 */
export async function redactAudit(act: Act, entries: readonly PlainEntry[]): Promise<void> {
  for (const { audit_id, isi, kode_kabkota } of entries)
    await sql`update audit set isi = ${isi}
      where audit_id = ${audit_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  await recordAuditBulk(
    act,
    [...Map.groupBy(entries, (one) => one.kode_kabkota)].map(([kode_kabkota, own]) => {
      const entri = Object.fromEntries(own.map((one) => [one.audit_id, sign(act, one)]))
      return { jenis: JENIS, kode_kabkota, subject_id: null, isi: { entri } }
    }),
  )
}

/** The ids of those of these entries whose content is what an erasure wrote last. */
export async function findRedacted(act: Act, entries: readonly PlainEntry[]): Promise<Set<string>> {
  if (entries.length === 0) return new Set()
  const regencies = [...new Set(entries.map((one) => one.kode_kabkota))]
  const { rows } = await sql<{ isi: string }>`
    select isi from audit
    where jenis = ${JENIS} and isi is not null and kode_kabkota = any (${regencies}::text[])
    order by n`.execute(act.tx)
  // not parsed as JSON: a forged entry may be anything
  const signed = rows.flatMap(({ isi }) => [...isi.matchAll(/"([0-9a-f-]{36})":"([0-9a-f]{64})"/g)])
  const newest = new Map(signed.map(([, audit_id, signature]) => [audit_id, signature]))
  return new Set(
    entries.filter((one) => newest.get(one.audit_id) === sign(act, one)).map((one) => one.audit_id),
  )
}

/** Keyed, because the database's owner can insert an entry too. */
function sign({ keystore }: Act, { audit_id, isi }: PlainEntry): string {
  return createHmac('sha256', keystore.sharedKey('log', 'redact')).update(audit_id).update(isi).digest('hex')
}

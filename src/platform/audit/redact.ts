import { hash } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from './act.ts'
import { recordAuditBulk } from './audit-store.ts'
import { commit } from './entry.ts'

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
      const entri = Object.fromEntries(own.map(({ audit_id, isi }) => [audit_id, hash('sha256', isi)]))
      return { jenis: JENIS, kode_kabkota, subject_id: null, isi: { entri } }
    }),
  )
}

/** The ids of those of these entries whose content is what an erasure wrote. */
export async function findRedacted({ tx }: Act, entries: readonly PlainEntry[]): Promise<Set<string>> {
  if (entries.length === 0) return new Set()
  const regencies = [...new Set(entries.map((one) => one.kode_kabkota))]
  const { rows } = await sql<{ isi: string; komitmen: Buffer }>`
    select isi, komitmen from audit
    where jenis = ${JENIS} and isi is not null and kode_kabkota = any (${regencies}::text[])
    order by n`.execute(tx)
  const newest = new Map(
    rows
      .filter(({ isi, komitmen }) => commit(Buffer.alloc(0), isi).equals(komitmen))
      .flatMap(({ isi }) => Object.entries<string>(JSON.parse(isi).isi.entri)),
  )
  const lawful = entries.filter(({ audit_id, isi }) => newest.get(audit_id) === hash('sha256', isi))
  return new Set(lawful.map((one) => one.audit_id))
}

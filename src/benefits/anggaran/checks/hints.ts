import { randomUUID } from 'node:crypto'
import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { openSubjectKeys } from '../../../platform/keys/keys-store.ts'
import type { Anggaran } from '../../../core/kepesertaan/anggaran.ts'
import type { Nama } from '../../../core/kepesertaan/keputusan.ts'
import { openRekening } from '../../../core/kepesertaan/open-payees.ts'
import { findFactsSince } from '../../../core/penduduk/past-facts.ts'
import { findOfficialJob, hashOf, listPhones } from './rules.ts'

/** What a ciphertext was found to hold. It only rules people out: whoever is left is opened and checked as the reader. */
export interface Hint {
  /** Twenty bits of the hash of a telephone or account number. */
  bucket: number | undefined
  wasOfficial: boolean
}

/** By the random start of the ciphertext, which every request reads from the database. So a hint is never stale, and has no id. */
const hints = new Map<string, Hint>()
const MOST_KEPT = 200_000
const KEY_BYTES = 13
const BUCKET_DIGITS = 5
const SALT = randomUUID()

/** The key of the hint of the person `i`. Empty for a protected, merged or erased record, which is always checked in full. */
export const HINT_KEY = sql`case when i.protection_level = 'biasa' and i.digabung_ke is null and i.dihapus_pada is null
  then encode(substr(i.fakta_enc, 1, ${sql.lit(KEY_BYTES)}), 'base64') else '' end`

export function bucketOf(number: string): number {
  return Number.parseInt(hashOf(number, SALT).slice(-BUCKET_DIGITS), 16)
}

/** In the order of the rows. Undefined: it has no account, or none that the reader can open. */
export async function readAccountBuckets(act: Act, rows: readonly Nama[]): Promise<(number | undefined)[]> {
  const keyOf = ({ rekening_enc }: Nama): string => rekening_enc?.toString('latin1', 0, KEY_BYTES) ?? ''
  const known = rows.map((row) => hints.get(keyOf(row)))
  const unknown = rows.filter((row, at) => row.rekening_enc && !known[at])
  const opened = await openSubjectKeys(
    act,
    unknown.map((row) => row.individu_id),
  )
  return rows.map((row, at) => {
    if (known[at] || !opened.has(row.individu_id)) return known[at]?.bucket
    const nomor = openRekening(act, row)?.nomor
    return nomor ? remember(keyOf(row), nomor, false).bucket : undefined
  })
}

export function findHint(key: string): Hint | undefined {
  return hints.get(key)
}

export async function learnHints(
  act: Act,
  { kode_kabkota }: Anggaran,
  people: readonly { individu_id: string; versi: number; key: string }[],
): Promise<void> {
  const unknown = people.filter(({ key }) => key && !hints.has(key))
  if (unknown.length === 0) return
  const ids = unknown.map((one) => one.individu_id)
  // as the system, so that a hint is the same whoever reads first
  const facts = await withScope(act, SCOPE.decrees, () => findFactsSince(act, kode_kabkota, ids, '-infinity'))
  for (const { individu_id, versi, key } of unknown) {
    const versions = facts.get(individu_id) ?? []
    // somebody may have changed the record since its key was read
    if (versions.at(-1)?.versi === versi)
      remember(key, listPhones(versions.slice(-1))[0], findOfficialJob(versions) !== undefined)
  }
}

function remember(key: string, number: string | undefined, wasOfficial: boolean): Hint {
  if (hints.size >= MOST_KEPT) hints.clear()
  const hint = { bucket: number ? bucketOf(number) : undefined, wasOfficial }
  hints.set(key, hint)
  return hint
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { SMS_ONLY } from './kabar-rules.ts'
import { saveTarget, senderIndex, type SmsTarget } from './sms-target.ts'

// The register may have the telephone of whom she hides from. But anybody can send a secret request in her name, so a
// request keeps only its own case from that number. All other notices stop when an officer has sealed her.

interface SecretCase {
  perkara_id: string
  individu_id: string
  /** The number that the request names. */
  nomor: string | null
}

/** Notices about this case, and about the cases below it, go by SMS only if the stored number is the one that it names. */
export async function withholdCase(act: Act, { perkara_id, individu_id, nomor }: SecretCase): Promise<void> {
  const own = nomor === null ? null : senderIndex(act.keystore, nomor)
  await sql`update sms_tujuan set tanpa_perkara = array_append(tanpa_perkara, ${perkara_id}::uuid)
    where individu_id = ${individu_id} and pengirim_bi is distinct from ${own}
      and ${perkara_id}::uuid <> all (tanpa_perkara) and ${inRegency(act.tx)}`.execute(act.tx)
}

/**
 * Stores a number that an officer was told, and keeps her hidden cases from it, but for the one that named it. Refusing the
 * number would tell of those cases. False, and nothing is stored, if she was proposed on the special path or is sealed with one.
 */
export async function saveToldTarget(act: Act, target: SmsTarget, named_id?: string): Promise<boolean> {
  const { individu_id, kode_kabkota } = target
  const { rows } = await sql<{ perkara_id: string; akar_id: string; isHiding: boolean }>`
    select perkara_id, akar_id, jenis = 'usulan' or segel > 0 as "isHiding" from perkara
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and right(jalur, 6) = 'khusus'
      and not tak_rahasia`.execute(act.tx)
  const hidden = rows.filter(({ akar_id }) => akar_id !== named_id)
  if (hidden.some(({ isHiding }) => isHiding)) return false
  await saveTarget(act, [target])
  for (const { perkara_id } of hidden) await withholdCase(act, { perkara_id, individu_id, nomor: null })
  return true
}

/** The number that this case named has become the stored one. */
export async function releaseCase(act: Act, { perkara_id, individu_id }: SecretCase): Promise<void> {
  await sql`update sms_tujuan set tanpa_perkara = array_remove(tanpa_perkara, ${perkara_id}::uuid)
    where individu_id = ${individu_id}`.execute(act.tx)
}

/** Case `c` asks for a safe house or for rehabilitation. It is secret without being marked so, and may find its person late. */
const IS_SECRET_SERVICE = sql`c.jenis = 'pelayanan' and c.jalur = 'khusus'`

/** Is notice `p` kept from target `t`? */
export const IS_WITHHELD = sql`(p.perkara_id is not null and p.kode <> all (${SMS_ONLY}::text[])
  and exists (select from perkara c where c.perkara_id = p.perkara_id and c.kode_kabkota = p.kode_kabkota
    and (array[c.perkara_id, c.akar_id] && t.tanpa_perkara or ${IS_SECRET_SERVICE} and c.segel = 0)))`

/** For people who are sealed together: a number that one of them did not name gets no more notices about any of them. */
export async function stopWithheld({ tx, now }: Act, individuIds: readonly string[]): Promise<void> {
  const isTheirs = sql`individu_id = any (${individuIds}::uuid[]) and berhenti is null and ${inRegency(tx)}`
  const asking = await sql<{ individu_id: string }>`
    select individu_id from perkara c
    where individu_id = any (${individuIds}::uuid[]) and ${IS_SECRET_SERVICE} and ${inRegency(tx)}`.execute(
    tx,
  )
  const { rows } = await sql<{ pengirim_bi: Buffer }>`
    select pengirim_bi from sms_tujuan where ${isTheirs} and (cardinality(tanpa_perkara) > 0
      or individu_id = any (${asking.rows.map((row) => row.individu_id)}::uuid[]))`.execute(tx)
  if (rows.length === 0) return
  await sql`update sms_tujuan set berhenti = ${now}
    where ${isTheirs} and pengirim_bi = any (${rows.map((row) => row.pengirim_bi)}::bytea[])`.execute(tx)
}

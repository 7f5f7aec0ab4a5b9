import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../platform/audit/act.ts'
import { enqueue, isEnqueued } from '../../platform/db/jobs/enqueue.ts'
import { hasOutage } from '../../platform/db/outage.ts'
import { inRegency, isKnownCitus } from '../../platform/db/citus.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Keystore } from '../../platform/keys/keys.ts'
import { openedSubjectKey, openSubjectKeys } from '../../platform/keys/keys-store.ts'
import type { Bahasa } from '../../platform/lib/words/words.ts'
import { TO_PHONE_ON_RECORD } from './kabar-rules.ts'

/**
 * Telephone numbers are found by a keyed hash. It differs from the hashes of other telephone columns, so the tables
 * can't be joined.
 */
export function senderIndex(keystore: Keystore, nomor: string): Buffer {
  return keystore.blindIndex('telepon', `sms/${nomor}`)
}

/** A person who gets notices by SMS. */
export interface SmsTarget {
  individu_id: string
  kode_kabkota: string
  /** Digits only, starting with the country code. */
  nomor: string
}

/** Records that these people want notices by SMS, and their numbers. A newer number replaces the older one. */
export async function saveTarget(act: Act, targets: readonly SmsTarget[]): Promise<void> {
  if (targets.length === 0) return
  await openSubjectKeys(
    act,
    targets.map(({ individu_id }) => individu_id),
  )
  const rows = targets.map(({ individu_id, kode_kabkota, nomor }) => ({
    ...{ individu_id, kode_kabkota, pengirim_bi: senderIndex(act.keystore, nomor) },
    nomor_enc: act.keystore.encryptField(openedSubjectKey(act, individu_id), targetCell(individu_id), nomor),
  }))
  await insertRows(
    act.tx,
    'sms_tujuan',
    rows,
    sql`(individu_id, kode_kabkota) do update
      set pengirim_bi = excluded.pengirim_bi, nomor_enc = excluded.nomor_enc, berhenti = null`,
  )
}

/** `berhenti` of a number that never asked for notices. Like a stopped one it gets none, except those with `isToRecord`. */
export const NEVER_ASKED = '-infinity'

/** Target `t` takes notice `p`. */
export const TAKES_SMS = sql`(t.berhenti is null
  or t.berhenti = ${NEVER_ASKED} and p.kode = any (${TO_PHONE_ON_RECORD}::text[]))`

/**
 * Keeps the telephone on record for such a notice, without subscribing it. False when the person has chosen a number of their own,
 * or this one has said STOP.
 */
export async function savePhoneOnRecord(
  act: Act,
  { individu_id, kode_kabkota, nomor }: SmsTarget,
): Promise<boolean> {
  const pengirim_bi = senderIndex(act.keystore, nomor)
  const { rows } = await sql`select from sms_tujuan where kode_kabkota = ${kode_kabkota} and (
    individu_id = ${individu_id} and berhenti is null or pengirim_bi = ${pengirim_bi} and isfinite(berhenti))`.execute(
    act.tx,
  )
  if (rows.length > 0) return false
  await saveTarget(act, [{ individu_id, kode_kabkota, nomor }])
  await sql`update sms_tujuan set berhenti = ${NEVER_ASKED}
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return true
}

/** The people whose notices go, or went, to this number. */
export async function findTargetsOf({ tx, keystore }: Act, nomor: string): Promise<string[]> {
  const { rows } = await sql<{ individu_id: string }>`
    select individu_id from sms_tujuan where pengirim_bi = ${senderIndex(keystore, nomor)} and ${inRegency(tx)}
    order by created_at, individu_id`.execute(tx)
  return rows.map((row) => row.individu_id)
}

/**
 * Those of these people whose number also gets another family's notices, so that it may be a neighbour's or the village's.
 * A protected person does not count: the letter that follows would tell of her.
 */
export async function findBorrowers({ tx }: Act, people: readonly string[]): Promise<Set<string>> {
  if (people.length === 0) return new Set()
  const { rows } = await sql<{ individu_id: string }>`
    select t.individu_id from sms_tujuan t
    join anggota_keluarga a on a.individu_id = t.individu_id and a.kode_kabkota = t.kode_kabkota and a.sampai is null
    where t.individu_id = any (${people}::uuid[]) and ${inRegency(tx, 't')} and exists (
      select from sms_tujuan o
      join individu i on i.individu_id = o.individu_id and i.kode_kabkota = o.kode_kabkota
      join anggota_keluarga b on b.individu_id = o.individu_id and b.kode_kabkota = o.kode_kabkota and b.sampai is null
      where o.pengirim_bi = t.pengirim_bi and o.kode_kabkota = t.kode_kabkota and o.berhenti is null
        and b.keluarga_id <> a.keluarga_id and i.protection_level = 'biasa' and i.status_hidup = 'hidup')`.execute(
    tx,
  )
  return new Set(rows.map(({ individu_id }) => individu_id))
}

export function targetCell(individu_id: string) {
  return { table: 'sms_tujuan', column: 'nomor_enc', id: individu_id }
}

/** Stops notices about this person to any other number than this one. They get letters from then on. */
export async function stopOtherTarget(act: Act, individu_id: string, nomor: string | null): Promise<void> {
  const own = nomor === null ? null : senderIndex(act.keystore, nomor)
  await sql`update sms_tujuan set berhenti = ${act.now}
    where individu_id = ${individu_id} and berhenti is null and pengirim_bi is distinct from ${own}
      and ${inRegency(act.tx)}`.execute(act.tx)
}

export const STOP_JOB = 'kabar.berhenti'

/** Stops all notices to this number. */
export async function stopTarget(act: Act, pengirim_bi: Buffer): Promise<void> {
  const key = pengirim_bi.toString('hex')
  // The number may be known on any worker.
  if (hasOutage(act.tx)) return enqueue(act.tx, { nama: STOP_JOB, isi: { pengirim_bi: key }, key })
  await chooseWhatsapp(act, pengirim_bi, false)
  await sql`select berhenti_sms(${pengirim_bi})`.execute(act.tx)
}

/** Whether this number has said STOP during an outage, and that is not stored yet. */
export async function isStopWaiting({ tx, keystore }: Act, nomor: string): Promise<boolean> {
  return (
    isKnownCitus() && isEnqueued(tx, { nama: STOP_JOB, key: senderIndex(keystore, nomor).toString('hex') })
  )
}

const Stop = Type.Object({ pengirim_bi: Type.String() })

/** Job kabar.berhenti. */
export async function finishStop({ tx, now }: Act, isi: unknown): Promise<void> {
  const pengirim_bi = Buffer.from(Value.Parse(Stop, isi).pengirim_bi, 'hex')
  await sql`update sms_tujuan set berhenti = ${now}, whatsapp_bi = null
    where pengirim_bi = ${pengirim_bi} and (berhenti is null or berhenti = ${NEVER_ASKED})`.execute(tx)
}

/** Sets the language of the people whose notices go to this number. */
export async function chooseBahasa(act: Act, pengirim_bi: Buffer, bahasa: Bahasa): Promise<void> {
  await sql`select pilih_bahasa(${pengirim_bi}, ${bahasa})`.execute(act.tx)
}

/** Did the number of target `t` choose WhatsApp? A new number has not. */
export const CHOSE_WHATSAPP = sql`coalesce(t.whatsapp_bi = t.pengirim_bi, false)`

/** Chooses WhatsApp for the notices that go to this number, or takes the choice back. Returns for how many people. */
export async function chooseWhatsapp(act: Act, pengirim_bi: Buffer, isChosen: boolean): Promise<number> {
  const { rows } = await sql<{ jumlah: number }>`
    select pilih_whatsapp(${pengirim_bi}, ${isChosen}) as jumlah`.execute(act.tx)
  return rows[0]?.jumlah ?? 0
}

/** Her notices no longer go to somebody else's number. Its owner has not said STOP, so he still gets his own codes. */
export async function dropForeignTarget(
  { tx }: Act,
  { individu_id, kode_kabkota }: Record<'individu_id' | 'kode_kabkota', string>,
): Promise<void> {
  await sql`update sms_tujuan set berhenti = ${NEVER_ASKED}
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and berhenti is null`.execute(tx)
}

export async function stopTargetOf(
  act: Act,
  person: Record<'individu_id' | 'kode_kabkota', string>,
): Promise<void> {
  await sql`update sms_tujuan set berhenti = ${act.now}
    where individu_id = ${person.individu_id} and kode_kabkota = ${person.kode_kabkota}`.execute(act.tx)
}

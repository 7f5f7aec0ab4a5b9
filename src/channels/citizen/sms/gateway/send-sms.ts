import { type RawBuilder, sql } from 'kysely'
import { insertRows } from '../../../../platform/db/insert-rows.ts'
import type { Actor } from '../../../../platform/db/transaction.ts'
import { type Act, type ActDeps, runAct } from '../../../../platform/audit/act.ts'
import { recordAudit } from '../../../../platform/audit/audit-store.ts'
import { openSubjectKeys } from '../../../../platform/keys/keys-store.ts'
import { findText } from '../../../../platform/lib/words/words.ts'
import { TO_PHONE_ON_RECORD } from '../../../../core/kabar/kabar-rules.ts'
import { isOvertakenSql } from '../../../../core/kabar/overtaken.ts'
import { SMS_TRIES } from '../../../../core/kabar/send-letters.ts'
import { findSilenced } from '../../../../core/kabar/silence.ts'
import { CHOSE_WHATSAPP, isStopWaiting, NEVER_ASKED, targetCell } from '../../../../core/kabar/sms-target.ts'
import { isReachableSql, type WithPurpose } from '../../../../core/kabar/testers.ts'
import { findBahasaBulk } from '../../../../core/penduduk/bahasa-store.ts'
import { type Carrier, Refused } from './carrier.ts'
import { referenceOf } from './smpp-link.ts'
import { IS_WITHHELD } from '../../../../core/kabar/withheld.ts'
import { findAmountText } from '../../../../core/kabar/kabar.ts'
import { findPayDays, type PayDay } from '../../../../benefits/pembayaran/jadwal/pay-days.ts'
import { sayPayDayBriefly } from '../../../../benefits/pembayaran/jadwal/say-pay-day.ts'
import { toGsm7 } from './gsm7.ts'

export const KABAR_SMS = 'kabar.sms'

type Lewat = 'sms' | 'whatsapp'

export interface SendDeps extends ActDeps, WithPurpose {
  /** Opens a carrier, for each way that is set up. */
  open: Partial<Record<Lewat, () => Promise<Carrier>>>
}

const AT_ONCE = 100

interface Outgoing {
  kabar_id: string
  individu_id: string
  perkara_id: string | null
  kode: string
  alasan: string | null
  jadwal_id: string | null
  kode_kabkota: string
  nomor_enc: Buffer
  /** The number of this try, from 1. */
  percobaan: number
  /** Another notice to this telephone may still be in delivery. */
  ada_lain: boolean
}

interface Claimed {
  message: Outgoing
  nomor: string
  /** In the person's language. */
  text: string
}

/**
 * Sends waiting notices to people who asked for them. Each try is recorded before it is sent, and a message that the
 * operator has accepted is never sent again. When the operator's answer was lost, the next try has the same reference
 * and asks to replace the earlier message. Returns how many messages the operator accepted.
 */
export async function sendKabar(deps: SendDeps, sistem: Actor): Promise<number> {
  // one carrier's failure does not hold up the other
  const rounds = await Promise.allSettled([sendBy(deps, sistem, 'sms'), sendBy(deps, sistem, 'whatsapp')])
  let sent = 0
  for (const round of rounds) {
    if (round.status === 'rejected') throw round.reason
    sent += round.value
  }
  return sent
}

async function sendBy(deps: SendDeps, sistem: Actor, lewat: Lewat): Promise<number> {
  const open = deps.open[lewat]
  if (!open) return 0
  const isReachable = await runAct(deps, sistem, (act) => isReachableSql(act, deps))
  const due = sql`${DUE} and ${isReachable}
    and (${deps.open.whatsapp !== undefined} and ${CHOSE_WHATSAPP}) = ${lewat === 'whatsapp'}`
  const regencies = await runAct(deps, sistem, (act) => findRegencies(act, due))
  if (regencies.length === 0) return 0
  const link = await open()
  let sent = 0
  try {
    for (const kode_kabkota of regencies)
      for (;;) {
        const list = await runAct(deps, sistem, (act) => claim(act, due, kode_kabkota, lewat))
        if (list.length === 0) break
        for (const one of list) if (await sendOne(deps, sistem, link, one)) sent += 1
      }
    return sent
  } finally {
    await link.close()
  }
}

const DUE = sql`
  from kabar p
  join sms_tujuan t using (individu_id, kode_kabkota)
  left join sms_kirim k using (kabar_id, kode_kabkota)
  where p.kanal = 'sms' and p.status = 'antre' and k.hasil is null
    and (t.berhenti is null or t.berhenti = ${NEVER_ASKED} and p.kode = any (${TO_PHONE_ON_RECORD}::text[]))
    and not ${isOvertakenSql('p')} and not ${IS_WITHHELD}
    and (k.percobaan is null or (k.diterima is null and k.percobaan < ${sql.lit(SMS_TRIES)}
      and k.waktu < jam() - interval '5 minutes' * (2 ^ (k.percobaan - 1))))`

/** Regencies with notices to send. */
async function findRegencies(act: Act, due: RawBuilder<unknown>): Promise<string[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`select distinct kode_kabkota ${due}`.execute(act.tx)
  return rows.map((row) => row.kode_kabkota)
}

/** Locks the oldest notices to send. In two statements, because Citus cannot lock rows in a query with subqueries. */
async function lockDue({ tx }: Act, due: RawBuilder<unknown>, kode_kabkota: string): Promise<string[]> {
  const oldest = await sql<{ kabar_id: string }>`
    select kabar_id ${due} and kode_kabkota = ${kode_kabkota} order by p.created_at limit ${AT_ONCE}`.execute(
    tx,
  )
  const { rows } = await sql<{ kabar_id: string }>`
    select kabar_id from kabar
    where kabar_id = any (${oldest.rows.map((row) => row.kabar_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}
    for update skip locked`.execute(tx)
  return rows.map((row) => row.kabar_id)
}

/** Records the next try of the notices to send in a regency, so that no other process sends them at the same time. */
async function claim(
  act: Act,
  due: RawBuilder<unknown>,
  kode_kabkota: string,
  lewat: Lewat,
): Promise<Claimed[]> {
  const locked = await lockDue(act, due, kode_kabkota)
  // read again under the lock, since another process may have claimed some just before
  const { rows: waiting } = await sql<Outgoing>`
    select kabar_id, individu_id, p.perkara_id, p.kode, p.alasan, p.jadwal_id, kode_kabkota, t.nomor_enc,
      coalesce(k.percobaan, 0) + 1 as percobaan,
      exists (select from kabar p2 join sms_kirim k2 using (kabar_id, kode_kabkota)
        where p2.individu_id = p.individu_id and p2.kode_kabkota = p.kode_kabkota
          and p2.kabar_id <> p.kabar_id and k2.diterima > jam() - interval '3 days') as ada_lain
    ${due} and kode_kabkota = ${kode_kabkota} and kabar_id = any (${locked}::uuid[])
    order by p.created_at`.execute(act.tx)
  const rows = await addPayDays(act, kode_kabkota, waiting)
  if (rows.length === 0 && waiting.length > 0) return claim(act, due, kode_kabkota, lewat)
  await insertRows(
    act.tx,
    'sms_kirim',
    rows.map(({ kabar_id, percobaan }) => ({
      kabar_id,
      kode_kabkota,
      percobaan,
      lewat,
      acuan: referenceOf(kabar_id),
      waktu: act.now,
    })),
    sql`(kabar_id, kode_kabkota) do update set percobaan = excluded.percobaan, waktu = excluded.waktu,
      lewat = excluded.lewat`,
  )
  const people = rows.map((row) => row.individu_id)
  const keys = await openSubjectKeys(act, people)
  const languages = await findBahasaBulk(act, people)
  const claimed = rows.flatMap((message) => {
    const key = keys.get(message.individu_id)
    const bahasa = languages.get(message.individu_id) ?? 'id'
    // a later version may have written a code that this one does not know
    const text = message.day
      ? toGsm7(
          sayPayDayBriefly(
            bahasa,
            message.day,
            message.kode === 'pembayaran.jadwal' ? 'jadwalBaru' : 'jadwalUbah',
          ),
        )
      : (findAmountText(bahasa, message.alasan) ?? findText(bahasa, `kabar.${message.kode}`))
    if (!key || text === undefined) return []
    const nomor = act.keystore.decryptField(key, targetCell(message.individu_id), message.nomor_enc)
    return [{ message, nomor, text }]
  })
  return dropSilenced(act, claimed)
}

/** A notice may have waited, so its day is read now. One that is no longer true for its reader is cancelled. */
async function addPayDays(
  act: Act,
  kode_kabkota: string,
  waiting: readonly Outgoing[],
): Promise<(Outgoing & { day: PayDay | undefined })[]> {
  const needsDay = (one: Outgoing): boolean =>
    one.jadwal_id !== null && one.kode !== 'pembayaran.jadwal_batal'
  const days = await findPayDays(
    act,
    kode_kabkota,
    waiting.filter(needsDay).map(({ individu_id }) => individu_id),
  )
  const all = waiting.map((one) => ({
    ...one,
    day: days.find(
      ({ reader_id, jadwal_id }) => reader_id === one.individu_id && jadwal_id === one.jadwal_id,
    ),
  }))
  const untrue = all.filter((one) => needsDay(one) && !one.day).map(({ kabar_id }) => kabar_id)
  if (untrue.length > 0)
    await sql`update kabar set status = 'batal'
      where kabar_id = any (${untrue}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  return all.filter(({ kabar_id }) => !untrue.includes(kabar_id))
}

/** A form may have subscribed a silenced number again. It is stopped here, and its notices become letters. */
async function dropSilenced(act: Act, claimed: readonly Claimed[]): Promise<Claimed[]> {
  const silent = await findSilenced(
    act,
    claimed.map(({ nomor }) => nomor),
  )
  for (const { nomor } of claimed) if (await isStopWaiting(act, nomor)) silent.add(nomor)
  for (const { message } of claimed.filter(({ nomor }) => silent.has(nomor)))
    await sql`update sms_tujuan set berhenti = ${act.now}
      where individu_id = ${message.individu_id} and kode_kabkota = ${message.kode_kabkota}`.execute(act.tx)
  return claimed.filter(({ nomor }) => !silent.has(nomor))
}

/** Sends one message. After a refusal it is retried later; a broken connection ends the round. */
async function sendOne(
  deps: SendDeps,
  sistem: Actor,
  link: Carrier,
  { message, nomor, text }: Claimed,
): Promise<boolean> {
  // replace only when no other notice is in delivery: then the earlier try is the only message that can be replaced
  const isReplacing = message.percobaan > 1 && !message.ada_lain
  try {
    const pesan_id = await link.send({ nomor, text, kabar: message, isReplacing })
    await runAct(deps, sistem, (act) => recordTaken(act, message, pesan_id))
    return true
  } catch (error) {
    if (error instanceof Refused) return false
    throw error
  }
}

async function recordTaken(act: Act, message: Outgoing, pesan_id: string): Promise<void> {
  const { kabar_id, kode_kabkota, individu_id: subject_id, perkara_id, kode } = message
  await sql`update sms_kirim set diterima = jam(), pesan_id = ${pesan_id.slice(0, 256) || null}
    where kabar_id = ${kabar_id} and kode_kabkota = ${kode_kabkota}`.execute(act.tx)
  await sql`update kabar set status = 'terkirim'
    where kabar_id = ${kabar_id} and kode_kabkota = ${kode_kabkota} and status = 'antre' and kanal = 'sms'`.execute(
    act.tx,
  )
  const isi = { kanal: 'sms', kode, kabar_id, percobaan: message.percobaan }
  await recordAudit(act, { jenis: 'kabar.kirim', kode_kabkota, subject_id, perkara_id, isi })
}

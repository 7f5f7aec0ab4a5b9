import { sql, type RawBuilder } from 'kysely'
import { insertRows } from '../../platform/db/insert-rows.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { isOvertakenSql } from './overtaken.ts'
import { SMS_TRIES } from './send-letters.ts'
import { TAKES_SMS } from './sms-target.ts'
import { IS_WITHHELD } from './withheld.ts'

export const DUE_SMS = sql`
  from kabar p
  join sms_tujuan t using (individu_id, kode_kabkota)
  left join sms_kirim k using (kabar_id, kode_kabkota)
  where p.kanal = 'sms' and p.status = 'antre' and k.hasil is null
    and ${TAKES_SMS} and not ${isOvertakenSql('p')} and not ${IS_WITHHELD}
    and (k.percobaan is null or (k.diterima is null and k.percobaan < ${sql.lit(SMS_TRIES)}
      and k.waktu < jam() - interval '5 minutes' * (2 ^ (k.percobaan - 1))))`

/** Regencies with notices to send. */
export async function findSmsRegencies(act: Act, due: RawBuilder<unknown>): Promise<string[]> {
  const { rows } = await sql<{ kode_kabkota: string }>`select distinct kode_kabkota ${due}`.execute(act.tx)
  return rows.map((row) => row.kode_kabkota)
}

export interface Outgoing {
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

/** The oldest notices to send in a regency. `due` is `DUE_SMS` with further conditions. */
export async function lockOutgoing(
  act: Act,
  due: RawBuilder<unknown>,
  kode_kabkota: string,
): Promise<Outgoing[]> {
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
  return waiting
}

const AT_ONCE = 100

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

export async function recordTries(
  act: Act,
  kode_kabkota: string,
  lewat: string,
  rows: readonly (Outgoing & { acuan: number })[],
): Promise<void> {
  await insertRows(
    act.tx,
    'sms_kirim',
    rows.map(({ kabar_id, percobaan, acuan }) => ({
      kabar_id,
      kode_kabkota,
      percobaan,
      lewat,
      acuan,
      waktu: act.now,
    })),
    sql`(kabar_id, kode_kabkota) do update set percobaan = excluded.percobaan, waktu = excluded.waktu,
      lewat = excluded.lewat`,
  )
}

export async function recordTaken(act: Act, message: Outgoing, pesan_id: string): Promise<void> {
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

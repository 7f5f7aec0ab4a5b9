import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { IndividuRow } from '../penduduk/open-individu.ts'
import { TO_PHONE_ON_RECORD } from './kabar-rules.ts'

export async function cancelKabar(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  ids: readonly string[],
): Promise<void> {
  await sql`update kabar set status = 'batal'
    where kabar_id = any (${ids}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(tx)
}

/** Returns a row if the notice still waited. */
export async function cancelIfWaiting(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  kabar_id: string,
): Promise<{ isPrinted: boolean }[]> {
  const { rows } = await sql<{ isPrinted: boolean }>`update kabar set status = 'batal'
    where kabar_id = ${kabar_id} and kode_kabkota = ${kode_kabkota} and status = 'antre'
    returning cetakan_id is not null as "isPrinted"`.execute(tx)
  return rows
}

/** The report no longer holds, or the death has taken effect: what has not left yet is not sent. */
export async function cancelReported({ tx }: Act, { individu_id, kode_kabkota }: IndividuRow): Promise<void> {
  await sql`update kabar set status = 'batal' where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota}
    and kode = any (${TO_PHONE_ON_RECORD}::text[]) and status = 'antre'`.execute(tx)
}

/** The newest report of her death stands on paper, which may be in her hands. */
export async function isReportPrinted(
  { tx }: Act,
  { individu_id, kode_kabkota }: IndividuRow,
): Promise<boolean> {
  const { rows } = await sql<{ isPrinted: boolean }>`
    select cetakan_id is not null as "isPrinted" from kabar
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and kode = 'individu.dikabarkan_meninggal'
    order by created_at desc limit 1`.execute(tx)
  return rows[0]?.isPrinted ?? false
}

/** Cancels a case's waiting notices to its person. Returns whether any of its notices was sent or printed. */
export async function cancelOfCase(
  act: Act,
  { perkara_id, individu_id, kode_kabkota }: Record<'perkara_id' | 'individu_id' | 'kode_kabkota', string>,
): Promise<boolean> {
  const own = sql`individu_id = ${individu_id} and perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}`
  const { rows } = await sql`select from kabar
    where ${own} and (status in ('terkirim', 'sampai') or cetakan_id is not null) limit 1`.execute(act.tx)
  await sql`update kabar set status = 'batal' where ${own} and status = 'antre'`.execute(act.tx)
  return rows.length > 0
}

/** Holds back the notices of these cases' results. */
export async function deferResults(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  rows: readonly Record<'individu_id' | 'perkara_id', string>[],
  until: Date,
): Promise<void> {
  await sql`update kabar set ditunda_sampai = ${until}
    where individu_id = any (${rows.map((row) => row.individu_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and perkara_id = any (${rows.map((row) => row.perkara_id)}::uuid[]) and kode = 'penetapan.hasil'
      and status = 'antre' and pembawa = 'desa' and antar is null`.execute(tx)
}

/**
 * The village, not the team, now delivers a person's unprinted notices about these cases and about the month's
 * result.
 */
export async function passToVillage(
  { tx }: Pick<Act, 'tx'>,
  kode_kabkota: string,
  records: readonly string[],
  perkaraIds: readonly string[],
): Promise<void> {
  await sql`update kabar set pembawa = 'desa'
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}
      and pembawa = 'tim' and status = 'antre' and cetakan_id is null
      and (perkara_id = any (${perkaraIds}::uuid[]) or perkara_id is null and kode = 'penetapan.hasil')`.execute(
    tx,
  )
}

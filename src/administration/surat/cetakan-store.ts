import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { TOLD_AT } from '../../core/kabar/paper.ts'
import { inRegency } from '../../platform/db/citus.ts'
import type { Surat } from './surat.ts'
import { IS_PRINTED, noticesSql, waitsFor } from './waiting.ts'

/** Letters that were printed together, and whose delivery is not recorded yet. */
export interface Cetakan {
  cetakan_id: string
  dicetak_pada: Date
  jumlah: number
}

/** The page offers so many; the next ones appear when these are recorded. */
export const MOST_PRINTS = 12

/** The prints with letters that still wait for this officer, oldest first. The one that is `asked` is always among them. */
export async function listCetakan(act: Act, asked?: string, kode_desa?: string): Promise<Cetakan[]> {
  const { rows } = await sql<Cetakan>`
    select k.cetakan_id, min(k.dicetak_pada) as dicetak_pada, count(distinct k.surat_id)::int as jumlah
    from ${noticesSql(act)} where ${IS_PRINTED} and ${waitsFor(act, kode_desa)}
    group by k.cetakan_id order by k.cetakan_id = ${asked ?? null}::uuid desc, 2, 1 limit ${MOST_PRINTS}`.execute(
    act.tx,
  )
  return rows.toSorted((a, b) => a.dicetak_pada.getTime() - b.dicetak_pada.getTime())
}

/** All letters that a print has, waiting or not. Empty when nothing was printed under this id. */
export async function findLetterIds({ tx }: Act, cetakan_id: string): Promise<string[]> {
  const { rows } = await sql<{ surat_id: string }>`
    select distinct surat_id from kabar where cetakan_id = ${cetakan_id}`.execute(tx)
  return rows.map(({ surat_id }) => surat_id)
}

/** Notes what is on the paper, so that a notice that comes later is not recorded as delivered with it. */
export async function recordCetakan(act: Act, cetakan_id: string, notices: readonly Surat[]): Promise<void> {
  for (const [kode_kabkota, own] of Map.groupBy(notices, (one) => one.kode_kabkota))
    await sql`
      update kabar k set cetakan_id = ${cetakan_id}, surat_id = n.surat_id, dicetak_pada = ${act.now}
      from unnest(${own.map((one) => one.kabar_id)}::uuid[], ${own.map((one) => one.surat_id)}::uuid[]) as n (kabar_id, surat_id)
      where k.kabar_id = n.kabar_id and k.kode_kabkota = ${kode_kabkota} and k.status in ('antre', 'terkirim')`.execute(
      act.tx,
    )
}

/** Notes that the social office has printed these notices with all that they say. */
export async function recordOfficePrint(
  act: Act,
  cetakan_id: string,
  notices: readonly Surat[],
): Promise<void> {
  for (const [kode_kabkota, own] of Map.groupBy(notices, (one) => one.kode_kabkota))
    await sql`
      update kabar set cetakan_dinas_id = ${cetakan_id}, dicetak_dinas = ${act.now}
      where kabar_id = any (${own.map((one) => one.kabar_id)}::uuid[]) and kode_kabkota = ${kode_kabkota}
        and dicetak_dinas is null`.execute(act.tx)
}

/** These notices are on their way to their villages, which record their delivery also after an SMS. */
export async function recordSent({ tx, now }: Act, notices: readonly Surat[]): Promise<void> {
  await sql`update kabar set dikirim_desa = ${now}, menyusul = menyusul or kanal = 'sms'
    where kabar_id = any (${notices.map((one) => one.kabar_id)}::uuid[]) and ${inRegency(tx)}`.execute(tx)
}

/** Those of these notices that were printed or delivered without their reason wait again, for the letter that has it. */
export async function reopenUntold({ tx }: Act, ids: readonly string[]): Promise<void> {
  await sql`update kabar k set status = 'antre', sampai_pada = null, diserahkan_id = null, dicetak_pada = null
    where k.kabar_id = any (${ids}::uuid[]) and ${inRegency(tx, 'k')} and k.dicetak_dinas is null
      and (k.status = 'sampai' and ${TOLD_AT} is null or k.status = 'antre' and k.dicetak_pada is not null)`.execute(
    tx,
  )
}

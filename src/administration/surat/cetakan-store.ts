import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Surat } from './surat.ts'
import { IS_PRINTED, NOTICES, waitsFor } from './waiting.ts'

/** Letters that were printed together, and whose delivery is not recorded yet. */
export interface Cetakan {
  cetakan_id: string
  dicetak_pada: Date
  jumlah: number
}

/** The page offers so many; the next ones appear when these are recorded. */
export const MOST_PRINTS = 12

/** The prints with letters that still wait for this officer, oldest first. */
export async function listCetakan(act: Act): Promise<Cetakan[]> {
  const { rows } = await sql<Cetakan>`
    select k.cetakan_id, min(k.dicetak_pada) as dicetak_pada, count(distinct k.surat_id)::int as jumlah
    from ${NOTICES} where ${IS_PRINTED} and ${waitsFor(act)}
    group by k.cetakan_id order by 2, 1 limit ${MOST_PRINTS}`.execute(act.tx)
  return rows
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
      where k.kabar_id = n.kabar_id and k.kode_kabkota = ${kode_kabkota} and k.status = 'antre'`.execute(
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

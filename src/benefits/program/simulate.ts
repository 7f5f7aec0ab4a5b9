import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { type AnswerRow, answersSql, priceAnswers } from './answers-sql.ts'
import { factsSql } from './facts-sql.ts'
import { findMembers, type Family } from './members.ts'
import type { Program } from './program.ts'

/** So many families answer within a few seconds, whatever the size of the register. */
const SAMPLE = 5_000

export const GROUPS = ['disabilitas', 'lansia', 'anak', 'hamil'] as const
export type Group = (typeof GROUPS)[number]

/** One person or family of the sample, by the rules of today and by the new ones. */
export interface Simulated extends Record<Group, boolean> {
  kode_kabkota: string
  lama: AnswerRow['jawaban']
  baru: AnswerRow['jawaban']
  /** Rupiah by each rule, for the time that the programme names; 0 when it says no. */
  lamaRupiah: number
  baruRupiah: number
}

export interface Simulation {
  rows: readonly Simulated[]
  /** How many each row stands for; 1 when everybody was asked. */
  weight: number
}

type Row = Record<Group, boolean> & {
  kode_kabkota: string
  lama: AnswerRow['jawaban']
  baru: AnswerRow['jawaban']
  lama_tanda: number[]
  baru_tanda: number[]
}

/** Asks a sample of families what would change with other rules in a month. Decides and stores nothing. */
export async function simulate(
  act: Act,
  before: Program,
  after: Program,
  periode: string,
): Promise<Simulation> {
  const { families, weight } = await drawFamilies(act)
  const members = await findMembers(act, families, `${periode}-01`)
  const isPersonal = sql.lit(before.isPersonal)
  const { rows } = await withPlan(act, 'hashJoins', () =>
    sql<Row>`
    with ${factsSql(members, periode)},
      lama as materialized (${answersSql(before)}), baru as materialized (${answersSql(after)}),
      ciri as (
        select case when ${isPersonal} then individu_id else keluarga_id end as id, kode_kabkota,
          coalesce(bool_or(disabilitas), false) as disabilitas, coalesce(bool_or(umur >= 70), false) as lansia,
          coalesce(bool_or(umur < 6), false) as anak, bool_or(hamil) as hamil
        from orang where hidup group by 1, 2)
    select k.kode_kabkota, k.disabilitas, k.lansia, k.anak, k.hamil, l.jawaban as lama, b.jawaban as baru,
      l.tanda as lama_tanda, b.tanda as baru_tanda
    from lama l join baru b on b.id = l.id join ciri k on k.id = l.id`.execute(act.tx),
  )
  const [lama, baru] = [
    priceAnswers(
      before,
      rows.map((row) => row.lama_tanda),
    ),
    priceAnswers(
      after,
      rows.map((row) => row.baru_tanda),
    ),
  ]
  const simulated = rows.map((row, n) => ({
    ...row,
    lamaRupiah: row.lama === 'ya' ? (lama[n] ?? 0) : 0,
    baruRupiah: row.baru === 'ya' ? (baru[n] ?? 0) : 0,
  }))
  return { rows: simulated, weight }
}

/** The same families each time, so that two drafts can be compared. */
async function drawFamilies({ tx }: Act): Promise<{ families: Family[]; weight: number }> {
  const { rows: guessed } = await sql<{ jumlah: number }>`
    select reltuples::float8 as jumlah from pg_class where oid = 'keluarga'::regclass`.execute(tx)
  // no guess: the table was never analysed, or Citus keeps its rows in other tables
  const { rows: known } =
    (guessed[0]?.jumlah ?? 0) > 0
      ? { rows: guessed }
      : await sql<{ jumlah: number }>`select count(*)::float8 as jumlah from keluarga`.execute(tx)
  // a small register is asked whole
  const share = Math.min(1, SAMPLE / Math.max(known[0]?.jumlah ?? 0, 1))
  const { rows: families } = await sql<Family>`
    select keluarga_id, kode_kabkota from keluarga tablesample system (${share * 100}) repeatable (1)
    limit ${2 * SAMPLE}`.execute(tx)
  const drawn = Math.max(families.length, 1)
  return { families, weight: share === 1 ? 1 : Math.max(known[0]?.jumlah ?? 0, drawn) / drawn }
}

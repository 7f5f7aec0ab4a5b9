import type pg from 'pg'

/** Who is asked about: somebody at a desk, a proposal that waits, or the register in the night. */
export type Urgency = 'now' | 'case' | 'round'

/** The part of a day's calls that each may use up. The night comes first, so it must leave some for the day. */
const SHARE: Readonly<Record<Urgency, number>> = { now: 1, case: 0.9, round: 0.6 }

/** The calls that the registry allows in a day, counted for all processes together. */
export interface DailyCalls {
  /** Counts one call. False when none is left for this urgency. */
  take(urgency: Urgency): Promise<boolean>
  isSpent(urgency: Urgency): Promise<boolean>
  /** The service has said how many are left. */
  learn(left: number): Promise<void>
}

const TODAY = `(jam() at time zone 'Asia/Jakarta')::date`
// `least` skips nulls; without any known limit the comparison is null
const IS_SPENT = `coalesce(s.hari = ${TODAY} and s.dipakai >= least(nullif($1::int, 0), s.batas) * $2::numeric, false)`

/** `agreed`: the calls a day by the office's agreement; 0 when only the service knows. */
export function openDailyCalls(pekerja: pg.Pool, agreed: number): DailyCalls {
  return {
    async take(urgency) {
      const { rowCount } = await pekerja.query(
        `insert into sambungan as s (nama, waktu, hari, dipakai) values ('dukcapil', now(), ${TODAY}, 1)
         on conflict (nama) do update set hari = excluded.hari,
           dipakai = case when s.hari = excluded.hari then s.dipakai + 1 else 1 end,
           batas = case when s.hari = excluded.hari then s.batas end
         where not ${IS_SPENT.replace(TODAY, 'excluded.hari')}`,
        [agreed, SHARE[urgency]],
      )
      return rowCount === 1
    },
    async isSpent(urgency) {
      const { rows } = await pekerja.query<{ habis: boolean }>(
        `select ${IS_SPENT} as habis from sambungan s where nama = 'dukcapil'`,
        [agreed, SHARE[urgency]],
      )
      return rows[0]?.habis === true
    },
    async learn(left) {
      await pekerja.query(`update sambungan set batas = dipakai + $1 where nama = 'dukcapil'`, [
        Math.max(left, 0),
      ])
    },
  }
}

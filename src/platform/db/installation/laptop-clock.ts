import { sql } from 'kysely'
import type pg from 'pg'
import { DAY_MS } from '../../lib/duration.ts'
import type { Tx } from '../transaction.ts'

/** A laptop may lie unused for a month and a half. */
const FORWARD_MS = 45 * DAY_MS
/** A wrong time zone is less. */
const BACK_MS = DAY_MS
const NOTED_EVERY_MS = 60_000

/** The clock shows `now`, and showed `last` before. */
export interface ClockJump {
  now: Date
  last: Date
}

type Client = Pick<pg.ClientBase, 'query'>

/** The jump that waits for an officer's word, or null. It ends by itself when the clock is mended. Writes nothing. */
export async function findClockJump(client: Client): Promise<ClockJump | null> {
  return toJump(await readClock(client))
}

/** The same, and notes the time unless it has jumped. */
export async function followClock(client: Client): Promise<ClockJump | null> {
  const { now, last } = await readClock(client)
  const jump = toJump({ now, last })
  if (jump || (last && now.getTime() - last.getTime() < NOTED_EVERY_MS)) return jump
  await client.query(
    `insert into jam_laptop (waktu) values ($1)
     on conflict (single) do update set waktu = excluded.waktu where jam_laptop.waktu = $2`,
    [now, last],
  )
  return null
}

export async function acceptClock({ tx, now }: { tx: Tx; now: Date }): Promise<void> {
  await sql`update jam_laptop set waktu = ${now}`.execute(tx)
}

interface ClockRow {
  now: Date
  /** Null on a new register. */
  last: Date | null
}

async function readClock(client: Client): Promise<ClockRow> {
  const { rows } = await client.query<ClockRow>('select jam() as now, (select waktu from jam_laptop) as last')
  if (!rows[0]) throw new Error('a select without a row')
  return rows[0]
}

function toJump({ now, last }: ClockRow): ClockJump | null {
  if (last === null) return null
  const moved_ms = now.getTime() - last.getTime()
  return moved_ms >= FORWARD_MS || moved_ms <= -BACK_MS ? { now, last } : null
}

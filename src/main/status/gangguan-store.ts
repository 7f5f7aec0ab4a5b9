import type pg from 'pg'
import { requestKeepalive } from '../../platform/db/session-lock.ts'

const WATCH_LOCK = 5_374_187
/** A fault that returns within this time is the same one. */
const IS_CURRENT = `terlihat between now() - interval '1 hour' and now()`

/** False while another process is looking. The turn ends with the connection. */
export async function takeTurn(client: pg.Client): Promise<boolean> {
  await requestKeepalive(client)
  const { rows } = await client.query<{ is_ours: boolean }>('select pg_try_advisory_lock($1) as is_ours', [
    WATCH_LOCK,
  ])
  return rows[0]?.is_ours === true
}

/** When each present fault was last mailed, in milliseconds since 1970. */
export type Mailed = ReadonlyMap<string, number>

export async function readMailed(client: pg.Client): Promise<Mailed> {
  const { rows } = await client.query<{ nama: string; waktu: Date }>(
    `select nama, coalesce(dikabarkan, terlihat) as waktu from gangguan where ${IS_CURRENT}`,
  )
  return new Map(rows.map(({ nama, waktu }) => [nama, waktu.getTime()]))
}

/** Notes that these mailed faults still last. */
export async function saveMailed(client: pg.Client, mailed: Mailed): Promise<void> {
  for (const [nama, time] of mailed)
    await client.query(
      `insert into gangguan (nama, terlihat, dikabarkan) values ($1, now(), $2)
     on conflict (nama) do update set terlihat = excluded.terlihat, dikabarkan = excluded.dikabarkan`,
      [nama, new Date(time)],
    )
  await client.query(`delete from gangguan where not (${IS_CURRENT})`)
}

import type pg from 'pg'
import { LaunchProblem } from '../launch-problem.ts'

/** Was this database made by version 0.1.0? Only it has the keys of people in this table. */
export async function isFormat1(inside: pg.Client): Promise<boolean> {
  const { rowCount } = await inside.query(
    `select from pg_class c join pg_namespace n on n.oid = c.relnamespace
     where n.nspname = 'kunci' and c.relname = 'kunci_subjek'`,
  )
  return Boolean(rowCount)
}

/** No migration leads from that format to today's. */
export async function refuseFormat1(inside: pg.Client): Promise<void> {
  if (await isFormat1(inside))
    throw new LaunchProblem(['terminal.galat.formatLama'], ['terminal.galat.formatLamaLangkah'])
}

import type { PostgresQueryResult } from 'kysely'
import type pg from 'pg'
import { to as copyTo } from 'pg-copy-streams'

export const isCopy = (text: string) => text.startsWith('copy ')

/** Runs `copy ... to stdout`. Returns all its lines in one row: a third of the work of reading them as rows. */
export async function copyOut(client: pg.ClientBase, text: string): Promise<PostgresQueryResult<unknown>> {
  const pieces: Buffer[] = []
  for await (const piece of client.query(copyTo(text))) pieces.push(piece as Buffer)
  return { command: 'SELECT', rowCount: 1, rows: [{ isi: Buffer.concat(pieces) }] }
}

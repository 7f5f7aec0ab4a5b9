import type pg from 'pg'
import { blockOf } from './session-connection.ts'

/** Reads regional tables of all regions as the system, on a worker's connection and without an act. */
export async function readRegional<Row>(
  pekerja: Pick<pg.ClientBase, 'query'>,
  query: string,
): Promise<Row[]> {
  const scope = blockOf(Object.entries({ 'app.kabkota': '*', 'app.peran': 'sistem', 'app.susulan': 'ya' }))
  // statements that are sent together share a transaction, and the scope ends with it
  const results = await pekerja.query(`do $$${scope}$$; ${query}`)
  return [results].flat().at(-1)?.rows ?? []
}

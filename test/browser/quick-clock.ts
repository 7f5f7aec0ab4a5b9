import pg from 'pg'
import type { TestDatabase } from '../support/database.ts'

const TURN =
  /^create or replace function jam\(\) .* return '(\S+) (\S+)'::timestamp at time zone 'Asia\/Jakarta'$/

/**
 * The demo turns its clock by replacing `jam()`, which hundreds of times drops each connection's plans. Until the returned
 * function is called, these turns set the tests' own clock instead, which keeps the plans.
 */
export function lendClock(testDb: TestDatabase): () => void {
  const client = pg.Client.prototype
  const query = Reflect.get(client, 'query')
  Object.assign(client, {
    query(this: pg.Client, ...args: unknown[]): unknown {
      const turn = typeof args[0] === 'string' && TURN.exec(args[0])
      return turn ? testDb.setJam(`${turn[1]}T${turn[2]}:00+07:00`) : Reflect.apply(query, this, args)
    },
  })
  return () => void Object.assign(client, { query })
}

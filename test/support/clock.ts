import pg from 'pg'
import { setClock } from '../../src/platform/db/schema/clock.ts'

/** Until then a database has the schema of a real one, which tests of backups and of the schema need. */
const PLAIN_TURNS = 3

const SEQUENCE_CLOCK = `create sequence if not exists jam_uji; grant select on jam_uji to public;
  create or replace function baca_jam_uji() returns timestamptz language plpgsql stable as $$ begin
    return to_timestamp(pg_sequence_last_value('jam_uji') / 1000.0); end $$;
  grant execute on function baca_jam_uji to public`

/**
 * Returns what sets a database's clock; null is the real time. Replacing `jam()` drops every plan that reads it, so
 * where `isKept`, a clock that is turned often keeps its time in a sequence.
 */
export function createClock(owner: pg.Client, isKept: boolean): (iso: string | null) => Promise<void> {
  let turns = 0
  let isSequence = false
  return async (iso) => {
    turns += 1
    if (iso === null || !isKept || turns <= PLAIN_TURNS) {
      isSequence = false
      return setClock(owner, iso === null ? 'now()' : `timestamptz ${pg.escapeLiteral(iso)}`)
    }
    if (!isSequence) await owner.query(SEQUENCE_CLOCK)
    await owner.query(`select setval('jam_uji', (extract(epoch from $1::timestamptz) * 1000)::bigint)`, [iso])
    if (!isSequence) await setClock(owner, 'baca_jam_uji()')
    isSequence = true
  }
}

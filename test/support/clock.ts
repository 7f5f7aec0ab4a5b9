import pg from 'pg'
import { setClock } from '../../src/platform/db/schema/clock.ts'

/** Sets the time that `jam()` reads; null is the real time. */
export function setTestClock(owner: pg.Client, iso: string | null): Promise<void> {
  return setClock(owner, iso === null ? 'now()' : `timestamptz ${pg.escapeLiteral(iso)}`)
}

const SEQUENCE_CLOCK = `create sequence if not exists jam_uji; grant select on jam_uji to public;
  create or replace function jam() returns timestamptz language plpgsql stable parallel safe cost 1 as $$ begin
    return coalesce(to_timestamp(pg_sequence_last_value('public.jam_uji') / 1000.0), now()); end $$`

const TURN = `select setval('jam_uji', coalesce(extract(epoch from $1::timestamptz) * 1000, 1)::bigint, $1 is not null)
  from pg_proc where oid = 'jam'::regproc and prosrc like '%jam_uji%'`

/** Replacing `jam()` drops every plan that reads it. This clock keeps its time in a sequence instead. */
export async function createSequenceClock(owner: pg.Client): Promise<(iso: string | null) => Promise<void>> {
  await owner.query(SEQUENCE_CLOCK)
  return async (iso) => {
    if ((await owner.query(TURN, [iso])).rowCount) return
    // the demo has put its own clock there
    await owner.query(SEQUENCE_CLOCK)
    await owner.query(TURN, [iso])
  }
}

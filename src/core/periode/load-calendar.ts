import type pg from 'pg'
import { addDays } from '../../platform/lib/date.ts'
import { jendelaOf } from './periode.ts'
import { addPeriode, dateOf } from './wib.ts'

const FIRST = '2022-04'
const LAST = '2035-12'

/**
 * Updates the days of the calendar's windows (table jendela_hari) to the rules in the program, as the owner. Past
 * days are not changed, because steps of cases refer to them. `last`: the last month.
 */
export async function loadCalendar(owner: pg.Client, last = LAST): Promise<void> {
  const days = [...openDays(last)]
  if (await isLoaded(owner, days)) return
  await owner.query('begin')
  await owner.query(
    `delete from jendela_hari where perpanjangan_id is null and hari > (jam() at time zone 'Asia/Jakarta')::date
     and (jendela, hari, periode) not in (select * from unnest($1::text[], $2::date[], $3::text[]))`,
    columns(days),
  )
  await owner.query(
    `insert into jendela_hari (jendela, kode_wilayah, hari, periode)
     select jendela, '0000', hari, periode from unnest($1::text[], $2::date[], $3::text[]) as d (jendela, hari, periode)
     on conflict do nothing`,
    columns(days),
  )
  await owner.query('commit')
}

type Day = readonly [jendela: string, hari: string, periode: string]

/** A write needs each machine of a cluster, and the program has to start while one is down. */
async function isLoaded(owner: pg.Client, days: readonly Day[]): Promise<boolean> {
  const { rows } = await owner.query<{ day: string; isAhead: boolean }>(
    `select concat_ws(' ', jendela, to_char(hari, 'YYYY-MM-DD'), periode) as day,
       hari > (jam() at time zone 'Asia/Jakarta')::date as "isAhead"
     from jendela_hari where perpanjangan_id is null`,
  )
  const [wanted, stored] = [new Set(days.map((day) => day.join(' '))), new Set(rows.map(({ day }) => day))]
  return (
    [...wanted].every((day) => stored.has(day)) &&
    rows.every(({ day, isAhead }) => !isAhead || wanted.has(day))
  )
}

function columns(days: readonly Day[]): string[][] {
  return [0, 1, 2].map((at) => days.map((day) => day[at] ?? ''))
}

function* openDays(last: string): Generator<Day> {
  for (let periode = FIRST; periode <= last; periode = addPeriode(periode, 1)) {
    for (const { kegiatan, dari, sampai } of jendelaOf(periode))
      for (let hari = dateOf(dari); hari < dateOf(sampai); hari = addDays(hari, 1))
        yield [kegiatan, hari, periode]
  }
}

import { readFile } from 'node:fs/promises'
import { sql } from 'kysely'
import type pg from 'pg'
import type { Act } from '../../platform/audit/act.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { HOLIDAY_DECREES } from './holiday-decrees.ts'
import { addWorkingDays, dateOf, endOfDate } from './wib.ts'

export const NATION = '0000'
const FIRST_YEAR = 2022
/** A site that is not restarted for so many years still has its holidays. */
const YEARS_AHEAD = 2
/** A line for each computed day: its date, a tab and its name. */
export const HOLIDAYS_FILE = new URL('../../../data/hari-libur.tsv', import.meta.url)

/** One statement about a day. `waktu` is null for a computed or decreed one, which has always held. */
export interface Holiday {
  tanggal: string
  kode_wilayah: string
  libur: boolean
  nama: string
  dasar: string | null
  waktu: Date | null
}

/** What is known about holidays from a day on, in the nation and in these regencies, oldest statement first. */
export async function findHolidays(
  { tx }: Pick<Act, 'tx'>,
  regencies: readonly string[],
  from: Date,
): Promise<Holiday[]> {
  const { rows } = await sql<Holiday>`
    select tanggal::text, kode_wilayah, libur, nama, dasar, case when petugas_id is not null then waktu end as waktu
    from hari_libur where kode_wilayah = any (${[NATION, ...regencies]}::text[]) and tanggal >= ${dateOf(from)}
    order by petugas_id is not null, hari_libur.waktu, peristiwa_id`.execute(tx)
  const estimates = rows.filter((day) => day.waktu === null && !isOutdated(day))
  const decreed = DECREED.filter(({ tanggal }) => tanggal >= dateOf(from))
  return [...estimates, ...decreed, ...rows.filter(({ waktu }) => waktu !== null)]
}

const DECREED: readonly Holiday[] = Object.entries(HOLIDAY_DECREES).flatMap(([year, { dasar, days }]) =>
  Object.entries(days).map(([day, nama]) => ({
    tanggal: `${year}-${day}`,
    kode_wilayah: NATION,
    libur: true,
    nama,
    dasar,
    waktu: null,
  })),
)

/** A decree replaces the year's estimates. One on a weekday stays, because running deadlines have counted it. */
function isOutdated({ tanggal }: Holiday): boolean {
  return tanggal.slice(0, 4) in HOLIDAY_DECREES && [0, 6].includes(new Date(tanggal).getUTCDay())
}

/** A deadline that begins at `waktu` in a regency. With `NATION`, only the nation's holidays count. */
interface Start {
  kode_kabkota: string
  waktu: Date
}

/**
 * The days off for one deadline. A day that was taken back since it began still counts. Only the type is exported, and
 * no set fits its private field, so nobody can count working days without the register's holidays.
 */
class DaysOff {
  readonly #days = new Set<string>()

  constructor(known: readonly Holiday[], start: Start) {
    for (const { tanggal, kode_wilayah, libur, waktu } of known) {
      if (kode_wilayah !== NATION && kode_wilayah !== start.kode_kabkota) continue
      if (libur) this.#days.add(tanggal)
      else if (waktu === null || waktu <= start.waktu) this.#days.delete(tanggal)
    }
  }

  has(date: string): boolean {
    return this.#days.has(date)
  }
}
export type { DaysOff }

/** Throws for a regency, or an earlier time, whose holidays were not read. */
export type DaysOffOf = (start: Start) => DaysOff

/** The days off for each of these deadlines, with one query; with none for an empty list. */
export async function findDaysOffBulk(act: Pick<Act, 'tx'>, starts: readonly Start[]): Promise<DaysOffOf> {
  const regencies = new Set(starts.map(({ kode_kabkota }) => kode_kabkota))
  const first = starts.reduce((least, { waktu }) => Math.min(least, waktu.getTime()), Infinity)
  const known = starts.length === 0 ? [] : await findHolidays(act, [...regencies], new Date(first))
  return (start) => {
    if (!regencies.has(start.kode_kabkota) || start.waktu.getTime() < first)
      throw new RangeError('the holidays of this deadline were not read')
    return new DaysOff(known, start)
  }
}

/** The days off for one deadline. */
export async function findDaysOff(act: Pick<Act, 'tx'>, kode_kabkota: string, waktu: Date): Promise<DaysOff> {
  return new DaysOff(await findHolidays(act, [kode_kabkota], waktu), { kode_kabkota, waktu })
}

/** The end of the regency's `count`th working day after today. */
export async function findWorkingDue(
  act: Pick<Act, 'tx' | 'now'>,
  kode_kabkota: string,
  count: number,
): Promise<Date> {
  return dueAfterWorkingDays(act.now, count, await findDaysOff(act, kode_kabkota, act.now))
}

/** The end of the `count`th working day after the day of `since`. */
export function dueAfterWorkingDays(since: Date, count: number, daysOff: DaysOff): Date {
  return endOfDate(addWorkingDays(dateOf(since), count, daysOff))
}

/** Fills each year that has no computed days yet, as the owner. A year is never computed twice. */
export async function loadHolidays(owner: pg.Client): Promise<void> {
  const { rows } = await owner.query<{ tahun: number }>(
    `select tahun from generate_series($1::int, extract(year from greatest(jam(), now()))::int + $2::int) as tahun
     where tahun <> all (array(select extract(year from tanggal)::int from hari_libur where petugas_id is null))`,
    [FIRST_YEAR, YEARS_AHEAD],
  )
  if (rows.length === 0) return
  const lines = (await readFile(HOLIDAYS_FILE, 'utf8')).split('\n')
  const days = lines.filter((line) => rows.some(({ tahun }) => line.startsWith(`${tahun}-`)))
  if (days.length === 0) return
  const values = days.flatMap((line) => line.split('\t'))
  await owner.query(
    `insert into hari_libur (peristiwa_id, tanggal, kode_wilayah, libur, nama)
     values ${days.map((_, n) => `($1, $${2 * n + 3}, $2, true, $${2 * n + 4})`).join()} on conflict do nothing`,
    [uuidFrom('hari_libur'), NATION, ...values],
  )
}

/** Says that these days are holidays, or are none. Returns false if that was stored before. */
export async function insertHolidays(
  act: Act,
  kode_wilayah: string,
  days: readonly string[],
  said: { peristiwa_id: string; libur: boolean; nama: string; dasar: string },
): Promise<boolean> {
  const { rows } = await sql`
    insert into hari_libur (peristiwa_id, tanggal, kode_wilayah, libur, nama, dasar, petugas_id)
    values ${sql.join(
      days.map(
        (day) =>
          sql`(${said.peristiwa_id}, ${day}, ${kode_wilayah}, ${said.libur}, ${said.nama}, ${said.dasar}, ${act.actor.petugas_id})`,
      ),
    )} on conflict do nothing returning tanggal`.execute(act.tx)
  return rows.length > 0
}

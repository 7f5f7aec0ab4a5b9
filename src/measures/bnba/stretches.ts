import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { withPlan } from '../../platform/db/plans.ts'
import { type Filter, VILLAGE_DIGITS } from './filter.ts'

/** Neighbouring villages of one regency. Every statement is about one stretch, so Citus sends it to one worker. */
export interface Stretch {
  kode_kabkota: string
  /** The first and the last village code; they need not exist. */
  from: string
  to: string
  /** It is the regency, or what is left of it, so reading whole tables is quicker than looking up. */
  isWide: boolean
}

const REGENCY_DIGITS = 4

/** The parts of the filter's place that are in the officer's region, in order. `from`: villages before it are left out. */
export async function* walkStretches(
  act: Act,
  { wilayah }: Pick<Filter, 'wilayah'>,
  from = '',
): AsyncGenerator<Stretch> {
  for (const prefix of listPrefixes(act.actor.tugas, wilayah)) {
    const last = prefix.padEnd(VILLAGE_DIGITS, '9')
    let first: string | undefined = later(prefix.padEnd(VILLAGE_DIGITS, '0'), from)
    while (first <= last) {
      if (prefix.length < REGENCY_DIGITS)
        first = await findVillage(act, sql`kode_desa between ${first} and ${last}`, 0)
      if (first === undefined) break
      const kode_kabkota = first.slice(0, REGENCY_DIGITS)
      const to = prefix.length > REGENCY_DIGITS ? last : kode_kabkota.padEnd(VILLAGE_DIGITS, '9')
      yield { kode_kabkota, from: first, to, isWide: prefix.length <= REGENCY_DIGITS }
      first = villageAfter(to)
    }
  }
}

export async function isOneStretch(act: Act, filter: Pick<Filter, 'wilayah'>): Promise<boolean> {
  return (
    filter.wilayah.length >= REGENCY_DIGITS &&
    (await Array.fromAsync(walkStretches(act, filter))).length === 1
  )
}

export function stretchOf(kode_kabkota: string): Stretch {
  return { kode_kabkota, from: `${kode_kabkota}000000`, to: `${kode_kabkota}999999`, isWide: true }
}

/** Where the appointments and the place overlap, each place once. */
function listPrefixes(tugas: readonly string[], wilayah: string): string[] {
  const inside = tugas.flatMap((own) => {
    if (own.startsWith(wilayah)) return own
    return wilayah.startsWith(own) ? wilayah : []
  })
  const all = [...new Set(inside)].toSorted()
  return all.filter((one) => !all.some((other) => other !== one && one.startsWith(other)))
}

const later = (one: string, other: string): string => (one > other ? one : other)

/** The next code; after the last one a text that sorts behind every code. */
export function villageAfter(kode_desa: string): string {
  const next = String(Number(kode_desa) + 1).padStart(VILLAGE_DIGITS, '0')
  return next.length > VILLAGE_DIGITS ? `${kode_desa}9` : next
}

/** The first villages of a stretch that have more than so many records together, or all of them. */
export async function cutStretch(act: Act, stretch: Stretch, records: number): Promise<Stretch> {
  if (stretch.from === stretch.to) return stretch
  return {
    ...stretch,
    to: (await findVillage(act, inStretch(stretch), records)) ?? stretch.to,
    isWide: false,
  }
}

/** The village of the first record that is left when so many are skipped. */
async function findVillage(
  act: Act,
  among: RawBuilder<unknown>,
  skipped: number,
): Promise<string | undefined> {
  const query = sql<{
    kode_desa: string
  }>`select kode_desa from individu i where ${among} order by kode_desa offset ${skipped} limit 1`
  const { rows } = await withPlan(act, 'listOrdered', () => query.execute(act.tx))
  return rows[0]?.kode_desa
}

/** Person `i` lives there. */
export function inStretch({ kode_kabkota, from, to }: Stretch): RawBuilder<unknown> {
  return sql`i.kode_kabkota = ${kode_kabkota} and i.kode_desa between ${from} and ${to}`
}

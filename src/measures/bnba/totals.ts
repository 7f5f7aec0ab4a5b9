import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { type ConditionKey, listDimensions, UNKNOWN } from './conditions.ts'
import { explainEmpty } from './contradictions.ts'
import { dimensionOf } from './dimension.ts'
import { type Filter, requireReadable, VILLAGE_DIGITS } from './filter.ts'
import { findGroups, type Group, splitByAddress } from './groups.ts'
import { withListed } from './question.ts'
import { isSealed } from './sieve.ts'

/** The places by which a total is split: the digits of their codes, and within a village the parts of an address. */
export const LEVELS = {
  provinsi: { digits: 2, parts: [] },
  kabkota: { digits: 4, parts: [] },
  kecamatan: { digits: 6, parts: [] },
  desa: { digits: VILLAGE_DIGITS, parts: [] },
  dusun: { digits: VILLAGE_DIGITS, parts: ['dusun'] },
  rt: { digits: VILLAGE_DIGITS, parts: ['dusun', 'rw', 'rt'] },
} as const satisfies Record<string, { digits: number; parts: readonly ConditionKey[] }>

export type Level = keyof typeof LEVELS

/** The levels that split this filter's place, the next smaller first. */
export function listLevels({ wilayah }: Pick<Filter, 'wilayah'>): Level[] {
  return (Object.keys(LEVELS) as Level[]).filter((level) => {
    const { digits, parts } = LEVELS[level]
    return wilayah.length === VILLAGE_DIGITS
      ? parts.length > 0
      : parts.length === 0 && digits > wilayah.length
  })
}

/** An exact number, and the filter that lists just those. */
export interface Count {
  total: number
  filter: Filter
}

/** `value`: one of the dimension's (`sayValue`). */
export type Cell = Count & { value: string }

export interface PlaceCount extends Count {
  kode: string
  /** For the levels within a village: its `dusun`, or its `dusun`, `rw` and `rt`. Each may be UNKNOWN. */
  parts: Readonly<Partial<Record<'dusun' | 'rw' | 'rt', string>>>
  cells: readonly Cell[]
}

/** Places and cells without anybody are left out. Unknown comes last. */
export interface Totals extends Count {
  /** Over all places. */
  cells: readonly Cell[]
  places: readonly PlaceCount[]
}

interface Split {
  by?: Level | undefined
  and?: ConditionKey | undefined
  /** If a split within a village would have to decrypt more addresses, the totals have no places. */
  mostAddresses?: number | undefined
}

/**
 * Counts who meets a filter, by place and by one more dimension (`listDimensions`). Writes no audit entry, because it names nobody.
 * Problems: those of `requireReadable`, also with `isian` 'per' for `by` and 'menurut' for `and`; bnba.bertentangan.
 */
export async function countBnba(
  act: Act,
  filter: Filter,
  { by, and, mostAddresses = Infinity }: Split = {},
): Promise<Totals> {
  requireReadable(filter, act.actor)
  const { digits, parts } = by ? LEVELS[by] : { digits: 0, parts: [] }
  if (parts.length > 0 && filter.wilayah.length !== VILLAGE_DIGITS)
    throw new Problem('bnba.perlu_desa', { isian: 'per' })
  if (and && !listDimensions(act.actor, filter.unit).includes(and)) {
    const isClosed = listDimensions({ peran: 'kepala_opd' }, filter.unit).includes(and)
    throw new Problem(isClosed ? 'bnba.tertutup' : 'bnba.tidak_terbaca', { isian: 'menurut' })
  }
  const dimension = and && dimensionOf(and, filter.unit, act.actor)
  const { groups, placed } = await withListed(act, filter, async () => {
    // a filter by address has them all opened already
    const hasIds = parts.length > 0 && !LEVELS.rt.parts.some((part) => filter.conditions[part])
    const address = hasIds ? [] : parts.map((name) => ({ subject: filter.unit, name }))
    const facts = [...address, ...(dimension?.facts ?? [])]
    const isFew = (own: readonly Group[]): boolean => sumBy(own, ({ jumlah }) => jumlah) <= mostAddresses
    // with ids, each person's encrypted facts would go to the database and back
    if (hasIds && mostAddresses < Infinity && facts.some(isSealed)) {
      const counted = await findGroups(act, filter, { digits, facts, hasIds: false })
      if (!isFew(counted)) return { groups: counted, placed: [] }
    }
    const found = await findGroups(act, filter, { digits, facts, hasIds })
    if (!hasIds) return { groups: found, placed: by ? found : [] }
    return { groups: found, placed: isFew(found) ? await splitByAddress(act, filter.unit, found) : [] }
  })
  if (groups.length === 0) explainEmpty(filter)
  const count = (own: readonly Group[], within: Filter): Count & { cells: Cell[] } => ({
    total: sumBy(own, ({ jumlah }) => jumlah),
    filter: within,
    cells: dimension?.split(own, within) ?? [],
  })
  const partsOf = (group: Group): [string, string][] =>
    parts.map((part) => [part, String(group.facts[`${filter.unit}.${part}`] ?? UNKNOWN)])
  const places = Map.groupBy(placed, (group) => JSON.stringify([group.kode, partsOf(group)]))
  const counted = [...places.values()].flatMap((own): PlaceCount[] => {
    const [first] = own
    if (!first) return []
    const conditions = {
      ...filter.conditions,
      ...Object.fromEntries(partsOf(first).map(([key, one]) => [key, [one]])),
    }
    const wilayah = first.kode.length > filter.wilayah.length ? first.kode : filter.wilayah
    const within = { ...filter, wilayah, conditions }
    return [{ kode: first.kode, parts: Object.fromEntries(partsOf(first)), ...count(own, within) }]
  })
  return { ...count(groups, filter), places: counted.toSorted(byPlace) }
}

const BY_NUMBER = new Intl.Collator('id', { numeric: true })

function byPlace(a: PlaceCount, b: PlaceCount): number {
  const compare = (part: keyof PlaceCount['parts']): number => {
    const [one = '', other = ''] = [a.parts[part], b.parts[part]]
    return Number(one === UNKNOWN) - Number(other === UNKNOWN) || BY_NUMBER.compare(one, other)
  }
  return a.kode.localeCompare(b.kode) || compare('dusun') || compare('rw') || compare('rt')
}

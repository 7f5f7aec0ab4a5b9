import { KEPERLUAN_ORANG, type KeperluanOrang } from '../../../platform/audit/keperluan.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { CONDITION_KEYS, type ConditionKey, type Reader } from '../conditions.ts'
import { type Filter, filterQuery, type Query, readFilter } from '../filter.ts'
import type { Level } from '../totals.ts'
import { listOwnLevels } from './places.ts'

export const BNBA = '/petugas/bnba'

/** How the people of a filter are shown. These stand in the address after it. */
export interface View {
  per?: Level | undefined
  menurut?: ConditionKey | undefined
  lihat?: 'nama' | undefined
  keperluan?: KeperluanOrang | undefined
  sesudah?: string | undefined
}

const VIEW_KEYS: readonly (keyof View)[] = ['per', 'menurut', 'lihat', 'keperluan', 'sesudah']

/** Problems: those of `readFilter`, and bnba.tidak_terbaca for a view that is none. */
export function readAddress(query: Query, reader: Reader): { filter: Filter; view: View } {
  const filter = readFilter(query, reader, VIEW_KEYS)
  const read = <T extends string>(key: keyof View, values: readonly T[]): T | undefined => {
    const value = values.find((one) => one === query[key])
    if (query[key] && value === undefined) throw new Problem('bnba.tidak_terbaca', { isian: key })
    return value
  }
  const view = {
    per: read('per', listOwnLevels(filter, reader)),
    menurut: read('menurut', CONDITION_KEYS),
    lihat: read('lihat', ['nama'] as const),
    keperluan: read('keperluan', KEPERLUAN_ORANG),
    sesudah: query['sesudah'] ? String(query['sesudah']) : undefined,
  }
  return { filter, view }
}

export function hrefOf(filter: Filter, view: View = {}): string {
  const own = VIEW_KEYS.flatMap((key) => (view[key] ? `${key}=${view[key]}` : []))
  return `${BNBA}?${[filterQuery(filter), ...own].join('&')}`
}

/** Where a number leads. */
export function namesHref(filter: Filter): string {
  return hrefOf(filter, { lihat: 'nama' })
}

/** A form sends its empty fields too. The address without them, which is short enough to pass on; undefined when it has none. */
export function findShortHref(query: Query): string | undefined {
  const pairs = Object.entries(query).flatMap(([key, value = '']) => [value].flat().map((one) => [key, one]))
  const filled = pairs.filter(([, value]) => value !== '')
  if (filled.length === pairs.length) return undefined
  return `${BNBA}?${new URLSearchParams(filled).toString().replaceAll('%2C', ',')}`
}

/** The filter with other values for some conditions; undefined takes one away. */
export function changeFilter(
  filter: Filter,
  changes: Readonly<Partial<Record<ConditionKey, readonly string[] | undefined>>>,
): Filter {
  const kept = Object.entries({ ...filter.conditions, ...changes }).filter(([, values]) => values)
  return { ...filter, conditions: Object.fromEntries(kept) }
}

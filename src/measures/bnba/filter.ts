import { INSIDE } from '../../platform/db/protection.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { loadWilayah, readKode } from '../../core/wilayah/wilayah.ts'
import {
  CONDITION_KEYS,
  type ConditionKey,
  conditionOf,
  type Reader,
  READERS,
  type Unit,
} from './conditions.ts'
import { requirePossible } from './contradictions.ts'
import { listRuled } from './programs.ts'

/** Whom a list or a total is about. All of its parts must hold. */
export interface Filter {
  unit: Unit
  /** A region's code of any level; '' is all that the officer sees. */
  wilayah: string
  /** The officer's own protected clients, instead of everybody who is not protected. */
  dilindungi: boolean
  /** The values of each condition that is asked; never an empty list. */
  conditions: Readonly<Partial<Record<ConditionKey, readonly string[]>>>
}

/** The parameters of an address. A value may be repeated, or list several with commas; an empty one asks nothing. */
export type Query = Readonly<Record<string, string | readonly string[] | undefined>>

export const UNITS: readonly Unit[] = ['individu', 'keluarga']

/** The roles that can be of a case team. */
export const TEAM_READERS: readonly string[] = READERS.filter((peran) => INSIDE.includes(peran))

const OWN_KEYS: readonly string[] = ['unit', 'wilayah', 'dilindungi', ...CONDITION_KEYS]
const LONGEST_KEY = 40
export const VILLAGE_DIGITS = 10

/**
 * Reads a filter from an address. `others`: the caller's own parameters; any further one is refused, because a misspelt
 * condition would give a wider list in silence. Problems, each with its key as `isian`: bnba.tidak_terbaca, bnba.tertutup,
 * bnba.bertentangan, bnba.perlu_desa; and sesi.peran_salah, sesi.di_luar_wilayah.
 */
export function readFilter(query: Query, reader: Reader, others: readonly string[] = []): Filter {
  if (!READERS.includes(reader.peran)) throw new Problem('sesi.peran_salah')
  const odd = Object.keys(query).find((key) => !OWN_KEYS.includes(key) && !others.includes(key))
  if (odd !== undefined) throw unreadable(odd.replace(/\W/g, '').slice(0, LONGEST_KEY))
  const asked = CONDITION_KEYS.map((key) => [key, readValues(key, textsOf(query[key]), reader)] as const)
  const [onlyTugas = ''] = reader.tugas.length === 1 ? reader.tugas : []
  const wilayah = readOne(query, 'wilayah', readWilayah) ?? ''
  const filter: Filter = {
    unit: readOne(query, 'unit', (text) => UNITS.find((unit) => unit === text)) ?? 'individu',
    // an address that a wider office passed on must not name more than is counted
    wilayah: onlyTugas.startsWith(wilayah) ? onlyTugas : wilayah,
    dilindungi: readOne(query, 'dilindungi', (text) => (text === 'ya' ? true : null)) ?? false,
    conditions: Object.fromEntries(asked.filter(([, values]) => values.length > 0)),
  }
  requireReadable(filter, reader)
  requirePossible(filter)
  return filter
}

/** Refuses a filter that asks what this officer may not read. Every total and list does so again, whoever made its filter. */
export function requireReadable(filter: Filter, reader: Reader): void {
  const { wilayah, dilindungi } = filter
  if (!READERS.includes(reader.peran)) throw new Problem('sesi.peran_salah')
  if (!reader.tugas.some((own) => own.startsWith(wilayah) || wilayah.startsWith(own)))
    throw new Problem('sesi.di_luar_wilayah', { isian: 'wilayah' })
  if (dilindungi && !TEAM_READERS.includes(reader.peran))
    throw new Problem('bnba.tertutup', { isian: 'dilindungi' })
  for (const [key, values] of askedBy(filter)) {
    if (!mayAsk(reader, key, values)) throw new Problem('bnba.tertutup', { isian: key })
    if (conditionOf(key).sealed === 'alamat' && wilayah.length !== VILLAGE_DIGITS)
      throw new Problem('bnba.perlu_desa', { isian: key })
  }
}

export function mayAsk(reader: Reader, key: ConditionKey, values: readonly string[]): boolean {
  const { roles, kind, choices } = conditionOf(key)
  const isOffered = kind !== 'each' || values.every((value) => choices(reader).includes(value))
  return roles.includes(reader.peran) && isOffered
}

/** The conditions of a filter with their values, in the order of their declaration. */
export function askedBy({ conditions }: Pick<Filter, 'conditions'>): [ConditionKey, readonly string[]][] {
  return CONDITION_KEYS.flatMap((key) => (conditions[key] ? [[key, conditions[key]]] : []))
}

/** The canonical address of a filter, without the `?`. `readFilter` reads it again. */
export function filterQuery(filter: Filter): string {
  const query = new URLSearchParams({ unit: filter.unit })
  if (filter.wilayah !== '') query.set('wilayah', filter.wilayah)
  if (filter.dilindungi) query.set('dilindungi', 'ya')
  for (const [key, values] of askedBy(filter)) query.set(key, values.join())
  return query.toString().replaceAll('%2C', ',')
}

function textsOf(value: Query[string]): string[] {
  const texts = [value ?? []].flat().flatMap((one) => one.split(','))
  return [...new Set(texts.map((text) => text.trim()))].filter((text) => text !== '')
}

function readOne<T>(query: Query, key: string, read: (text: string) => T | null | undefined): T | undefined {
  const [text, second] = textsOf(query[key])
  if (text === undefined) return undefined
  const value = second === undefined ? read(text) : null
  if (value === null || value === undefined) throw unreadable(key)
  return value
}

/** People may still be recorded under a code that was abolished. */
function readWilayah(text: string): string | null {
  const kode = readKode(text)
  return kode === null || loadWilayah().read(kode).arti === 'tidak_dikenal' ? null : kode
}

const BY_NUMBER = new Intl.Collator('id', { numeric: true })

function readValues(key: ConditionKey, texts: readonly string[], reader: Reader): string[] {
  const { kind, choices, read } = conditionOf(key)
  // a programme that is closed to the role is understood, and refused as closed
  const known = [...choices(reader), ...(kind === 'each' && key !== 'aset' ? listRuled(reader) : [])]
  const values = texts.map((text) => {
    const value = known.includes(text) ? text : read?.(text)
    if (!value) throw unreadable(key)
    return value
  })
  if (values.length > 1 && (kind === 'number' || kind === 'date')) throw unreadable(key)
  return [...new Set(values)].toSorted(BY_NUMBER.compare)
}

function unreadable(isian: string): Problem {
  return new Problem('bnba.tidak_terbaca', { isian })
}

/** It asks who is eligible by a programme's rule. */
export function isByRule({ conditions }: Pick<Filter, 'conditions'>): boolean {
  return Boolean(conditions.layak ?? conditions.mungkin_layak)
}

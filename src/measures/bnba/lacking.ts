import { say } from '../../platform/lib/language.ts'
import { type ConditionKey, conditionOf, type Reader, UNKNOWN } from './conditions.ts'
import { findContradiction } from './contradictions.ts'
import { askedBy, type Filter } from './filter.ts'
import { changeFilter } from './pages/address.ts'
import { sayCondition } from './words.ts'

/** Those who lack a fact that a filter asks, and so are not in its number. */
export interface Lacking {
  text: string
  filter: Filter
}

export function listLacking(filter: Filter, reader: Reader): Lacking[] {
  const found = askedBy(filter).flatMap(([key, values]) => findUnknown(key, values, filter, reader))
  return [...new Map(found)]
    .filter(([, other]) => findContradiction(other) === null)
    .map(([text, other]) => ({ text, filter: other }))
}

function findUnknown(
  key: ConditionKey,
  values: readonly string[],
  filter: Filter,
  reader: Reader,
): [text: string, other: Filter][] {
  if (key === 'layak')
    return [[say('bnba.syarat_kurang'), changeFilter(filter, { layak: undefined, mungkin_layak: values })]]
  if (key === 'umur_dari' || key === 'umur_sampai') {
    const other = changeFilter(filter, { umur_dari: undefined, umur_sampai: undefined, umur: [UNKNOWN] })
    return [[say('bnba.kolom.umur'), other]]
  }
  const { choices, sealed } = conditionOf(key)
  const mayLack = sealed === 'alamat' || choices(reader).includes(UNKNOWN)
  return mayLack && !values.includes(UNKNOWN)
    ? [[sayCondition(key), changeFilter(filter, { [key]: [UNKNOWN] })]]
    : []
}

/** Facts that are recorded only where they hold, so that nobody is known to lack them. */
const ONLY_YES: readonly ConditionKey[] = ['hamil', 'sakit_menahun', 'bantuan']

/** For each such fact that a filter asks: everybody in its place who has it. If that is nobody, the fact is not being recorded. */
export function listBases(filter: Filter): Filter[] {
  return ONLY_YES.filter((key) => filter.conditions[key]?.join() === 'ya').map((key) => ({
    ...filter,
    conditions: { [key]: ['ya'] },
  }))
}

import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { type ConditionKey, conditionOf, type Reader, UNKNOWN } from '../conditions.ts'
import { findContradiction } from '../contradictions.ts'
import { askedBy, type Filter } from '../filter.ts'
import { countBnba } from '../totals.ts'
import { sayCondition } from '../words.ts'
import { changeFilter, hrefOf } from './address.ts'

/** Those who lack a fact that a filter asks, and so are not in its number. */
export interface Lacking {
  text: string
  filter: Filter
}

/** A zero must not pass for "there are none", so beside it they are counted. Elsewhere that would double the page's time. */
export async function findLacking(act: Act, filter: Filter, total: number): Promise<Lacking[]> {
  const found = askedBy(filter).flatMap(([key, values]) => findUnknown(key, values, filter, act.actor))
  const all = [...new Map(found)]
    .filter(([, other]) => findContradiction(other) === null)
    .map(([text, other]) => ({ text, filter: other }))
  if (total > 0) return all
  const counted: Lacking[] = []
  for (const one of all) {
    const { total: jumlah } = await countBnba(act, one.filter)
    const number = say(`bnba.jumlah.${filter.unit}`, { jumlah })
    if (jumlah > 0) counted.push({ ...one, text: `${one.text} (${number})` })
  }
  return counted
}

export function Unknowns({ lacking, total }: { lacking: readonly Lacking[]; total: number }) {
  if (lacking.length === 0) return null
  return (
    <p class={total > 0 ? 'unknowns dim' : 'unknowns note warn'}>
      {say(total > 0 ? 'bnba.belum_dihitung' : 'bnba.belum_tentu')}{' '}
      {lacking.map(({ text, filter }) => (
        <a href={hrefOf(filter)}>{text}</a>
      ))}
    </p>
  )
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

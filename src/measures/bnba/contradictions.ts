import { Problem } from '../../platform/lib/problem.ts'
import { boundsOf, type ConditionKey, OLDEST, UNKNOWN } from './conditions.ts'
import type { Filter } from './filter.ts'
import { INSURANCE, listByUnit } from './programs.ts'

const FOR_FAMILIES = listByUnit('keluarga')

type Pair = readonly [ConditionKey, ConditionKey]

/** Who has the first value of the first condition can't have the second value of the second. */
const EXCLUDING: readonly (readonly [ConditionKey, string, ConditionKey, string])[] = [
  ['terdaftar', 'ya', 'keluarga_terdaftar', 'tidak'],
  ['jaminan', 'ya', 'bantuan', 'tidak'],
  ['disabilitas', 'ya', 'rentan', 'tidak'],
  ['disabilitas_berat', 'ya', 'disabilitas', 'tidak'],
  ['disabilitas_berat', 'ya', 'rentan', 'tidak'],
]

/** Problem bnba.bertentangan when two conditions of a filter can't hold together. */
export function requirePossible(filter: Filter): void {
  const clash = findContradiction(filter)
  if (clash) throw contradiction(clash)
}

/** The same for a filter that found nobody. The register may hold a pregnancy of somebody who is recorded as male, and then lists him. */
export function explainEmpty({ conditions: { hamil, jenis_kelamin } }: Filter): void {
  if (hamil?.join() === 'ya' && jenis_kelamin?.join() === 'L') throw contradiction(['jenis_kelamin', 'hamil'])
}

function contradiction(keys: Pair): Problem {
  const fields = Object.fromEntries(keys.map((key) => [key, 'masalah.bnba.bertentangan']))
  return new Problem('bnba.bertentangan', { syarat: keys.join() }, undefined, fields)
}

export function findContradiction(filter: Filter): Pair | null {
  const isOnly = (key: ConditionKey, value: string): boolean => filter.conditions[key]?.join() === value
  const excluding = EXCLUDING.find(([one, a, other, b]) => isOnly(one, a) && isOnly(other, b))
  if (excluding) return [excluding[0], excluding[2]]
  return findInAges(filter) ?? findInAid(filter)
}

function findInAges({ conditions: { umur_dari, umur_sampai, umur } }: Filter): Pair | null {
  if (!umur_dari && !umur_sampai) return null
  const least = Number(umur_dari?.[0] ?? 0)
  const most = Number(umur_sampai?.[0] ?? OLDEST)
  if (least > most) return ['umur_dari', 'umur_sampai']
  const fits = (group: string): boolean => {
    const [from, to] = boundsOf(group)
    return group !== UNKNOWN && from <= most && to >= least
  }
  return umur && !umur.some(fits) ? ['umur', umur_dari ? 'umur_dari' : 'umur_sampai'] : null
}

function findInAid({ unit, conditions }: Filter): Pair | null {
  const { menerima = [], tidak_menerima = [], layak = [], mungkin_layak = [], bantuan, jaminan } = conditions
  const shares = (a: readonly string[], b: readonly string[]): boolean => a.some((kode) => b.includes(kode))
  if (shares(menerima, tidak_menerima)) return ['menerima', 'tidak_menerima']
  if (shares(layak, mungkin_layak)) return ['layak', 'mungkin_layak']
  if (menerima.length > 0 && bantuan?.join() === 'tidak') return ['menerima', 'bantuan']
  if (jaminan?.join() === 'ya' && tidak_menerima.includes(INSURANCE)) return ['jaminan', 'tidak_menerima']
  // of a family, one member may have a personal programme and another one may not
  const whole = unit === 'individu' ? menerima : menerima.filter((kode) => FOR_FAMILIES.includes(kode))
  if (shares(whole, layak)) return ['menerima', 'layak']
  if (shares(whole, mungkin_layak)) return ['menerima', 'mungkin_layak']
  if (jaminan?.join() === 'ya' && layak.includes(INSURANCE)) return ['jaminan', 'layak']
  return jaminan?.join() === 'tidak' && whole.includes(INSURANCE) ? ['jaminan', 'menerima'] : null
}

import { isDeepStrictEqual } from 'node:util'
import type { Beda } from './beda.ts'
import type { Field } from './field-states.ts'
import { joinAddress } from './join-address.ts'

type Told = Omit<Beda, 'person'>

/** A decile also carries its file's day and source, which are no news. */
export function holdsSame(one: Told, old: Told): boolean {
  const heldOf = ({ held }: Told): unknown[] =>
    [held?.program, held?.hunian, held?.desil?.desil, held?.desil?.desil_sampai].map((part) => part ?? null)
  return isDeepStrictEqual(heldOf(one), heldOf(old))
}

/** Whether two files say the same about a field, against the same stored value. An added RT or RW changes no question. */
export function isRepeat(name: Field, one: Told, old: Told): boolean {
  const isSame = (a: unknown, b: unknown): boolean =>
    name === 'alamat' && typeof a === 'string' && typeof b === 'string'
      ? joinAddress(a, b) !== null
      : isDeepStrictEqual(a ?? null, b ?? null)
  return (
    isSame(one.semula[name], old.semula[name]) &&
    isSame(one.menjadi[name], old.menjadi[name]) &&
    isSame(one.bersama, old.bersama) &&
    isSame(one.isReplaced, old.isReplaced) &&
    holdsSame(one, old)
  )
}

import { readPlace } from '../../core/penduduk/cells/read-place.ts'

/** Hamlet, RW and RT of an address, spelt as a filter's values are; null where it does not say. */
export function placeOf(alamat: string | null): Record<'dusun' | 'rw' | 'rt', string | null> {
  const { dusun, rw, rt } = readPlace(alamat)
  return { dusun: dusun || null, rw: readNumber(rw), rt: readNumber(rt) }
}

/** Digits without the zeros before them; null for any other text. */
export function readNumber(text: string): string | null {
  return /^\d+$/.test(text) ? text.replace(/^0+(?=\d)/, '') : null
}

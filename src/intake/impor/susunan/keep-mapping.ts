import type { MappedHead } from '../../../core/table/draft-layout.ts'
import type { Susunan } from '../read/susunan.ts'
import { isWordColumn } from '../read/word-columns.ts'
import type { Guess } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'

/** Numbers of the DTKS list, which an officer chooses with `kamus`. */
const DTKS_RELATIONS = {
  1: 'kepala keluarga',
  2: 'istri/suami',
  3: 'anak',
  4: 'menantu',
  5: 'cucu',
  6: 'orang tua/mertua',
  7: 'pembantu',
  8: 'lainnya',
}

/** A confirmed arrangement as a mapped head. About a column that nobody proposed or chose, nothing was said. */
export function mapHead(
  headings: readonly string[],
  { susunan, kamus }: Confirmed,
  guess: Guess,
): MappedHead {
  const columns = susunan.kolom.map((as, n) => {
    if (as === '') return guess.clues[n] === '' ? null : { as }
    const relations = as === 'hubungan_keluarga' && kamus === 'dtks' ? DTKS_RELATIONS : {}
    // with one number in the list, all others would be unknown
    const words = Object.entries((isWordColumn(as) && susunan.kata?.[as]) || {}).filter(([word]) =>
      /\p{L}/u.test(word),
    )
    const codes = { ...relations, ...listOf(susunan, n), ...Object.fromEntries(words) }
    return Object.keys(codes).length > 0 ? { as, codes } : { as }
  })
  return { headings, columns }
}

function listOf({ kolom, kode }: Susunan, n: number) {
  const list = kode?.[n]
  return list?.kolom === kolom[n] ? list?.daftar : {}
}

import { CHECK, DISMISSED } from '../../../core/table/checks/row-checks.ts'
import { isAlike } from '../compare/judge-person.ts'
import type { Matches } from '../compare/match-people.ts'
import type { RowToStore } from '../read/facts.ts'
import { isNameless } from '../read/row.ts'
import { BIT, HELD_CODE, heldBitsOf } from '../read/values/codes.ts'
import { isSecretRow } from '../read/values/wish.ts'
import type { Impor } from '../store/impor-store.ts'
import type { FileKeys } from './file-keys.ts'

/** Has the register this row's NIK under another name? A holder whom the officer may not see counts as nobody. */
export function hasTakenNik(row: RowToStore, { known, holders }: Matches): boolean {
  const { nik, nama_lengkap } = row.read
  const holder = known.has(row) ? null : holders.get(nik)?.nama_lengkap
  return !!holder && !isSecretRow(row) && !isNameless(nama_lengkap) && !isAlike(nama_lengkap, holder)
}

/** Lets such rows of a page's file wait, and returns their numbers. One that may mean the holder is asked about among the differences. */
export function holdTaken(
  keys: FileKeys,
  rows: readonly RowToStore[],
  matches: Matches,
  { susunan }: Impor,
): Set<number> {
  if (!susunan?.menahan || susunan.jawaban?.[CHECK.holder] === DISMISSED) return new Set()
  const held = rows.filter((row) => !matches.doubted.has(row) && hasTakenNik(row, matches))
  const [mask, words] = [keys.column('mask'), keys.column('words')]
  for (const { baris } of held) {
    const i = keys.indexOf(baris)
    mask[i] = (mask[i] ?? 0) | BIT.BUKAN_PENDUDUK
    words[i] = heldBitsOf(HELD_CODE.nik)
    keys.taken.push(baris)
  }
  return new Set(held.map(({ baris }) => baris))
}

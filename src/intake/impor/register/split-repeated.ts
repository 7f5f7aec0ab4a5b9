import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { BIT } from '../read/values/codes.ts'
import type { RowToStore } from '../read/facts.ts'
import { hasNik } from '../store/match-rows.ts'

/**
 * Splits records into the first one about each person, and those that repeat somebody: the same NIK and name; or the same name
 * and birth date on one card, unless both have a NIK.
 */
export function splitRepeated(list: readonly RowToStore[]): { first: RowToStore[]; repeated: RowToStore[] } {
  const seen = new Set<string>()
  const [first, repeated]: [RowToStore[], RowToStore[]] = [[], []]
  for (const simpan of list) {
    const { read, fakta } = simpan
    const [nik, card] = [hasNik(simpan), cardKey(simpan)]
    const { nama_lengkap } = fakta
    const person = read.nik_well_formed
      ? `${read.nik}/${nik ? strictNama(nama_lengkap) : nama_lengkap}`
      : null
    const isSeen =
      (person !== null && seen.has(person)) ||
      (card !== null && (seen.has(`${card}/tanpa_nik`) || (!nik && seen.has(card))))
    if (isSeen) repeated.push(simpan)
    else first.push(simpan)
    for (const key of [person, card, card !== null && !nik ? `${card}/tanpa_nik` : null])
      if (key !== null) seen.add(key)
  }
  return { first, repeated }
}

/** What makes a record a certain member of a family card; null when its name or birth date can't say it. */
function cardKey({ read, fakta, mask, kode_desa }: RowToStore): string | null {
  const { nama_lengkap, tanggal_lahir } = fakta
  if (!read.no_kk_well_formed || mask & BIT.A13 || tanggal_lahir === null) return null
  return `${kode_desa.slice(0, 4)}/${read.no_kk}/${strictNama(nama_lengkap)}/${tanggal_lahir}`
}

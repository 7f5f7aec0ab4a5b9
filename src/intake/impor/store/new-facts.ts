import { isDeepStrictEqual } from 'node:util'
import { isWellFormed } from '../../../platform/lib/fields/nik.ts'
import { faktaOf, type IndividuFakta } from '../../../core/penduduk/individu.ts'

/**
 * The values in a record that are new for the register. These are not new: an empty cell, a malformed number, a year
 * when the full date is known, a pregnancy that is already known, and "no disability" where one is known.
 * @param today the date of the import, YYYY-MM-DD
 */
export function newFacts(before: IndividuFakta, said: IndividuFakta, today: string): Partial<IndividuFakta> {
  const known = faktaOf(before)
  const told = Object.entries(faktaOf(said)).filter(
    ([name, value]) => value !== null && !isDeepStrictEqual(value, known[name]),
  )
  const fakta: Partial<IndividuFakta> = Object.fromEntries(told)
  if (isWellFormed(before.nik ?? '') && !isWellFormed(said.nik ?? '')) delete fakta.nik
  if (said.disabilitas?.length === 0 && before.disabilitas !== null) delete fakta.disabilitas
  if ((before.hamil_sampai ?? '') >= today) delete fakta.hamil_sampai
  if (said.tanggal_lahir === null || isOnlyYearOf(said, before)) {
    delete fakta.tanggal_lahir
    delete fakta.presisi_tanggal
  }
  return fakta
}

function isOnlyYearOf(said: IndividuFakta, before: IndividuFakta): boolean {
  return (
    said.presisi_tanggal === 'tahun' &&
    before.presisi_tanggal !== 'tahun' &&
    said.tanggal_lahir?.slice(0, 4) === before.tanggal_lahir?.slice(0, 4)
  )
}

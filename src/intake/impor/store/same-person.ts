import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'

/** Data that distinguish people with the same name; null means unknown. */
export interface Ciri {
  nama_lengkap: string
  nik: string | null
  tanggal_lahir: string | null
  nama_ibu_kandung: string | null
  no_kk: string | null
}

/**
 * Does a later file mean this person, who has the same name, lives in the same village and has an open proposal? More
 * values must agree than differ: a correction usually changes one value, but another person differs in most. When
 * neither record has any data, they count as the same person. With the same NIK the name may be spelt differently;
 * two really different names are left for an officer.
 */
export function isSamePerson(stored: Ciri, said: Ciri): boolean {
  if (stored.nik !== null && stored.nik === said.nik)
    return isLikeNama(stored.nama_lengkap, said.nama_lengkap)
  const pairs = [
    [stored.nik, said.nik],
    [stored.tanggal_lahir, said.tanggal_lahir],
    [stored.no_kk, said.no_kk],
    [strictNama(stored.nama_ibu_kandung ?? '') || null, strictNama(said.nama_ibu_kandung ?? '') || null],
  ] as const
  const known = pairs.filter(([one, other]) => one !== null && other !== null)
  const agree = known.filter(([one, other]) => one === other).length
  const isSilent = pairs.every(([one, other]) => one === null && other === null)
  return isSilent || agree > known.length - agree
}

import { fitsNama } from '../../../platform/lib/text/shortened-name.ts'
import { shortlistByName } from '../../../platform/lib/text/shortlist.ts'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { saysNone } from '../../../core/penduduk/cells/cell.ts'
import { fitPeople } from '../fit-people.ts'
import { openModelIndividu } from '../model-individu.ts'

/** Headings of the name beside a NIK. */
export const NAME_HEADINGS = 'namalengkap namapeserta namapenerima'
/** Beside a card, it may be the head's. */
export const FAMILY_NAME_HEADINGS = `${NAME_HEADINGS} namakpm namakepalakeluarga`

const UNKNOWN = { lahir: null, kode_desa: null }

/**
 * Those of a number's holders whom the name beside it means: by the same name, or else (`isAlike`) by another spelling or
 * a part of it. All of them for a row without a name or with a masked one, and nobody for a stranger's.
 */
export function findMeant<P extends { nama_lengkap: string }>(
  nama: string,
  holders: readonly P[],
): { meant: readonly P[]; isAlike: boolean } {
  const strict = strictNama(nama)
  if (strict === '' || nama.includes('**')) return { meant: holders, isAlike: false }
  const near = shortlistByName(holders, nama)
  const same = near.filter(({ nama_lengkap }) => strictNama(nama_lengkap) === strict)
  if (same.length > 0) return { meant: same, isAlike: false }
  if (saysNone(nama)) return { meant: holders, isAlike: false }
  return { meant: near.filter(({ nama_lengkap }) => isAlike(nama, nama_lengkap)), isAlike: true }
}

/** The model's weaker levels also join relatives who share some words, and a row has no birth date to tell them apart. */
function isAlike(nama: string, nama_lengkap: string): boolean {
  if (fitsNama(nama_lengkap, nama)) return true
  const [fit] = fitPeople(openModelIndividu(), { ...UNKNOWN, nama }, [{ ...UNKNOWN, nama_lengkap }])
  return fit?.name === 'spelled'
}

import { strictNama } from '../../platform/lib/text/strict-name.ts'
import type { OpenModel } from './score-online.ts'

interface Born {
  /** YYYY-MM-DD, or only a year. */
  lahir: string | null
  kode_desa: string | null
}

/** `spelled`: another spelling. `part`: a word more or less, or a nickname. */
type NameFit = 'same' | 'spelled' | 'part' | 'other'
type BirthFit = 'same' | 'near' | 'unknown' | 'other'

export interface Fit<P> {
  one: P
  name: NameFit
  birth: BirthFit
  isElsewhere: boolean
  bits: number
  /** By the model, which knows how common the name and the date are. */
  isLinked: boolean
}

const NAME_FITS: Readonly<Record<string, NameFit>> = {
  sama: 'same',
  urutan: 'spelled',
  satu_huruf: 'spelled',
  bunyi: 'spelled',
  vokal_akhir: 'spelled',
  inisial: 'spelled',
  beberapa: 'part',
  bagian: 'part',
  panggilan: 'part',
  sebagian_besar: 'part',
}
const NEAR_DATES: readonly string[] = ['hari_bulan_tukar', 'satu_angka', 'tahun_dekat', 'pengganti']

/** How well each of these people fits a row of a list, by the levels of the linkage model. */
export function fitPeople<P extends Born & { nama_lengkap: string }>(
  padan: OpenModel,
  wanted: Born & { nama: string | null },
  people: readonly P[],
): Fit<P>[] {
  const encode = (nama_lengkap: string | null, { lahir, kode_desa }: Born) =>
    padan.encode({ nama_lengkap, tanggal_lahir: lahir?.length === 10 ? lahir : null, kode_desa })
  const asked = encode(wanted.nama, wanted)
  const strict = strictNama(wanted.nama ?? '')
  return people.map((one) => {
    const isSame = strict === strictNama(one.nama_lengkap)
    // a title or a space is no evidence against a name
    const own = isSame ? encode(one.nama_lengkap, wanted) : asked
    const { bits, padan: isLinked, fields } = padan.score(own, encode(one.nama_lengkap, one))
    const levelOf = (name: string): string => fields.find(({ kolom }) => kolom === name)?.taraf ?? ''
    return {
      one,
      name: isSame ? 'same' : (NAME_FITS[levelOf('nama_lengkap')] ?? 'other'),
      birth: compareBirths(wanted.lahir, one.lahir, levelOf('tanggal_lahir')),
      isElsewhere: wanted.kode_desa !== null && wanted.kode_desa !== one.kode_desa,
      bits,
      isLinked,
    }
  })
}

/** A year alone can only speak against somebody. */
function compareBirths(one: string | null, other: string | null, level: string): BirthFit {
  if (one === null || other === null) return 'unknown'
  if (one.length < 10 || other.length < 10)
    return Math.abs(Number.parseInt(one, 10) - Number.parseInt(other, 10)) <= 1 ? 'unknown' : 'other'
  if (one === other) return 'same'
  return NEAR_DATES.includes(level) ? 'near' : 'other'
}

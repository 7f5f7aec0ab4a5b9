import type { OpenModel } from '../../../records/linkage/score-online.ts'
import type { Candidate } from './find-candidates.ts'
import type { Wanted } from './read-wanted.ts'
import { type Fit, fitPeople } from '../../../records/linkage/fit-people.ts'

/** `mungkin`: one person fits, but a stranger might too. `ragu`: several fit, or something speaks against the one. */
export const CERTAINTIES = ['cocok', 'mungkin', 'ragu', 'tidak_ditemukan', 'tidak_terbaca'] as const
export type Certainty = (typeof CERTAINTIES)[number]

/** Why a match is as certain as it is. */
export type Ground =
  | 'nik'
  | 'nik_nama'
  | 'nik_hampir'
  | 'nama_lahir'
  | 'nama_saja'
  | 'nama_umum'
  | 'nama_mirip'
  | 'lahir_lain'
  | 'desa_lain'
  | 'nik_lain'
  | 'nik_orang_lain'
  | 'nik_tanpa_nama'
  | 'beberapa'

export interface Match {
  certainty: Certainty
  ground: Ground | null
  /** One for `cocok` and `mungkin`, up to three for `ragu`. */
  people: readonly Candidate[]
}

interface Found {
  holders: readonly Candidate[]
  namesakes: readonly Candidate[]
  /** Only one village was searched. */
  isVillage: boolean
}

type Compared = Fit<Candidate>

/** Somebody within so many bits of the best is a rival. */
const RIVAL_BITS = 6
const MOST_SHOWN = 3

/** The holder of the row's NIK, if the row can only mean them. */
export function judgeByNik(padan: OpenModel, wanted: Wanted, holders: readonly Candidate[]): Match | null {
  const isRounded = wanted.faults.includes('nik_dibulatkan')
  if (wanted.nama === null)
    return holders.length > 0 && !isRounded ? { certainty: 'cocok', ground: 'nik', people: holders } : null
  // Twins have neighbouring NIKs and often names that differ by a letter.
  const fitting = fitPeople(padan, wanted, holders).filter(({ name }) =>
    isRounded ? name === 'same' : name !== 'other',
  )
  if (fitting.length !== 1) return null
  const people = fitting.map(({ one }) => one)
  return { certainty: 'cocok', ground: isRounded ? 'nik_hampir' : 'nik_nama', people }
}

/** For a row that its NIK does not settle. A name is never certain without the birth date: the register does not have everybody. */
export function judgeByName(
  padan: OpenModel,
  wanted: Wanted,
  { holders, namesakes, isVillage }: Found,
): Match {
  if (wanted.nama === null) {
    if (holders.length > 0) return doubt('nik_tanpa_nama', [])
    return { certainty: wanted.nik === null ? 'tidak_terbaca' : 'tidak_ditemukan', ground: null, people: [] }
  }
  const rivals = chooseRivals(fitPeople(padan, wanted, namesakes).filter(isPlausible))
  const people = rivals.map(({ one }) => one)
  if (holders.length > 0 && !wanted.faults.includes('nik_dibulatkan'))
    return doubt('nik_orang_lain', [
      ...new Map([...holders, ...people].map((one) => [one.individu_id, one])).values(),
    ])
  const [best] = rivals
  if (!best) return { certainty: 'tidak_ditemukan', ground: null, people }
  if (rivals.length > 1) return doubt('beberapa', people)
  const hasOtherNik =
    wanted.nik !== null && best.one.hasNik && !holders.some((one) => one.individu_id === best.one.individu_id)
  const ground = groundOf(best, hasOtherNik)
  if (ground === 'nama_lahir') return { certainty: 'cocok', ground, people }
  const isNarrowed = isVillage || wanted.kode_desa !== null || wanted.lahir !== null
  return isLikely(best, isNarrowed) ? { certainty: 'mungkin', ground, people } : doubt(ground, people)
}

/** In a whole regency, the only bearer of a common name is too often a stranger. */
function isLikely({ name, birth, bits }: Compared, isNarrowed: boolean): boolean {
  if (birth === 'same') return name !== 'part'
  return name === 'same' && birth === 'unknown' && (isNarrowed || bits >= 0)
}

function doubt(ground: Ground, people: readonly Candidate[]): Match {
  return { certainty: 'ragu', ground, people: people.slice(0, MOST_SHOWN) }
}

function isPlausible({ name, birth, isElsewhere, bits }: Compared): boolean {
  switch (birth) {
    case 'same':
      return name !== 'other'
    case 'near':
      return name === 'same' || (name === 'spelled' && !isElsewhere)
    case 'unknown':
      return (name === 'same' || name === 'spelled') && !isElsewhere
    case 'other':
      return name === 'same' && bits >= 0
  }
}

/** Those who fit best: by the birth date, then by the name as it is written, then by the model. */
function chooseRivals(plausible: readonly Compared[]): Compared[] {
  let rivals = plausible.toSorted(
    (a, b) => b.bits - a.bits || a.one.individu_id.localeCompare(b.one.individu_id),
  )
  const preferences = [
    ({ birth }: Compared) => birth === 'same',
    ({ name }: Compared) => name === 'same',
    ({ isElsewhere }: Compared) => !isElsewhere,
  ]
  for (const isBetter of preferences) if (rivals.some(isBetter)) rivals = rivals.filter(isBetter)
  return rivals.filter(({ bits, name }) => name === 'same' || bits >= (rivals[0]?.bits ?? 0) - RIVAL_BITS)
}

function groundOf({ name, birth, isElsewhere, isLinked }: Compared, hasOtherNik: boolean): Ground {
  if (hasOtherNik) return 'nik_lain'
  if (birth === 'near' || birth === 'other') return 'lahir_lain'
  if (name !== 'same') return 'nama_mirip'
  if (birth === 'unknown') return 'nama_saja'
  if (isElsewhere) return 'desa_lain'
  return isLinked ? 'nama_lahir' : 'nama_umum'
}

import { sum } from '../../../src/platform/lib/sum.ts'
import { ageIn, type Person } from './story.ts'

export const SEMBAKO = 200_000
/** What the bank pays for a quarter of PKH whose amount the list does not know. */
export const UNKNOWN_QUARTER = 600_000
const MOST_MEMBERS = 4

interface Component {
  jumlah: number
  most: number
  counts(periode: string, person: Person): boolean
}

/** PKH in rupiah a year, copied by hand from its programme files. */
const COMPONENTS: readonly Component[] = [
  { jumlah: 3_000_000, most: 2, counts: (periode, one) => (one.hamil_sampai ?? '') >= `${periode}-01` },
  { jumlah: 3_000_000, most: 2, counts: (periode, one) => ageIn(periode, one) <= 6 },
  { jumlah: 2_400_000, most: 1, counts: (_, one) => one.isDisabled },
  {
    jumlah: 2_400_000,
    most: 1,
    counts: (periode, one) => ageIn(periode, one) >= (periode < '2027' ? 70 : 60),
  },
  pupils(10, 12, 2_000_000),
  pupils(7, 9, 1_500_000),
  pupils(1, 6, 900_000),
]

function pupils(first: number, last: number, jumlah: number): Component {
  const counts = (periode: string, { mulai_sekolah }: Person): boolean => {
    const kelas = mulai_sekolah === null ? 0 : schoolYearOf(periode) - mulai_sekolah + 1
    return first <= kelas && kelas <= last
  }
  return { jumlah, most: MOST_MEMBERS, counts }
}

export function schoolYearOf(periode: string): number {
  return Number(periode.slice(0, 4)) - Number(periode.slice(5) < '07')
}

/** What the recorded facts of these members are worth: the best of all ways to count each at most once. */
export function priceOf(periode: string, members: readonly Person[]): number {
  return pickBest(
    members.map((person) => COMPONENTS.filter((one) => one.counts(periode, person))),
    [],
  )
}

function pickBest([first, ...others]: readonly Component[][], taken: readonly Component[]): number {
  if (!first || taken.length === MOST_MEMBERS) return sum(taken.map(({ jumlah }) => jumlah))
  const free = first.filter((one) => taken.filter((other) => other === one).length < one.most)
  return Math.max(pickBest(others, taken), ...free.map((one) => pickBest(others, [...taken, one])))
}

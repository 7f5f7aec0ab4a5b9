import { sumBy } from '../../../platform/lib/sum.ts'
import type { OfficeSection } from '../../../core/petugas/home.ts'
import { countFamilies, type Member } from '../../../benefits/verifikasi/families.ts'

/** The head's page of the month. */
export const BULAN_SECTION: OfficeSection = {
  path: '/petugas/bulan',
  nama: 'bulan.judul',
  keterangan: 'bulan.keterangan',
  peran: ['kepala_opd'],
  count: null,
}

/**
 * `selesai`: it happened, and nothing is left. `giliran`: the office can go on. `ditunggu`: somebody else must.
 * `nanti`: not possible yet. `lewat`: its window closed first. `kosong`: nothing waits, and nothing was done.
 */
export type Keadaan = 'selesai' | 'giliran' | 'ditunggu' | 'nanti' | 'lewat' | 'kosong'

/** One step of the month. */
export interface MonthStep {
  nama: string
  href: string
  keadaan: Keadaan
  /** What was done, and what is left. */
  kata: string
  /** Who does it. */
  oleh: string
  /** It is the head who can go on. */
  isForHead?: boolean
  /** The first moment at which it is late; null when no day is set. */
  tenggat: Date | null
}

/** Whom some cases are about. */
export type People = readonly Pick<Member, 'family' | 'individu_id'>[]

/** The people on whose cases each act was taken since the month began, by `<kind> <act>`. */
export type Taken = ReadonlyMap<string, People>

/** "41 keluarga (123 orang)", or just "0". */
export function formatPeople(people: People): string {
  return people.length === 0 ? '0' : countFamilies(people)
}

/** The open cases of a regency that are in one place. */
export interface OpenCases {
  jenis: string
  jalur: string
  status: string
  periode: string
  /** A removal that nobody may confirm yet: the person's time to answer has not ended, or not begun. */
  isAnswering: boolean
  jumlah: number
  /** Only for the kinds that go into lists. */
  people: People
  tenggat: Date
}

/** What all steps of the page are told from. */
export interface Month {
  kode_kabkota: string
  periode: string
  open: readonly OpenCases[]
}

/** How many open cases there are of these, and when the first is due. */
export function sumOpen(
  { open }: Month,
  isWanted: (cases: OpenCases) => boolean,
): { jumlah: number; people: People; tenggat: Date | null } {
  const own = open.filter(isWanted)
  return {
    jumlah: sumBy(own, ({ jumlah }) => jumlah),
    people: own.flatMap(({ people }) => people),
    tenggat: findEarliest(own.map(({ tenggat }) => tenggat)),
  }
}

const MOST_PRESSING = ['giliran', 'ditunggu', 'nanti', 'lewat', 'selesai'] as const

/** The most pressing of the states that hold. */
export function pickKeadaan(holds: { readonly [K in Keadaan]?: boolean }): Keadaan {
  return MOST_PRESSING.find((keadaan) => holds[keadaan]) ?? 'kosong'
}

export function findEarliest(times: readonly (Date | null)[]): Date | null {
  return times.filter((at) => at !== null).toSorted((a, b) => a.getTime() - b.getTime())[0] ?? null
}

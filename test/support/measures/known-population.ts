import { hash } from 'node:crypto'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'

/** A generated regency in 2026, as plain facts. Days are YYYY-MM-DD; everything happens at noon in Jakarta. */
export interface Person {
  id: string
  keluarga: string
  desa: string
  isHead: boolean
  isWoman: boolean
  born: string
  isDisabled: boolean
  isHomeless: boolean
  isAdat: boolean
  isAlive: boolean
  entered: string
  /** The month since which they are registered. */
  listed: string | null
  padan: string
  /** A second record that was merged into this one. Their checks and second proposal are stored under it. */
  twin: string | null
  checks: { day: string; by: 'versi' | 'impor' | 'peristiwa' }[]
}

export interface Case {
  id: string
  jenis: 'usulan' | 'rujukan' | 'keberatan' | 'kelayakan' | 'pengaduan'
  person: Person
  day: string
  kanal: string
  jalur: string
  /** A review's programme, or what a complaint is about. */
  about: string
  steps: { day: string; ke: string; tindakan: string }[]
}

/** A family's place in a programme, from a month to a month; or its wait for one. */
export interface Place {
  head: Person
  program: 'BPNT' | 'PKH'
  first: number
  last: number
  isWaiting: boolean
  /** Rupiah a year. */
  worth: number
}

export interface Payment {
  place: Place
  month: number
  months: number | null
  due: string | null
  instalments: { day: string; rupiah: number }[]
}

export interface Population {
  people: Person[]
  cases: Case[]
  places: Place[]
  payments: Payment[]
  visits: { head: Person; day: string; isMet: boolean }[]
  notices: { person: Person; day: string; arrived: string | null; isVoid: boolean }[]
  meetings: { desa: string; day: string; hasQuorum: boolean }[]
  interviews: { usulan: Case; day: string; same: (boolean | null)[] }[]
  ratings: { place: Place; day: string; answers: (boolean | null)[] }[]
}

export function addDays(day: string, days: number): string {
  return new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10)
}

export function monthIn2026(month: number): string {
  return `2026-${String(month).padStart(2, '0')}`
}

let drawn = 0
const random = () => hash('sha256', `known ${(drawn += 1)}`, 'buffer').readUInt32BE() / 2 ** 32
const chance = (share: number) => random() < share
const between = (least: number, most: number) => least + Math.floor(random() * (most - least + 1))
const pick = <T>(...list: [T, ...T[]]): T => list[between(0, list.length - 1)] ?? list[0]
const dayFrom = (day: string, days: number) => addDays(day, between(0, days))

export function createPopulation(families: number): Population {
  drawn = 0
  const people = Array.from({ length: families }, (_, n) => createFamily(n)).flat()
  const heads = people.filter(({ isHead }) => isHead)
  const places = heads.flatMap((head) =>
    (['BPNT', 'PKH'] as const).flatMap((program) => createPlace(head, program)),
  )
  const held = places.filter(({ isWaiting }) => !isWaiting)
  const cases = people.flatMap(createCases)
  const some = <T>(list: readonly T[], share: number) => list.filter(() => chance(share))
  return {
    people,
    cases,
    places,
    payments: held.flatMap(createPayments),
    visits: some(heads, 0.3).map((head) => ({ head, day: dayFrom('2026-11-01', 60), isMet: chance(0.8) })),
    notices: some(people, 0.3).map((person) => {
      const day = dayFrom('2026-11-10', 45)
      return { person, day, arrived: chance(0.8) ? addDays(day, between(12, 16)) : null, isVoid: chance(0.1) }
    }),
    meetings: some(heads, 0.3).map(({ desa }) => ({
      desa,
      day: dayFrom('2026-11-25', 36),
      hasQuorum: chance(0.6),
    })),
    interviews: some(
      cases.filter(({ jenis }) => jenis === 'usulan'),
      0.1,
    ).map((usulan) => ({
      usulan,
      day: dayFrom('2026-11-25', 36),
      same: [1, 2, 3, 4].map(() => pick(true, true, false, null)),
    })),
    ratings: some(held, 0.5).flatMap((place) =>
      some(['2026-11-30', '2026-12-01', '2026-12-31'], 0.6).map((day) => {
        const arrived = chance(0.85)
        return {
          place,
          day,
          answers: [arrived, ...[1, 2, 3].map(() => (arrived ? pick(true, true, false, null) : null))],
        }
      }),
    ),
  }
}

function createFamily(n: number): Person[] {
  const shared = {
    keluarga: uuidFrom('keluarga', `${n}`),
    desa: pick('3201011001', '3201011002', '3201011003'),
    isHomeless: chance(0.15),
  }
  return Array.from({ length: between(1, 4) }, (_, at) => ({
    ...shared,
    id: uuidFrom('individu', `${n}.${at}`),
    isHead: at === 0,
    isWoman: chance(0.5),
    born: pick(dayFrom('1966-03-01', 330), dayFrom('1940-01-01', 25_000)),
    isDisabled: chance(0.15),
    isAdat: chance(0.15),
    isAlive: at === 0 || chance(0.95),
    entered: chance(0.95) ? '2026-03-01' : pick('2026-11-30', '2026-12-01'),
    listed: pick('2025-01', '2025-01', '2026-08', '2026-11', '2026-12', null),
    padan: pick('padan', 'padan', 'belum_dicek', 'tidak_padan'),
    twin: chance(0.1) ? uuidFrom('kembar', `${n}.${at}`) : null,
    checks: [1, 2]
      .filter(() => chance(0.25))
      .map(() => ({
        day: pick('2024-12-31', '2025-01-01', '2026-11-30', '2026-12-01', '2026-12-31'),
        by: pick('versi', 'impor', 'peristiwa'),
      })),
  }))
}

function createPlace(head: Person, program: Place['program']): Place[] {
  if (chance(0.3)) return []
  const first = pick(4, 4, between(5, 12))
  const worth = program === 'BPNT' ? 2_400_000 : pick(900_000, 2_000_000, 3_000_000)
  return [
    {
      head,
      program,
      first,
      last: Math.max(first, pick(12, 12, between(8, 11))),
      isWaiting: chance(0.2),
      worth,
    },
  ]
}

function createPayments(place: Place): Payment[] {
  const usual = place.program === 'PKH' ? 3 : 1
  return [7, 10, 12].flatMap((month) => {
    if (month < place.first || month > place.last || chance(0.4)) return []
    const months = pick(1, 2, 3, null)
    const rupiah = Math.floor((place.worth * (months ?? usual)) / 12) + pick(0, 0, -1, 20_000)
    const day = dayFrom(`${monthIn2026(month)}-01`, 20)
    const two = [
      { day, rupiah: 1000 },
      { day: addDays(day, 5), rupiah: rupiah - 1000 },
    ]
    const due = chance(0.8) ? `${monthIn2026(month)}-12` : null
    return [{ place, month, months, due, instalments: pick([{ day, rupiah }], [{ day, rupiah }], two, []) }]
  })
}

function createCases(person: Person): Case[] {
  const open = (
    jenis: Case['jenis'],
    day: string,
    steps: readonly (readonly [number, string, string?])[],
    about = '',
  ): Case => ({
    id: uuidFrom('perkara', `${drawn}`),
    jenis,
    person,
    day,
    about,
    kanal: pick('web', 'sms', 'loket', 'pendamping'),
    jalur: pick('desa', 'langsung', 'khusus'),
    steps: [[0, 'diajukan'] as const, ...steps]
      .map(([after, ke, tindakan = 'step']) => ({ day: addDays(day, after), ke, tindakan }))
      .filter((step) => step.day <= '2027-01-01'),
  })
  const usulan = (day: string) => {
    const decided = pick(30, 60, 61, 180, 181)
    const verified = [
      [10, 'layak', 'verifyUsulan'],
      [decided, pick('ditetapkan', 'ditetapkan', 'tidak_ditetapkan')],
    ] as const
    const takenBack = [...verified, [decided + 1, 'dikirim', 'takeBackDecision']] as const
    return open(
      'usulan',
      day,
      pick<Parameters<typeof open>[2]>(
        verified,
        verified,
        takenBack,
        [[20, 'tidak_layak']],
        [[5, 'ditarik']],
        [],
      ),
    )
  }
  const maybe = (share: number, create: () => Case) => (chance(share) ? [create()] : [])
  return [
    ...maybe(0.5, () => usulan(dayFrom('2026-03-29', 96))),
    ...maybe(0.1, () => usulan('2026-06-30')),
    ...maybe(0.2, () => usulan(dayFrom('2026-09-29', 70))),
    ...maybe(0.2, () =>
      open('rujukan', dayFrom('2026-09-29', 36), [
        [pick(20, 60, 61), pick('selesai', 'selesai', 'diproses')],
      ]),
    ),
    ...maybe(0.2, () =>
      open('keberatan', dayFrom('2026-11-20', 36), [[5, pick('dikabulkan', 'ditolak', 'ditarik')]]),
    ),
    ...maybe(0.1, () =>
      open('kelayakan', dayFrom('2026-12-18', 14), [[pick(3, 10, 40), 'layak']], pick('BPNT', 'PKH', 'DTKS')),
    ),
    ...maybe(0.1, () => open('pengaduan', dayFrom('2026-11-28', 34), [], pick('potongan', 'suap'))),
  ]
}

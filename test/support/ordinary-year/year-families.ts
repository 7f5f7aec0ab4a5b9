import assert from 'node:assert/strict'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { createStory, HUSBAND, type Member, WIFE } from '../years/populate.ts'
import { priceOf, SEMBAKO } from '../years/price.ts'
import { livingIn, type Program, type Story } from '../years/story.ts'
import type { YearEvent } from './rates.ts'

const GRANDMOTHER: Member = { nama: 'Sarni', jenis_kelamin: 'P', tanggal_lahir: '1950-02-11' }
const GRANDFATHER: Member = { nama: 'Karto', jenis_kelamin: 'L', tanggal_lahir: '1947-08-17' }
const TODDLER: Member = { nama: 'Ayu', jenis_kelamin: 'P', tanggal_lahir: '2023-05-02' }
const PUPIL: Member = { nama: 'Dimas', jenis_kelamin: 'L', tanggal_lahir: '2017-09-20', mulai_sekolah: 2024 }

/** Nobody outgrows a component within the year, and no death takes a surviving family's last one. */
const SHAPES = {
  lone: [GRANDMOTHER],
  couple: [GRANDFATHER, GRANDMOTHER],
  young: [WIFE, HUSBAND, TODDLER],
  extended: [WIFE, HUSBAND, PUPIL, GRANDMOTHER],
  withoutNik: [{ ...WIFE, nik: null }, PUPIL],
} satisfies Record<string, Member[]>
const USUAL = ['lone', 'couple', 'young', 'extended'] as const

/** A family as the simulation plays it. Nothing here is read from the register. */
export interface YearFamily {
  shape: keyof typeof SHAPES
  story: Story
  /** Rupiah that it should have in the end, by `keyOfPeriod`. */
  expected: Map<string, number>
  /** What goes wrong with a period's first payment, by the same key. */
  mishaps: Map<string, YearEvent>
  isExcluded: boolean
  /** It has a planted fault, and nothing else happens to it afterwards. */
  isPlanted: boolean
  diary: string[]
}

export function createYearFamilies(count: number, withoutNik: number, aid: readonly Program[]): YearFamily[] {
  return Array.from({ length: count }, (_, at) => {
    const shape = at < withoutNik ? 'withoutNik' : (USUAL[at % USUAL.length] ?? 'lone')
    const story = createStory(shape, [{ members: SHAPES[shape], desil: 1, aid }], at)
    return {
      shape,
      story,
      expected: new Map(),
      mishaps: new Map(),
      isExcluded: false,
      isPlanted: false,
      diary: [],
    }
  })
}

/** Each name ends with its family's surname. */
export function getYearFamily(yearFamilies: readonly YearFamily[], nama: string): YearFamily {
  return (
    yearFamilies.find(({ story }) => nama.endsWith(` ${story.surname}`)) ?? assert.fail(`who is ${nama}?`)
  )
}

export function startOfPeriod(program: Program, periode: string): string {
  return program === 'PKH' ? addPeriode(periode, -((Number(periode.slice(5)) - 1) % 3)) : periode
}

export function keyOfPeriod(program: Program, periode: string): string {
  return `${program} ${startOfPeriod(program, periode)}`
}

/** A month of food aid or a quarter of PKH, for those who live on the day of its first list. */
export function priceYearFamily({ story }: YearFamily, program: Program, periode: string): number {
  const members = livingIn(story)
  if (members.length === 0) return 0
  return program === 'BPNT' ? SEMBAKO : priceOf(periode, members) / 4
}

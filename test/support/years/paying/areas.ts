import assert from 'node:assert/strict'
import { DESA } from '../../regency.ts'
import type { Office } from '../office.ts'
import { HOME } from '../story.ts'

export const SIDES = ['bank', 'post'] as const
export type Side = (typeof SIDES)[number]

/** How a month's lists are fetched. Otherwise their payer does it once, on the 21st. */
export const HABITS = [
  'twice',
  'after a look',
  'after an officer’s file',
  'with a second bank at once',
  'broken off, and again days later',
  'days late',
  'after the next month’s',
  'PKH is only looked at',
] as const
export type Habit = (typeof HABITS)[number]

/** By month, counted from 0. */
export type Calendar = Readonly<Record<number, Partial<Record<Side, Habit>>>>

/** Where the families live whose lists are fetched alike: a village of the bank's, and one of the post office's. */
export interface Area {
  calendar: Calendar
  villages: Record<Side, string>
  /** What a download asks for. */
  regions: Record<Side, string>
}

/** Families without a calendar live here, where whole districts are fetched. */
export const COMMON: Area = {
  calendar: {},
  villages: { bank: DESA, post: '3201022001' },
  regions: { bank: '320101', post: '320102' },
}

/** The bank has the districts with odd numbers. */
export function sideOf(kode: string): Side {
  return Number(kode.slice(4, 6)) % 2 === 1 ? 'bank' : 'post'
}

export async function createAreas(office: Office, calendars: readonly Calendar[]): Promise<Area[]> {
  const free = await office.query<{ kode: string }>(
    'select kode from wilayah where tingkat = 4 and starts_with(kode, $1) and kode_induk <> all ($2) order by kode',
    HOME,
    Object.values(COMMON.regions),
  )
  const bySide = Object.groupBy(free, ({ kode }) => sideOf(kode))
  return [...new Set(calendars)].map((calendar, at) => {
    const villageOf = (side: Side): string => bySide[side]?.[at]?.kode ?? assert.fail('too many seeds')
    const villages = { bank: villageOf('bank'), post: villageOf('post') }
    return { calendar, villages, regions: villages }
  })
}

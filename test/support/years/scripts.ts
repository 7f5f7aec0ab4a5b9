import { Random } from '../../../src/demo/simulasi/random.ts'
import { DESA } from '../regency.ts'
import { AWAY_DESA, LIFE_EVENTS, LONE_EVENTS } from './life-events.ts'
import type { MISHAPS } from './mishaps.ts'
import { type Cast, HUSBAND, type Member, WIFE } from './populate.ts'
import { PROGRAMS, type Story } from './story.ts'

export type EventName = keyof typeof LIFE_EVENTS | keyof typeof MISHAPS

/** What will happen to a family. Months count from 0, whose list is that of the register as it was imported. */
export interface Script {
  title: string
  family: Cast
  /** By default one for each wedding. */
  suitors?: readonly Cast[]
  events: Readonly<Record<number, readonly EventName[]>>
  /** In any other month the head confirms. */
  verdicts?: Readonly<Record<number, Story['verdict']>>
}

export function child(tanggal_lahir: string, mulai_sekolah: number | null = null): Member {
  return { nama: 'Agus', jenis_kelamin: 'L', tanggal_lahir, mulai_sekolah }
}

export const aided = (...members: Member[]): Cast => ({ members, desil: 2, aid: PROGRAMS })
export const TODDLER = child('2024-02-10')
export const PUPIL = child('2017-04-20', 2024)
export const GRANDMOTHER: Member = { nama: 'Painem', jenis_kelamin: 'P', tanggal_lahir: '1950-05-05' }
export const SUITOR: Member = { nama: 'Bambang', jenis_kelamin: 'L', tanggal_lahir: '1985-09-21' }
export const RICHER: Cast = { members: [SUITOR], desil: 7, aid: [] }

/** Each suitor lives in the regency to which she will have moved by then. */
export function listCasts({ family, suitors, events }: Script): Cast[] {
  if (suitors) return [family, ...suitors]
  const casts = [family]
  let kode_desa = family.kode_desa ?? DESA
  for (const event of Object.values(events).flat()) {
    if (event === 'they move to another regency') kode_desa = kode_desa === DESA ? AWAY_DESA : DESA
    if (event.startsWith('she marries'))
      casts.push({ ...(event.endsWith('with aid') ? aided(SUITOR, PUPIL) : RICHER), kode_desa })
  }
  return casts
}

const EVENTS = Object.keys(LIFE_EVENTS) as EventName[]
const LONE = Object.keys(LONE_EVENTS) as EventName[]

/** A family for each ordered pair of life events. */
export function listPairs(): Script[] {
  return EVENTS.flatMap((first) =>
    EVENTS.map((second) => ({
      title: `${first}, then ${second}`,
      family: aided(WIFE, HUSBAND, TODDLER, child('2017-04-20')),
      events: { 1: [first, second] },
    })),
  )
}

/** With their suitors' families, about thirty. */
const STORIES_A_SEED = 20

export function drawScripts(seed: number, months: number): Script[] {
  return Array.from({ length: STORIES_A_SEED }, (_, number) => {
    const random = new Random('years', seed, number)
    const family = drawFamily(random)
    const events: Record<number, EventName[]> = {}
    const verdicts: Record<number, Story['verdict']> = {}
    for (let at = 1; at < months; at += 1) {
      if (!random.chance(0.13)) continue
      const isLate = random.chance(0.25)
      // a move waits for the head while an earlier change does, so nothing can follow it in that month
      const length = random.chance(0.3) && !verdicts[at - 1] ? 2 : 1
      events[at] = Array.from({ length }, () => random.pick(isLate ? LONE : EVENTS))
      if (isLate) verdicts[at] = 'wait'
    }
    return { title: `seed ${seed}, family ${number}`, family, events, verdicts }
  })
}

function drawFamily(random: Random): Cast {
  const children = Array.from({ length: random.range(1, 3) }, (_, at) => {
    const year = random.range(2012, 2025)
    const isEnrolled = year < 2020 && (at === 0 || random.chance(0.5))
    return child(`${year}-0${random.range(1, 9)}-28`, isEnrolled ? year + 7 : null)
  })
  return {
    members: [
      WIFE,
      ...(random.chance(0.7) ? [HUSBAND] : []),
      ...(random.chance(0.25) ? [GRANDMOTHER] : []),
      ...children,
    ],
    desil: random.range(1, 4),
    aid: PROGRAMS.slice(0, random.pick([0, 1, 2, 2, 2, 2])),
    kode_desa: random.chance(0.2) ? AWAY_DESA : DESA,
  }
}

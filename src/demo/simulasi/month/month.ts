import { jendelaFor, nextPeriode } from '../../../core/periode/periode.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { reportToBoard } from './board.ts'
import { objectAndComplain, proposeThemselves } from './citizens.ts'
import { endorse, printLetter } from './letter.ts'
import { beginNext, determine, interviewSample, promiseSeed, repair } from './ministry.ts'
import type { Stage } from './stage.ts'
import { holdMeetings, makeFirstLists, meetWithoutQuorum, sendFiles } from './village.ts'
import { releaseHeld, verify, visitLate, visitPeople } from './visits.ts'
import type { TextKey } from '../../../platform/lib/words/words.ts'

/** Sets the demo clock and lets the program's background jobs run, including the night jobs of all days in between. */
export interface Clock {
  /** `at` is in WIB: '2026-11-05 09:00'. */
  turnTo(at: string): Promise<void>
}

/** A day of the demo, to show the progress. */
export interface Day {
  hari: string
  nama: SceneName
  /** Its scene's place among those that have a name, from 1, and how many those are. */
  nomor: number
  jumlah: number
}

type SceneName = Extract<TextKey, `adegan.${string}`>

/** What happens on a day, YYYY-MM-DD, at an hour. Without a name, only the clock goes on. */
export type Scene<S extends Stage = Stage> = readonly [
  hari: string,
  hour: string,
  nama: SceneName | '',
  play: (stage: S) => Promise<void>,
]

/** Only the background jobs run. */
export const nothing = () => Promise.resolve()

/** From the villages' files to the regent's letter. */
export function scenesUntilLetter(periode: string): readonly Scene[] {
  const on = (day: string) => `${periode}-${day}`
  return [
    [on('02'), '08:00', 'adegan.kuota', promiseSeed],
    [on('02'), '09:00', 'adegan.berkasDesa', sendFiles],
    [on('03'), '10:00', 'adegan.usulSendiri', proposeThemselves],
    [on('03'), '14:00', 'adegan.daftarAwal', makeFirstLists],
    [on('05'), '09:00', 'adegan.musyawarah', (stage) => holdMeetings(stage)],
    [on('08'), '16:00', 'adegan.kunjungan', visitPeople],
    [on('12'), '09:00', 'adegan.verifikasi', verify],
    [on('13'), '09:00', '', releaseHeld],
    [on('14'), '15:00', 'adegan.dibekukan', (stage) => printLetter(stage, 'usulan')],
    [on('16'), '09:00', 'adegan.pengesahan', (stage) => endorse(stage, 'usulan')],
    [on('17'), '15:00', 'adegan.kunjunganTerlambat', visitLate],
    [on('17'), '16:00', '', releaseHeld],
  ]
}

/**
 * From the repairs to the minister's decision. Since December 2025 this is on the days after the window `pengesahan`,
 * under the older rules within the last day of the month. `left`: how many cases of a kind stay open.
 */
export function scenesAfterLetter(periode: string, left: number): readonly Scene[] {
  const end = jendelaFor('pengesahan', periode)?.sampai
  if (!end) throw new RangeError('no windows are known for this month')
  const close = dateOf(end)
  const [repaired, sample, decided] = close.endsWith('18')
    ? ['20', '21', '28'].map((day) => `${periode}-${day}`)
    : [close, close, close]
  return [
    [repaired ?? close, '10:00', 'adegan.perbaikanDukcapil', (stage) => repair(stage, left)],
    [sample ?? close, '13:00', 'adegan.sampel', (stage) => interviewSample(stage, left)],
    [decided ?? close, '15:00', 'adegan.penetapan', determine],
  ]
}

/** One month of one regency, and what the visitors of the demo find on the second day of the next. */
export function scenesOfMonth(periode: string): readonly Scene[] {
  const next = `${nextPeriode(periode)}-02`
  return [
    ...scenesUntilLetter(periode),
    [`${periode}-17`, '16:00', 'adegan.sanggahan', objectAndComplain],
    [`${periode}-17`, '17:00', 'adegan.tanpaKuorum', meetWithoutQuorum],
    ...scenesAfterLetter(periode, 1),
    [lastDayOf(periode), '23:00', '', nothing],
    [next, '09:00', '', beginNext],
    [next, '09:30', '', reportToBoard],
  ]
}

/** The jobs of the last evening write the lists of the decision and count the month. */
function lastDayOf(periode: string): string {
  const end = new Date(Date.UTC(Number(periode.slice(0, 4)), Number(periode.slice(5)), 0))
  return end.toISOString().slice(0, 10)
}

/**
 * How far the demo was played. It may stop in the middle of a scene, because each scene works on the cases that
 * still wait.
 */
export interface Progress {
  /** Number of finished scenes. */
  done: number
  /** Before the clock turns to that day. */
  onDay(day: Day): void | Promise<void>
  onDone(done: number): Promise<void>
}

/** Plays scenes in their order. */
export async function playScenes<S extends Stage>(
  stage: S,
  scenes: readonly Scene<S>[],
  clock: Clock,
  progress: Progress,
): Promise<void> {
  let now = ''
  const named = scenes.flatMap(([, , nama], at) => (nama === '' ? [] : [at]))
  for (const [at, [hari, hour, nama, play]] of scenes.entries()) {
    if (at < progress.done) continue
    if (nama !== '') await progress.onDay({ hari, nama, nomor: named.indexOf(at) + 1, jumlah: named.length })
    if (now !== `${hari} ${hour}`) await clock.turnTo(`${hari} ${hour}`)
    now = `${hari} ${hour}`
    await play({ ...stage, hari, periode: hari.slice(0, 7) })
    await progress.onDone(at + 1)
  }
}

import assert from 'node:assert/strict'
import { appendFileSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { IS_FULL } from '../support/pairwise.ts'
import { AT_HOME, EXCLUSIONS, HARD_CASES, UNCHANGED } from '../support/years/hard-cases.ts'
import { BYSTANDERS, PAYING_CASES } from '../support/years/paying/hard-cases.ts'
import { playPaying } from '../support/years/paying/play-paying.ts'
import { drawPayingScripts } from '../support/years/paying/scripts.ts'
import { playYears } from '../support/years/play-years.ts'
import { drawScripts, listPairs } from '../support/years/scripts.ts'
import { formatReport } from '../support/years/report.ts'
import type { Story } from '../support/years/story.ts'

const LOG = join(import.meta.dirname, '../../.setara/years.log')
const SEEDS = readSeeds(process.env['SETARA_UJI_BENIH'] ?? '1')
/** Each play once, and each way once: CI has no time for all four. */
const USUAL = IS_FULL ? '' : '^(with: lives|without: paying)'
/** Only the stories whose whole name matches: `with: lives: two places meet`, `without: paying: seed 3, family 1`. */
const CHOSEN = new RegExp(process.env['SETARA_UJI_KISAH'] ?? USUAL)
/** More families, to whom nothing happens but their aid: two runs then give the disk's growth for one more person. */
const QUIET = Array.from({ length: Number(process.env['SETARA_UJI_KELUARGA'] ?? 0) }, (_, at) => ({
  ...UNCHANGED,
  title: `quiet family ${at}`,
}))

/** `7`, or `1-20`. */
function readSeeds(text: string): number[] {
  const [first = 0, last = first] = text.split('-').map(Number)
  assert.ok(/^\d+(-\d+)?$/.test(text) && first <= last, 'SETARA_UJI_BENIH is a number or a range, like 1-20')
  return Array.from({ length: last - first + 1 }, (_, at) => first + at)
}

/** The runner shows a file's output only at its end. */
function log(text: string): void {
  mkdirSync(dirname(LOG), { recursive: true })
  appendFileSync(LOG, `${new Date().toISOString()} ${text}\n`)
}

function choose<T extends { title: string }>(play: string, scripts: readonly T[]): T[] {
  return scripts.filter(({ title }) => CHOSEN.test(`${play}: ${title}`))
}

function assertSound(stories: readonly Story[]): void {
  assert.ok(
    stories.every(({ faults }) => faults.length === 0),
    formatReport(stories),
  )
}

let chosen = 0
for (const hasMinistry of [true, false]) {
  const mode = hasMinistry ? 'with' : 'without'
  const how = `${mode} the ministry`
  // only a ministry leaves the fifth month undecided
  const fewest = hasMinistry ? 6 : 4
  const months = IS_FULL ? 16 : fewest
  // both end with a quarter
  const paidMonths = IS_FULL ? 8 : 5
  const seeds = IS_FULL ? SEEDS : []
  const allLives = [
    ...HARD_CASES,
    ...(hasMinistry ? [...EXCLUSIONS, ...QUIET] : []),
    ...seeds.flatMap((seed) => drawScripts(seed, months)),
  ]
  const lives = choose(`${mode}: lives`, allLives)
  const pairs = choose(`${mode}: pairs`, IS_FULL ? listPairs() : [])
  const paying = choose(`${mode}: paying`, [
    ...PAYING_CASES,
    ...seeds.flatMap((seed) => drawPayingScripts(seed, paidMonths)),
  ])
  chosen += lives.length + pairs.length + paying.length

  if (lives.length > 0)
    test(`${how}, no family’s aid changes without a cause in ${months} months, all readers agree, and the account finds each wrong payment`, async () => {
      const plantsAll = lives.length === allLives.length
      const scripts = plantsAll ? lives : [...new Set([...lives, UNCHANGED, AT_HOME])]
      assertSound(await playYears({ hasMinistry, months, plantsAll, scripts, log }))
    })

  if (pairs.length > 0)
    test(`${how}, the same holds after every ordered pair of life events within one month`, async () =>
      assertSound(await playYears({ hasMinistry, months: 3, scripts: [UNCHANGED, ...pairs], log })))

  if (paying.length > 0)
    test(`${how}, several payers pay what is owed once in ${paidMonths} months, however they fetch their lists, and the account agrees`, async () => {
      const stories = await playPaying({
        hasMinistry,
        months: paidMonths,
        scripts: [...BYSTANDERS, ...paying],
        log,
      })
      log(`${how}: ${formatReport(stories, Infinity)}`)
      assertSound(stories)
    })
}
assert.ok(chosen > 0, 'SETARA_UJI_KISAH matches no story; seeds and pairs need --full')

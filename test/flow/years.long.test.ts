import assert from 'node:assert/strict'
import { appendFileSync, mkdirSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { IS_FULL } from '../support/pairwise.ts'
import { EXCLUSIONS, HARD_CASES, UNCHANGED } from '../support/years/hard-cases.ts'
import { type Plan, playYears } from '../support/years/play-years.ts'
import { drawScripts, listPairs } from '../support/years/scripts.ts'
import { formatReport } from '../support/years/report.ts'

const LOG = join(import.meta.dirname, '../../.setara/years.log')
const SEEDS = readSeeds(process.env['SETARA_UJI_BENIH'] ?? '1')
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

async function assertSound(plan: Plan): Promise<void> {
  const stories = await playYears({ ...plan, log })
  assert.ok(
    stories.every(({ faults }) => faults.length === 0),
    formatReport(stories),
  )
}

for (const hasMinistry of [true, false]) {
  const how = `${hasMinistry ? 'with' : 'without'} the ministry`
  // only a ministry leaves the fifth month undecided
  const fewest = hasMinistry ? 6 : 4
  const months = IS_FULL ? 16 : fewest

  test(`${how}, no family’s aid changes without a cause in ${months} months, all readers agree, and the account finds each wrong payment`, () => {
    const drawn = IS_FULL ? SEEDS.flatMap((seed) => drawScripts(seed, months)) : []
    return assertSound({
      hasMinistry,
      months,
      plantsAll: true,
      scripts: [...HARD_CASES, ...(hasMinistry ? [...EXCLUSIONS, ...QUIET] : []), ...drawn],
    })
  })

  if (IS_FULL)
    test(`${how}, the same holds after every ordered pair of life events within one month`, () =>
      assertSound({ hasMinistry, months: 3, scripts: [UNCHANGED, ...listPairs()] }))
}

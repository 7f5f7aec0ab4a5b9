import assert from 'node:assert/strict'
import { test } from 'node:test'
import { IS_FULL } from '../support/pairwise.ts'
import { EXCLUSIONS, HARD_CASES, UNCHANGED } from '../support/years/hard-cases.ts'
import { type Plan, playYears } from '../support/years/play-years.ts'
import { drawScripts, listPairs } from '../support/years/scripts.ts'
import { formatStory } from '../support/years/story.ts'

const MONTHS = IS_FULL ? 16 : 6
const SEEDS = readSeeds(process.env['SETARA_UJI_BENIH'] ?? '1')

/** `7`, or `1-20`. */
function readSeeds(text: string): number[] {
  const [first = 0, last = first] = text.split('-').map(Number)
  assert.ok(/^\d+(-\d+)?$/.test(text) && first <= last, 'SETARA_UJI_BENIH is a number or a range, like 1-20')
  return Array.from({ length: last - first + 1 }, (_, at) => first + at)
}

async function assertSound(plan: Plan): Promise<void> {
  const stories = await playYears(plan)
  const broken = stories.filter(({ faults }) => faults.length > 0)
  if (broken.length > 0)
    assert.fail(
      [`${broken.length} of ${stories.length} stories went wrong`, ...broken.map(formatStory)].join('\n\n'),
    )
}

for (const hasMinistry of [true, false]) {
  const how = `${hasMinistry ? 'with' : 'without'} the ministry`

  test(`${how}, no family’s aid changes without a cause in ${MONTHS} months, and all readers agree`, () => {
    const scripts = [
      ...HARD_CASES,
      ...(hasMinistry ? EXCLUSIONS : []),
      ...SEEDS.flatMap((seed) => drawScripts(seed, MONTHS)),
    ]
    return assertSound({
      hasMinistry,
      months: MONTHS,
      scripts: IS_FULL ? scripts : [...scripts, ...listPairs(false)],
    })
  })

  if (IS_FULL)
    test(`${how}, the same holds after every ordered pair of life events within one month`, () =>
      assertSound({ hasMinistry, months: 3, scripts: [UNCHANGED, ...listPairs(true)] }))
}

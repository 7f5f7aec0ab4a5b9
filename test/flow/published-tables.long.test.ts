import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sumBy } from '../../src/platform/lib/sum.ts'
import { publishFigures } from '../support/measures/publish-figures.ts'
import {
  publishCohort,
  publishCoverage,
  publishLists,
  publishNeeds,
  publishPeople,
  publishRound,
  publishShare,
  type World,
} from '../support/measures/published-worlds.ts'
import { proveSmall } from '../support/measures/subtracting-reader.ts'

/** What a reader proves with the indicators, and could not with the counts in tens alone. */
function listProved(world: World): string[] {
  const before = proveSmall(
    world,
    world.facts.filter(({ isTens }) => isTens),
  )
  return [...proveSmall(world, world.facts)].flatMap(([set, said]) => (before.has(set) ? [] : said))
}

/** The same noise, with no figure looking at another. */
const publishApart: typeof publishFigures = (secret, figures) =>
  figures.flatMap((one) => publishFigures(secret, [{ ...one, tens: {} }]))

const WORLDS = [
  ['programmes, regencies, provinces and the counts in tens', publishShare, 150],
  ['two months of recipients, reviews, removals and the villages’ counts', publishLists, 25],
  ['the stages, groups and months of a cohort', publishCohort, 20],
  ['the groups of coverage', publishCoverage, 40],
  ['the outcomes and waits of needs', publishNeeds, 40],
  ['a round’s recipients at /angka/bantuan', publishRound, 60],
  // many regencies of these have a handful of sealed people, which costs more wide steps
  ['the matched at /bulan, and an officer’s lists without the sealed', publishPeople, 100, 0.2],
] as const

for (const [tables, publish, runs, mostWidened = 0.04] of WORLDS) {
  const seeds = Array.from({ length: runs }, (_, seed) => seed)

  test(`across ${tables}, counts are near the truth, and differences prove none under ten`, () => {
    const worlds = seeds.map((seed) => publish(seed))
    for (const [seed, world] of worlds.entries()) {
      for (const { kinds, span, shown } of world.facts) {
        const exact = sumBy(kinds, ({ count }) => count)
        assert.ok(
          span[0] <= exact && exact <= span[1] && Math.abs((shown ?? exact) - exact) <= 3,
          `world ${seed}`,
        )
      }
      assert.deepEqual(listProved(world), [], `world ${seed}`)
    }
    const rows = worlds.flatMap((world) => world.rows)
    const widened = rows.filter(({ batas: { whole } = assert.fail() }) => whole[1] - whole[0] > 12)
    assert.ok(
      widened.length < mostWidened * rows.length,
      `${widened.length} of ${rows.length} have a wider step`,
    )
  })

  test(`across ${tables}, the same reader does find small counts behind noise alone`, () => {
    assert.ok(seeds.some((seed) => listProved(publish(seed, publishApart)).length > 0))
  })
}

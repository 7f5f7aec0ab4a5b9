import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sumBy } from '../../src/platform/lib/sum.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { playWorkload } from '../support/workload/play-workload.ts'
import { computeFigures, formatWorkload, listObstacles } from '../support/workload/report.ts'
import { REGENCY_FAMILIES, scaleItem, Tally } from '../support/workload/tally.ts'

// The short form of `npm run bench -- tugas`. So few families can't measure the targets: the limits are this seed's own
// figures with room for a few items, and fail when a change adds work.

const FAMILIES = 200
const RUNS = [
  {
    hasMinistry: true,
    months: 2,
    visits: 17,
    // one letter, worth 2.5 here, goes out either with the first list or a month later
    most: { deskHours: 11, headHours: 1.6, letters: 50, first: 15.1, repeated: 0, withRtRw: 0 },
  },
  {
    hasMinistry: false,
    months: 1,
    visits: 8,
    // a file of a later day says anew who receives, which is one note for the head of a whole regency
    most: { deskHours: 6.8, headHours: 1.1, letters: 30, first: 10.1, repeated: 0.03, withRtRw: 0.03 },
  },
]

for (const { hasMinistry, months, visits, most } of RUNS.filter((run) => IS_FULL || !run.hasMinistry))
  test(`${hasMinistry ? 'with' : 'without'} the ministry, an office’s work has not grown, and each lie reaches a second officer`, async () => {
    const workload = await playWorkload({ families: FAMILIES, months, hasMinistry, seed: 1 })
    assert.deepEqual(
      workload.plants.filter(({ isReached }) => isReached).map(({ kind }) => kind),
      ['false death', 'changed payee', 'raised amount'],
    )
    assert.deepEqual(workload.months.flatMap(listObstacles), [])
    const assigned = workload.months.flatMap(({ arrived }) =>
      arrived.filter(({ source }) => source === 'dibagikan'),
    )
    assert.equal(
      sumBy(assigned, ({ items }) => items),
      (visits * REGENCY_FAMILIES) / FAMILIES,
    )
    const { deskHours, headHours, letters, items } = computeFigures(workload)
    const figures = Object.entries({ deskHours, headHours, letters, ...items })
    const above = figures.filter(([name, value]) => value > most[name as keyof typeof most])
    assert.deepEqual(above, [], `${above.join('; ')}\n${formatWorkload(workload)}`)
  })

test('in a larger regency a file’s overhead and sample count once, and a village’s for each village', () => {
  const minutes = (unit: 'file' | 'village', rows: { jumlah: number; drawn?: number }): number =>
    scaleItem({ name: 'any', cost: { kind: 'berkas', class: 'batch', unit, minutes: 2 }, ...rows }, 20)
      .minutes
  assert.equal(minutes('file', { jumlah: 100, drawn: 30 }), 5 + 2 * 30)
  assert.equal(minutes('file', { jumlah: 4, drawn: 4 }), 5 + 2 * 30)
  assert.equal(minutes('file', { jumlah: 4 }), 5 + 2 * 80)
  assert.equal(minutes('village', { jumlah: 4 }), 20 * (5 + 2 * 4))
})

test('work that nobody does is counted once, and stays in the backlog', () => {
  const entry = { source: 'any', peran: 'verifikator', isDated: true, items: 1, rows: 1, minutes: 5 }
  const tally = new Tally()
  for (const arrived of [[entry], []]) {
    tally.see(new Map([['key', entry]]))
    assert.deepEqual(tally.close(), { arrived, backlog: [entry] })
  }
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { findInduk, findNomor, type OpenSanggahan, placeAgain, SANGGAHAN_PER_PEMBUAT } from './limits.ts'

/** A new objection, or the end of the one with this index. */
const move = fc.oneof(
  fc.record({
    individu_id: fc.constantFrom('Bu Tini', 'Pak Karto', null),
    alasan_sanggahan: fc.constantFrom('aset', 'pindah', 'ganda'),
    pembuat: fc.constantFrom(1, 2, 3, 4),
    periode: fc.constantFrom('2026-11', '2026-12'),
  }),
  fc.nat({ max: 20 }),
)
type Move = typeof move extends fc.Arbitrary<infer M> ? M : never

function play(open: readonly OpenSanggahan[], one: Move, at: number): readonly OpenSanggahan[] {
  if (typeof one === 'number') {
    const ended = open[one % Math.max(open.length, 1)]
    const left = open.filter((row) => row !== ended)
    const released = left.filter((row) => row.induk_id === ended?.perkara_id)
    const placed = placeAgain(left, released)
    return left.map((row) => placed.find(({ perkara_id }) => perkara_id === row.perkara_id) ?? row)
  }
  const row = { ...one, perkara_id: String(at), pembuat_bi: Buffer.of(one.pembuat) }
  const nomor = findNomor(open, row)
  return nomor === null ? open : [...open, { ...row, nomor, induk_id: findInduk(open, row) }]
}

function assertUnique(rows: readonly OpenSanggahan[], keyOf: (row: OpenSanggahan) => string) {
  assert.equal(new Set(rows.map(keyOf)).size, rows.length)
}

test('for any sequence: at most three per objector and month, one leader per reason and per objector, and every follower has a leader', async () => {
  await fc.assert(
    fc.property(fc.array(move, { maxLength: 40 }), (moves) => {
      const open = moves.reduce<readonly OpenSanggahan[]>(play, [])
      assertUnique(
        open,
        ({ pembuat_bi, periode, nomor }) => `${pembuat_bi.toString('hex')} ${periode} ${nomor}`,
      )
      assert.ok(open.every(({ nomor }) => nomor >= 1 && nomor <= SANGGAHAN_PER_PEMBUAT))
      const first = open.filter((row) => row.induk_id === null)
      const known = first.filter((row) => row.individu_id !== null)
      assertUnique(known, (row) => `${row.individu_id} ${row.alasan_sanggahan}`)
      assertUnique(known, (row) => `${row.individu_id} ${row.pembuat_bi.toString('hex')}`)
      for (const { induk_id, individu_id } of open)
        if (induk_id !== null)
          assert.equal(first.find((row) => row.perkara_id === induk_id)?.individu_id, individu_id)
    }),
    { numRuns: 500, seed: 20261110 },
  )
})

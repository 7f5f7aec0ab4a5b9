import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgeLeaving, mostLeaving } from './leaving.ts'

const judge = (kode_wilayah: string, keluar: number, penerima: number, keluar_enam_bulan = 0) =>
  judgeLeaving({ kode_wilayah, keluar, penerima, keluar_enam_bulan })
const DESA = '3201011001'

test('a regency: up to 5% of its recipients may leave in a month, one more is refused', () => {
  assert.equal(judge('3201', 50, 1000), null)
  assert.equal(judge('3201', 51, 1000), 'terlalu_banyak')
  assert.equal(judge('3201', 4, 10), null, 'fewer than five people are no wave')
  assert.equal(judge('3201', 5, 99), 'terlalu_banyak')
})

test('a village: above 2% and at least five people, the head of the office writes why', () => {
  assert.equal(judge(DESA, 5, 250), null)
  assert.equal(judge(DESA, 5, 249), 'perlu_penjelasan')
  assert.equal(judge(DESA, 4, 20), null)
})

test('a village: also above 1.5 times the mean of the six months before', () => {
  assert.equal(judge(DESA, 3, 1000, 12), null, 'the mean is two')
  assert.equal(judge(DESA, 4, 1000, 12), 'perlu_penjelasan')
  assert.equal(judge(DESA, 4, 1000, 0), null, 'nobody left before: nothing to compare with')
})

test('one decision takes out no more people than one letter may', () => {
  for (const penerima of [0, 10, 99, 100, 119, 120, 5000]) {
    const most = mostLeaving(penerima)
    assert.equal(judge('3201', most, penerima), null)
    assert.equal(judge('3201', most + 1, penerima), 'terlalu_banyak')
  }
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { WAYS, hasBukti, isUntilFit, isSessionAlive, type NewPersetujuan } from './pendamping.ts'

const MINUTE = 60_000
const at = (ms: number) => new Date(Date.parse('2026-11-10T02:00:00Z') + ms)

test('a session ends after half an hour without a request, and after twelve hours in any case', () => {
  const hidup = (idle: number, age: number) => isSessionAlive({ mulai: at(-age), terakhir: at(-idle) }, at(0))
  assert.equal(hidup(0, 0), true)
  assert.equal(hidup(30 * MINUTE - 1, 30 * MINUTE), true)
  assert.equal(hidup(30 * MINUTE, 30 * MINUTE), false)
  assert.equal(hidup(0, 720 * MINUTE - 1), true)
  assert.equal(hidup(0, 720 * MINUTE), false)
})

test('an expired session stays expired', async () => {
  const ms = fc.integer({ min: 0, max: 2 * 720 * MINUTE })
  await fc.assert(
    fc.property(ms, ms, ms, (idle, more, later) => {
      const sesi = { mulai: at(-idle - more), terakhir: at(-idle) }
      return isSessionAlive(sesi, at(0)) || !isSessionAlive(sesi, at(later))
    }),
  )
})

test('consent can run from tomorrow until one year from today', () => {
  const fit = (sampai: string) => isUntilFit(sampai, '2026-11-10')
  assert.equal(fit('2026-11-10'), false)
  assert.equal(fit('2026-11-11'), true)
  assert.equal(fit('2027-11-11'), true)
  assert.equal(fit('2027-11-12'), false)
  assert.equal(fit('besok'), false)
})

test('each form of consent needs evidence: two names, or a file that is not empty', () => {
  const plain: NewPersetujuan = {
    keperluan: ['mengusulkan'],
    sampai: '2027-01-01',
    isShared: false,
    bahasa: 'id',
    cara: 'dua_saksi',
    saksi: [],
    bukti: null,
  }
  const file = Buffer.from('x')
  for (const cara of WAYS) {
    const hasWitnesses = cara === 'dua_saksi'
    assert.equal(hasBukti({ ...plain, cara }), false)
    assert.equal(hasBukti({ ...plain, cara, bukti: file }), !hasWitnesses)
    assert.equal(hasBukti({ ...plain, cara, bukti: Buffer.alloc(0) }), false)
    assert.equal(hasBukti({ ...plain, cara, saksi: ['Pak Udin', 'Bu Iis'] }), hasWitnesses)
    assert.equal(hasBukti({ ...plain, cara, saksi: ['Pak Udin'] }), false)
  }
})

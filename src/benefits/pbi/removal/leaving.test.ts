import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findHeld } from './leaving.ts'

const removals = (count: number, kode_desa = 'A', isDead = false) =>
  Array.from({ length: count }, (_, n) => ({ perkara_id: `${kode_desa}${n}`, kode_desa, isDead }))
const village = (dijamin: number, berhenti = 0, kode_desa = 'A') => ({ kode_desa, dijamin, berhenti })
const held = (...all: Parameters<typeof findHeld>) => findHeld(...all).size

test('June 2025, when millions lost their insurance in one day: above 5 % of a regency nobody leaves by this letter', () => {
  const villages = [village(1000), village(1000, 0, 'B')]
  const wave = (count: number) => [...removals(count / 2), ...removals(count / 2, 'B')]
  assert.equal(held(wave(102), villages), 102)
  assert.equal(held([...removals(20), ...removals(20, 'B')], villages), 0, '2 % of each village')
})

test('in a village at most 2 % leave by one letter and the others wait; four people are no wave in a hamlet', () => {
  const villages = [village(1000), village(9000, 0, 'B')]
  assert.equal(held(removals(20), villages), 0)
  assert.deepEqual([...findHeld([...removals(21), ...removals(100, 'B')], villages)], ['A20'])
  assert.equal(held(removals(4), [village(10)]), 0)
  assert.equal(held(removals(5), [village(10)]), 5, 'half of the regency')
})

test('nor more than 1.5 times the mean of six months', () => {
  assert.equal(held(removals(6), [village(1000, 24)]), 0)
  assert.equal(held(removals(7), [village(1000, 24)]), 1)
})

test('proven deaths are no wave', () => {
  assert.equal(held(removals(900, 'A', true), [village(1000)]), 0)
})

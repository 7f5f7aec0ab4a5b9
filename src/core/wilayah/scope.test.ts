import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listDesa, listKabkota, scopeOf } from './scope.ts'
import { loadWilayah } from './wilayah.ts'

const wilayah = loadWilayah()
const actor = (kabkota: string, desa = '') => ({
  petugas_id: null,
  peran: 'operator_desa',
  tugas: [],
  kabkota,
  desa,
})

test('an officer with national scope gets every regency, sorted by code', () => {
  const all = listKabkota(actor('*'), wilayah).map(({ kode }) => kode)
  assert.equal(all.length, [...wilayah.values()].filter(({ tingkat }) => tingkat === 2).length)
  assert.deepEqual(all, all.toSorted())
})

test('an officer with two regencies gets those two; invalid codes are left out', () => {
  const names = listKabkota(actor('3204,3202,9999,32'), wilayah).map(({ kode }) => kode)
  assert.deepEqual(names, ['3202', '3204'])
})

test('an officer gets the villages of the assigned ranges within the requested regency', () => {
  const one = actor('3204', '{[3204052001,3204052003]}')
  assert.deepEqual(listDesa(one, '3204', wilayah), ['3204052001', '3204052002', '3204052003'])
  assert.deepEqual(listDesa(one, '3202', wilayah), [])
  assert.deepEqual(listDesa(actor('3204'), '3204', wilayah), [])
})

test('a range of villages includes both its ends and nothing beyond them', () => {
  const isInScope = scopeOf(actor('3204', '{[3204052002,3204052003]}'))
  const seen = ['3204052001', '3204052002', '3204052003', '3204052004', '3202052002'].filter(isInScope)
  assert.deepEqual(seen, ['3204052002', '3204052003'])
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findRegency } from './find-regency.ts'
import { loadWilayah } from './wilayah.ts'

const find = (typed: string) => findRegency(loadWilayah(), typed)

test('a regency is found by its code, by its name, and by a part that only one has', () => {
  for (const typed of ['3201', '32.01', 'Kabupaten Bogor', 'kab. bogor', ' KABUPATEN  BOGOR '])
    assert.equal(find(typed), '3201', typed)
  assert.equal(find('sumba barat daya'), '5318')
})

test('of several, all are named with their codes; a village or nothing is none', () => {
  assert.throws(() => find('bogor'), /Ada beberapa/)
  assert.throws(
    () => find('bogor'),
    (error) => error instanceof Error && 'langkah' in error && /3201 .*3271 /.test(String(error.langkah)),
  )
  for (const typed of ['', '3201011001', '99.99', 'Atlantis'])
    assert.throws(() => find(typed), /Belum ditemukan/, typed)
})

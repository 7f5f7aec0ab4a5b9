import assert from 'node:assert/strict'
import { test } from 'node:test'
import { orang } from '../../../../test/support/people.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { newFacts } from './new-facts.ts'

const TODAY = '2026-11-21'
const NIK = '3204015505900001'
const compare = (before: Partial<IndividuFakta>, said: Partial<IndividuFakta>) =>
  newFacts(orang('Siti', before), orang('Siti', said), TODAY)

test('only new or different values count; an empty cell changes nothing', () => {
  assert.deepEqual(compare({ alamat: 'Kp. Sawah', pekerjaan: 9 }, { alamat: 'Jl. Mawar', telepon: '0812' }), {
    alamat: 'Jl. Mawar',
    telepon: '0812',
  })
  assert.deepEqual(compare({ disabilitas: ['fisik'] }, { disabilitas: ['fisik'] }), {})
})

test('a valid NIK replaces an invalid one, never the other way round', () => {
  assert.deepEqual(compare({ nik: '12' }, { nik: NIK }), { nik: NIK })
  assert.deepEqual(compare({ nik: null }, { nik: '12' }), { nik: '12' })
  assert.deepEqual(compare({ nik: NIK }, { nik: '12' }), {})
})

test('only a year is not new when a full date in that year is known; another year is', () => {
  const day = { tanggal_lahir: '1990-05-15' }
  const year = (tahun: number) => ({ tanggal_lahir: `${tahun}-01-01`, presisi_tanggal: 'tahun' as const })
  assert.deepEqual(compare(day, year(1990)), {})
  assert.deepEqual(compare(day, year(1991)), year(1991))
  assert.deepEqual(compare(year(1990), day), { ...day, presisi_tanggal: 'hari' })
  assert.deepEqual(compare(day, { presisi_tanggal: 'tahun' }), {}, 'no date, no precision')
})

test('a known pregnancy does not start again', () => {
  const until = (hamil_sampai: string) => ({ hamil_sampai })
  assert.deepEqual(compare(until('2026-11-21'), until('2027-08-28')), {})
  assert.deepEqual(compare(until('2026-11-20'), until('2027-08-28')), until('2027-08-28'))
})

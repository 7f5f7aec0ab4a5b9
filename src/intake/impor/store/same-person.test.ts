import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Ciri, isSamePerson } from './same-person.ts'

const siti: Ciri = {
  nama_lengkap: 'Siti Aminah',
  nik: '3204015505900001',
  tanggal_lahir: '1990-05-15',
  nama_ibu_kandung: 'Nur Hasanah',
  no_kk: '3204010101100001',
}
const NOTHING: Ciri = { ...siti, nik: null, tanggal_lahir: null, nama_ibu_kandung: null, no_kk: null }
const same = (stored: Partial<Ciri>, said: Partial<Ciri>) =>
  isSamePerson({ ...siti, ...stored }, { ...siti, ...said })

test('one corrected or newly known value does not make another person', () => {
  for (const fixed of [
    { nik: '3204015505900002' },
    { tanggal_lahir: '1990-05-16' },
    { nama_ibu_kandung: 'Nur Hasanah binti Ali' },
    { no_kk: '3204010101100002' },
  ])
    assert.ok(same({}, fixed), JSON.stringify(fixed))
  assert.ok(same({ nik: null, no_kk: null }, {}))
  assert.ok(isSamePerson(NOTHING, NOTHING), 'the same record again')
})

test('a namesake has at least as many differences as equal values', () => {
  assert.ok(!same({}, { nik: '3204015505900002', no_kk: '3204010101100002' }))
  assert.ok(same({ nama_ibu_kandung: null }, { nik: '3204015505900002' }), 'born that day, on that card')
  assert.ok(!isSamePerson(NOTHING, siti), 'nothing says that this is the one')
  assert.ok(!isSamePerson({ ...NOTHING, tanggal_lahir: '1990-05-15' }, { ...NOTHING, no_kk: siti.no_kk }))
})

test('with one NIK, a different spelling is the same person, and a different name is not', () => {
  assert.ok(same({ nama_lengkap: 'Siti Aminha' }, {}))
  assert.ok(!same({ nama_lengkap: 'Budi' }, {}))
})

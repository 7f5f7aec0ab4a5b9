import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { type TypedCheck, readCheck } from './check.ts'

const sariyem: TypedCheck = {
  kode_desa: '3201011003',
  nama_lengkap: 'Hj. Sariyem',
  hari: '7',
  bulan: '3',
  tahun: '1961',
}
const TODAY = '2026-11-21'
const faults = (part: Partial<TypedCheck>) => {
  const read = readCheck({ ...sariyem, ...part }, TODAY)
  return 'galat' in read ? read.galat : {}
}

test('a name may be written in different ways, and a date without leading zeros', () => {
  const read = readCheck(sariyem, TODAY)
  assert.ok('tanya' in read)
  assert.equal(read.tanya.tanggal_lahir, '1961-03-07')
  const plain = readCheck({ ...sariyem, nama_lengkap: '  SARIYEM ' }, TODAY)
  assert.deepEqual(plain, read, 'a title, capitals and spaces do not make another person')
})

test('one word is a valid name; an empty name or only punctuation is not', () => {
  assert.deepEqual(faults({ nama_lengkap: 'Suharto' }), {})
  assert.deepEqual(faults({ nama_lengkap: '  ' }), { nama_lengkap: 'namaGalat' })
  assert.deepEqual(faults({ nama_lengkap: '- .' }), { nama_lengkap: 'namaGalat' })
  assert.deepEqual(faults({ nama_lengkap: 'a'.repeat(101) }), { nama_lengkap: 'namaPanjangGalat' })
})

test('birth dates at the limits', () => {
  assert.deepEqual(faults({ hari: '', bulan: '', tahun: '' }), { tanggal_lahir: 'lahirKosong' })
  assert.deepEqual(faults({ hari: '29', bulan: '2', tahun: '2024' }), {})
  for (const part of [
    { hari: '29', bulan: '2', tahun: '2023' },
    { hari: '31', bulan: '4' },
    { hari: '0' },
    { bulan: '13' },
    { tahun: '1879' },
    { hari: 'tujuh' },
  ])
    assert.deepEqual(faults(part), { tanggal_lahir: 'lahirGalat' }, JSON.stringify(part))
  assert.deepEqual(faults({ tahun: '961' }), { tanggal_lahir: 'lahirTahun' })
  assert.deepEqual(faults({ hari: '' }), { tanggal_lahir: 'lahirKurang' }, 'only the year is known')
  assert.deepEqual(faults({ hari: '21', bulan: '11', tahun: '2026' }), {}, 'born today')
  assert.deepEqual(faults({ hari: '22', bulan: '11', tahun: '2026' }), { tanggal_lahir: 'lahirDepan' })
})

test('any input is either accepted or refused with a reason', async () => {
  const text = fc.string({ unit: 'binary', maxLength: 30 })
  await fc.assert(
    fc.property(text, text, text, text, (nama_lengkap, hari, bulan, tahun) => {
      const read = readCheck({ kode_desa: '3201011003', nama_lengkap, hari, bulan, tahun }, TODAY)
      if ('galat' in read) assert.ok(Object.keys(read.galat).length > 0)
      else assert.match(read.tanya.tanggal_lahir, /^\d{4}-\d{2}-\d{2}$/)
    }),
  )
})

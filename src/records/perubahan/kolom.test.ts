import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isSmall, type KolomFakta, readNilai } from './kolom.ts'

const read = (kolom: KolomFakta, text: string) => readNilai(kolom, text, '2026-11-10')

test('a value is read as people write it; an empty one clears the fact, but nobody loses their name', () => {
  assert.deepEqual(read('tanggal_lahir', '17 8 1961'), {
    tanggal_lahir: '1961-08-17',
    presisi_tanggal: 'hari',
  })
  assert.deepEqual(read('tanggal_lahir', '1961'), { tanggal_lahir: '1961-01-01', presisi_tanggal: 'tahun' })
  assert.deepEqual(read('pekerjaan', 'Petani'), { pekerjaan: 9 })
  assert.deepEqual(read('jenis_kelamin', 'perempuan'), { jenis_kelamin: 'P' })
  assert.deepEqual(read('nik', '3201 0157 0861 0002'), { nik: '3201015708610002' })
  assert.deepEqual(read('telepon', ''), { telepon: null })
  assert.deepEqual(read('tanggal_lahir', ' '), { tanggal_lahir: null, presisi_tanggal: 'perkiraan' })
  assert.equal(read('nama_lengkap', ''), null)
})

test('what is no such value is refused: today may be a birthday, tomorrow not', () => {
  assert.deepEqual(read('tanggal_lahir', '10-11-2026')?.tanggal_lahir, '2026-11-10')
  for (const [kolom, text] of [
    ['tanggal_lahir', '11-11-2026'],
    ['tanggal_lahir', '31-02-1961'],
    ['nik', '320101570861000'],
    ['pekerjaan', 'penjaga mercusuar'],
    ['nama_lengkap', '---'],
    ['telepon', 'nomor anak saya'],
  ] as const)
    assert.equal(read(kolom, text), null, text)
})

test('the village settles a telephone number and the spelling of a name, not another name', () => {
  assert.equal(isSmall('telepon', null, '0812'), true)
  assert.equal(isSmall('nama_lengkap', 'Muhamad Yusuf', 'Mohammad Yusuf'), true)
  assert.equal(isSmall('nama_lengkap', 'Muhamad Yusuf', 'Mohammad Yunus'), false)
  assert.equal(isSmall('tanggal_lahir', null, '1961'), false)
})

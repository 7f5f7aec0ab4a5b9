import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ASK_LAHIR, readPerson } from './person-questions.ts'
import { lahirOf } from './read-fields.ts'

const read = (typed: Record<string, string>) =>
  readPerson({ nama_lengkap: ' Bu  Sariyem', ...typed }, '2026-11-10', 'hari')

test('a name is enough, and an estimated year stays an estimate', () => {
  const person = { nama_lengkap: 'Bu Sariyem', nik: null, tanggal_lahir: null, presisi_tanggal: 'hari' }
  assert.deepEqual(read({}), { person, wrong: [] })
  assert.equal(read({ tahun: '1960-an' }).person.presisi_tanggal, 'perkiraan')
})

test('every wrong field is named', () => {
  const { wrong } = read({ nama_lengkap: '', tahun: '2030', nik: '1'.repeat(16), telepon: 'besok' })
  assert.deepEqual(wrong.toSorted(), ['hari', 'nama_lengkap', 'nik', 'telepon'])
})

test('the citizen’s own form keeps a guessed year as a guess, and a known one as the year', () => {
  const stored = (typed: Record<string, string>) => {
    const answer = ASK_LAHIR.read(typed, '2026-11-10')
    assert.ok('jawaban' in answer)
    return lahirOf(answer.jawaban, '2026-11-10')
  }
  const guess = { tanggal_lahir: '1960-01-01', presisi_tanggal: 'perkiraan' }
  assert.deepEqual(stored({ tahun: '1960-an' }), guess)
  assert.deepEqual(stored({ umur: '1960-an' }), guess)
  assert.deepEqual(stored({ tahun: '1960' }), { ...guess, presisi_tanggal: 'tahun' })
})

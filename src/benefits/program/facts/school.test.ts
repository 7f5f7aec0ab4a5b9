import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isEdgeClass, levelOn } from './school.ts'

const NOTHING = { umur: null, mulai_sekolah: null, pekerjaan: null, pendidikan: null }
const on = (awal: string, said: Partial<typeof NOTHING> | Readonly<Record<string, number>>) =>
  levelOn(awal, { ...NOTHING, ...said })

test('the class that was told is one higher each July, and the kind of school follows', () => {
  const began = { mulai_sekolah: 2020, umur: 12 }
  assert.deepEqual(
    ['2026-06-01', '2026-07-01', '2029-06-01', '2029-07-01'].map((awal) => on(awal, began)),
    ['sd', 'smp', 'smp', 'sma'],
  )
})

test('a family card says which school a pupil is in, but "not working" does not take a child out of school', () => {
  assert.equal(on('2026-11-01', { umur: 13, pekerjaan: 3, pendidikan: 3 }), 'smp')
  assert.equal(on('2026-11-01', { umur: 18, pekerjaan: 1 }), null)
  assert.equal(on('2026-11-01', { umur: 19, pekerjaan: 1 }), 'tidak')
  assert.equal(on('2026-11-01', { umur: 16, pekerjaan: 9 }), 'tidak')
})

test('nobody is asked about school who is too young or too old for it', () => {
  assert.deepEqual(
    [4, 5, 24, 25].map((umur) => on('2026-11-01', { umur })),
    ['tidak', null, null, 'tidak'],
  )
})

test('the first and the last class of each kind of school, and nobody after the twelfth', () => {
  const inClass = (kelas: number) => isEdgeClass('2026-11-01', { mulai_sekolah: 2027 - kelas })
  assert.deepEqual(
    Array.from({ length: 13 }, (_, n) => (inClass(n + 1) ? n + 1 : 0)).filter(Boolean),
    [1, 6, 7, 9, 10, 12],
  )
  assert.deepEqual([inClass(13), isEdgeClass('2026-11-01', { mulai_sekolah: null })], [null, null])
})

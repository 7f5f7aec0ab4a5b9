import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readStoredFault } from '../../../benefits/jawaban/jawaban.ts'
import { problemBody } from '../../../platform/http/problem-page.tsx'
import { serializeFault } from '../../../platform/lib/fields/field-fault.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { sayFault } from './form-state.ts'

const MISTYPED = { key: 'galat.desa_mirip', tertulis: 'Suka=maju', maksud: 'Sukamaju' }

test('an error repeats all that was typed, also after a =', () => {
  assert.equal(sayFault(MISTYPED), 'Suka=maju tidak ada di wilayah Anda. Mungkin maksudnya Sukamaju?')
})

test('the API answers the error of a field as one string', () => {
  const fields = { nama: 'galat.required', desa: { ...MISTYPED, tertulis: 'Sukamju' } }
  assert.deepEqual(problemBody(new Problem('masukan.tidak_sah', {}, undefined, fields)).isian, {
    nama: 'galat.required',
    desa: 'galat.desa_mirip=Sukamju=Sukamaju',
  })
})

test('the stored error of a ministry’s answer reads like the error itself', () => {
  for (const fault of [
    'galat.jawaban_kosong',
    { key: 'galat.jawaban_ilmiah', tertulis: 7 },
    { key: 'galat.jawaban_kolom_ganda', tertulis: 'Status (1=ya, 0=tidak)' },
    { key: 'galat.jawaban_kabkota_lain', tertulis: 8, maksud: 9 },
  ])
    assert.equal(sayFault(readStoredFault(serializeFault(fault))), sayFault(fault))
})

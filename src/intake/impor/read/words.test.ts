import assert from 'node:assert/strict'
import { test } from 'node:test'
import { assertAsTwin } from '../../../../test/support/berkas.ts'

test('a workbook with a title is stored as its clean twin', async () => {
  const { stored } = await assertAsTwin('usulan', '00a-kendali-judul.xlsx')
  assert.equal(stored.length, 6)
})

test('so is a register that names its village', async () => {
  const { stored } = await assertAsTwin('register', '00b-kendali-nama-desa.csv')
  assert.equal(stored[0]?.keluarga.length, 3)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { payStranger } from '../../../test/support/acts/finding-inputs.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createRegency } from '../../../test/support/regency.ts'
import { textOf } from '../../../test/support/pages/visitor.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const ask = createOfficeClient(regency)

test("the auditor reads a national programme's year with its findings, and the village does not", async () => {
  await payStranger({ regency, periode: '2026-11', hari: '2026-11-10' })
  const address = '/petugas/program/BPNT/laporan?tahun=2026'
  const page = textOf((await ask('melati', 'GET', address)).body, ' ')
  assert.match(page, /Dibayar tanpa hak\D+1\D+200\.000/)
  assert.equal((await ask('rina', 'GET', address)).statusCode, 403)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createSampleApp } from '../support/citizen/citizen-app.ts'
import { orang } from '../support/people.ts'
import { createIndividuBulk } from '../../src/core/penduduk/individu-store.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, createRegency, DESA } from '../support/regency.ts'
import { IS_FULL } from '../support/pairwise.ts'

// Somebody uses the public check to verify stolen numbers. It does not ask for a NIK,
// so it can't confirm one.

const LEAKED = IS_FULL ? 2_000 : 280
const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ publik: testDb.db.publik })
after(async () => {
  await app.close()
  await testDb.close()
})

const nikOf = (at: number) =>
  `320101${String(1 + (at % 28)).padStart(2, '0')}0861${String(at).padStart(4, '0')}`

test('leaked NIKs, half of them of people in the register: every answer is the same', async () => {
  const people = Array.from({ length: LEAKED / 2 }, (_, at) =>
    orang(`Warga ${at.toString(26).replace(/\d/g, (digit) => 'qrstuvwxyz'[Number(digit)] ?? '')}`, {
      ...{ kode_desa: DESA, nik: nikOf(at), tanggal_lahir: '1961-08-17' },
    }),
  )
  for (let at = 0; at < people.length; at += 1_000)
    await act(regency, 'sistem', (a) => createIndividuBulk(a, people.slice(at, at + 1_000)))
  await testDb.owner.query("update individu set terdaftar_sejak = '2026-01'")
  const seen = new Set<string>()
  for (let at = 0; at < LEAKED; at += 1) {
    const nik = nikOf(at)
    const day = String(Number(nik.slice(6, 8)))
    const { body } = await app.inject({
      method: 'POST',
      url: '/cek',
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
      // the NIK as part of the name, with the birth date that it contains; and as an extra field that the program
      // ignores
      payload: new URLSearchParams({
        ...{ kode_desa: DESA, nama_lengkap: `penduduk ${nik}`, nik, hari: day, bulan: '8', tahun: '1961' },
      }).toString(),
    })
    // the answer repeats the question: the name, and one of 28 dates
    seen.add(body.replaceAll(nik, ''))
  }
  assert.equal(seen.size, 28, 'who asks learns nothing: an advantage of 0 over guessing')
})

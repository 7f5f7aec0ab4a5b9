import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { createRegency, DESA, type Regency } from '../../../test/support/regency.ts'
import { wordsIn } from '../../platform/lib/words/words.ts'
import { readConfig } from '../settings/config.ts'
import { createLog } from '../adapters/log.ts'
import { createSetaraApp } from '../server/public-app.ts'
import { createPublicParts } from './citizen.ts'

let testDb: TestDatabase
let regency: Regency
const SETARA_DATA = mkdtempSync(join(tmpdir(), 'setara-uji-'))
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
})
after(async () => {
  await testDb.close()
  rmSync(SETARA_DATA, { recursive: true })
})

/** The complete web server, and a function that asks whether the check refuses another question about Bu Sariyem. */
function createServer() {
  const urls = {
    setara_migrasi: testDb.url('setara_migrasi'),
    setara_petugas: testDb.url('setara_petugas'),
    setara_nasional: testDb.url('setara_nasional'),
    setara_pekerja: testDb.url('setara_pekerja'),
    setara_publik: testDb.url('setara_publik'),
  }
  const log = createLog('silent')
  const config = readConfig({ SETARA_DATA })
  const setara = { ...regency.setara, config, log, urls, purpose: 'nyata' as const, close: async () => {} }
  const publik = createPublicParts(setara)
  const app = createSetaraApp(setara, publik)
  const ask = async () => {
    const tanya = { kode_desa: DESA, nama_lengkap: 'Sariyem', hari: '17', bulan: '8', tahun: '1961' }
    const { body } = await app.inject({
      ...{ method: 'POST', url: '/cek', payload: new URLSearchParams(tanya).toString() },
      headers: { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html' },
    })
    return body.includes(wordsIn('id').cek.jawaban.coba_lagi.judul)
  }
  return { app, ask, counts: publik.sharedCounts }
}

test('parallel servers, and one that starts after they stopped, share the count of questions', async () => {
  const [one, two] = [createServer(), createServer()]
  await two.app.ready()
  for (let at = 0; at < 5; at += 1) assert.equal(await one.ask(), false)
  assert.equal(await one.ask(), true, 'five times a day')
  await one.counts.exchange()
  await two.counts.exchange()
  assert.equal(await two.ask(), true, 'the other knows, without a question of its own')
  await one.app.close()
  await two.app.close()
  const later = createServer()
  await later.app.ready()
  assert.equal(await later.ask(), true)
  await later.app.close()
})

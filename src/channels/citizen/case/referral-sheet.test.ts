import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { referUsulan } from '../../../intake/rujukan/open-rujukan.ts'
import { addressOf, BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ cases: caseWeb(regency.setara) })
})
after(async () => {
  await app.close()
  await testDb.close()
})

/** A case of Bu Painem, who has no NIK and gets help to obtain one. */
async function createPainem(nama = 'Painem') {
  const kasus = await createCase(regency, nama, 'diajukan')
  await act(regency, 'sistem', (a) =>
    referUsulan(a, [{ perkara_id: kasus.perkara_id, ...kasus.warga, bukti: ['dua_saksi'] }]),
  )
  return kasus
}

test('while help to get a NIK is in progress there is a sheet to take along, in each language', async () => {
  const kasus = await createPainem()
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, '/kasus')
    const { lembar } = wordsIn(bahasa).kasus.tindakan
    const page = await openCase(app, kasus, path)
    assert.ok(page.body.includes(lembar.petunjuk))
    const { statusCode, body, headers } = await page.reader.post(`${path}/rujukan`, { sesi: page.sesi })
    assert.equal(statusCode, 200)
    assert.equal(headers['cache-control'], 'no-store')
    for (const kalimat of lembar.untukAnda) assert.ok(body.includes(kalimat))
    assert.match(body, /<section lang="id">/)
    assert.ok(body.includes(`${kasus.tiket.slice(0, 4)} ${kasus.tiket.slice(4, 8)} ${kasus.tiket.slice(8)}`))
    assert.doesNotMatch(body, /Painem|DTKS|DTSEN|miskin|segel/i, 'a sheet that is lost tells of nobody')
    assert.ok(!body.includes(kasus.pin))
  }
})

test('who gave no NIK is not said to have none, and does not learn that the register has it', async () => {
  const page = await openCase(app, await createPainem('Painem Lupa'))
  assert.match(page.body, /akan mencari nomornya\. Jika belum punya/)
  assert.doesNotMatch(page.body, /Mengurus NIK|akan menghubungi Dukcapil/)
  const sheet = await page.reader.post('/kasus/rujukan', { sesi: page.sesi })
  assert.match(sheet.body, /NIK-nya belum diketahui\. Mohon dicarikan/)
})

test('there is no sheet when the help has ended, or was never asked for', async () => {
  const plain = await createCase(regency, 'Sutinah', 'diajukan')
  const page = await openCase(app, plain)
  const { lembar } = wordsIn('id').kasus.tindakan
  assert.ok(!page.body.includes(lembar.petunjuk))
  const answer = await page.reader.post('/kasus/rujukan', { sesi: page.sesi })
  assert.doesNotMatch(answer.body, /Kepada Dinas Kependudukan/)
  const kasus = await createPainem('Painem Lestari')
  const open = await openCase(app, kasus)
  assert.ok(open.body.includes(lembar.petunjuk))
  const closed = await open.press('closeRujukan', {})
  assert.match(closed.body, /Dihentikan atas permintaan Anda/)
  assert.equal((await readCase(regency, kasus.perkara_id)).status, 'diajukan', 'the proposal goes on')
  assert.ok(!(await openCase(app, kasus)).body.includes(lembar.petunjuk))
  const late = await open.reader.post('/kasus/rujukan', { sesi: open.sesi })
  assert.doesNotMatch(late.body, /Kepada Dinas Kependudukan/)
})

test('without a valid session of the case page there is no sheet', async () => {
  const { reader } = await openCase(app, { tiket: '', pin: '' })
  const answer = await reader.post('/kasus/rujukan', { sesi: 'bukan-sesi' })
  assert.equal(answer.statusCode, 422)
  assert.doesNotMatch(answer.body, /Kepada Dinas Kependudukan/)
  assert.equal((await app.inject('/kasus/rujukan')).headers.location, '/kasus')
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { actsOn, fillQuestions, openCase, Reader, receiptOf } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { createRegency, DESA } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { wordsOfQuestion } from '../form/question-words.ts'
import { PENGADUAN_FORM } from './questions.ts'

let testDb: TestDatabase
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  const { setara } = await createRegency(testDb)
  app = createSampleApp({ setara, cases: caseWeb(setara) })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const ISI = {
  jenis: { jenis: 'potongan' },
  tempat: { kode_desa: DESA },
  cerita: { cerita: 'Ketua RT memotong Rp50.000 dari tiap penerima.' },
}

test('somebody complains without giving a name: the ticket shows the status, and the text is encrypted', async () => {
  const receipt = receiptOf((await fillQuestions(new Reader(app), '/aduan', ISI)).body)
  const { body, press } = await openCase(app, receipt)
  assert.match(body, /Pengaduan/)
  assert.doesNotMatch(body, /Ketua RT/)
  assert.deepEqual(actsOn(body), ['addBukti', 'changePin', 'withdrawPengaduan'])
  const { rows } = await testDb.owner.query(
    `select p.jenis, p.status, p.individu_id, d.jenis_pengaduan, d.isi_enc::text ~ 'Ketua' as terbaca
     from tiket join perkara p using (perkara_id) join pengaduan d using (perkara_id) where tiket = $1`,
    [receipt.tiket],
  )
  assert.deepEqual(rows, [
    {
      ...{ jenis: 'pengaduan', status: 'diterima', individu_id: null },
      ...{ jenis_pengaduan: 'potongan', terbaca: false },
    },
  ])
  assert.equal((await press('withdrawPengaduan')).statusCode, 200)
  assert.deepEqual(actsOn((await openCase(app, receipt)).body), ['sayUnfinished', 'changePin'])
})

test('kind, place and description are required; every question has texts in every language', async () => {
  const reader = new Reader(app)
  await reader.post('/aduan/mulai')
  for (const [nama, fields] of Object.entries(ISI)) {
    assert.equal((await reader.post(`/aduan/${nama}`, {})).statusCode, 422, nama)
    await reader.post(`/aduan/${nama}`, fields)
  }
  for (const bahasa of BAHASA)
    for (const { nama, kendali } of PENGADUAN_FORM) {
      const tanya = wordsOfQuestion(wordsIn(bahasa).aduan, nama)
      for (const field of kendali) {
        assert.ok(tanya.isian?.[field.isian]?.label, `${bahasa} ${nama} ${field.isian}`)
        if ('pilihan' in field)
          for (const value of field.pilihan) assert.ok(tanya.pilihan?.[value]?.teks, `${bahasa} ${value}`)
      }
    }
})

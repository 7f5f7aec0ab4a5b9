import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { actsOn, fillQuestions, openCase, Reader, receiptOf } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { createCitizen, createRegency, DESA, type Regency } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { wordsOfQuestion } from '../form/question-words.ts'
import { sayLeave } from './leave-routes.ts'
import { LEAVE_FORM } from './questions.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const isiOf = (nama_lengkap: string) => ({
  program: { program: 'BPNT' },
  tempat: { kode_desa: DESA },
  nama: { nama_lengkap },
  lahir: { hari: '17', bulan: '8', tahun: '1961' },
  telepon: { telepon: '0812 3456 7890' },
})

test('a person asks to leave and gets a ticket; the same for somebody who is in no register', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
  await testDb.owner.query("update individu set tanggal_lahir = '1961-08-17' where individu_id = $1", [
    individu_id,
  ])
  const pages: string[] = []
  for (const nama of ['Bu Sariyem', 'Bu Sariyem', 'Pak Tidak Tercatat']) {
    const receipt = receiptOf((await fillQuestions(new Reader(app), '/berhenti', isiOf(nama))).body)
    const { body } = await openCase(app, receipt)
    assert.deepEqual(actsOn(body), ['changePin', 'stopKelayakan'])
    pages.push(body.replaceAll(/value="[^"]*"/g, ''))
  }
  assert.equal(new Set(pages).size, 1, 'the pages tell nobody who is in the register')
  const { rows } = await testDb.owner.query(
    "select individu_id from perkara where jenis = 'kelayakan' order by created_at, individu_id nulls last",
  )
  assert.deepEqual(rows, [{ individu_id }, { individu_id }, { individu_id: null }])
})

test('who asked can take it back', async () => {
  const receipt = receiptOf((await fillQuestions(new Reader(app), '/berhenti', isiOf('Pak Karto'))).body)
  const { press } = await openCase(app, receipt)
  assert.match((await press('stopKelayakan')).body, /Permintaan dibatalkan/)
})

test('every question has texts in every language, also for what is wrong', () => {
  for (const bahasa of BAHASA)
    for (const { nama, kendali } of LEAVE_FORM) {
      const tanya = wordsOfQuestion(sayLeave(bahasa), nama)
      for (const field of kendali) {
        assert.ok(tanya.isian?.[field.isian]?.label, `${bahasa} ${nama} ${field.isian}`)
        if ('pilihan' in field)
          for (const value of field.pilihan) assert.ok(tanya.pilihan?.[value]?.teks, `${bahasa} ${value}`)
      }
      for (const value of ['', '9'.repeat(200)]) {
        const typed = Object.fromEntries(
          ['program', 'nama_lengkap', 'hari', 'bulan', 'tahun', 'telepon'].map((name) => [name, value]),
        )
        const read = LEAVE_FORM.find((one) => one.nama === nama)?.read(typed, '2026-12-01')
        for (const key of Object.values((read && 'galat' in read && read.galat) || {}))
          assert.ok(wordsIn(bahasa).berhenti.galat[key as 'nama'], `${bahasa} ${nama} ${key}`)
      }
    }
})

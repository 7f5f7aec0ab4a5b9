import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { openCase, Reader, receiptOf } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { createRegency, DESA } from '../../../../test/support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
const office = createOfficeApp(doorsOf(regency))
after(() => Promise.all([app.close(), office.close()]))
const ask = clientOf(office)

const OFFER =
  /Orang lain mungkin sudah melihatnya[^<]*<\/p><details class="tindakan"><summary><svg.*?<\/svg>Ganti PIN/

async function handOut(path: string, sent: object): Promise<{ tiket: string; pin: string }> {
  const answer = await ask('rina', 'POST', `/api/v1/${path}`, { ...sent, peristiwa_id: randomUUID() })
  return answer.json().hasil
}

test('who got the PIN from the village is offered a new one until it is changed, and sees each opening', async () => {
  const receipt = await handOut('desa/startUsulan', { kode_desa: DESA, nama_lengkap: 'Bu Sariyem' })
  const first = (await openCase(app, receipt)).body
  assert.match(first, OFFER)
  assert.match(first, /Belum ada catatan bahwa tiket ini pernah dibuka/)
  await testDb.setJam('2026-11-12T19:30:00+07:00')
  const second = await openCase(app, receipt)
  assert.match(second.body, OFFER, 'the first to open it may have been the officer')
  assert.match(second.body, /<ul[^>]*><li>10 November 2026 pukul 09\.00 WIB<\/li><\/ul>/)
  await second.press('changePin', { pin: '730518' })
  const third = (await openCase(app, { ...receipt, pin: '730518' })).body
  assert.doesNotMatch(third, OFFER)
  assert.match(
    third,
    /<ul[^>]*><li>12 November 2026 pukul 19\.30 WIB<\/li><li>10 November 2026 pukul 09\.00 WIB<\/li><\/ul>/,
  )
  const renewed = await handOut('tiket/givePin', { tiket: receipt.tiket })
  assert.match((await openCase(app, renewed)).body, OFFER)
})

test('who sent the form themselves is not asked, and the holder of an older ticket once', async () => {
  const typed = {
    kode: '',
    untuk: 'diri',
    nama_lengkap: 'Pak Made',
    desa: DESA,
    alamat: '',
    telepon: '',
    cerita: '',
  }
  const receipt = receiptOf((await new Reader(app).post('/kunjungi', typed)).body)
  assert.doesNotMatch((await openCase(app, receipt)).body, OFFER)
  await testDb.owner.query("update tiket set pin_sendiri = null, dibuka = '{}' where tiket = $1", [
    receipt.tiket,
  ])
  assert.match((await openCase(app, receipt)).body, OFFER)
  assert.doesNotMatch((await openCase(app, receipt)).body, OFFER)
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { fillQuestions, openCase, Reader, receiptOf } from '../../../test/support/browser.ts'
import { caseWeb } from '../../../test/support/citizen/case-web.ts'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { createRegency, DESA, type OfficerName, runWithout } from '../../../test/support/regency.ts'
import { objectTo } from '../../../test/support/citizen/sanggahan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await runWithout(regency)
const app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
const office = createOfficeApp(doorsOf(regency))
after(() => Promise.all([app.close(), office.close()]))
const ask = clientOf(office)

const ANSWERS = { jenis: { jenis: 'suap' }, tempat: { kode_desa: DESA }, cerita: { cerita: 'Diminta uang.' } }
const ELSEWHERE = /SP4N-LAPOR[^]*Ombudsman/
const complain = async () => receiptOf((await fillQuestions(new Reader(app), '/aduan', ANSWERS)).body)

function dismiss(nama: OfficerName) {
  return testDb.owner.query("update penugasan set sampai = '2026-11-01' where petugas_id = $1", [
    regency.petugas[nama],
  ])
}

function take(who: OfficerName, perkara_id: string, tindakan: string, sent: object) {
  return ask(who, 'POST', `/api/v1/perkara/${perkara_id}/${tindakan}`, {
    ...sent,
    peristiwa_id: randomUUID(),
  })
}

test('a lone inspector forwards a complaint that nobody can confirm as unproven', async () => {
  await dismiss('nani')
  const receipt = await complain()
  const { rows } = await testDb.owner.query('select perkara_id from tiket where tiket = $1', [receipt.tiket])
  const { perkara_id } = rows[0]
  await take('tuti', perkara_id, 'examinePengaduan', { ke: 'diperiksa' })
  const unproven = await take('tuti', perkara_id, 'answerPengaduan', {
    ke: 'usul_tidak_terbukti',
    kata: 'Tanpa bukti.',
  })
  assert.equal(unproven.statusCode, 200, unproven.body)
  await take('tuti', perkara_id, 'forwardPengaduan', { ke: 'dialihkan', kata: 'Ke Inspektorat Provinsi.' })
  assert.match((await openCase(app, receipt)).body, /Diteruskan[^]*Ke Inspektorat Provinsi/)
})

test('an inspector of one regency opens the form for no other', async () => {
  const reader = new Reader(app)
  await reader.post('/aduan/mulai')
  await reader.post('/aduan/jenis', ANSWERS.jenis)
  assert.match((await reader.get('/aduan/tempat?wilayah=3276011006')).body, ELSEWHERE)
})

test('without an inspector no door takes a complaint, and a stored one says that it waits', async () => {
  const receipt = await complain()
  const begun = new Reader(app)
  await begun.post('/aduan/mulai')
  for (const [nama, fields] of Object.entries(ANSWERS)) await begun.post(`/aduan/${nama}`, fields)
  const { id } = await objectTo(regency, 'Pak Kaur', { perkara_id: randomUUID(), alasan: 'lainnya' })
  await dismiss('tuti')
  for (const { body } of [await new Reader(app).get('/aduan'), await begun.post('/aduan/kirim')]) {
    assert.match(body, /Pengaduan belum bisa diterima di sini[^]*SP4N-LAPOR[^]*Ombudsman/)
    assert.doesNotMatch(body, /<form/)
  }
  const diverted = await take('budi', id, 'divertSanggahan', { ke: 'dialihkan' })
  assert.equal(diverted.json().code, 'pengaduan.tanpa_pengawas')
  assert.equal((await testDb.owner.query('select from pengaduan')).rowCount, 2)
  const { body } = await openCase(app, receipt)
  assert.match(body, /Belum ada pengawas[^]*SP4N-LAPOR atau Ombudsman/)
  assert.doesNotMatch(body, /Sudah sampai di pengawas|paling lambat/i)
})

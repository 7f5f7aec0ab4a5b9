import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { fillQuestions, openCase, Reader, receiptOf } from '../support/browser.ts'
import { advanceCase } from '../support/cases.ts'
import { createAnswerDesk } from '../support/aid/jawaban.ts'
import { createPengesahanTest, upload } from '../support/aid/pengesahan.ts'
import { DESA, runWithout } from '../support/regency.ts'
import { openOffice, wordsOf } from '../support/pages/small-office.ts'

// Bu Sariyem, from her proposal to her payment, in an office on its own. The tests follow each other.
const { testDb, regency } = await createPengesahanTest()
await runWithout(regency)
const { app, hendra, record, endorse } = await openOffice(regency, '2026-11-10')
const desk = createAnswerDesk(regency)
after(() => desk.app.close())

const NIK = '3201015708610001'
const HAND_OVER = '/petugas/penyerahan'
const ANSWERS = {
  untuk: { untuk: 'diri' },
  minta: { minta: 'masuk_dtks' },
  tempat: { kode_desa: DESA, alamat_jenis: 'tetap', alamat: 'RT 02 RW 05' },
  nama: { nama_lengkap: 'Sariyem' },
  lahir: { hari: '17', bulan: '8', tahun: '1961', umur: '' },
  kelamin: { kelamin: 'P' },
  punya_nik: { punya_nik: 'ada' },
  nik: { nik: NIK },
  ibu: { nama_ibu_kandung: 'Tukinem' },
  kk: { no_kk: '3201010101100001' },
  keadaan: { keadaan: ['lantai_tanah'] },
  kesulitan: { kesulitan: [], hamil_bulan: '' },
  cara: { cara: [], cerita: '' },
  kabar: { telepon: '' },
}

let receipt = { tiket: '', pin: '' }
const readOwnPage = async () => wordsOf(await openCase(app, receipt))
const readUsulan = async () =>
  (await testDb.owner.query(`select perkara_id, status from perkara where jenis = 'usulan'`)).rows[0]

test('she proposes herself without an account, and her ticket opens the case', async () => {
  receipt = receiptOf((await fillQuestions(new Reader(app), '/usul', ANSWERS)).body)
  assert.match(await readOwnPage(), /Sudah sampai di petugas/)
  assert.equal((await readUsulan()).status, 'diajukan')
})

test('she is visited and verified, the regent signs, and two officers record the hand-over', async () => {
  await advanceCase(regency, (await readUsulan()).perkara_id, 'layak', 'langsung')
  await endorse('usulan')
  const penyerahan_id = randomUUID()
  await hendra.send(`${HAND_OVER}/preparePenyerahan`, {
    kode_kabkota: '3201',
    kegiatan: 'usulan',
    peristiwa_id: penyerahan_id,
  })
  const recorded = await record(`${HAND_OVER}/recordPenyerahan`, { penyerahan_id })
  assert.equal(recorded.statusCode, 200, wordsOf(recorded))
})

test('the ministry’s answer gives her Sembako', async () => {
  await desk.apply(`NIK\n${NIK}\n`, '3201', { program_jawaban: 'BPNT', tanggal_jawaban: '2026-11-10' })
  assert.equal((await readUsulan()).status, 'ditetapkan')
  assert.match(await readOwnPage(), /Sembako/)
})

test('the bank reports her payment, and her page shows its amount', async () => {
  assert.doesNotMatch(await readOwnPage(), /185\.000/)
  const report = `nik,program,periode,keadaan,tanggal,jumlah\n${NIK},BPNT,2026-11,dibayar,2026-11-10,185000\n`
  const sent = await desk.ask('hendra', 'POST', '/api/v1/pembayaran/recordPembayaran', {
    peristiwa_id: randomUUID(),
    berkas_pembayaran: await upload(regency, Buffer.from(report)),
  })
  assert.equal(sent.statusCode, 200, sent.body)
  assert.match(await readOwnPage(), /Rp\s?185\.000/)
})

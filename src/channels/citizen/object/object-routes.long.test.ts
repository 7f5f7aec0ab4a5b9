import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import {
  actsOn,
  fillQuestions,
  type FormAnswers,
  openCase,
  Reader,
  receiptOf,
} from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, createCitizen, DESA, type Regency } from '../../../../test/support/regency.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { askAnswer, recordTold } from '../../../oversight/sanggahan/answer-sanggahan.ts'
import { screenSanggahan } from '../../../oversight/sanggahan/screen-sanggahan.ts'
import { concludeSanggahan, verifySanggahan } from '../../../oversight/sanggahan/verify-sanggahan.ts'
import { BAHASA } from '../../../platform/lib/words/words.ts'
import { wordsOfQuestion } from '../form/question-words.ts'
import { SANGGAHAN_FORM } from './questions.ts'
import { saySanggahan } from './say-sanggahan.ts'
import { readTexts } from '../../../oversight/sanggahan/isi.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ setara: regency.setara, cases: caseWeb(regency.setara) })
  await createCitizen(regency, 'Sariyem')
})
after(async () => {
  await app.close()
  await testDb.close()
})

const ISI: FormAnswers = {
  alasan: { alasan: 'aset' },
  tempat: { kode_desa: DESA, alamat: 'Dekat balai desa' },
  nama: { nama_lengkap: 'sariyem' },
  lahir: { hari: '', bulan: '', tahun: '' },
  cerita: { cerita: 'Ada dua mobil di rumahnya.' },
  pelapor: { nama_pelapor: 'Karto Wiryo', telepon: '' },
}

const object = (isi: FormAnswers = ISI, dasar = '/sanggah') => fillQuestions(new Reader(app), dasar, isi)

async function idOf(tiket: string): Promise<string> {
  const { rows } = await testDb.owner.query<{ perkara_id: string }>(
    'select perkara_id from tiket where tiket = $1',
    [tiket],
  )
  return rows[0]?.perkara_id ?? ''
}

test('somebody objects and gets a ticket; nothing reveals whether the person is in the register', async () => {
  const known = await object()
  const unknown = await object({
    ...ISI,
    nama: { nama_lengkap: 'Tidak Ada' },
    pelapor: { nama_pelapor: 'Wagimin', telepon: '' },
  })
  const shape = (body: string) => body.replace(/<strong class="kode">[^<]+|value="[^"]+|sms:[^"]+/g, '')
  assert.equal(shape(known.body), shape(unknown.body))
  const pages = [await openCase(app, receiptOf(known.body)), await openCase(app, receiptOf(unknown.body))]
  const bare = (body: string) => body.replace(/value="[^"]+"/g, '')
  assert.match(pages[0]?.body ?? '', /Sudah sampai di petugas/)
  assert.equal(bare(pages[0]?.body ?? ''), bare(pages[1]?.body ?? ''))
})

test('the officer reads the story first, then the address and a partly known birth, each with a label', async () => {
  const births = [
    ['Sukardi', { hari: '3', bulan: '5', tahun: '1961' }, ''],
    ['Paiman', { hari: '', bulan: '5', tahun: '1961' }, '\nPerkiraan lahir: Mei 1961'],
    ['Tukiran', { hari: '', bulan: '', tahun: '1961' }, '\nPerkiraan lahir: 1961'],
    ['Ngatini', { hari: '', bulan: '', tahun: '1961-an' }, '\nPerkiraan lahir: 1961'],
    ['Suparmi', { hari: '', bulan: '', tahun: '' }, ''],
  ] as const
  for (const [nama_pelapor, lahir, line] of births) {
    const sent = await object({
      ...ISI,
      nama: { nama_lengkap: 'Marto' },
      lahir,
      pelapor: { nama_pelapor, telepon: '' },
    })
    const id = await idOf(receiptOf(sent.body).tiket)
    const [told] = await act(regency, 'budi', (a) => readTexts(a, [id]))
    assert.equal(told?.cerita, `Ada dua mobil di rumahnya.\nAlamat orangnya: Dekat balai desa${line}`)
    assert.equal(told?.sasaran.tanggal_lahir, lahir.hari ? '1961-05-03' : null)
  }
})

test('the person objected to sees the reason, not who objected, and answers; a double click gives one answer', async () => {
  const receipt = receiptOf(
    (
      await object({
        ...ISI,
        alasan: { alasan: 'mampu' },
        tepatnya: { tepatnya: 'pensiunan' },
        pelapor: { nama_pelapor: 'Sugeng', telepon: '' },
      })
    ).body,
  )
  const perkara_id = await idOf(receipt.tiket)
  const step = (what: string) => ({ perkara_id, peristiwa_id: uuidFrom(perkara_id, what) })
  await act(regency, 'budi', (a) => screenSanggahan.take(a, [{ ...step('saring'), ke: 'disaring' }]))
  const [asked] = await act(regency, 'budi', (a) =>
    askAnswer.take(a, [{ ...step('tanya'), ke: 'menunggu_jawaban' }]),
  )
  await act(regency, 'dewi', (a) => recordTold.take(a, [{ ...step('kabar'), ke: 'menunggu_jawaban' }]))
  const answer = { tiket: asked?.hasil?.tiket ?? '', pin: asked?.hasil?.pin ?? '' }
  const page = await openCase(app, answer)
  assert.match(page.body, /Tidak ada yang berubah/)
  assert.match(page.body, /menerima pensiun/)
  assert.match(page.body, /17 November 2026/)
  const javanese = await openCase(app, answer, '/jv/kasus')
  assert.match(
    javanese.body,
    /<p class="govuk-body">Wonten ingkang ngaturaken bilih panjenengan nampi pensiun/,
  )
  assert.doesNotMatch(page.body, /Sugeng|dua mobil/)
  assert.equal((await page.press('answerSanggahan', { kata: ' ' })).statusCode, 422)
  for (let at = 0; at < 2; at++) {
    const done = await page.press('answerSanggahan', { kata: 'Bukan pensiunan.' })
    assert.match(done.body, /Jawaban Anda sudah kami terima/)
  }
  const { rows } = await testDb.owner.query(
    "select count(*)::int as n from peristiwa where perkara_id = $1 and tindakan = 'answerSanggahan'",
    [perkara_id],
  )
  assert.equal(rows[0].n, 1)
  await act(regency, 'asep', (a) =>
    verifySanggahan.take(a, [{ ...step('kunjung'), ke: 'diverifikasi', kata: 'Tidak ada surat pensiun.' }]),
  )
  await act(regency, 'sri', (a) =>
    concludeSanggahan.take(a, [{ ...step('putus'), ke: 'tidak_terbukti', kata: 'Tidak ada pensiun.' }]),
  )
  assert.match((await openCase(app, answer)).body, /Tidak ada pensiun/)
  const his = await openCase(app, receipt)
  assert.match(his.body, /Selesai diperiksa/)
  assert.doesNotMatch(his.body, /pensiun/)
})

test('the objector can withdraw the objection, and cannot answer for the other person', async () => {
  const receipt = receiptOf(
    (await object({ ...ISI, alasan: { alasan: 'pindah' }, pelapor: { nama_pelapor: 'Wati', telepon: '' } }))
      .body,
  )
  const { body, press, reader, sesi } = await openCase(app, receipt)
  assert.deepEqual(actsOn(body), ['changePin', 'withdrawSanggahan'])
  assert.match(
    body,
    /Selesai diperiksa paling lambat: <strong>14 Desember 2026/,
    '34 days in all, whoever it is about',
  )
  const perkara_id = await idOf(receipt.tiket)
  const forced = await reader.post('/kasus/tindakan', {
    ...{ sesi, perkara_id, id: uuidFrom(perkara_id, 'jawab'), tindakan: 'answerSanggahan' },
    ...{ ke: 'menunggu_kunjungan', 'isi.kata': 'Saya.' },
  })
  assert.equal(forced.statusCode, 409)
  assert.match((await press('withdrawSanggahan')).body, /Sanggahan sudah dibatalkan/)
})

test('a fourth open objection in the month is refused with an explanation, and the form is kept', async () => {
  const pelapor = { nama_pelapor: 'Pak Sanggah', telepon: '080000000001' }
  for (const nama of ['Satu', 'Dua', 'Tiga'])
    await object({ ...ISI, nama: { nama_lengkap: `Orang ${nama}` }, pelapor })
  const fourth = await object({ ...ISI, nama: { nama_lengkap: 'Orang Empat' }, pelapor })
  assert.equal(fourth.statusCode, 409)
  assert.match(fourth.body, /tiga sanggahan yang sedang diperiksa/)
  assert.match(fourth.body, /Isian Anda tetap tersimpan/)
})

test('the whole form in Sundanese; every question has texts in every language', async () => {
  const done = await object({ ...ISI, pelapor: { nama_pelapor: 'Asih', telepon: '' } }, '/su/sanggah')
  assert.match(receiptOf(done.body).pin, /^\d{6}$/)
  for (const bahasa of BAHASA)
    for (const { nama, kendali } of SANGGAHAN_FORM) {
      const tanya = wordsOfQuestion(saySanggahan(bahasa), nama)
      for (const field of kendali) {
        assert.ok(tanya.isian?.[field.isian]?.label, `${bahasa} ${nama} ${field.isian}`)
        if ('pilihan' in field)
          for (const value of field.pilihan) assert.ok(tanya.pilihan?.[value]?.teks, `${bahasa} ${value}`)
      }
    }
})

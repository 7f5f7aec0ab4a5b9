import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { addPetugas } from '../../src/core/petugas/petugas-command.ts'
import { findActor } from '../../src/core/petugas/petugas-store.ts'
import { checkUsulan, imporUsulan } from '../../src/intake/impor/impor-usulan.ts'
import { createImporDeps } from '../../src/main/assembly/impor-deps.ts'
import { createPublicParts } from '../../src/main/assembly/citizen.ts'
import { wordsIn } from '../../src/platform/lib/words/words.ts'
import { fillQuestions, type FormAnswers, openCase, Reader, receiptOf } from '../support/browser.ts'
import { createTestDatabase } from '../support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { createPendampingForTest, dampinganOf, dampingi } from '../support/citizen/pendamping.ts'
import { appointElsewhere, createRegency } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

// The ministry is on this installation, which serves the nation. Depok had one verifier, whose appointment has ended.
const DEPOK = '3276011006'
const WHERE_TO_GO = /tidak melayani Kota Depok[^]*telepon 119[^]*Dinas Sosial di Kota Depok/
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const emergency = (nama_lengkap: string): FormAnswers => ({
  untuk: { untuk: 'diri' },
  minta: { minta: 'jaminan' },
  jaminan: { jaminan: 'darurat' },
  tempat: { kode_desa: DEPOK, alamat_jenis: 'tetap' },
  nama: { nama_lengkap },
  lahir: { umur: '60' },
  punya_nik: { punya_nik: 'ada' },
  nik: { nik: '3276015708610001' },
  kabar: { telepon: '081234567890' },
})

await appointElsewhere(regency, 'Pak Deden', '3276')
const before = createWholeApp(regency).app
const stored = receiptOf((await fillQuestions(new Reader(before), '/usul', emergency('Bu Marni'))).body)
const begun = new Reader(before)
await begun.post('/usul/mulai')
for (const [nama, fields] of Object.entries(emergency('Pak Udin'))) await begun.post(`/usul/${nama}`, fields)
await before.close()
await testDb.owner.query(`update penugasan set sampai = '2026-11-10' where kode_wilayah = '3276'`)

const { app, whole } = createWholeApp(regency)
const office = createOfficeApp(doorsOf(regency))
after(() => Promise.all([app.close(), office.close()]))
const ask = clientOf(office)

test('the web forms say where to go, also one that was begun before; the check still answers', async () => {
  for (const dasar of ['/usul', '/sanggah', '/aduan', '/berhenti'])
    assert.match((await new Reader(app).get(`${dasar}/tempat?wilayah=3276`)).body, WHERE_TO_GO)
  const headers = { cookie: begun.cookieHeader(), origin: 'http://localhost:80' }
  assert.match((await app.inject({ method: 'POST', url: '/usul/kirim', headers })).body, WHERE_TO_GO)
  assert.doesNotMatch((await new Reader(app).get(`/cek?wilayah=${DEPOK}`)).body, /tidak melayani/)
})

test('so do SMS, WhatsApp, paper and companions', async () => {
  const desk = createPublicParts(whole).smsDesk
  const send = (text: string, more = {}) =>
    desk.answer({ nomor: '62800000001', text, pesan_id: randomUUID(), ...more })
  for (const door of [{}, { isWhatsapp: true }]) {
    await send('usul', door)
    assert.match((await send(DEPOK, door)) ?? '', /tidak dilayani.*119/)
  }
  assert.equal(await send(`status ${stored.tiket} ${stored.pin}`), wordsIn('id').sms.desaLuar)
  assert.notEqual(await send(`cek ${DEPOK}#Marni#17-8-1961`), wordsIn('id').sms.desaLuar)
  assert.match((await new Reader(app).get(`/formulir.pdf?desa=${DEPOK}`)).body, /tidak dilayani.*119/s)
  const ningsih = { ...(await createPendampingForTest(regency, 'Bu Ningsih')), kode_kabkota: '3276' }
  const input = dampinganOf('Bu Marni')
  const there = { ...input, klien: { ...input.klien, kode_desa: DEPOK } }
  await assert.rejects(dampingi(regency, regency.setara.berkas, ningsih, there), {
    code: 'wilayah.tidak_dilayani',
  })
  assert.equal((await testDb.owner.query(`select from perkara where kode_kabkota = '3276'`)).rowCount, 1)
})

test('a stored emergency promises nothing, and Pusdatin answers it, not another regency', async () => {
  const { body } = await openCase(app, stored)
  assert.match(body, WHERE_TO_GO)
  assert.doesNotMatch(body, /24 jam|paling lambat/)
  assert.doesNotMatch((await ask('budi', 'GET', '/petugas/luar')).body, /Depok/)
  assert.match((await ask('ratna', 'GET', '/petugas')).body, /Jawab kasus dari luar wilayah/)
  const [, kasus_luar_id] =
    /kasus_luar_id=([\w-]+)/.exec((await ask('ratna', 'GET', '/petugas/luar')).body) ?? []
  const sent = { peristiwa_id: randomUUID(), kasus_luar_id, jawaban_luar: 'Dinas Sosial Depok menunggu Ibu.' }
  assert.equal((await ask('ratna', 'POST', '/api/v1/luar/answerLuar', sent)).statusCode, 200)
  assert.match((await openCase(app, stored)).body, /Dinas Sosial Depok menunggu Ibu/)
})

test('with the next verifier the case goes on', async () => {
  await appointElsewhere(regency, 'Bu Euis', '3276')
  assert.match((await openCase(app, stored)).body, /24 jam/)
})

test('the regency that the installation was set up for imports proposals before it has a verifier', async (t) => {
  const { setara } = regency
  const dir = await mkdtemp(join(tmpdir(), 'setara-unstaffed-'))
  t.after(() => rm(dir, { recursive: true }))
  const deps = createImporDeps(setara)
  const path = join(dir, 'usulan.csv')
  await writeFile(
    path,
    'nik;nama_lengkap;kode_desa;nama_ibu_kandung\n3204054107600001;Siti Aminah;3204052001;Ponirah\n',
  )
  const term = { peran: 'operator_desa', wilayah: '3204', dasar: 'SK 1', mulai: '2020-01-01' }
  const actor = await findActor(setara.db, await addPetugas(setara, { ...term, nama: 'Operator Bandung' }))
  const input = {
    path,
    nama_berkas: 'usulan.csv',
    tanggal: '2026-11-10',
    kamus: 'siak' as const,
    wilayah: deps.wilayah,
  }
  assert.match((await checkUsulan(input, { deps, actor })).laporan.join('\n'), /LUAR_WILAYAH/)
  await testDb.owner.query(`update installation set kode_wilayah = '3204'`)
  assert.match((await imporUsulan(input, { deps, actor })).laporan.join('\n'), /1 usulan disimpan/)
})

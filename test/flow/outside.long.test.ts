import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { Readable } from 'node:stream'
import { after, test } from 'node:test'
import { recordLayanan } from '../../src/platform/db/installation/layanan.ts'
import { runImpor } from '../../src/intake/impor/run-impor.ts'
import { createImporDeps } from '../../src/main/assembly/impor-deps.ts'
import { createPublicParts } from '../../src/main/assembly/citizen.ts'
import { addPetugas, tokenPetugas } from '../../src/core/petugas/petugas-command.ts'
import { countSeptets, toGsm7 } from '../../src/channels/citizen/sms/gateway/gsm7.ts'
import { BAHASA, wordsIn } from '../../src/platform/lib/words/words.ts'
import { DENIED, direct } from '../guards/guard.ts'
import { actsOn, fillQuestions, type FormAnswers, openCase, Reader, receiptOf } from '../support/browser.ts'
import { holderOf } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { createPendampingForTest, dampinganOf, dampingi } from '../support/citizen/pendamping.ts'
import { actor, appointElsewhere, createRegency, DESA, type OfficerName } from '../support/regency.ts'
import { createWholeApp } from '../support/whole-app.ts'

// Bogor's site once took cases for all of Indonesia. Now it serves Bogor, and Depok is somebody else's.
const DEPOK = '3276011006'
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const emergency = (kode_desa: string, nama_lengkap: string): FormAnswers => ({
  untuk: { untuk: 'diri' },
  minta: { minta: 'jaminan' },
  jaminan: { jaminan: 'darurat' },
  tempat: { kode_desa, alamat_jenis: 'tetap' },
  nama: { nama_lengkap },
  lahir: { umur: '60' },
  punya_nik: { punya_nik: 'ada' },
  nik: { nik: '3276015708610001' },
  kabar: { telepon: '081234567890' },
})
const COMPLAINT = {
  jenis: { jenis: 'suap' },
  tempat: { kode_desa: DEPOK },
  cerita: { cerita: 'Diminta uang.' },
}

await appointElsewhere(regency, 'Pak Deden', '3276')
const before = createWholeApp(regency).app
const sendBefore = async (dasar: string, answers: FormAnswers) =>
  receiptOf((await fillQuestions(new Reader(before), dasar, answers)).body)
await addPetugas(regency.setara, { nama: 'Pengawas Jabar', peran: 'pengawas', wilayah: '32', dasar: 'SK 1' })
const stored = await sendBefore('/usul', emergency(DEPOK, 'Bu Marni'))
const complaint = await sendBefore('/aduan', COMPLAINT)
const begun = new Reader(before)
await begun.post('/usul/mulai')
for (const [nama, fields] of Object.entries(emergency(DEPOK, 'Pak Udin')))
  await begun.post(`/usul/${nama}`, fields)
await before.close()

await recordLayanan(testDb.owner, ['3201'])
const { app, whole } = createWholeApp(regency)
const office = createOfficeApp(doorsOf(regency))
after(() => Promise.all([app.close(), office.close()]))
const ask = clientOf(office)

const WHERE_TO_GO =
  /tidak melayani Kota Depok[^]*IGD rumah sakit, atau telepon 119[^]*Dinas Sosial di Kota Depok/

async function countCases(): Promise<number> {
  return (await testDb.owner.query("select from perkara where kode_kabkota = '3276'")).rowCount ?? 0
}

async function idOf({ tiket }: { tiket: string }): Promise<string> {
  return (await testDb.owner.query('select perkara_id from tiket where tiket = $1', [tiket])).rows[0]
    .perkara_id
}

const FIRST_ANSWERS: Readonly<Record<string, FormAnswers>> = {
  'an emergency at /usul': {
    untuk: { untuk: 'diri' },
    minta: { minta: 'jaminan' },
    jaminan: { jaminan: 'darurat' },
  },
  'a proposal at /usul': { untuk: { untuk: 'lain' }, minta: { minta: 'masuk_dtks' } },
  'a correction at /usul': {
    untuk: { untuk: 'diri' },
    minta: { minta: 'perubahan' },
    keliru: { keliru: 'nik' },
  },
  'an objection at /sanggah': { alasan: { alasan: 'aset' } },
  'a complaint at /aduan': { jenis: { jenis: 'suap' } },
  'giving up aid at /berhenti': { program: { program: 'BPNT' } },
}
for (const [door, answers] of Object.entries(FIRST_ANSWERS))
  test(`${door} says where to go as soon as the regency is chosen, and takes no village there`, async () => {
    const dasar = door.split(' ').at(-1)
    const reader = new Reader(app)
    assert.match((await reader.get(`${dasar}`)).body, /melayani warga yang tinggal di Kabupaten Bogor/)
    await reader.post(`${dasar}/mulai`)
    for (const [nama, fields] of Object.entries(answers)) await reader.post(`${dasar}/${nama}`, fields)
    assert.match((await reader.get(`${dasar}/tempat?wilayah=32`)).body, /<option value="3201"/)
    assert.match((await reader.get(`${dasar}/tempat?wilayah=3276`)).body, WHERE_TO_GO)
    const sent = await reader.post(`${dasar}/tempat`, { kode_desa: DEPOK, alamat_jenis: 'tetap' })
    assert.equal(sent.statusCode, 422)
    assert.match(sent.body, WHERE_TO_GO)
  })

test('a form that was filled in before is not sent', async () => {
  const cases = await countCases()
  const { body } = await app.inject({
    method: 'POST',
    url: '/usul/kirim',
    headers: { cookie: begun.cookieHeader(), origin: 'http://localhost:80' },
  })
  assert.match(body, WHERE_TO_GO)
  assert.equal(await countCases(), cases)
})

test('somebody who lives here with a NIK of Depok is served', async () => {
  const { body } = await fillQuestions(new Reader(app), '/usul', emergency(DESA, 'Bu Pendatang'))
  assert.match(receiptOf(body).tiket, /^3201/)
})

test('/cek and /kunjungi do not say "not found" about a place that this register does not keep', async () => {
  const reader = new Reader(app)
  const person = { nama_lengkap: 'Bu Marni', hari: '17', bulan: '8', tahun: '1961' }
  const visit = {
    kode: '',
    untuk: 'diri',
    nama_lengkap: 'Bu Marni',
    alamat: '',
    telepon: '',
    cerita: 'Sakit.',
  }
  const visited = await reader.post('/kunjungi', { ...visit, desa: DEPOK })
  assert.match(visited.body, /Sakit\./, 'what was typed stays')
  for (const { body } of [
    await reader.get(`/cek?wilayah=${DEPOK}`),
    await reader.post('/cek', { ...person, kode_desa: DEPOK }),
    visited,
  ]) {
    assert.match(body, WHERE_TO_GO)
    assert.doesNotMatch(body, /belum (kami |di)temukan/i)
  }
})

test('by SMS the answer comes with the village, in one message', async () => {
  const desk = createPublicParts(whole).smsDesk
  const send = (text: string) => desk.answer({ nomor: '62800000001', text, pesan_id: randomUUID() })
  await send('usul')
  for (const text of [DEPOK, `cek ${DEPOK}#Marni#17-8-1961`, `status ${stored.tiket} ${stored.pin}`])
    assert.equal(await send(text), wordsIn('id').sms.desaLuar)
  for (const bahasa of BAHASA) assert.ok((countSeptets(toGsm7(wordsIn(bahasa).sms.desaLuar)) ?? 161) <= 160)
})

test('paper, the API and companions refuse it too', async () => {
  assert.match((await new Reader(app).get(`/formulir.pdf?desa=${DEPOK}`)).body, /tidak dilayani di situs ini/)
  const sent = { peristiwa_id: randomUUID(), kode_desa: DEPOK, nama_lengkap: 'Bu Marni' }
  const answer = await ask('rina', 'POST', '/api/v1/desa/startUsulan', sent)
  assert.equal(answer.json().code, 'wilayah.tidak_dilayani')
  const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
  const input = dampinganOf('Bu Marni')
  const outside = { ...input, klien: { ...input.klien, kode_desa: DEPOK } }
  await assert.rejects(dampingi(regency, regency.setara.berkas, ningsih, outside), {
    code: 'wilayah.tidak_dilayani',
  })
})

test('a paper form that an officer types in is kept on the page, with where to go', async () => {
  const token = await tokenPetugas(regency.setara, 'rina', 1)
  const { body } = await app.inject({
    method: 'POST',
    url: '/petugas/formulir',
    headers: { authorization: `Bearer ${token}`, 'content-type': 'application/x-www-form-urlencoded' },
    payload: `kode_desa=${DEPOK}&nama_lengkap=Marni`,
  })
  assert.match(body, WHERE_TO_GO)
  assert.match(body, /value="Marni"/)
})

test('of a file, only the rows of served villages are stored', async () => {
  const cases = await countCases()
  const rows = `nama_lengkap,kode_desa\nSlamet Riyadi,${DESA}\nWagiman,${DEPOK}\n`
  const file = { chunks: Readable.from([Buffer.from(rows)]), nama_berkas: 'usulan.csv' }
  await runImpor(createImporDeps(whole), actor('ratna'), file)
  const { rows: people } = await testDb.owner.query(
    "select nama_lengkap from individu where nama_lengkap in ('Slamet Riyadi', 'Wagiman')",
  )
  assert.deepEqual([people, await countCases()], [[{ nama_lengkap: 'Slamet Riyadi' }], cases])
})

test('the database takes no new case there', async () => {
  const id = randomUUID()
  const insert = (layanan: string | null) =>
    direct(testDb, { ...holderOf(id), kabkota: '3276' }, [
      [
        `insert into perkara (perkara_id, akar_id, jenis, jalur, kode_desa, status, urutan, periode, kanal, layanan, kode_kabkota)
         values ($1, $1, 'pengaduan', 'umum', $2, 'diterima', 1, '2026-11', 'web', $3, '3276')`,
        id,
        DEPOK,
        layanan,
      ],
    ])
  for (const layanan of [null, '3201']) await assert.rejects(insert(layanan), DENIED)
  for (const layanan of ['0000', '3276'])
    await assert.rejects(insert(layanan), { constraint: 'perkara_layanan' })
})

const answer = async (who: OfficerName, ticket: { tiket: string }, jawaban_luar: string) =>
  ask(who, 'POST', '/api/v1/luar/answerLuar', {
    peristiwa_id: randomUUID(),
    kasus_luar_id: await idOf(ticket),
    jawaban_luar,
  })

test('a stored emergency stands on the home page of the office, and the person reads the answer', async () => {
  const first = (await openCase(app, stored)).body
  assert.match(first, WHERE_TO_GO)
  assert.doesNotMatch(first, /24 jam|paling lambat/i)
  assert.deepEqual(actsOn(first), ['changePin'])
  assert.match((await ask('hendra', 'GET', '/petugas')).body, /href="\/petugas\/luar"/)
  const { body } = await ask('budi', 'GET', '/petugas/luar')
  assert.match(body, /Darurat[^]*Kota Depok[^]*Bu Marni, \d+81234567890/)
  assert.doesNotMatch(body, /Diminta uang/)
  assert.equal((await answer('budi', stored, 'Sudah kami telepon. Datangi RSUD <Depok>.')).statusCode, 200)
  assert.match((await openCase(app, stored)).body, /Jawaban petugas[^]*Datangi RSUD &lt;Depok/)
  assert.doesNotMatch((await ask('hendra', 'GET', '/petugas')).body, /href="\/petugas\/luar"/)
})

test('a stored complaint is read and answered only by an inspector', async () => {
  assert.equal((await answer('hendra', complaint, 'Tidak benar.')).statusCode, 404)
  const { body } = await ask('tuti', 'GET', '/petugas/luar')
  assert.match(body, /Diminta uang/)
  assert.doesNotMatch(body, /Bu Marni/)
  assert.equal((await answer('tuti', complaint, 'Diteruskan ke Inspektorat Depok.')).statusCode, 200)
  assert.match((await openCase(app, complaint)).body, /Diteruskan ke Inspektorat Depok/)
})

test('the database shows such cases to no other role, and takes an answer from none', async () => {
  const id = await idOf(stored)
  const reach = (who: ReturnType<typeof actor>) =>
    // with the case's region in the session, as the program calls it
    direct(testDb, { ...who, kabkota: '3201,3276' }, [
      ['select from perkara_luar()'],
      ["select where jawab_luar(gen_random_uuid(), $1, $1, 'x')", id],
    ])
  assert.deepEqual(await reach(actor('budi')), [1, 1])
  assert.deepEqual(await reach(actor('rina')), [0, 0])
  assert.deepEqual(
    await reach({ ...actor('rina'), peran: 'verifikator' }),
    [0, 0],
    'a role that she does not hold',
  )
  const insert = "insert into jawaban_luar values (gen_random_uuid(), $1, $1, $1, 'x', $1, jam(), '3276')"
  await assert.rejects(direct(testDb, { ...actor('budi'), kabkota: '3276' }, [[insert, id]]), DENIED)
})

test('when the region is served again, its case goes on', async () => {
  await recordLayanan(testDb.owner, ['3201', '3276'])
  assert.doesNotMatch((await openCase(app, stored)).body, /tidak melayani/)
  assert.equal((await answer('budi', stored, 'Lagi.')).statusCode, 404)
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { Reader, receiptOf } from '../../../../test/support/browser.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, appointElsewhere, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import {
  createOfficeApp,
  createOfficeClient,
  doorsOf,
  tokenOf,
} from '../../../../test/support/office-client.ts'
import { cancelRujukan } from '../../../intake/rujukan/acts.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { step } from '../../../../test/support/cases.ts'
import { readNote } from '../../../../test/support/citizen/notes.ts'
import { listRequests } from '../../../../test/support/citizen/pertolongan.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { openRekaman } from '../../../intake/pertolongan/rekaman/open-rekaman.ts'
import { createCode } from '../../../platform/lib/codes/crockford.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ setara: regency.setara })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const SARIYEM = {
  ...{
    untuk: 'diri',
    nama_lengkap: 'Sariyem',
    desa: 'Harapan Jaya, Cibinong',
    alamat: 'RT 02, dekat langgar',
  },
  ...{ telepon: '0812 3456 7890', cerita: 'Hanya bisa sore hari.' },
}

/** The code that the page brings along. */
async function openPage(reader: Reader): Promise<string> {
  const { body } = await reader.get('/kunjungi')
  return /name="kode" value="([^"]+)"/.exec(body)?.[1] ?? ''
}

async function findCases(nama: string) {
  const { rows } = await testDb.owner.query(
    `select p.status, p.jalur, p.kode_desa, t.pengusul, t.tiket, i.tanggal_lahir from perkara p
     join individu i on i.individu_id = p.individu_id join tiket t using (perkara_id)
     where i.nama_lengkap = $1`,
    [nama],
  )
  return rows
}

test('four answers on one page are a proposal, with a ticket; pressing twice gives one', async () => {
  const reader = new Reader(app)
  const kode = await openPage(reader)
  const sent = await Promise.all([1, 2].map(() => reader.post('/kunjungi', { ...SARIYEM, kode })))
  const later = await reader.post('/kunjungi', { ...SARIYEM, kode })
  const { tiket } = receiptOf(later.body)
  assert.match(later.body, /Usulan sudah terkirim/)
  for (const { body } of sent) assert.equal(receiptOf(body).tiket, tiket)
  assert.deepEqual(await findCases('Sariyem'), [
    {
      ...{ status: 'diajukan', jalur: 'langsung', kode_desa: '3201011003', pengusul: 'diri' },
      ...{ tiket, tanggal_lahir: null },
    },
  ])
})

test('the name may be kept secret here too: the village never learns of it', async () => {
  const reader = new Reader(app)
  const secret = { ...SARIYEM, nama_lengkap: 'Melati', tersegel: 'ya', kode: await openPage(reader) }
  const { tiket } = receiptOf((await reader.post('/kunjungi', secret)).body)
  const { rows } = await testDb.owner.query(
    `select p.jalur, i.protection_level from tiket t join perkara p using (perkara_id)
     join individu i on i.individu_id = p.individu_id where t.tiket = $1`,
    [tiket],
  )
  assert.deepEqual(rows, [{ jalur: 'khusus', protection_level: 'tersegel' }])
})

test('a name and a village are enough; of several villages one is chosen, and what was typed stays', async () => {
  const reader = new Reader(app)
  const kode = await openPage(reader)
  const typed = {
    untuk: 'lain',
    nama_lengkap: 'Painem',
    desa: 'sukamaju',
    alamat: '',
    telepon: '',
    cerita: '',
  }
  const asked = await reader.post('/kunjungi', { ...typed, kode })
  assert.equal(asked.statusCode, 422)
  assert.match(asked.body, /Desa mana yang Anda maksud/)
  assert.match(asked.body, /value="Painem"/)
  const [, first = ''] = /name="kode_desa"[^>]*value="(\d{10})"/.exec(asked.body) ?? []
  assert.match(first, /^3201/, 'the office is in Bogor, so its villages come first')
  const sent = await reader.post('/kunjungi', { ...typed, kode, kode_desa: first })
  assert.match(sent.body, /Hasilnya hanya disampaikan kepada orang itu/)
  assert.deepEqual(
    (await findCases('Painem')).map(({ kode_desa }) => kode_desa),
    [first],
  )
})

test('a village that is spelled alike is offered, not assumed; missing answers are asked for', async () => {
  const reader = new Reader(app)
  const alike = await reader.post('/kunjungi', { ...SARIYEM, kode: '', desa: 'kotabatuu' })
  assert.equal(alike.statusCode, 422)
  assert.match(alike.body, /Kotabatu, Ciomas/)
  const empty = await reader.post('/kunjungi', {
    ...{ kode: '', nama_lengkap: '', desa: '', alamat: '', telepon: '', cerita: '' },
  })
  assert.equal(empty.statusCode, 422)
  for (const isian of ['untuk', 'nama_lengkap', 'desa'])
    assert.ok(empty.body.includes(`href="#${isian}"`), isian)
  assert.match(empty.body, /Ketik nama desa/)
  const wrong = await reader.post('/kunjungi', { ...SARIYEM, kode: '', telepon: '12', desa: 'xyzxyz' })
  assert.match(wrong.body, /Desa ini belum kami temukan/)
  assert.match(wrong.body, /href="#telepon"/)
})

test('a refused request that waited offline reaches an officer once, also without a telephone', async () => {
  const reader = new Reader(app)
  for (const fault of [{ desa: 'Xqzw', telepon: '' }, { desa: 'Sukamaju' }, { telepon: '0812' }]) {
    await testDb.owner.query('delete from pertolongan')
    const typed = { ...SARIYEM, ...fault, kode: await openPage(reader), tertunda: 'ya' }
    await reader.post('/kunjungi', typed)
    assert.equal((await reader.post('/kunjungi', typed)).headers['setara-diteruskan'], 'ya', typed.desa)
    const { rows } = await testDb.owner.query('select pertolongan_id from pertolongan')
    assert.equal(rows.length, 1)
    const { body } = await createOfficeClient(regency)(
      'budi',
      'GET',
      `/petugas/pertolongan/answerPertolongan?pertolongan_id=${rows[0].pertolongan_id}`,
    )
    for (const said of [typed.nama_lengkap, typed.desa, typed.alamat, typed.telepon, typed.cerita])
      assert.ok(body.includes(said), said)
  }
})

/** Sends the page as a browser without scripts does. The file's name and type say nothing true. */
async function sendWithNote(typed: Record<string, string>, bytes: Buffer) {
  const form = new FormData()
  for (const [name, value] of Object.entries({ ...SARIYEM, kode: createCode(), ...typed }))
    form.append(name, value)
  form.append('rekaman', new Blob([new Uint8Array(bytes)], { type: 'audio/ogg' }), 'rumah-aman.ogg')
  const body = new Response(form)
  const headers = { 'content-type': body.headers.get('content-type') ?? '', origin: 'http://localhost:80' }
  return app.inject({
    method: 'POST',
    url: '/kunjungi',
    headers,
    payload: Buffer.from(await body.arrayBuffer()),
  })
}

async function listCases() {
  return (
    await testDb.owner.query(
      "select perkara_id, individu_id from perkara where jenis = 'usulan' order by perkara_id",
    )
  ).rows
}

/** The notes in the inbox that came with the case which `earlier` lacks. */
async function listNotes(earlier: Awaited<ReturnType<typeof listCases>>) {
  const newest = (await listCases()).find((one) => earlier.every((old) => old.perkara_id !== one.perkara_id))
  return (await listRequests(regency)).flatMap(({ pertolongan_id, content }) =>
    content.pesan.flatMap(({ rekaman, perkara_id }) =>
      rekaman && perkara_id === newest.perkara_id ? { ...rekaman, ...newest, pertolongan_id } : [],
    ),
  )
}

test('a note of each kind that telephones record reaches the inbox once, under the type of its bytes', async () => {
  const typed = { nama_lengkap: 'Ningsih', kode: createCode() }
  const earlier = await listCases()
  for (const name of [
    'suara.ogg',
    'suara.ogg',
    'suara.m4a',
    'suara.mp3',
    'suara.aac',
    'video.mp4',
    'video.webm',
  ])
    assert.equal((await sendWithNote(typed, readNote(name))).statusCode, 303, name)
  assert.deepEqual(
    (await listNotes(earlier)).map(({ type }) => type),
    ['audio/ogg', 'audio/mp4', 'audio/mpeg', 'audio/aac', 'video/mp4', 'video/webm'],
  )
  assert.equal((await findCases('Ningsih')).length, 1)
  const later = await listCases()
  assert.equal((await sendWithNote({ nama_lengkap: 'Tanpa Rekaman' }, Buffer.of())).statusCode, 303)
  assert.deepEqual(await listNotes(later), [])
})

test('a note that is too large or no recording is asked for again, and what was typed stays', async () => {
  const padded = (length: number) => Buffer.concat([readNote('suara.ogg')], length)
  const typed = { nama_lengkap: 'Karsih', tersegel: 'ya' }
  const filed = await listCases()
  for (const [more, bytes, fault] of [
    [{}, padded(16_777_217), /lebih dari 16 MB/],
    [{}, Buffer.from('<script>alert(1)</script>'.repeat(9)), /sebagai suara atau video/],
    [{}, Buffer.from('\ufeffnik,nama\n'.repeat(9), 'utf16le'), /sebagai suara atau video/],
    [{}, readNote('video.mp4').subarray(0, 200), /sebagai suara atau video/],
    [{ desa: '' }, readNote('suara.ogg'), /Pilih lagi rekamannya/],
  ] as const) {
    const { statusCode, body } = await sendWithNote({ ...typed, ...more }, bytes)
    assert.equal(statusCode, 422)
    assert.match(/href="#rekaman">[^<]*/.exec(body)?.[0] ?? '', fault)
    assert.match(body, /value="Karsih".*Hanya bisa sore hari.*value="ya" checked/s)
  }
  assert.deepEqual(await listCases(), filed)
  assert.equal((await sendWithNote(typed, padded(16_777_216))).statusCode, 303)
})

test('a secret request’s note stands beside no name or place, is played only with its case, and is erased with her', async () => {
  const video = readNote('video.mp4')
  const earlier = await listCases()
  await sendWithNote({ nama_lengkap: 'Marlina', tersegel: 'ya' }, video)
  const [{ rekaman_id, pertolongan_id, individu_id, perkara_id }] = await listNotes(earlier)
  const office = createOfficeApp(doorsOf(regency))
  const get = (who: Parameters<typeof tokenOf>[0], url: string, more = {}) =>
    office.inject({ url, headers: { authorization: `Bearer ${tokenOf(who)}`, ...more } })
  const thread = await get('budi', `/petugas/pertolongan/answerPertolongan?pertolongan_id=${pertolongan_id}`)
  assert.match(thread.body, /<video /)
  assert.doesNotMatch(thread.body, /Marlina|3456|langgar|Harapan Jaya|rumah-aman/i)
  const url = `/petugas/rekaman/${rekaman_id}`
  const { rawPayload } = await get('budi', url)
  assert.deepEqual(
    [video.includes('loci'), rawPayload.includes('loci'), rawPayload.length],
    [true, false, video.length],
  )
  const part = await get('budi', url, { range: 'bytes=4-7' })
  assert.deepEqual([part.statusCode, part.body], [206, 'ftyp'])
  const moveTo = (kode: string) =>
    testDb.owner.query('update pertolongan set kode_wilayah = $1 where pertolongan_id = $2', [
      kode,
      pertolongan_id,
    ])
  await moveTo('3301')
  const elsewhere = await appointElsewhere(regency, 'rekaman', '3301')
  await assert.rejects(openRekaman(regency.setara, elsewhere, rekaman_id), {
    code: 'pertolongan.rekaman_rahasia',
  })
  await moveTo('3201')
  await step(regency, perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  const referral = await testDb.owner.query(
    "select perkara_id from perkara where jenis = 'rujukan' and akar_id = $1",
    [perkara_id],
  )
  const cancelled = { ...referral.rows[0], peristiwa_id: uuidFrom('batal'), ke: 'ditarik' }
  await act(regency, 'sistem', (own) => cancelRujukan.take(own, [cancelled]))
  await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  const left = await testDb.owner.query('select from pertolongan_rekaman where rekaman_id = $1', [rekaman_id])
  assert.equal(left.rowCount, 0)
})

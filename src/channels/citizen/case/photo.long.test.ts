import assert from 'node:assert/strict'
import { PassThrough } from 'node:stream'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import sharp from 'sharp'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { openCase } from '../../../../test/support/browser.ts'
import { caseWeb } from '../../../../test/support/citizen/case-web.ts'
import { createCase, step } from '../../../../test/support/cases.ts'
import {
  act,
  actor,
  createRegency,
  type OfficerName,
  type Regency,
} from '../../../../test/support/regency.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { createApp } from '../../../platform/http/app.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import { deleteOldFoto } from '../../../intake/usulan/foto-jobs.ts'
import { fotoRoutes } from '../../../intake/usulan/foto-routes.ts'
import { listFoto } from '../../../intake/usulan/foto-store.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let kantor: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ cases: caseWeb(regency.setara) })
  kantor = createApp({
    logger: pino({ level: 'silent' }),
    findActor: async (token) => actor(token.replace('token-petugas-', '') as OfficerName),
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: true,
    proxies: 0,
    routes: [fotoRoutes(regency.setara)],
  })
})
after(async () => {
  await app.close()
  await kantor.close()
  await testDb.close()
})

const picture = (red: number) =>
  sharp({ create: { width: 60, height: 40, channels: 3, background: { r: red * 4, g: 90, b: 40 } } })
    .jpeg()
    .toBuffer()

/** A form with a file, as a browser sends it. */
function formOf(fields: Readonly<Record<string, string>>, foto: Buffer | null, name = 'IMG_0001.JPG') {
  const border = '----formulir'
  const parts = Object.entries(fields).map(
    ([key, value]) => `--${border}\r\ncontent-disposition: form-data; name="${key}"\r\n\r\n${value}\r\n`,
  )
  const head = `--${border}\r\ncontent-disposition: form-data; name="foto"; filename="${foto ? name : ''}"\r\ncontent-type: application/octet-stream\r\n\r\n`
  return {
    headers: { 'content-type': `multipart/form-data; boundary=${border}`, accept: 'text/html' },
    payload: Buffer.concat([
      Buffer.from(parts.join('') + head),
      foto ?? Buffer.alloc(0),
      Buffer.from(`\r\n--${border}--\r\n`),
    ]),
  }
}

async function open(kasus: { tiket: string; pin: string }) {
  const { body, reader, sesi } = await openCase(app, kasus)
  const send = (foto: Buffer | null, change: Readonly<Record<string, string>> = {}) =>
    app.inject({ method: 'POST', url: '/kasus/foto', ...formOf({ sesi, ...change }, foto) })
  const look = (foto_id: string) => reader.post('/kasus/foto/lihat', { sesi, foto_id })
  return { body, send, look }
}

const fotoIds = (body: string) =>
  [...body.matchAll(/name="foto_id" value="([^"]+)"/g)].map(([, id = '']) => id)

async function countFoto(perkara_id: string): Promise<number> {
  const { rows } = await testDb.owner.query<{ n: number }>(
    'select count(*)::int as n from foto where perkara_id = $1',
    [perkara_id],
  )
  return rows[0]?.n ?? -1
}

test('a photo is never required; once added, its maker sees it, it is recorded, and it is encrypted with the person’s key', async () => {
  const kasus = await createCase(regency, 'Bu Sariyem', 'diajukan', 'langsung')
  const { body, send, look } = await open(kasus)
  assert.match(body, /Foto \(tidak wajib\)/)
  assert.match(body, /Tidak punya rumah\? Foto tidak perlu/)
  const done = await send(await picture(10))
  assert.equal(done.statusCode, 200)
  assert.match(done.body, /Foto sudah kami terima[\s\S]*Foto diterima/)
  const [foto_id = ''] = fotoIds(done.body)
  const seen = await look(foto_id)
  assert.equal(seen.headers['content-type'], 'image/jpeg')
  assert.equal(seen.headers['cache-control'], 'no-store')
  assert.equal(seen.headers['x-content-type-options'], 'nosniff')
  assert.equal((await sharp(seen.rawPayload).metadata()).width, 60)
  const { rows } = await testDb.owner.query<{ isi_enc: Buffer }>(
    'select isi_enc from foto where foto_id = $1',
    [foto_id],
  )
  assert.ok(!rows[0]?.isi_enc.includes('JFIF'), 'nothing in the clear')
  const entries = await act(regency, 'budi', (a) => findAuditBySubject(a, kasus.warga.individu_id))
  assert.ok(entries.some(({ jenis }) => jenis === 'usulan.add_foto'))
})

test('a double click, also in parallel, adds one photo', async () => {
  const kasus = await createCase(regency, 'Pak Made', 'diajukan', 'langsung')
  const { send } = await open(kasus)
  const foto = await picture(20)
  const answers = await Promise.all([send(foto), send(foto), send(foto)])
  assert.deepEqual(
    answers.map(({ statusCode }) => statusCode),
    [200, 200, 200],
  )
  assert.equal(await countFoto(kasus.perkara_id), 1)
})

test('three photos are the maximum, also when four come in parallel', async () => {
  const kasus = await createCase(regency, 'Mama Yohana', 'diajukan', 'langsung')
  const { send } = await open(kasus)
  const answers = await Promise.all([31, 32, 33, 34].map(async (red) => send(await picture(red))))
  assert.deepEqual(answers.map(({ statusCode }) => statusCode).toSorted(), [200, 200, 200, 422])
  assert.equal(await countFoto(kasus.perkara_id), 3)
  assert.match((await send(await picture(35))).body, /Sudah ada tiga foto/)
})

test('a file that is not a photo gives an error beside the field; the case does not change', async () => {
  const kasus = await createCase(regency, 'Uda Rizal', 'diajukan', 'langsung')
  const { send } = await open(kasus)
  for (const [bytes, words] of [
    [null, /Pilih satu foto dulu/],
    [Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>'), /tidak bisa dibuka/],
    [Buffer.alloc(45_000_000, 0xff), /lebih kecil dari 20 MB/],
    [Buffer.alloc(LIMITS.fotoBytes + 1, 0xff), /lebih kecil dari 20 MB/],
    [
      await sharp({ create: { width: 9000, height: 6000, channels: 3, background: 'white' } })
        .png()
        .toBuffer(),
      /50 megapiksel/,
    ],
    [Buffer.alloc(LIMITS.fotoBytes, 0xff), /tidak bisa dibuka/],
  ] as const) {
    const { statusCode, body } = await send(bytes)
    assert.equal(statusCode, 422)
    assert.match(body, /<title>Kesalahan: /)
    assert.match(body, words)
  }
  assert.equal(await countFoto(kasus.perkara_id), 0)
})

test('without a ticket there is no photo: session of another case, invalid form, too large a form', async () => {
  const kasus = await createCase(regency, 'Teh Neneng', 'diajukan', 'langsung')
  const other = await createCase(regency, 'Kang Asep', 'diajukan', 'langsung')
  const { send, look } = await open(kasus)
  assert.match((await send(await picture(1), { sesi: 'bukan' })).body, /sudah lama terbuka/)
  const headers = { 'content-type': 'multipart/form-data; boundary=x', accept: 'text/html' }
  const broken = await app.inject({ method: 'POST', url: '/kasus/foto', headers, payload: 'bukan formulir' })
  assert.equal(broken.statusCode, 422)
  const huge = { ...headers, 'content-length': '500000000' }
  const refused = await app.inject({
    method: 'POST',
    url: '/kasus/foto',
    headers: huge,
    payload: new PassThrough(),
  })
  assert.equal(refused.statusCode, 413)
  assert.match(refused.body, /\b20 MB/)
  const [foto_id = ''] = fotoIds((await (await open(other)).send(await picture(2))).body)
  assert.equal((await look(foto_id)).statusCode, 404, 'of another case')
  assert.equal((await app.inject(`/kasus/foto/${foto_id}`)).statusCode, 404)
})

test('the officers who work on the case in their region see the photo, and this is recorded; nobody else sees it', async () => {
  const kasus = await createCase(regency, 'Opung Tiur', 'diajukan', 'langsung')
  const [foto_id = ''] = fotoIds((await (await open(kasus)).send(await picture(50))).body)
  const ask = (nama: OfficerName, url: string) =>
    kantor.inject({ url, headers: { authorization: `Bearer token-petugas-${nama}` } })
  const list = await act(regency, 'budi', (a) => listFoto(a, kasus.perkara_id))
  assert.deepEqual(
    list.map((one) => [one.foto_id, one.isAda]),
    [[foto_id, true]],
  )
  for (const query of ['?kecil=ya', ''])
    assert.equal(
      (await ask('budi', `/petugas/foto/${foto_id}${query}`)).headers['content-type'],
      'image/jpeg',
    )
  assert.equal(
    (await ask('rina', `/petugas/foto/${foto_id}`)).statusCode,
    403,
    'a neighbour in the village office',
  )
  assert.equal((await kantor.inject(`/petugas/foto/${foto_id}`)).statusCode, 401)
  const said = await act(regency, 'budi', async (a) => {
    const entries = await findAuditBySubject(a, kasus.warga.individu_id)
    const opened = entries.find(({ jenis }) => jenis === 'usulan.open_foto')
    return opened && (await openAudit(a, opened))?.payload
  })
  assert.match(said ?? '', /"keperluan":"foto"/)
})

test('ninety days after the end of the case the photo is deleted, not a day earlier; the fact that there was one stays', async () => {
  const kasus = await createCase(regency, 'Mbah Karto', 'diajukan', 'langsung')
  const { send, look } = await open(kasus)
  const [foto_id = ''] = fotoIds((await send(await picture(60))).body)
  const sistem = actor('sistem')
  const isThere = async () => (await look(foto_id)).statusCode === 200
  await testDb.setJam('2027-12-01T09:00:00+07:00')
  await deleteOldFoto(regency.setara, sistem)
  assert.ok(await isThere(), 'a case that has not ended keeps its photos, however old')
  await testDb.setJam(null)
  await step(regency, kasus.perkara_id, 'warga', 'withdrawUsulan', 'ditarik')
  const { rows } = await testDb.owner.query<{ akhir: Date }>(
    'select max(waktu) as akhir from peristiwa where perkara_id = $1',
    [kasus.perkara_id],
  )
  const at = (days: number, ms: number) =>
    testDb.setJam(new Date((rows[0]?.akhir.getTime() ?? 0) + days * 86_400_000 + ms).toISOString())
  await at(90, -1_000)
  await deleteOldFoto(regency.setara, sistem)
  assert.ok(await isThere())
  await at(90, 1_000)
  await deleteOldFoto(regency.setara, sistem)
  assert.ok(!(await isThere()))
  await testDb.setJam(null)
  assert.match((await open(kasus)).body, /sudah dihapus, karena usulan sudah lama selesai/)
})

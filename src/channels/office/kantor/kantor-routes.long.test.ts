import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import sharp from 'sharp'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { actor, createRegency, DESA, DESA_LAIN, type Regency } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { readNote } from '../../../../test/support/citizen/notes.ts'
import { failJob } from '../../../../test/support/acts/occasion.ts'
import { findInterpreters } from '../../../core/petugas/find-interpreters.ts'
import { senderOf } from '../../../intake/pertolongan/sender-actor.ts'
import { runAct } from '../../../platform/audit/act.ts'
import { kantorFrom, listKantor } from '../../../core/petugas/kantor-store.ts'
import { HELP_PAGES, pathOfHelp } from '../../../core/petugas/video-isyarat.ts'
import { findActor } from '../../../core/petugas/petugas-store.ts'

let testDb: TestDatabase
let regency: Regency
let site: ReturnType<typeof createSampleApp>
let ask: ReturnType<typeof createOfficeClient>
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  ask = createOfficeClient(regency)
  site = createSampleApp({ publik: testDb.db.publik })
})
after(() => testDb.close())

let sent = 0
const idOf = () => `00000000-0000-4000-8000-${String(++sent).padStart(12, '0')}`
const plain = (html: string) => html.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
const pageOf = async (nama: 'agus' | 'hendra' | 'ratna', path: string) =>
  plain((await ask(nama, 'GET', path)).body)
const helpPage = async (path: string) => (await site.inject(path)).body
const send = (nama: 'agus' | 'ratna' | 'hendra', path: string, body: object) =>
  ask(nama, 'POST', `/api/v1/${path}`, { peristiwa_id: idOf(), ...body })

test('the page says what is missing until it is done, and citizens see the newest contact data', async () => {
  assert.match(await pageOf('agus', '/petugas/kantor'), /Kontak kantor belum diisi/)
  assert.equal((await ask('budi', 'GET', '/petugas/kantor')).statusCode, 403, 'a verifikator runs no office')
  const kantor = { kode_kabkota: '3201', nama_kantor: 'Dinas Sosial', jam_buka: 'Senin, 08.00 - 12.00' }
  for (const alamat_kantor of ['Jalan Lama 1', 'Jalan Baru 2']) {
    const answer = await send('agus', 'kantor/recordKantor', {
      ...{ ...kantor, alamat_kantor, whatsapp: '+62 812-3456-7890' },
    })
    assert.equal(answer.statusCode, 200, answer.body)
    await testDb.setJam('2026-11-10T09:01:00+07:00')
  }
  assert.doesNotMatch(await pageOf('agus', '/petugas/kantor'), /Kontak kantor belum diisi/)
  assert.deepEqual(
    (await listKantor(testDb.db.publik)).map(({ alamat_kantor, whatsapp }) => [alamat_kantor, whatsapp]),
    [['Jalan Baru 2', '081234567890']],
  )
})

test('the logo of the office is made small for the top of every page, and stays when only a number changes', async () => {
  const { berkas } = regency.setara
  const wide = sharp({ create: { width: 600, height: 300, channels: 4, background: '#b3141b' } })
  const kantor = {
    ...{
      kode_kabkota: '3201',
      nama_kantor: 'Dinas Sosial',
      alamat_kantor: 'Jalan Baru 2',
      jam_buka: 'Senin',
    },
  }
  const record = (more: object) => send('agus', 'kantor/recordKantor', { ...kantor, ...more })
  const wrong = await record({ logo: await berkas.receive(Buffer.from('bukan gambar'), 'expires') })
  assert.deepEqual([wrong.statusCode, wrong.json().isian], [422, { logo: 'galat.gambar' }])
  assert.equal(
    (await record({ logo: await berkas.receive(await wide.png().toBuffer(), 'expires') })).statusCode,
    200,
  )
  await testDb.setJam('2026-11-10T09:02:00+07:00')
  assert.equal((await record({ nomor_telepon: '021 8750000' })).statusCode, 200)
  const { listKantor, findLogo } = kantorFrom(testDb.db.publik)
  const [known] = await listKantor()
  const logo = await findLogo(known?.logo_id ?? '')
  assert.equal(known?.nomor_telepon, '0218750000')
  const { format, width } = await sharp(logo ?? undefined).metadata()
  assert.deepEqual([format, width], ['jpeg', 88])
  const { body } = await ask('agus', 'GET', '/petugas/kantor')
  assert.match(body, /recordKantor\?nama_kantor=Dinas\+Sosial&/, 'its form begins with what is known')
})

test('an office names its interpreters, of whom a citizen learns only that there are some', async () => {
  const kantor = {
    kode_kabkota: '3201',
    nama_kantor: 'Dinas Sosial',
    alamat_kantor: 'Jalan Baru 2',
    jam_buka: 'Senin',
  }
  const forCitizen = (kode: string) =>
    runAct(regency.setara, senderOf(null), (act) => findInterpreters(act, kode))
  await testDb.setJam('2026-11-10T09:02:20+07:00')
  await send('agus', 'kantor/recordKantor', {
    ...kantor,
    juru_isyarat: 'Bu Wulan, 0812 1111 2222 ;Pak Dedi;',
  })
  assert.match(await pageOf('agus', '/petugas/kantor'), /Bu Wulan, 0812 1111 2222; Pak Dedi/)
  assert.deepEqual(await forCitizen('3201'), { isNamed: true, names: [] })
  assert.equal((await forCitizen('3204')).isNamed, false)
  assert.match(await helpPage('/bantuan/hak'), /Dinas Sosial punya juru bahasa isyarat/)
  assert.match(await helpPage('/bantuan/hak?wilayah=3204'), /Kami akan mencarinya/)
  await assert.rejects(testDb.db.publik.query('select juru_isyarat from kantor'), /permission denied/)
  await testDb.setJam('2026-11-10T09:02:40+07:00')
  await send('agus', 'kantor/recordKantor', { ...kantor, juru_isyarat: 'Belum ada; -' })
  assert.equal((await forCitizen('3201')).isNamed, false)
  assert.match(await helpPage('/bantuan/mudah/hak'), /Kami akan mencarinya/)
})

test('an office puts its own video in sign language on each help page, replaces it and removes it', async () => {
  const record = async (halaman_panduan: string, file: string) => {
    const berkas_video = await regency.setara.berkas.receive(readNote(file), 'expires')
    const said = { nama_pengisyarat: 'Bu Wulan', transkrip: 'Anda boleh <bertanya>.' }
    return send('agus', 'kantor/recordVideoIsyarat', { halaman_panduan, berkas_video, ...said })
  }
  const videoOf = async (path: string) =>
    /<video [^>]*preload="none" src="([^"]+)"/.exec(await helpPage(path))?.[1]
  assert.doesNotMatch(await helpPage('/bantuan/hak'), /BISINDO/)
  assert.match(await helpPage('/bantuan/aksesibilitas'), /Belum ada video/)
  assert.deepEqual((await record('hak', 'suara.m4a')).json().isian, { berkas_video: 'galat.video' })
  for (const halaman of HELP_PAGES) {
    assert.equal(await videoOf(pathOfHelp(halaman)), undefined)
    assert.equal((await record(halaman, 'video.mp4')).statusCode, 200)
    assert.ok(await videoOf(`/en${pathOfHelp(halaman)}`), halaman)
  }
  assert.match(await helpPage('/bantuan/mudah/hak'), /oleh Bu Wulan.*Anda boleh &lt;bertanya/s)
  assert.doesNotMatch(await helpPage('/bantuan/aksesibilitas'), /Belum ada video|autoplay/)
  assert.equal(await videoOf('/bantuan/hak?wilayah=3204'), undefined)
  const nation = createSampleApp({
    publik: testDb.db.publik,
    deps: { service: () => ({ kantor: null, home: null, nomorSms: '' }) },
  })
  assert.match((await nation.inject('/bantuan/hak')).body, /href="\?wilayah=3201">Kabupaten Bogor/)
  const first = (await videoOf('/bantuan/hak')) ?? ''
  await record('hak', 'video.webm')
  const url = (await videoOf('/bantuan/hak')) ?? ''
  const [whole, part] = [await site.inject(url), await site.inject({ url, headers: { range: 'bytes=-10' } })]
  assert.deepEqual([whole.headers['content-type'], whole.rawPayload], ['video/webm', readNote('video.webm')])
  assert.deepEqual([part.statusCode, part.rawPayload], [206, readNote('video.webm').subarray(-10)])
  assert.match((await ask('agus', 'GET', '/petugas/kantor')).body, /removeVideoIsyarat\?halaman_panduan=hak/)
  assert.equal((await send('agus', 'kantor/removeVideoIsyarat', { halaman_panduan: 'hak' })).statusCode, 200)
  assert.equal(await videoOf('/bantuan/hak'), undefined)
  for (const gone of [first, url]) assert.equal((await site.inject(gone)).statusCode, 404)
})

test('a background job that failed is a task: the administrator starts it again, or gives it up with a reason', async () => {
  const [first, second, foreign] = [
    await failJob(regency),
    await failJob(regency),
    await failJob(regency, '3204'),
  ]
  const page = await pageOf('agus', '/petugas/kantor')
  assert.match(page, /2 pekerjaan latar gagal/)
  assert.match(page, /Data peserta PBI-JKN Gagal 25 kali \(pbi\.kirim 08006\)\. tidak dicoba lagi/)
  assert.doesNotMatch(page, /rahasia/)
  assert.equal((await send('agus', 'kerja/retryKerja', { kerja_id: first })).statusCode, 200)
  const why = { sebab_penghentian: 'Berkasnya sudah dikirim lewat surat' }
  assert.equal((await send('agus', 'kerja/discardKerja', { kerja_id: second, ...why })).statusCode, 200)
  for (const kerja_id of [first, second, foreign])
    assert.equal((await send('agus', 'kerja/retryKerja', { kerja_id })).json().code, 'kerja.tidak_ada')
  assert.match(await pageOf('agus', '/petugas/kantor'), /Pekerjaan latar Semua berjalan/)
  const { rows } = await testDb.owner.query(
    'select id, attempts from graphile_worker._private_jobs where id = any ($1) order by id',
    [[first, second, foreign]],
  )
  assert.deepEqual(rows, [
    { id: first, attempts: 0 },
    { id: foreign, attempts: 25 },
  ])
})

test('an office without somebody for each part of the work is told whom to invite', async () => {
  assert.doesNotMatch(await pageOf('agus', '/petugas/kantor'), /Masih kurang/)
  const until = (sampai: string | null) =>
    testDb.owner.query('update penugasan set sampai = $1 where peran = $2 and petugas_id = $3', [
      ...[sampai, 'kepala_opd', regency.petugas.hendra],
    ])
  await until('2026-11-01')
  assert.match(await pageOf('agus', '/petugas/kantor'), /Masih kurang wakil kepala dinas/)
  await until(null)
})

test('who leaves hands all their villages to a colleague in one act, and their role ends', async () => {
  const { asep, dewi, budi } = regency.petugas
  const assigned = { pengunjung_id: asep, desa_kunjungan: [DESA, DESA_LAIN] }
  const shared = await ask('budi', 'POST', '/api/v1/kunjungan/assignVisits', {
    peristiwa_id: idOf(),
    ...assigned,
  })
  assert.equal(shared.statusCode, 200)
  await testDb.setJam('2026-11-10T09:03:00+07:00')
  const leave = { petugas_id: asep, sampai: '2026-11-10' }
  const wrong = await send('agus', 'petugas/handOverWork', { ...leave, penerus_id: budi })
  assert.equal(wrong.json().code, 'petugas.pengganti_salah', 'a verifikator visits nobody')
  const { hasil } = (await send('agus', 'petugas/handOverWork', { ...leave, penerus_id: dewi })).json()
  assert.deepEqual(hasil, { desa_diserahkan: 2, peran_diakhiri: 1 })
  const { body } = await ask('budi', 'GET', '/petugas/kunjungan')
  assert.equal(plain(body).match(/ dewi /g)?.length, 2)
  await assert.rejects(findActor(testDb.db, actor('asep').petugas_id ?? ''), { code: 'sesi.peran_salah' })
})

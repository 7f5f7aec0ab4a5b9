import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { createTestDatabase } from '../../../test/support/database.ts'
import { navOf } from '../../../test/support/menu.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { openFileStore } from '../../platform/keys/file-store.ts'
import { setClock } from '../../platform/db/clock.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { ACTS } from '../../main/assembly/features.ts'
import { createSetaraApp } from '../../main/server/public-app.ts'
import { kindsOf } from '../../channels/office/frame/office.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { EXERCISES, exercisesOf } from './exercises.ts'
import { Practice } from './practice.ts'

// The 23rd: the windows of the month have long closed, but not for those who practise.
const testDb = await createTestDatabase()
after(() => testDb.close())
// The clock goes on, because a seed is promised before it is opened.
await setClock(
  testDb.owner,
  `timestamptz '2026-11-23T09:00:00+07:00' + (now() - timestamptz '${new Date().toISOString()}')`,
)
const keystore = createKeystoreForTest()
const deps = { db: testDb.db, keystore, berkas: openFileStore(testDb.db, keystore) }
const { whole, app: real } = createWholeApp({ testDb, setara: deps }, 'latihan')
const residents = ['Bu Sariyem', 'Pak Karto', 'Mama Yohana'].map((nama_lengkap) => ({
  ...{ nama_lengkap, tanggal_lahir: '1961-08-17', jenis_kelamin: 'P' as const, kode_desa: '', nik: null },
}))
const practice = new Practice({ ...deps, wilayah: loadWilayah(), kode_kabkota: '3201', residents })
const app = createSetaraApp(whole, undefined, undefined, practice)
const address = await app.listen({ host: '127.0.0.1', port: 0 })
const { admin } = await practice.open(address)
after(() => app.close())

/** Sends a form, or opens a page, as a browser with this cookie. */
async function ask(
  cookie: string,
  url: string,
  typed?: Readonly<Record<string, string>>,
  on: FastifyInstance = app,
) {
  const form = typed && new URLSearchParams(typed).toString()
  return on.inject({
    ...{ method: form === undefined ? 'GET' : 'POST', url, remoteAddress: '10.0.0.1' },
    headers: {
      ...{ cookie, accept: 'text/html', host: 'localhost', origin: 'http://localhost' },
      ...(form !== undefined && { 'content-type': 'application/x-www-form-urlencoded' }),
    },
    ...(form !== undefined && { payload: form }),
  })
}

async function enter(nama: string, peran: string): Promise<string> {
  const answer = await ask('', '/latihan', { nama, peran })
  assert.equal(answer.headers.location, '/petugas/latihan', answer.body)
  return String(answer.headers['set-cookie']).split(';')[0] ?? ''
}

/** Starts an exercise and returns the case that was prepared for it. */
async function start(cookie: string, kode: string): Promise<string> {
  const { headers, body } = await ask(cookie, `/petugas/latihan/${kode}`, {})
  return /\/petugas\/kasus\/(\S+)/.exec(headers.location ?? '')?.[1] ?? assert.fail(body)
}

async function decide(cookie: string, id: string, langkah: string): Promise<void> {
  const [, urutan = ''] = /urutan" value="(\d+)"/.exec((await ask(cookie, `/petugas/kasus/${id}`)).body) ?? []
  const typed = { [`${id}.langkah`]: langkah, [`${id}.urutan`]: urutan, peristiwa_id: crypto.randomUUID() }
  const { statusCode, body } = await ask(cookie, `/petugas/kasus/${id}`, typed)
  assert.equal(statusCode, 303, body)
}

test('five exercises for each role, each recognised by an act of that role', () => {
  assert.equal(EXERCISES.length, 5 * PERAN_PETUGAS.length)
  for (const peran of PERAN_PETUGAS) assert.equal(exercisesOf(peran).length, 5, peran)
  for (const { apa, ke, peran, kode } of EXERCISES.filter((one) => !one.apa.includes('.'))) {
    const steps = kindsOf(ACTS).flatMap(({ kind }) => kind.steps.filter((step) => step.tindakan === apa))
    assert.ok(
      steps.some((step) => step.peran === peran && (ke ?? step.ke) === step.ke),
      kode,
    )
  }
})

test('a verifier practises on a case of their own; only the asked result counts, and it can be done again', async () => {
  const budi = await enter('Budi Santoso', 'verifikator')
  const first = await start(budi, 'verifikator.layak')
  const page = await ask(budi, `/petugas/kasus/${first}`)
  assert.match(
    page.body,
    /Latihan\.<\/strong>.*Nyatakan layak/s,
    'every page says that this is practice, and what to do',
  )
  await decide(budi, first, 'verifyUsulan.perlu_verifikasi_ulang')
  assert.match((await ask(budi, '/petugas/latihan')).body, /0 dari 5 selesai/)
  assert.equal(navOf((await ask(budi, '/petugas')).body).length, 6, 'practice adds no entry to the menu')
  const second = await start(budi, 'verifikator.layak')
  assert.notEqual(second, first)
  await decide(budi, second, 'verifyUsulan.layak')
  assert.match((await ask(budi, '/petugas/latihan')).body, /1 dari 5 selesai/)
  const again = await enter(' budi santoso ', 'verifikator')
  assert.match((await ask(again, '/petugas/latihan')).body, /1 dari 5 selesai/, 'the same name goes on')
})

test('the administrator sees who has finished which; others see only their own', async () => {
  const ani = await enter('Ani Wijaya', 'operator_desa')
  await decide(ani, await start(ani, 'operator_desa.daftar'), 'listUsulan.daftar_awal')
  const [cookie = ''] = String(
    (await ask('', '/petugas/masuk/token', { token: admin })).headers['set-cookie'],
  ).split(';')
  const { body } = await ask(cookie, '/petugas/latihan')
  assert.match(body, /Ani Wijaya.*Masukkan usulan ke daftar awal.*Budi Santoso.*Nyatakan layak/s)
  assert.doesNotMatch((await ask(ani, '/petugas/latihan')).body, /Budi Santoso/)
  assert.equal((await ask('', '/latihan', { nama: 'Siapa Saja', peran: 'admin_kabkota' })).statusCode, 422)
})

/** What hints name on a page after the first. */
const LATER = [
  'Ditemui',
  'Belum, akan dicoba lagi',
  'Tidak punya tempat tinggal tetap',
  'Sudah saya baca',
  'Aturan',
  'Yang juga perlu diketahui',
  'Tarik atas permintaan',
  'Bukan dari daftar kami',
]

test('every exercise can be prepared, and its page has what its hint quotes', async () => {
  for (const [peran, own] of Map.groupBy(EXERCISES, (one) => one.peran)) {
    if (peran === 'admin_kabkota' || peran === 'pusdatin') continue
    const cookie = await enter('Wati', peran)
    for (const { kode, petunjuk } of own) {
      const { statusCode, headers, body } = await ask(cookie, `/petugas/latihan/${kode}`, {})
      assert.equal(statusCode, 303, `${kode} ${body}`)
      const page = await ask(cookie, headers.location ?? '')
      assert.ok([200, 303].includes(page.statusCode), `${kode} ${page.body}`)
      const texts = page.body.split(/<[^>]*>/).map((text) => text.trim().replace(/\d+/, '…'))
      for (const [, label = ''] of petunjuk.matchAll(/"([^"]+)"/g))
        assert.ok(LATER.includes(label) || texts.some((text) => text.startsWith(label)), `${kode} ${label}`)
    }
  }
})

test('a register without practice lets nobody in by name', async () => {
  assert.equal((await ask('', '/latihan', { nama: 'Budi', peran: 'verifikator' }, real)).statusCode, 404)
})

test('a minister practises too: reading counts when they say so, and each learner decides another month', async () => {
  const minister = await enter('Bu Menteri', 'menteri')
  await ask(minister, '/petugas/latihan/menteri.kemajuan', {})
  assert.match((await ask(minister, '/petugas/kemajuan')).body, /Sudah saya baca/)
  await ask(minister, '/petugas/latihan/menteri.kemajuan/baca', {})
  await ask(minister, '/petugas/latihan/menteri.dampak', {})
  assert.match((await ask(minister, '/petugas/latihan')).body, /1 dari 5 selesai/, 'only what was read')
  const months = []
  for (const nama of ['Bu Menteri', 'Pak Wakil']) {
    const cookie = await enter(nama, 'menteri')
    const { headers } = await ask(cookie, '/petugas/latihan/menteri.tetapkan', {})
    const { body } = await ask(cookie, headers.location ?? '')
    const ids = [...body.matchAll(/peristiwa_id(?:=|" value=")([0-9a-f-]{36})/g)].map(([, id]) => id)
    months.push(ids.at(-1))
  }
  assert.notEqual(months[0], months[1])
})

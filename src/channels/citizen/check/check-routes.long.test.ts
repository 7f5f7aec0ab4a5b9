import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, before, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import type { FastifyInstance, LightMyRequestResponse } from 'fastify'
import {
  CHECK_KEYSTORE,
  form,
  HASAN,
  insertChecked,
  KARTO,
  MADE,
  MELATI,
  NOBODY,
  type Orang,
  SARIYEM,
} from '../../../../test/support/citizen/check-people.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { CHECK_LIMITS } from './check-limits.ts'
import { mainOf } from '../../../../test/support/pages/visitor.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'

let testDb: TestDatabase
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  await insertChecked(testDb)
  app = createSampleApp({ publik: testDb.db.publik, keystore: CHECK_KEYSTORE })
})
after(async () => {
  await app.close()
  await testDb.close()
})

function post(url: string, payload: string, headers: Record<string, string> = {}, to = app) {
  return to.inject({
    method: 'POST',
    url,
    payload,
    headers: { 'content-type': 'application/x-www-form-urlencoded', accept: 'text/html', ...headers },
  })
}

test('a person in the register is found, also when the name is written in another way', async () => {
  for (const nama of ['Sariyem', 'SARIYEM', 'Hj. Sariyem', ' sariyem ']) {
    const answer = await post('/cek', form({ ...SARIYEM, nama }))
    assert.equal(answer.statusCode, 200)
    assert.match(answer.body, /<h1[^>]*>Terdaftar</)
  }
})

const NEGATIVE: readonly [string, Orang][] = [
  ['unknown', NOBODY],
  ['birth date does not fit', { ...SARIYEM, lahir: '1961-03-08' }],
  ['name does not fit', { ...SARIYEM, nama: 'Sariyati' }],
  ['known, but not listed', MADE],
  ['sealed', MELATI],
  ['dead', KARTO],
]

test('all other cases get the same answer but for the question that it repeats, in every language and encoding', async () => {
  for (const path of ['/cek', '/en/cek', '/jv/cek', '/su/cek'])
    for (const headers of [{}, { 'accept-encoding': 'gzip' }, { 'sec-fetch-site': 'none' }] as const) {
      const seen = new Set<string>()
      for (const [, orang] of NEGATIVE) seen.add(fingerprint(await post(path, form(orang), { ...headers })))
      assert.equal(seen.size, 1, path)
    }
})

test('a spelling that sounds the same is found, and so is the first word of a name; a twin of a similar name is not', async () => {
  const found = async (nama: string, orang: Orang) =>
    /<h1[^>]*>Terdaftar</.test((await post('/cek', form({ ...orang, nama }))).body)
  for (const nama of ['Sariyam', 'Sarijem', 'Sarriem']) assert.ok(await found(nama, SARIYEM), nama)
  for (const nama of ['Seriyem', 'Sariyeti', 'Sar', 'S']) assert.ok(!(await found(nama, SARIYEM)), nama)
  for (const nama of ['Hasan Basri', 'Hasan', 'Hassan Bassri']) assert.ok(await found(nama, HASAN), nama)
  for (const nama of ['Husin Basri', 'Basri', 'Hasa', 'Hasan Basra'])
    assert.ok(!(await found(nama, HASAN)), nama)
  assert.ok(!(await found('Hasan', { ...HASAN, lahir: '1970-02-03' })), 'the birth date must fit')
})

test('all four answers to a question have the same size, and gzip readers accept the padding', async () => {
  const limited = createSampleApp({
    publik: testDb.db.publik,
    batas: {
      perNetworkAnHour: 1e9,
      perVillageADay: 1e9,
      perPersonADay: 0,
      perNameADay: 0,
      perFirstNameADay: 0,
    },
  })
  const down = createSampleApp()
  for (const path of ['/cek', '/en/cek', '/jv/cek', '/su/cek'])
    for (const headers of [{}, { 'accept-encoding': 'gzip, br' }]) {
      const answers = [
        await post(path, form(SARIYEM), headers),
        await post(path, form(SARIYEM), headers, limited),
        await post(path, form(SARIYEM), headers, down),
      ]
      await testDb.owner.query("update individu set terdaftar_sejak = null where nama_norm = 'sariyem'")
      answers.push(await post(path, form(SARIYEM), headers))
      await testDb.owner.query("update individu set terdaftar_sejak = '2026-10' where nama_norm = 'sariyem'")
      assert.deepEqual(
        answers.map((answer) => answer.statusCode),
        [200, 429, 503, 200],
      )
      assert.equal(new Set(answers.map((answer) => answer.rawPayload.length)).size, 1)
      assert.equal((answers[0]?.rawPayload.length ?? 1) % 256, 0)
      assert.equal(new Set(answers.map((answer) => Object.keys(answer.headers).sort().join())).size, 1)
      if ('accept-encoding' in headers)
        for (const answer of answers) assert.match(gunzipSync(answer.rawPayload).toString(), /<\/html>\s*$/)
    }
  await limited.close()
  await down.close()
})

test('an answer repeats the question, is never cached, and leads to the form with the same answers', async () => {
  for (const orang of [SARIYEM, { ...NOBODY, nama: '<i>Siapa "itu"' }]) {
    const answer = await post('/cek', form(orang))
    assert.equal(answer.headers['cache-control'], 'no-store')
    assert.ok(answer.body.includes(orang.nama.replace('<', '&lt;').replaceAll('"', '&quot;')))
    assert.match(answer.body, /Harapanjaya, Cibinong/)
    const main = mainOf(answer.body)
    assert.match(main, /href="\/kasus">/)
    if (main.includes('>Terdaftar</h1>')) assert.doesNotMatch(main, /href="\/usul/)
    else assert.match(main, /Cek di desa sesuai KTP.*href="\/usul">/s)
    const again = await post('/cek', form(orang, { ulang: 'ya' }))
    assert.match(again.body, /<h1[^>]*>Nama siapa yang ingin dicek/)
    assert.match(again.body, new RegExp(`name="tahun"[^>]*value="${orang.lahir.slice(0, 4)}"`))
  }
})

test('missing or invalid fields are asked for again, with what was typed', async () => {
  const answer = await post('/cek', form({ ...SARIYEM, nama: '' }, { tahun: '961' }))
  assert.equal(answer.statusCode, 422)
  assert.match(answer.body, /<title>Kesalahan: /)
  assert.match(answer.body, /href="#nama_lengkap"[^>]*>Isi nama lengkap</)
  assert.match(answer.body, /href="#tanggal_lahir-hari"/)
  assert.match(answer.body, /name="tahun"[^>]*value="961"/)
  assert.match(answer.body, /name="kode_desa" value="3201011003"/)
  const kept = await post('/en/cek', form({ ...SARIYEM, nama: '<b>"Siti"' }, { hari: '40' }))
  assert.match(kept.body, /value="&lt;b>&quot;Siti&quot;"/)
  assert.match(kept.body, /There is no such date/)
})

test('an unknown village is asked for again', async () => {
  for (const kode_desa of ['', '3201', '9999999999', 'Harapanjaya']) {
    const answer = await post('/cek', form(SARIYEM, { kode_desa }))
    assert.equal(answer.statusCode, 422, kode_desa)
    assert.match(answer.body, /Pilih dulu tempat tinggal/)
  }
})

test('province, regency, district, village: each step has a URL, and the first is in the regency of this installation', async () => {
  for (const [url, question] of [
    ['/cek', 'Kecamatan mana'],
    ['/cek?wilayah=indonesia', 'Provinsi mana'],
    ['/cek?wilayah=32', 'Kabupaten atau kota mana'],
    ['/cek?wilayah=3201', 'Kecamatan mana'],
    ['/cek?wilayah=320101', 'Desa atau kelurahan mana'],
    ['/cek?wilayah=32.01.01.1003', 'Nama siapa yang ingin dicek'],
    ['/su/cek?wilayah=3201', 'Kacamatan mana'],
  ] as const) {
    const answer = await app.inject(url)
    assert.equal(answer.statusCode, 200)
    assert.ok(answer.body.includes(question), url)
  }
  const again = await app.inject('/cek?di=3201&wilayah=')
  assert.equal(again.statusCode, 422)
  assert.match(again.body, /Kecamatan mana/)
})

test('a village is found by name; with too few letters the page asks again', async () => {
  const found = await post('/cek/desa', 'cari=sukamaju+jonggol')
  assert.equal(found.statusCode, 200)
  assert.match(found.body, /value="3201062003"|Jonggol, Kabupaten Bogor/)
  assert.match((await post('/cek/desa', 'cari=zzzzzz')).body, /belum kami temukan/)
  const unchosen = await app.inject('/cek?di=')
  assert.equal(unchosen.statusCode, 422, 'the list sent without a choice')
  const again = await app.inject('/jv/cek/desa')
  assert.deepEqual(
    [again.statusCode, again.headers.location],
    [303, '/jv/cek'],
    'an address without its form',
  )
  const short = await post('/cek/desa', 'cari=a!')
  assert.equal(short.statusCode, 422)
  assert.match(short.body, /value="a!"/)
})

test('five questions a day about one person, for all askers; a network needs proof of work after twenty an hour', async () => {
  const batas = CHECK_LIMITS
  const strict = createSampleApp({ publik: testDb.db.publik, batas })
  const ask = (orang: Orang, remoteAddress: string) =>
    strict.inject({
      method: 'POST',
      url: '/cek',
      payload: form(orang),
      remoteAddress,
      headers: { 'content-type': 'application/x-www-form-urlencoded' },
    })
  const codes: number[] = []
  for (let i = 0; i < 7; i++) codes.push((await ask(SARIYEM, `10.0.${i}.1`)).statusCode)
  assert.deepEqual(codes, [200, 200, 200, 200, 200, 429, 429])
  const others: boolean[] = []
  for (let i = 0; i < 22; i++)
    others.push(
      /data-tugas=/.test(
        (await ask({ ...NOBODY, nama: `Orang Ke${'abcdefghijklmnopqrstuv'[i]}` }, '10.9.9.9')).body,
      ),
    )
  assert.deepEqual([others.indexOf(true), others.filter(Boolean).length], [20, 2])
  await strict.close()
})

test('the public role can ask this one question but read no table', async () => {
  const { publik } = testDb.db
  for (const table of ['individu', 'perkara', 'audit'])
    await assert.rejects(publik.query(`select 1 from ${table}`), { code: '42501' })
  await assert.rejects(publik.query("update individu set terdaftar_sejak = '2026-01'"), { code: '42501' })
})

/**
 * Everything that could tell two answers apart: status, headers except date and request id, and the page without the
 * question that it repeats. (The next test compares the sizes.)
 */
function fingerprint(answer: LightMyRequestResponse): string {
  const { date: _date, 'x-request-id': _id, ...headers } = answer.headers
  const { 'content-length': _length, ...others } = headers
  const html = headers['content-encoding'] === 'gzip' ? gunzipSync(answer.rawPayload).toString() : answer.body
  const rest = html.trimEnd().replace(/<dl[\s\S]*?<\/dl><form[\s\S]*?<\/form>/, '')
  return JSON.stringify([answer.statusCode, others, createHash('sha256').update(rest).digest('hex')])
}

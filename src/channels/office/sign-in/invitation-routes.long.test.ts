import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { Reader } from '../../../../test/support/browser.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, type OfficerName, type Regency } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { codeAt } from '../../../platform/lib/codes/totp.ts'
import {
  addPetugas,
  confirmAccount,
  invitePetugas,
  tokenPetugas,
} from '../../../core/petugas/petugas-command.ts'
import { startSession } from '../../../core/petugas/session-store.ts'
import { createToken } from '../../../core/petugas/token-store.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let now: Date
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  ;({ app } = createWholeApp(regency))
  await app.ready()
})
beforeEach(() => turnTo('2026-11-10T02:00:00Z'))
after(async () => {
  await app?.close()
  await testDb?.close()
})

async function turnTo(iso: string): Promise<void> {
  now = new Date(iso)
  await testDb.setJam(iso)
}

const TOMORROW = '2026-11-11T02:00:00Z'
const SANDI = 'kuda lumping makan pelan'

const openAs = async (nama: OfficerName, ip?: string) => {
  const token = await act(regency, 'sistem', (a) =>
    createToken(a, { petugas_id: regency.petugas[nama], hari: 30 }),
  )
  const begun = await startSession(testDb.db, token)
  return new Reader(app, ip).setCookie('petugas', begun?.session ?? '')
}

let sent = 0
const idOf = () => `00000000-0000-4000-8000-${String(++sent).padStart(12, '0')}`

/** An administrator invites somebody; returns the path of the link that they are shown. */
async function invite(admin: Reader, nama: string, peristiwa_id = idOf()): Promise<string> {
  const { body } = await admin.post('/petugas/petugas/invitePetugas', {
    ...{ peristiwa_id, nama, peran: 'verifikator', kode_wilayah: '3201' },
    ...{ mulai: '2026-11-01', dasar: 'SK Bupati 821/9/2026' },
  })
  return /\/petugas\/undangan\/\w+/.exec(body)?.[0] ?? ''
}

/** The code that the officer's app shows `steps` half minutes from now. */
function codeOf(page: string, steps = 0): string {
  const [, shown = ''] = /<strong class="kode">([A-Z2-7 ]+)</.exec(page) ?? []
  const bits = [...shown.replaceAll(' ', '')]
    .map((letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'))
    .join('')
  const bytes = (bits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2))
  return codeAt(Buffer.from(bytes), Math.floor(now.getTime() / 30_000) + steps)
}

/** An invited officer sets name, password and app, without any script. Returns the page with the app's secret. */
async function setPassword(officer: Reader, path: string, nama_masuk: string): Promise<string> {
  const { body } = await officer.get(`${path}/sandi`)
  await officer.post(`${path}/sandi`, { nama_masuk, sandi: SANDI, angka: codeOf(body) })
  assert.equal(officer.path, '/petugas')
  return body
}

test('an administrator invites a new officer, who sets a password without scripts and can work', async () => {
  const agus = await openAs('agus')
  const formOf = async (who: Reader) => (await who.get('/petugas/petugas/invitePetugas')).body
  assert.doesNotMatch(
    await formOf(agus),
    /program_dipegang/,
    'only the ministry appoints who answers for a programme',
  )
  assert.match(await formOf(await openAs('ratna')), /program_dipegang/)
  const id = idOf()
  const path = await invite(agus, 'Wulan Sari', id)
  assert.equal(await invite(agus, 'Wulan Sari', id), path, 'a form that is sent twice is one invitation')
  const wulan = new Reader(app)
  assert.match((await wulan.get(path)).body, /Selamat datang, Wulan Sari/)
  const { body } = await wulan.get(`${path}/sandi`)
  const weak = { nama_masuk: 'wulan.sari', sandi: 'wulan wulan sari', angka: codeOf(body) }
  assert.match((await wulan.post(`${path}/sandi`, weak)).body, /terlalu mudah ditebak/)
  const wrong = { ...weak, sandi: SANDI, angka: '000000' }
  assert.match((await wulan.post(`${path}/sandi`, wrong)).body, /belum cocok[\s\S]*value="wulan.sari"/)
  await setPassword(wulan, path, 'wulan.sari')
  assert.match((await wulan.get('/petugas')).body, /<strong>Wulan Sari<\/strong> verifikator/)
  assert.equal((await new Reader(app).get(path)).statusCode, 404, 'the link works once')
  const { rows } = await testDb.owner.query('select sandi from petugas_kunci')
  assert.match(rows[0]?.sandi, /^argon2id\$|^scrypt17\$/)
})

test('a link ends after seven days, and when a new one is made', async () => {
  const agus = await openAs('agus')
  const first = await invite(agus, 'Yuni')
  const { rows } = await testDb.owner.query(`select petugas_id from petugas where nama = 'Yuni'`)
  const { body } = await agus.post('/petugas/petugas/renewUndangan', { peristiwa_id: idOf(), ...rows[0] })
  const second = /\/petugas\/undangan\/\w+/.exec(body)?.[0] ?? ''
  const yuni = new Reader(app)
  assert.equal((await yuni.get(first)).statusCode, 404)
  await turnTo('2026-11-17T01:59:59Z')
  assert.equal((await yuni.get(second)).statusCode, 200)
  await turnTo('2026-11-17T02:00:00Z')
  assert.equal((await yuni.get(second)).statusCode, 404)
})

test('signing in again needs name, password and a new code; whatever is wrong, the answer is the same', async () => {
  const path = await invite(await openAs('agus'), 'Dian')
  const app1 = await setPassword(new Reader(app), path, 'dian')
  const dian = new Reader(app)
  const enter = (nama_masuk: string, sandi: string, angka: string) =>
    dian.post('/petugas/masuk/sandi', { nama_masuk, sandi, angka })
  const used = await enter('dian', SANDI, codeOf(app1))
  assert.equal(used.statusCode, 401, 'a code works once')
  await turnTo(TOMORROW)
  const answers = [
    await enter('dian', `${SANDI}.`, codeOf(app1)),
    await enter('dian', SANDI, codeOf(app1, 3)),
    await enter('siapa', SANDI, codeOf(app1)),
  ]
  const plain = answers.map(({ statusCode, body }) => `${statusCode} ${body.replace(/value="\w+"/g, '')}`)
  assert.equal(new Set(plain).size, 1)
  assert.equal((await enter(' Dian ', SANDI, codeOf(app1))).statusCode, 200)
  assert.equal(dian.path, '/petugas')
})

test('wrong passwords close an account for the network that sent them, and for nobody else', async () => {
  const path = await invite(await openAs('agus'), 'Eko')
  const page = await setPassword(new Reader(app), path, 'eko')
  await turnTo(TOMORROW)
  const thief = new Reader(app, '198.51.100.7')
  const guess = (sandi: string, from: Reader, steps = 0) =>
    from.post('/petugas/masuk/sandi', { nama_masuk: 'eko', sandi, angka: codeOf(page, steps) })
  for (let n = 0; n < 10; n++) assert.equal((await guess(`salah ${n}`, thief)).statusCode, 401)
  assert.equal((await guess(SANDI, thief)).statusCode, 429)
  const eko = new Reader(app)
  assert.equal((await guess(SANDI, eko)).statusCode, 200)
  // only failures count: an office whose people sign in often is not locked out
  for (let n = 1; n <= 12; n++) {
    await turnTo(`2026-11-11T02:${String(n).padStart(2, '0')}:00Z`)
    assert.equal((await guess(SANDI, eko)).statusCode, 200)
  }
})

test('a stranger who knows the name can’t lock an officer out of their own browser', async () => {
  const hana = new Reader(app)
  const page = await setPassword(hana, await invite(await openAs('agus'), 'Hana'), 'hana')
  await turnTo(TOMORROW)
  const enter = (from: Reader, sandi: string) =>
    from.post('/petugas/masuk/sandi', { nama_masuk: 'hana', sandi, angka: codeOf(page) })
  // a hundred wrong passwords, ten from each network
  await Promise.all(
    Array.from({ length: 100 }, (_, n) => enter(new Reader(app, `198.51.${100 + (n % 10)}.7`), 'salah')),
  )
  assert.equal((await enter(new Reader(app, '203.0.113.9'), SANDI)).statusCode, 429)
  assert.equal((await enter(hana, SANDI)).statusCode, 200)
})

test('one administrator alone can’t get into the account of somebody who has a key; two can, and old keys end', async () => {
  const agus = await openAs('agus')
  const fitri = new Reader(app)
  await setPassword(fitri, await invite(agus, 'Fitri'), 'fitri')
  const { rows } = await testDb.owner.query(`select petugas_id from petugas where nama = 'Fitri'`)
  const ask = (tindakan: string, by: Reader, more: object, peristiwa_id = idOf()) =>
    by.post(`/petugas/petugas/${tindakan}`, { peristiwa_id, ...rows[0], ...more })
  for (const [tindakan, more] of [
    ['renewUndangan', {}],
    ['createToken', { hari: '30' }],
  ] as const)
    assert.match((await ask(tindakan, agus, more)).body, /sudah punya cara masuk sendiri/, tindakan)
  const id = idOf()
  assert.doesNotMatch((await ask('recoverPetugas', agus, {}, id)).body, /undangan\/\w{17}/)
  assert.doesNotMatch((await ask('recoverPetugas', agus, {}, id)).body, /undangan\/\w{17}/, 'nor twice')
  assert.equal((await fitri.get('/petugas/akun')).statusCode, 200)
  const ratna = await openAs('ratna')
  const { body } = await ratna.post('/petugas/petugas/recoverPetugas', { peristiwa_id: id })
  const link = /\/petugas\/undangan\/\w+/.exec(body)?.[0] ?? ''
  assert.equal((await fitri.get('/petugas/akun')).statusCode, 401, 'at the next request')
  const list = (await agus.get('/petugas/petugas?cari=Fitri')).body
  assert.match(list, /recoverPetugas\?petugas_id=/, 'the list leads to the way that works')
  for (const tindakan of ['renewUndangan', 'createToken'])
    assert.match((await ask(tindakan, agus, { hari: '30' })).body, /sudah punya cara masuk/, 'nor in between')
  await setPassword(fitri, link, 'fitri')
  await ratna.post('/petugas/petugas/recoverPetugas', { peristiwa_id: id })
  assert.equal((await fitri.get('/petugas/akun')).statusCode, 200, 'sent twice, it locks nobody out')
})

test('administrators are told that a key from the operator’s invitation is not theirs to revoke', async () => {
  const agus = await openAs('agus')
  await invite(agus, 'Oman')
  const oman = new Reader(app)
  await setPassword(oman, await invitePetugas(regency.setara, 'Oman'), 'oman')
  const { rows } = await testDb.owner.query(`select petugas_id from petugas where nama = 'Oman'`)
  const peristiwa_id = idOf()
  await addPetugas(regency.setara, {
    nama: 'Lilis',
    peran: 'admin_kabkota',
    wilayah: '3201',
    dasar: 'SK 3/2026',
  })
  const begun = await startSession(testDb.db, await tokenPetugas(regency.setara, 'Lilis', 1))
  const lilis = new Reader(app).setCookie('petugas', begun?.session ?? '')
  await lilis.post('/petugas/petugas/recoverPetugas', { peristiwa_id, ...rows[0] })
  const { body } = await agus.post('/petugas/petugas/recoverPetugas', { peristiwa_id })
  assert.match(body, /setara petugas undang\. Kunci lamanya masih berlaku/)
  assert.equal((await oman.get('/petugas/akun')).statusCode, 200)
})

test('an administrator who can’t revoke the operator’s token is told that it still works', async () => {
  const agus = await openAs('agus')
  const petugas_id = await addPetugas(regency.setara, {
    nama: 'Tatang',
    peran: 'verifikator',
    wilayah: '3201',
    dasar: 'SK 4/2026',
  })
  const revoke = () => agus.post('/petugas/petugas/revokeToken', { peristiwa_id: idOf(), petugas_id })
  const create = () =>
    agus.post('/petugas/petugas/createToken', { peristiwa_id: idOf(), petugas_id, hari: '1' })
  await create()
  const whole = await revoke()
  assert.ok(whole.statusCode < 400)
  assert.doesNotMatch(whole.body, /masih berlaku/i)
  const token = await tokenPetugas(regency.setara, 'Tatang', 1)
  assert.match((await revoke()).body, /Token petugas ini masih berlaku/)
  await create()
  assert.match((await revoke()).body, /Token dari pihak lain.*Masih berlaku/s)
  assert.ok(await startSession(testDb.db, token))
})

test('a token that an administrator created for a new officer ends when the officer sets a key', async () => {
  const agus = await openAs('agus')
  const path = await invite(agus, 'Joko')
  const { rows } = await testDb.owner.query(`select petugas_id from petugas where nama = 'Joko'`)
  const { body } = await agus.post('/petugas/petugas/createToken', {
    ...{ peristiwa_id: idOf(), hari: '30' },
    ...rows[0],
  })
  const token = /setara_[\w-]{43}/.exec(body)?.[0] ?? ''
  const ask = async () => {
    const headers = { authorization: `Bearer ${token}` }
    return (await app.inject({ url: '/api/v1/usulan', headers })).statusCode
  }
  assert.equal(await ask(), 403)
  await confirmAccount(regency.setara, rows[0].petugas_id)
  assert.equal(await ask(), 200)
  await setPassword(new Reader(app), path, 'joko')
  assert.equal(await ask(), 401)
})

test('a link for another device ends with the key that it was made with', async () => {
  const lost = new Reader(app)
  await setPassword(lost, await invite(await openAs('agus'), 'Kiki'), 'kiki')
  await confirmAccount(regency.setara, 'Kiki')
  const linkOf = async (by: Reader) =>
    /\/petugas\/undangan\/\w+/.exec((await by.post('/petugas/akun', { aksi: 'tambah' })).body)?.[0] ?? ''
  const laptop = new Reader(app)
  await setPassword(laptop, await linkOf(lost), 'kiki.laptop')
  const link = await linkOf(lost)
  assert.equal((await new Reader(app).get(link)).statusCode, 200)
  const { rows } = await testDb.owner.query(`select encode(kunci_id, 'hex') as kunci from petugas_kunci
    where nama_masuk = 'kiki'`)
  await laptop.post('/petugas/akun', rows[0])
  assert.equal((await new Reader(app).get(link)).statusCode, 404)
})

test('an open browser alone changes nothing about how an officer signs in: they sign in once more', async () => {
  const lina = new Reader(app)
  const page = await setPassword(lina, await invite(await openAs('agus'), 'Lina'), 'lina')
  await confirmAccount(regency.setara, 'Lina')
  const laptop = new Reader(app)
  const link = /\/petugas\/undangan\/\w+/.exec(
    (await lina.post('/petugas/akun', { aksi: 'tambah' })).body,
  )?.[0]
  await setPassword(laptop, link ?? '', 'lina.laptop')
  await turnTo('2026-11-10T02:10:00Z')
  const { rows } = await testDb.owner.query(`select encode(kunci_id, 'hex') as kunci from petugas_kunci
    where nama_masuk = 'lina.laptop'`)
  assert.equal((await lina.post('/petugas/akun', { aksi: 'tambah' })).statusCode, 403)
  assert.equal((await lina.post('/petugas/akun', rows[0])).statusCode, 403)
  assert.equal((await laptop.get('/petugas/akun')).statusCode, 200, 'nothing was revoked')
  assert.match((await lina.get('/petugas/akun')).body, /Masuk sekali lagi/)

  assert.match((await lina.get('/petugas/masuk/lagi')).body, /Masuk dengan sandi/)
  await lina.post('/petugas/masuk/sandi', { nama_masuk: 'lina', sandi: SANDI, angka: codeOf(page) })
  assert.equal(lina.path, '/petugas/akun', 'back to where she wanted to change it')
  await lina.post('/petugas/akun', rows[0])
  assert.equal((await laptop.get('/petugas/akun')).statusCode, 401)
})

test('a password is changed with a new link: the old one ends with it', async () => {
  const nina = new Reader(app)
  const page = await setPassword(nina, await invite(await openAs('agus'), 'Nina'), 'nina')
  await confirmAccount(regency.setara, 'Nina')
  const link = /\/petugas\/undangan\/\w+/.exec(
    (await nina.post('/petugas/akun', { aksi: 'tambah' })).body,
  )?.[0]
  const { body } = await nina.get(`${link}/sandi`)
  const fresh = 'payung merah jambu biji'
  await nina.post(`${link}/sandi`, { nama_masuk: 'nina', sandi: fresh, angka: codeOf(body) })
  assert.equal(nina.path, '/petugas/akun')
  await turnTo(TOMORROW)
  const enter = (sandi: string, from: string) =>
    new Reader(app).post('/petugas/masuk/sandi', { nama_masuk: 'nina', sandi, angka: codeOf(from) })
  assert.equal((await enter(SANDI, page)).statusCode, 401)
  assert.equal((await enter(fresh, body)).statusCode, 200)
})

test('an officer is signed in in five browsers at most, and once in each', async () => {
  const page = await setPassword(new Reader(app), await invite(await openAs('agus'), 'Omar'), 'omar')
  let minute = 0
  const enter = async (from: Reader) => {
    minute += 1
    await turnTo(`2026-11-10T02:${String(minute).padStart(2, '0')}:00Z`)
    await from.post('/petugas/masuk/sandi', { nama_masuk: 'omar', sandi: SANDI, angka: codeOf(page) })
  }
  const isIn = async (one: Reader) => (await one.get('/petugas/akun')).statusCode === 200
  const browsers = Array.from({ length: 6 }, () => new Reader(app))
  for (const one of browsers.slice(0, 5)) await enter(one)
  assert.equal(
    await isIn(browsers[0] ?? new Reader(app)),
    true,
    'the fifth ends only the one that set the password',
  )
  for (const one of browsers.slice(5)) await enter(one)
  const open = await Promise.all(browsers.map(isIn))
  assert.deepEqual(open, [false, true, true, true, true, true])

  const last = browsers.at(-1) ?? new Reader(app)
  const cookie = last.cookieHeader()
  await enter(last)
  assert.equal((await app.inject({ url: '/petugas/akun', headers: { cookie } })).statusCode, 401, 'replaced')
  assert.equal(await isIn(last), true)
})

test('after a recovery no browser is known as the officer’s any more', async () => {
  const agus = await openAs('agus')
  const lost = new Reader(app)
  const page = await setPassword(lost, await invite(agus, 'Putu'), 'putu')
  const { rows } = await testDb.owner.query(`select petugas_id from petugas where nama = 'Putu'`)
  const id = idOf()
  await agus.post('/petugas/petugas/recoverPetugas', { peristiwa_id: id, ...rows[0] })
  const { body } = await (await openAs('ratna')).post('/petugas/petugas/recoverPetugas', { peristiwa_id: id })
  const putu = new Reader(app)
  const fresh = await setPassword(putu, /\/petugas\/undangan\/\w+/.exec(body)?.[0] ?? '', 'putu')
  await turnTo(TOMORROW)
  assert.notEqual(codeOf(page), codeOf(fresh))
  await lost.post('/petugas/masuk/sandi', { nama_masuk: 'putu', sandi: SANDI, angka: codeOf(fresh) })
  assert.equal(lost.path, '/petugas')
  await turnTo('2026-11-11T02:05:00Z')
  await putu.post('/petugas/masuk/sandi', { nama_masuk: 'putu', sandi: SANDI, angka: codeOf(fresh) })
  assert.match((await putu.get('/petugas')).body, /perangkat baru/, 'the lost one is a stranger')
  assert.doesNotMatch((await lost.get('/petugas')).body, /perangkat baru/)
})

test('the fields of a password are hidden while typed, and fit for password managers', async () => {
  const { body } = await new Reader(app).get('/petugas/masuk/sandi')
  assert.match(
    body,
    /<input(?=[^>]*name="sandi")(?=[^>]*type="password")(?=[^>]*autocomplete="current-password")/,
  )
  assert.match(body, /<input(?=[^>]*name="nama_masuk")(?=[^>]*autocomplete="username")/)
  assert.match(body, /<input(?=[^>]*name="angka")(?=[^>]*autocomplete="one-time-code")/)
  assert.doesNotMatch(body, /onpaste|maxlength="[0-9]{1,2}"/)
})

test('an officer hears of a new browser, ends sessions elsewhere, and adds a device with the same rights', async () => {
  const office = new Reader(app)
  const page = await setPassword(office, await invite(await openAs('agus'), 'Gita Ayu'), 'gita')
  await confirmAccount(regency.setara, 'Gita Ayu')
  assert.doesNotMatch((await office.get('/petugas')).body, /perangkat baru/)
  await turnTo('2026-11-10T02:05:00Z')
  const stranger = new Reader(app)
  await stranger.post('/petugas/masuk/sandi', { nama_masuk: 'gita', sandi: SANDI, angka: codeOf(page) })
  assert.equal(stranger.path, '/petugas')
  assert.match((await office.get('/petugas')).body, /perangkat baru/)
  await stranger.post('/petugas/akun', { aksi: 'kenali' })
  assert.match((await office.get('/petugas')).body, /perangkat baru/, 'a new browser can’t confirm itself')
  await office.post('/petugas/akun', { aksi: 'akhiri_lain' })
  assert.equal((await stranger.get('/petugas/akun')).statusCode, 401)
  await office.post('/petugas/akun', { aksi: 'kenali' })
  assert.doesNotMatch((await office.get('/petugas')).body, /perangkat baru/)

  const { body } = await office.post('/petugas/akun', { aksi: 'tambah' })
  const link = /\/petugas\/undangan\/\w+/.exec(body)?.[0] ?? ''
  const phone = new Reader(app)
  await setPassword(phone, link, 'gita.ponsel')
  const { rows } = await testDb.owner.query(`select encode(kunci_id, 'hex') as kunci from petugas_kunci
    where nama_masuk = 'gita.ponsel'`)
  await office.post('/petugas/akun', rows[0])
  assert.equal((await phone.get('/petugas/akun')).statusCode, 401, 'a revoked key ends its sessions')
})

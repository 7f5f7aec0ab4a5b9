import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { openFileStore } from '../../platform/keys/file-store.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { openFirstStart } from './first-start.tsx'

const testDb = await createTestDatabase()
after(() => testDb.close())
const keystore = createKeystoreForTest()
const setara = { db: testDb.db, keystore, berkas: openFileStore(testDb.db, keystore) }
const { app, whole } = createWholeApp({ testDb, setara })
const kode = await openFirstStart(whole, app)
after(() => app.close())

const FORM = '/pasang/kabupaten'
const ANSWERS = {
  jam: 'ya',
  ...{ wilayah: 'kabupaten bogor', pengelola: 'Deni, Diskominfo', kontak: '0812 3456 7890' },
  ...{ alamat: 'http://127.0.0.1:8080', nama: 'Lilis Suryani', dasar: 'SK 821/1/2026' },
}
const send = (typed: Record<string, string>) =>
  app.inject({
    method: 'POST',
    url: FORM,
    payload: new URLSearchParams(typed).toString(),
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
  })

test('a new register is set up on a page by whoever sees the terminal, once', async () => {
  assert.ok(kode)
  assert.match((await app.inject({ url: FORM })).body, /Kode dari terminal/)
  const stranger = await send({ ...ANSWERS, kode: '0000-0000' })
  assert.deepEqual([stranger.statusCode, /Kode itu salah/.test(stranger.body)], [422, true])
  const typo = await send({ ...ANSWERS, kode, kontak: '12' })
  assert.match(typo.body, /Belum bisa dibaca[^]*value="Deni, Diskominfo"/)
  const asked = await send({ ...ANSWERS, kode, pihak: 'sendiri' })
  const [, kelompok = ''] = /AGE-SECRET-KEY-1 [^<]* (\w+)</.exec(asked.body) ?? []
  const press = () => send({ ...ANSWERS, kode, pihak: 'sendiri', kelompok })
  const [done, twice] = await Promise.all([press(), press()])
  assert.equal(twice.body, done.body)
  assert.match(done.body, /Melayani: Kabupaten Bogor[^]*http:\/\/localhost:8080\/petugas\/undangan\/\S+/)
  const { rows } = await testDb.owner.query('select kode_wilayah, pengelola from installation')
  assert.deepEqual(rows, [{ kode_wilayah: '3201', pengelola: 'Deni, Diskominfo' }])
  assert.equal((await send({ ...ANSWERS, kode })).statusCode, 404)
  assert.equal(await openFirstStart(whole, app), null)
})

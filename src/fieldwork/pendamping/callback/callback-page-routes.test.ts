import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sendOffice } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { act, createRegency } from '../../../../test/support/regency.ts'
import {
  createPendampingForTest,
  dampingi,
  dampinganOf,
} from '../../../../test/support/citizen/pendamping.ts'
import { openTicket } from '../../../administration/akses/ticket/holder.ts'
import { createToken } from '../../../core/petugas/token-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { commitPanggilan, drawPanggilan } from './draw-callbacks.ts'
import { panggilanPetugasRoutes } from './callback-page-routes.tsx'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { callBacksWork, recordPanggilan } from './callback-store.ts'
import { readItems } from '../../../core/work/read-work.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency, panggilanPetugasRoutes({ ...regency.setara, wilayah: loadWilayah() }))
const { app } = createWholeApp(regency, 'contoh')
after(() => app.close())
const token = await act(regency, 'sistem', (a) =>
  createToken(a, { petugas_id: regency.petugas.budi, hari: 30 }),
)
const post = (url: string, payload: object) =>
  app.inject({ method: 'POST', url, payload, headers: { authorization: `Bearer ${token}` } })
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const { berkas } = regency.setara
const withPhone = (nama: string, telepon: string) => ({
  ...dampinganOf(nama),
  klien: { ...dampinganOf(nama).klien, telepon },
})
const satu = await dampingi(regency, berkas, ningsih, withPhone('Bu Sariyem', '6281200002222'))
const dua = await dampingi(regency, berkas, ningsih, dampinganOf('Pak Made'))
const undian = { kode_kabkota: '3201', hari: '2026-11-10', benih: 'x' }
await act(regency, 'sistem', (a) => commitPanggilan(a, undian))
await testDb.setJam('2026-11-10T17:10:00Z')
await act(regency, 'sistem', (a) => drawPanggilan(a, undian))

const PANGGILAN = '/petugas/panggilan'
const url = (kasus: { perkara_id: string }) => `${PANGGILAN}/${kasus.perkara_id}`
const waiting = () => act(regency, 'budi', async (a) => (await readItems(a, callBacksWork)).length)

test('only a verifikator can see who was drawn, or that a case came through a companion', async () => {
  for (const nama of ['rina', 'asep', 'hendra', 'ratna'] as const)
    for (const path of [PANGGILAN, url(satu)])
      assert.equal((await ask(nama, 'GET', path)).statusCode, 403, `${nama} ${path}`)
  assert.equal((await ask('', 'GET', PANGGILAN)).statusCode, 401)
  const { body } = await ask('budi', 'GET', PANGGILAN)
  assert.match(body, /Menunggu panggilan \(2\)[\s\S]*Dua usulan terlalu berdekatan/)
  assert.doesNotMatch(body, /Sariyem|Made/, 'a list opens nobody')
})

test('the work names the client and her case to the verifikator alone', async () => {
  const own = await act(regency, 'budi', (a) => readItems(a, callBacksWork))
  const { rows } = await testDb.owner.query('select perkara_id, individu_id from persetujuan')
  for (const row of rows) assert.partialDeepStrictEqual(own, [{ ...row, href: url(row) }])
  const late = await act(regency, 'hendra', (a) => readItems(a, callBacksWork, 'supervisor'))
  assert.deepEqual(
    late.map(({ individu_id, perkara_id }) => individu_id ?? perkara_id),
    [undefined, undefined],
  )
})

test("opening the client's data for a call is logged, and the client can see it", async () => {
  const { body } = await ask('budi', 'GET', url(satu))
  assert.match(body, /Bu Sariyem/)
  const { rows } = await testDb.owner.query(
    "select count(*)::int as n from audit where jenis = 'individu.open'",
  )
  assert.equal(rows[0].n, 1)
})

test('a client who was not reached is called again; an incomplete form keeps the fields that were filled in', async () => {
  const half = await ask('budi', 'POST', url(satu), { cara: 'telepon' })
  assert.equal(half.statusCode, 422)
  assert.match(half.body, /value="telepon"[^>]*checked/)
  assert.match(half.body, /href="#hasil"/)
  const nobody = { cara: 'telepon', hasil: 'tidak_terhubung' }
  assert.equal((await ask('budi', 'POST', url(satu), nobody)).statusCode, 303)
  assert.equal(await waiting(), 2)
  assert.match((await ask('sri', 'GET', PANGGILAN)).body, /Belum terhubung/)
  const said = { cara: 'kunjungan', hasil: 'sesuai' }
  assert.equal((await ask('sri', 'POST', url(satu), said)).statusCode, 303)
  assert.equal(await waiting(), 1)
  assert.equal((await ask('budi', 'POST', url(satu), nobody)).statusCode, 404, 'what was said stands')
})

test('no call is saved for a client without a telephone, by the page or the API', async () => {
  assert.doesNotMatch((await ask('budi', 'GET', url(dua))).body, /value="telepon"/)
  for (const hasil of ['sesuai', 'tidak_terhubung']) {
    const said = { cara: 'telepon', hasil }
    assert.equal((await ask('budi', 'POST', url(dua), said)).statusCode, 422)
    const sent = { ...said, perkara_id: dua.perkara_id, peristiwa_id: uuidFrom('tanpa nomor', hasil) }
    assert.equal((await post('/api/v1/panggilan/recordPanggilan', sent)).statusCode, 422)
  }
  assert.equal(await waiting(), 1)
})

test('a contradiction stays on the list for follow-up, and the client can withdraw the consent there', async () => {
  await ask('budi', 'POST', url(dua), { cara: 'kunjungan', hasil: 'tidak_sesuai' })
  assert.match((await ask('budi', 'GET', PANGGILAN)).body, /perlu tindak lanjut \(1\)/)
  assert.match(
    (await ask('budi', 'GET', url(dua))).body,
    /Laporkan kepada kepala dinas[\s\S]*Cabut persetujuan/,
  )
  const taken = await ask('budi', 'POST', `${url(dua)}/cabut`)
  assert.equal(taken.statusCode, 200)
  assert.equal(taken.headers['cache-control'], 'no-store')
  const [, tiket = '', pin = ''] = /kode">([^<]+)<[\s\S]*kode">([^<]+)</.exec(taken.body) ?? []
  assert.ok(await openTicket(regency.setara, tiket, pin))
  assert.equal(
    await openTicket(regency.setara, dua.tiket, dua.pin),
    null,
    'the PIN that the companion saw is over',
  )
  assert.doesNotMatch((await ask('budi', 'GET', url(dua))).body, /Cabut persetujuan/)
})

test('nobody is told to telephone a client who signs or only writes, and a program’s answer by telephone waits for her own', async () => {
  const { klien, persetujuan } = dampinganOf('x')
  for (const [nama, change, instruction, cara] of [
    ['Bu Wati', { needs: ['isyarat'] }, /isyarat/, 'video'],
    ['Pak Eko', { needs: ['tulisan'] }, /tulis/i, 'tertulis'],
    ['Bu Lina', { persetujuan: { ...persetujuan, bahasa: 'inl' } }, /isyarat/, 'kunjungan'],
  ] as const) {
    const own = { ...klien, nama_lengkap: nama, telepon: '6281200001111' }
    const client = await dampingi(regency, berkas, ningsih, dampinganOf(nama, { ...change, klien: own }))
    const { perkara_id } = client
    const drawn = { perkara_id, sebab: ['undian'], kode_kabkota: '3201' }
    await act(regency, 'sistem', (a) => insertRows(a.tx, 'panggilan_balik', [drawn]))
    const { body } = await ask('budi', 'GET', url(client))
    assert.match(/Sebelum menghubunginya.*?<\/ul>/s.exec(body)?.[0] ?? '', instruction)
    assert.match(body, /1111 \(jangan telepon suara\)/)
    assert.doesNotMatch(body, /value="telepon"/)
    const sent = (hasil: string) => ({
      peristiwa_id: uuidFrom(nama, hasil),
      perkara_id,
      cara: 'telepon',
      hasil,
    })
    const call = async (hasil: string) =>
      (await post('/api/v1/panggilan/recordPanggilan', sent(hasil))).json()
    assert.deepEqual(await call('tidak_terhubung'), {})
    const asPage = sendOffice(regency, 'budi', recordPanggilan, sent('sesuai'))
    await assert.rejects(asPage, { code: 'masukan.tidak_sah' })
    const list = (await ask('budi', 'GET', PANGGILAN)).body
    assert.match(list, /Belum dihubungi; jangan telepon/)
    assert.doesNotMatch(list, /Belum terhubung/)
    assert.deepEqual(await call('sesuai'), { perkara_id: '', menunggu: 'panggilan' })
    assert.deepEqual(await call('tidak_sesuai'), { perkara_id: '', menunggu: 'panggilan' })
    const held = (await ask('budi', 'GET', url(client))).body
    assert.match(held, /lewat telepon \(Tidak sesuai\) mungkin dari orang lain/)
    assert.doesNotMatch(held, /Cabut persetujuan/)
    assert.equal(await waiting(), 1)
    assert.equal((await ask('budi', 'POST', url(client), { cara, hasil: 'sesuai' })).statusCode, 303)
    assert.equal(await waiting(), 0)
  }
})

test('a client with another need may be telephoned, and the verifier reads it first', async () => {
  const client = await dampingi(regency, berkas, ningsih, {
    ...withPhone('Pak Netra', '6281200003333'),
    needs: ['dibacakan'],
  })
  const drawn = { perkara_id: client.perkara_id, sebab: ['undian'], kode_kabkota: '3201' }
  await act(regency, 'sistem', (a) => insertRows(a.tx, 'panggilan_balik', [drawn]))
  assert.match(
    (await ask('budi', 'GET', url(client))).body,
    /Sebelum menghubunginya.*Pak Netra.*value="telepon"/s,
  )
  const { perkara_id } = client
  const sent = { peristiwa_id: uuidFrom(perkara_id), perkara_id, cara: 'telepon', hasil: 'sesuai' }
  assert.deepEqual((await post('/api/v1/panggilan/recordPanggilan', sent)).json(), {})
  assert.equal(await waiting(), 0)
})

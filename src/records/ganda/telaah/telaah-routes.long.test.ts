import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { pino } from 'pino'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  type Regency,
} from '../../../../test/support/regency.ts'
import { createPasangan } from '../../../../test/support/records/pasangan.ts'
import { createApp } from '../../../platform/http/app.ts'
import { findAuditBySubject } from '../../../platform/audit/audit-store.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { openModel } from '../../linkage/score-online.ts'
import { telaahRoutes } from './telaah-routes.tsx'

const padan = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
const NIK = '3201011708610001'
const SARIYEM = orang('Siti Sariyem', {
  kode_desa: DESA,
  nik: NIK,
  tanggal_lahir: '1961-08-17',
  jenis_kelamin: 'P',
  tempat_lahir: 'Bogor',
})
const SARIJEM = orang('Siti Sarijem', {
  kode_desa: DESA,
  tanggal_lahir: '1961-08-17',
  jenis_kelamin: 'P',
  tempat_lahir: 'BOGOR',
})

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
let pasangan_id: string
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [SARIYEM, SARIJEM]))
  pasangan_id = await createPasangan(regency, SARIYEM.individu_id, SARIJEM.individu_id, { model: padan.nama })
  app = createApp({
    logger: pino({ level: 'silent' }),
    findActor: async (token) => actor(token.replace('token-petugas-', '') as OfficerName),
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: true,
    proxies: 0,
    routes: [telaahRoutes({ ...regency.setara, wilayah: loadWilayah(), padan: () => padan })],
  })
})
after(async () => {
  await app.close()
  await testDb.close()
})

function ask(nama: OfficerName, url: string, fields?: Record<string, string>) {
  const headers = { accept: 'text/html', authorization: `Bearer token-petugas-${nama}` }
  if (!fields) return app.inject({ url, headers })
  return app.inject({
    method: 'POST',
    url,
    payload: new URLSearchParams(fields).toString(),
    headers: { ...headers, 'content-type': 'application/x-www-form-urlencoded' },
  })
}

const judge = (nama: OfficerName, putusan: string, peristiwa_id = randomUUID()) =>
  ask(nama, `/petugas/telaah/${pasangan_id}`, { peristiwa_id, putusan, catatan: 'Ketua RT mengenalnya.' })

test('the list counts waiting pairs and shows no names; only verifikator and pusdatin can see it', async () => {
  const { statusCode, body } = await ask('budi', '/petugas/telaah')
  assert.equal(statusCode, 200)
  assert.match(body, /Menunggu pendapat pertama \(1\)/)
  assert.match(body, /Tampak tercatat dua kali/)
  assert.doesNotMatch(body, /Sariyem|Sarijem/)
  assert.equal((await ask('rina', '/petugas/telaah')).statusCode, 403)
  assert.equal((await app.inject({ url: '/petugas/telaah' })).statusCode, 401)
})

test('the page of a pair shows both records, masks the NIK, explains the score, and each opening is recorded', async () => {
  const { statusCode, body } = await ask('budi', `/petugas/telaah/${pasangan_id}`)
  assert.equal(statusCode, 200)
  assert.match(body, /Siti Sariyem[\s\S]*Siti Sarijem/)
  assert.doesNotMatch(body, new RegExp(NIK))
  assert.match(body, /16 angka, berakhir 0001/)
  assert.match(body, /beda satu huruf/)
  assert.match(body, /Siti Sari[jy]em <span class="tag warn">beda/)
  assert.doesNotMatch(body, /BOGOR <span/, 'capital letters make no other name')
  assert.match(body, /Nama ibu kandung\. Ini jarang sama/)
  assert.match(body, /<svg[\s\S]*Jumlah: [+−]\d/)
  for (const { individu_id } of [SARIYEM, SARIJEM]) {
    const entries = await act(regency, 'budi', (a) => findAuditBySubject(a, individu_id))
    assert.deepEqual(
      entries.map((entry) => entry.jenis),
      ['individu.open'],
    )
  }
})

test('a form without a judgement gives an error and stores nothing', async () => {
  const { statusCode, body } = await ask('budi', `/petugas/telaah/${pasangan_id}`, {
    peristiwa_id: randomUUID(),
  })
  assert.equal(statusCode, 422)
  assert.match(body, /Pilih satu pendapat/)
  const { rows } = await testDb.owner.query('select from telaah')
  assert.equal(rows.length, 0)
})

test('two officers agree about a provisional record and one with a NIK: merged; then undone and open again', async () => {
  assert.equal((await judge('budi', 'sama')).statusCode, 303)
  assert.match((await ask('budi', `/petugas/telaah/${pasangan_id}`)).body, /menunggu petugas kedua/)
  assert.equal((await judge('budi', 'sama')).statusCode, 409)
  const second = await ask('sri', '/petugas/telaah?saringan=kedua')
  assert.match(second.body, /Menunggu pendapat kedua \(1\)/)
  const page = await ask('sri', `/petugas/telaah/${pasangan_id}`)
  assert.match(page.body, /Pendapat Anda adalah pendapat kedua/)
  assert.doesNotMatch(page.body, /Ketua RT/, 'the second opinion is their own')
  assert.equal((await judge('sri', 'sama')).statusCode, 303)
  const { rows } = await testDb.owner.query('select digabung_ke from individu where individu_id = $1', [
    SARIJEM.individu_id,
  ])
  assert.deepEqual(rows, [{ digabung_ke: SARIYEM.individu_id }])
  assert.match((await ask('sri', `/petugas/telaah/${pasangan_id}`)).body, /Lepas penggabungan/)
  const ukuran = (await ask('ratna', '/petugas/telaah/ukuran')).body
  assert.match(ukuran, /100,0%/)
  assert.match(ukuran, new RegExp(`Angka ini milik model ${padan.nama}, dipakai sejak`))
  const unmerge = async (who: 'rina' | 'hendra' | 'sri') =>
    (await ask(who, `/petugas/telaah/${pasangan_id}/lepas`, { peristiwa_id: randomUUID() })).statusCode
  assert.deepEqual([await unmerge('rina'), await unmerge('hendra'), await unmerge('sri')], [403, 403, 303])
  assert.match((await ask('sri', '/petugas/telaah')).body, /Menunggu pendapat pertama \(1\)/)
})

test('a person with three records: the third is mentioned, opened only on request, and never judged with the other two', async () => {
  const third = orang('Sariyem', { kode_desa: DESA, tanggal_lahir: '1961-08-17', jenis_kelamin: 'P' })
  const stranger = orang('Wagiman', { kode_desa: DESA })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [third, stranger]))
  const tied = await createPasangan(regency, SARIJEM.individu_id, third.individu_id, { bobot: 7.25 })
  const untied = await createPasangan(regency, third.individu_id, stranger.individu_id)
  const opened = async () =>
    (await act(regency, 'budi', (a) => findAuditBySubject(a, third.individu_id))).length
  const columns = (body: string) => [...body.matchAll(/<th[^>]*scope="col"[^>]*>(Catatan [^<]*)</g)].length

  const alone = await ask('budi', `/petugas/telaah/${pasangan_id}`)
  assert.match(alone.body, /Ada catatan lain yang mirip/)
  assert.match(alone.body, new RegExp(`Buka pasangan ${tied.slice(-6).toUpperCase()}`))
  assert.doesNotMatch(alone.body, new RegExp(untied.slice(-6).toUpperCase()))
  assert.deepEqual([columns(alone.body), await opened()], [2, 0])

  const beside = await ask('budi', `/petugas/telaah/${pasangan_id}?juga=${tied}&juga=${untied}`)
  assert.deepEqual([columns(beside.body), await opened()], [3, 1], 'a pair not tied to this one opens nobody')
  assert.doesNotMatch(beside.body, /Wagiman/)
  assert.equal((await ask('budi', `/petugas/telaah/${pasangan_id}?juga=x`)).statusCode, 422)

  await ask('budi', `/petugas/telaah/${tied}`, { peristiwa_id: randomUUID(), putusan: 'beda' })
  assert.doesNotMatch((await ask('sri', `/petugas/telaah/${pasangan_id}`)).body, /Ada catatan lain/)
})

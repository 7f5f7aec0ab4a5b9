import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { json } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { orang } from '../../../test/support/people.ts'
import { act, actor, createRegency } from '../../../test/support/regency.ts'
import { changeIndividu } from '../../core/penduduk/change-individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { startDukcapil } from '../../demo/simulasi/dukcapil-server.ts'
import { createPadanDeps } from '../../main/adapters/padan-deps.ts'
import { readConfig } from '../../main/settings/config.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { createDukcapilClient } from './dukcapil-client.ts'
import { comparePadan, type PersonAsked } from './pemadanan.ts'
import { runPutaran } from './run-round.ts'

const SITI: PersonAsked = {
  nik: '9171014503800013',
  no_kk: null,
  nama_lengkap: 'SITI CONTOH',
  tanggal_lahir: '1980-03-05',
  presisi_tanggal: 'hari',
  jenis_kelamin: 'P',
  nama_ibu_kandung: null,
}

// Not our simulator: it sends back the bodies that public clients of the service expect, word for word.
let reply = ''
const calls: unknown[] = []
const service = createServer((request, response) => {
  void json(request).then((body) => {
    calls.push([request.url, request.headers.authorization, body])
    return response.setHeader('content-type', 'application/json').end(reply)
  })
})
await new Promise<void>((done) => service.listen(0, '127.0.0.1', done))
after(() => service.close())
const PATH = '/dukcapil/get_json/dinsos/method'
const url = `http://dinas:s%40ndi@127.0.0.1:${(service.address() as AddressInfo).port}${PATH}`

async function ask(kontrak: 'call_nik' | 'verify', row: string) {
  reply = `{"content":[${row}],"lastPage":true,"totalElements":1,"sort":null}`
  const faults: unknown[] = []
  const onFault = (fault: unknown) => fault && faults.push(fault)
  const find = createDukcapilClient({ url, kontrak, ip: '10.0.0.7', timeoutMs: 60_000, tries: 1, onFault })
  const answer = (await find([SITI])).get(SITI.nik)
  assert.ok(answer)
  return [comparePadan(SITI, answer).status, ...faults].join(' ')
}

test('one flat object a call, with the office’s name and password in the body', async () => {
  const office = { user_id: 'dinas', password: 's@ndi', IP_USER: '10.0.0.7' }
  const data = '"NAMA_LGKP":"SITI CONTOH","TGL_LHR":"1980-03-05","JENIS_KLMIN":"Perempuan"'
  assert.equal(await ask('call_nik', `{"NIK":9171014503800013,${data}}`), 'padan')
  assert.deepEqual(calls.at(-1), [PATH, undefined, { nik: SITI.nik, ...office }])
  assert.equal(await ask('call_nik', `{"NIK":9171014503800012,${data}}`), 'layanan_gangguan')

  const verdicts = (name: string) =>
    `{"NIK":"Sesuai","NAMA_LGKP":"${name}","TGL_LHR":"Sesuai","JENIS_KLMIN":"Sesuai","NO_KK":"Tidak Sesuai"}`
  assert.equal(await ask('verify', verdicts('Sesuai (100)')), 'padan')
  const sent = { NIK: SITI.nik, NAMA_LGKP: 'SITI CONTOH', TGL_LHR: '05-03-1980', JENIS_KLMIN: 'Perempuan' }
  assert.deepEqual(calls.at(-1), [PATH, undefined, { ...sent, TRESHOLD: '100', ...office }])
  assert.equal(await ask('verify', verdicts('Tidak Sesuai (91)')), 'padan_sebagian')
  assert.equal(await ask('verify', verdicts('Tidak Sesuai (0)')), 'tidak_padan')
})

test('remarks come under HTTP 200 without a NIK; those about the office say nothing about the person', async () => {
  const remarks = {
    'Data Ditemukan, Meninggal Dunia': 'meninggal',
    'Data Ditemukan, Data Ganda': 'ganda',
    'Data Tidak Ditemukan, NIK tidak terdapat di database Kependudukan': 'nik_tidak_ditemukan',
    'Data Ditemukan, Status Non Aktif silahkan hubungi Dinas Dukcapil': 'nik_nonaktif',
    'Data Tidak Ditemukan, NIK tidak sesuai format Dukcapil': 'nik_tidak_ditemukan',
    'Login Gagal': 'layanan_gangguan dukcapil.login',
    'IP Address Tidak Sesuai': 'layanan_gangguan dukcapil.ip',
    'IP Client  Tidak terdaftar': 'layanan_gangguan dukcapil.ip',
    'Kuota Akses Hari ini telah Habis': 'layanan_gangguan dukcapil.kuota',
    'Sedang pemeliharaan': 'layanan_gangguan',
  }
  for (const kontrak of ['call_nik', 'verify'] as const)
    for (const [RESPON, expected] of Object.entries(remarks))
      assert.equal(await ask(kontrak, JSON.stringify({ RESPON })), expected, RESPON)
})

test('a refused password is not tried again', async () => {
  reply = '{"content":[{"RESPON":"Login Gagal"}]}'
  const find = createDukcapilClient({ url, kontrak: 'verify', timeoutMs: 60_000, atOnce: 1 })
  const before = calls.length
  await find([SITI, { ...SITI, nik: '9171014503800014' }])
  await find([SITI])
  assert.equal(calls.length, before + 1)
})

test('the night uses a part of the day’s quota, the most urgent people first, and leaves the rest for the desk', async (t) => {
  const testDb = await createTestDatabase()
  const home = mkdtempSync(join(tmpdir(), 'setara-kuota-'))
  const people = Array.from({ length: 10 }, (_, n) =>
    orang(`Warga ${'ABCDEFGHIJ'[n]}`, { nik: `320101450380000${n}` }),
  )
  const lines = people.map(({ nik, nama_lengkap }) => JSON.stringify({ NIK: nik, NAMA_LGKP: nama_lengkap }))
  writeFileSync(join(home, 'people'), lines.join('\n'))
  const registry = await startDukcapil(join(home, 'people'), 0)
  t.after(async () => {
    await Promise.all([registry.close(), testDb.close()])
    rmSync(home, { recursive: true })
  })
  const regency = await createRegency(testDb)
  await act(regency, 'sistem', (a) => createIndividuBulk(a, people))
  const config = readConfig({
    SETARA_DUKCAPIL_URL: `${registry.url.replace('//', '//contoh:contoh@')}/32-01/dinsos/nik_verifby_elemen`,
    SETARA_DUKCAPIL_KUOTA: '10',
    SETARA_DUKCAPIL_SERENTAK: '1',
    SETARA_DUKCAPIL_PER_DETIK: '1000',
    SETARA_DUKCAPIL_MS: '60000',
  })
  const deps = createPadanDeps({ ...regency.setara, config })
  assert.ok(deps)
  const runNight = async (day: string) => {
    await testDb.setJam(`${day}T01:00:00+07:00`)
    const round = { putaran_id: uuidFrom(day), kode_kabkota: '3201', jenis: 'malam', semua: false } as const
    const { isCut } = await runPutaran(deps, { ...actor('sistem'), kabkota: '3201' }, round)
    const { rows } = await testDb.owner.query(
      'select individu_id from padan_individu where diperiksa_pada = jam()',
    )
    return { isCut, asked: rows.map((row) => row.individu_id) }
  }
  const first = await runNight('2026-11-11')
  assert.deepEqual([first.isCut, first.asked.length], [true, 6])
  const atDesk = []
  for (let n = 0; n < 5; n++) atDesk.push((await deps.findDukcapil([SITI])).get(SITI.nik)?.keadaan)
  assert.deepEqual(atDesk, [...Array(4).fill('nik_tidak_ditemukan'), 'gangguan'])

  const [corrected] = first.asked
  const change = { individu_id: corrected, sumber: 'musdes', tanggal_sumber: '2026-11-11' }
  await act(regency, 'sistem', (a) => changeIndividu(a, { ...change, fakta: { nama_ibu_kandung: 'Aminah' } }))
  // by then every answer has expired
  const next = await runNight('2026-12-20')
  const never = people.map((one) => one.individu_id).filter((id) => !first.asked.includes(id))
  assert.equal(next.asked.length, 6)
  for (const id of [corrected, ...never]) assert.ok(next.asked.includes(id))
})

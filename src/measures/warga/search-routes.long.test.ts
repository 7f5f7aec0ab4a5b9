import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import * as fc from 'fast-check'
import type { FastifyInstance } from 'fastify'
import { sql } from 'kysely'
import { pino } from 'pino'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { orang } from '../../../test/support/people.ts'
import {
  act,
  actor,
  createRegency,
  DESA,
  type OfficerName,
  type Regency,
} from '../../../test/support/regency.ts'
import { createPasangan, mergePasangan } from '../../../test/support/records/pasangan.ts'
import { createApp } from '../../platform/http/app.ts'
import { runAct } from '../../platform/audit/act.ts'
import { findAuditBySubject, openAudit } from '../../platform/audit/audit-store.ts'
import { sealIndividu, unsealIndividu, changeIndividu } from '../../core/penduduk/change-individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { nomorSementara } from '../../core/penduduk/individu.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { cariIndividu, type Found } from '../../records/ganda/search/search-individu.ts'
import { cariRoutes } from './search-routes.tsx'
import { openModel } from '../../records/linkage/score-online.ts'

const padan = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
const OTHER = '3201011002'
const SOURCES = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
const lahir = (tanggal_lahir: string, kode_desa = DESA) => ({ kode_desa, tanggal_lahir })
const NURBAYA = orang('Siti Nurbaya', lahir('1961-08-17'))
const AMINAH = orang('Siti Aminah', lahir('1970-01-02', OTHER))
const SUKARNO = orang('Sukarno', lahir('1950-06-01'))
const NYOMAN = orang('I Nyoman Sudana', lahir('1980-03-04'))
const SUYANTO = orang('Suyanto', lahir('1990-03-04', OTHER))
const JOKO = orang('Joko Susilo', lahir('1975-12-31'))
/** An officer of one village. */
const RINA = actor('rina')
const SEMUA = [NURBAYA, AMINAH, SUKARNO, NYOMAN, SUYANTO, JOKO]

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await act(regency, 'sistem', (a) => createIndividuBulk(a, SEMUA))
  app = createApp({
    logger: pino({ level: 'silent' }),
    findActor: async (token) => actor(token.replace('token-petugas-', '') as OfficerName),
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: true,
    proxies: 0,
    perMinute: 1e9,
    routes: [
      cariRoutes({ ...regency.setara, wilayah: loadWilayah(), padan: () => padan, findTasks: () => [] }),
    ],
  })
})
after(async () => {
  await app.close()
  await testDb.close()
})

function post(nama: OfficerName, fields: Record<string, string>, accept = 'text/html') {
  return app.inject({
    method: 'POST',
    url: '/petugas/cari',
    headers: {
      accept,
      authorization: `Bearer token-petugas-${nama}`,
      'content-type': 'application/x-www-form-urlencoded',
    },
    payload: new URLSearchParams({ wilayah: '3201', ...fields }).toString(),
  })
}

async function find(nama: string, tahun = '', petugas: OfficerName = 'budi'): Promise<string[]> {
  const answer = await post(petugas, { nama, lahir: tahun }, 'application/json')
  assert.equal(answer.statusCode, 200, answer.body)
  return answer.json<{ temuan: Found[] }>().temuan.map(({ nama_lengkap }) => nama_lengkap)
}

test('finds any spelling, a part, another order, old letters, initials, short names, and one wrong sound', async () => {
  for (const [typed, meant] of [
    ['Siti Nurbaya', 'Siti Nurbaya'],
    ['nurbaya siti', 'Siti Nurbaya'],
    ['Sitti Noerbaja', 'Siti Nurbaya'],
    ['St. Nurbaya', 'Siti Nurbaya'],
    ['nurbaya', 'Siti Nurbaya'],
    ['Hj. Siti Nurbaya, S.Pd', 'Siti Nurbaya'],
    ['Soekarno', 'Sukarno'],
    ['Sukerno', 'Sukarno'],
    ['Nyoman', 'I Nyoman Sudana'],
    ['nym sudana', 'I Nyoman Sudana'],
    ['Yanto', 'Suyanto'],
    ['Djoko Soesilo', 'Joko Susilo'],
    ['J. Susilo', 'Joko Susilo'],
  ] as const)
    assert.equal((await find(typed))[0], meant, typed)
})

test('a year sorts people with the same name; one year off and a full date work too', async () => {
  assert.deepEqual((await find('siti', '1970'))[0], 'Siti Aminah')
  assert.deepEqual((await find('siti', '1961'))[0], 'Siti Nurbaya')
  assert.deepEqual((await find('sukarno', '1951'))[0], 'Sukarno')
  assert.deepEqual((await find('joko', '31-12-1975'))[0], 'Joko Susilo')
})

test('a village or district narrows the search; an unknown or ambiguous one gives an error beside the field', async () => {
  const at = async (tempat: string, nama = 'siti') => {
    const answer = await post('budi', { nama, tempat }, 'application/json')
    return answer.json<{ temuan?: Found[]; code?: string }>().temuan?.map(({ nama_lengkap }) => nama_lengkap)
  }
  const wilayah = loadWilayah()
  assert.deepEqual(await at(wilayah.nama(DESA)), ['Siti Nurbaya'])
  assert.deepEqual((await at(wilayah.nama(OTHER).toUpperCase()))?.[0], 'Siti Aminah')
  assert.deepEqual((await at(`Kec. ${wilayah.nama('320101')}`))?.slice(0, 2).toSorted(), [
    'Siti Aminah',
    'Siti Nurbaya',
  ])
  assert.deepEqual(await at(wilayah.nama(DESA), 'Sukerno'), ['Sukarno'])
  assert.deepEqual(await at(wilayah.nama(DESA), 'Sukarto'), ['Sukarno'], 'a lone word with a sound wrong')
  assert.equal(await at('Negeri Dongeng'), undefined)
  const page = await post('budi', { nama: 'siti', tempat: 'Negeri Dongeng' })
  assert.match(page.body, /href="#tempat"/)
  assert.match(page.body, /value="Negeri Dongeng"/)
  assert.match((await post('budi', { nama: 'siti', tempat: 'c' })).body, /lebih lengkap/)
})

test('searches only the officer’s own region: another regency is refused, people of another village are not visible', async () => {
  assert.equal((await post('budi', { nama: 'Siti', wilayah: '3204' })).statusCode, 422)
  const direct = act(regency, 'budi', (a) =>
    sql`select * from cari_individu('{1}', '{1}', '3204', 10, 10)`.execute(a.tx),
  )
  await assert.rejects(direct, { code: '42501' })
  const input = { kode_kabkota: '3201', desa: [DESA], nama: 'siti', lahir: null }
  const names = ({ temuan }: { temuan: Found[] }) => temuan.map(({ nama_lengkap }) => nama_lengkap)
  for (const desa of [[DESA], []])
    assert.deepEqual(
      names(await runAct(regency.setara, RINA, (a) => cariIndividu(a, padan, { ...input, desa }))),
      ['Siti Nurbaya'],
      'by the keys of the village, and by those of the regency',
    )
})

test('for any name, the SQL function returns only rows that the session could read directly', async () => {
  const words = ['siti', 'nurbaya', 'aminah', 'sukarno', 'nyoman', 'joko', 'su', 'x']
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...words), { minLength: 1, maxLength: 3 }), async (typed) => {
      for (const who of [actor('budi'), RINA])
        await runAct(regency.setara, who, async (a) => {
          const nama = typed.join(' ')
          const { temuan } = await cariIndividu(a, padan, {
            kode_kabkota: '3201',
            desa: [],
            nama,
            lahir: null,
          })
          const { rows } = await sql<{ individu_id: string }>`select individu_id from individu`.execute(a.tx)
          const seen = new Set(rows.map(({ individu_id }) => individu_id))
          assert.ok(temuan.every(({ individu_id }) => seen.has(individu_id)))
        })
    }),
    { seed: 5, numRuns: 20 },
  )
})

test('people who were shown can read that and why; the typed text is not stored anywhere', async () => {
  await find('Sukarno')
  const said = await act(regency, 'budi', async (a) => {
    const entries = await findAuditBySubject(a, SUKARNO.individu_id)
    const last = entries.findLast(({ jenis }) => jenis === 'individu.find')
    return last && (await openAudit(a, last))?.payload
  })
  assert.match(said ?? '', /"keperluan":"cari"/)
  assert.doesNotMatch(said ?? '', /Sukarno/i)
})

test('a sealed person is found by nobody and has no search keys; after unsealing, the person is found again', async () => {
  const { individu_id } = NYOMAN
  await act(regency, 'budi', (a) => sealIndividu(a, { individu_id, ...SOURCES }))
  assert.deepEqual(await find('Nyoman Sudana', '1980'), [])
  const { rows } = await testDb.owner.query('select kunci_cari from individu where individu_id = $1', [
    individu_id,
  ])
  assert.deepEqual(rows, [{ kunci_cari: null }])
  await act(regency, 'budi', (a) => unsealIndividu(a, { individu_id, ...SOURCES }))
  assert.deepEqual(await find('Nyoman Sudana'), ['I Nyoman Sudana'])
})

test('a new name, village or date can be searched at once', async () => {
  const { individu_id } = AMINAH
  const fakta = { nama_lengkap: 'Siti Rohmah', tanggal_lahir: '1971-05-05' }
  await act(regency, 'budi', (a) => changeIndividu(a, { individu_id, fakta, ...SOURCES }))
  assert.deepEqual(await find('rohmah', '1971'), ['Siti Rohmah'])
  assert.deepEqual(await find('aminah'), [])
})

test('a merged record leads to the remaining one, which is found once', async () => {
  const twin = orang('Sukarna', lahir('1950-06-01'))
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [twin]))
  await mergePasangan(regency, await createPasangan(regency, SUKARNO.individu_id, twin.individu_id))
  const answer = await post('budi', { nama: 'sukarna', lahir: '1950' }, 'application/json')
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    'select individu_id from individu where digabung_ke is null and individu_id = any($1)',
    [[SUKARNO.individu_id, twin.individu_id]],
  )
  const found = answer.json<{ temuan: Found[] }>().temuan.map(({ individu_id }) => individu_id)
  assert.deepEqual(found, [rows[0]?.individu_id])
})

test('the page keeps the typed text, says what to correct, and what to try when nobody is found', async () => {
  const empty = await post('budi', { nama: ' . ', lahir: '61' })
  assert.equal(empty.statusCode, 422)
  assert.match(empty.body, /Tulis nama, paling sedikit dua huruf[\s\S]*value="61"/)
  for (const [typed, status] of [
    ['31-2-1961', 422],
    ['28-2-1961', 200],
    ['1799', 422],
    ['1800', 200],
    ['2099', 200],
    ['2100', 422],
  ] as const)
    assert.equal((await post('budi', { nama: 'Siti', lahir: typed })).statusCode, status, typed)
  assert.match(
    (await post('budi', { nama: 'Xxyyzz' })).body,
    /Belum ditemukan[\s\S]*bukan berarti tidak berhak/,
  )
  const found = await post('budi', { nama: 'nurbaya' })
  assert.match(found.body, /Siti Nurbaya[\s\S]*1961/)
  assert.doesNotMatch(found.body, /17-08|08-17/)
})

test('needs a session and a role that may search', async () => {
  assert.equal((await app.inject({ url: '/petugas/cari' })).statusCode, 401)
  assert.equal((await post('lestari', { nama: 'Siti' }, 'application/json')).statusCode, 403)
  assert.doesNotMatch((await post('lestari', { nama: 'Siti' })).body, /Nurbaya|Aminah/)
})

test('a number leads straight to the person, and says nothing about somebody who is elsewhere or sealed', async () => {
  const nomor = nomorSementara(JOKO.individu_id)
  const found = await post('budi', { nama: nomor.toLowerCase().replaceAll('-', ' ') })
  assert.equal(found.headers.location, `/petugas/keluarga/${JOKO.individu_id}`)
  const nik = '3301015708610001'
  const elsewhere = orang('Pak Cilacap', { kode_desa: '3301012001', nik })
  await act(regency, 'sistem', (a) => createIndividuBulk(a, [elsewhere]))
  const answers = await Promise.all([nik, '3301015708610002'].map((nama) => post('budi', { nama })))
  assert.deepEqual(
    answers.map(({ statusCode, headers }) => [statusCode, headers.location]),
    [
      [422, undefined],
      [422, undefined],
    ],
  )
})

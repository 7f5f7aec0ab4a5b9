import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import * as fc from 'fast-check'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { orang } from '../../../test/support/people.ts'
import { judge } from '../../../test/support/records/pasangan.ts'
import { act, actor, createRegency, type Regency } from '../../../test/support/regency.ts'
import type { NewIndividu } from '../../core/penduduk/individu.ts'
import { createIndividuBulk } from '../../core/penduduk/individu-store.ts'
import { LARGEST_BLOCK, type Candidate, keysByLahir, keysByNama, pairUp } from './candidates.ts'
import { findDuplicates } from './find-ganda.ts'
import { openModel } from '../linkage/score-online.ts'

const model = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
let testDb: TestDatabase
let regency: Regency

const BU = {
  nama_ibu_kandung: 'Ponirah',
  jenis_kelamin: 'P',
  tempat_lahir: 'Bogor',
  alamat: 'Kp Rajeg 3',
} as const
const add = (...list: NewIndividu[]) => act(regency, 'sistem', (a) => createIndividuBulk(a, list))
const cari = (sejak: Date | null, benih = 'malam') =>
  findDuplicates({ ...regency.setara, openModel: () => model }, actor('sistem'), {
    ...{ kode_kabkota: '3201', sejak, benih },
  })
const read = async () => {
  const { rows } = await testDb.owner.query<{
    pasangan_id: string
    a: string
    b: string
    status: string
    bobot: number
  }>(
    `select pasangan_id, a.nama_norm as a, b.nama_norm as b, p.status, p.bobot from pasangan p
     join individu a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota
     join individu b on b.individu_id = p.individu_id_lain and b.kode_kabkota = p.kode_kabkota
     where p.benih is null`,
  )
  return rows.map(({ a, b, ...row }) => ({ ...row, nama: [a, b].toSorted().join(' = ') }))
}

before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  await add(
    orang('Siti Nurhayati', { ...BU, nik: '3201015203810001', tanggal_lahir: '1981-03-12' }),
    orang('Siti Noerhajati', { ...BU, tanggal_lahir: '1981-12-03' }),
    orang('Sumarni Wulandari', { ...BU, tanggal_lahir: '1975-05-05' }),
    orang('Wulandari Sumarni', { ...BU, tanggal_lahir: '1957-05-05' }),
    orang('Asep Hidayat', { tanggal_lahir: '1990-01-01', nama_ibu_kandung: 'Imas', jenis_kelamin: 'L' }),
    orang('Dewi Hidayat', { tanggal_lahir: '1990-01-01', nama_ibu_kandung: 'Entin', jenis_kelamin: 'P' }),
    orang('Ketut Sunarti', { ...BU, tanggal_lahir: '1966-06-06', protection_level: 'tersegel' }),
    orang('Ketut Soenarti', { ...BU, tanggal_lahir: '1966-06-06' }),
    orang('Yosef Wanggai', { ...BU, tanggal_lahir: '1970-07-07' }),
    orang('Yosep Wanggai', { ...BU, tanggal_lahir: '1970-07-07', kode_desa: '9471012001' }),
  )
})
after(() => testDb.close())

test('finds the same person written differently; not other people, sealed people, or people of another regency', async () => {
  const hasil = await cari(null)
  const found = await read()
  assert.deepEqual(
    found.map(({ nama }) => nama).toSorted(),
    ['siti nurhajati = siti nurhayati', 'sumarni wulandari = wulandari sumarni'],
    'day and month, the digits of a year, the words of a name have changed places; old spelling',
  )
  assert.equal(hasil.heavy, 2)
  assert.ok(
    hasil.weighedCount > hasil.heavy,
    'two who share a birthday and a name were weighed, and are too light',
  )
  assert.ok(hasil.contoh > 0, 'a sample of the light ones is put before people')
})

test('a second run finds nothing twice, and earlier judgements stay', async () => {
  const before = await read()
  const [pair, ...rest] = before
  assert.ok(pair)
  await cari(null)
  assert.deepEqual(await read(), before)
  await judge(regency, 'budi', pair.pasangan_id, 'beda')
  await cari(null, 'malam lain')
  const now = (await read()).toSorted((a, b) => Number(b.status === 'beda') - Number(a.status === 'beda'))
  assert.deepEqual(now, [{ ...pair, status: 'beda' }, ...rest])
})

test('the nightly run compares only new people', async () => {
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  const sejak = new Date('2026-11-11T00:00:00+07:00')
  assert.equal((await cari(sejak)).weighedCount, 0)
  await add(orang('Sumarni Wulandary', { ...BU, tanggal_lahir: '1975-05-05' }))
  const hasil = await cari(sejak)
  assert.equal(hasil.contoh, 0, 'a sample is of everybody, or says nothing')
  assert.equal(hasil.heavy, 2, 'with each of the two who may be her')
  assert.ok((await read()).some(({ nama }) => nama === 'sumarni wulandari = sumarni wulandary'))
})

const calon = (at: number, change: Partial<Candidate> = {}): Candidate => ({
  individu_id: String(at),
  ...{
    kode_desa: '3201012001',
    nama_norm: 'siti',
    tanggal_lahir: '1981-03-12',
    ibu: [],
    baru: true,
    ...change,
  },
})

test('a block of the maximum size is compared, a larger one is skipped and counted', () => {
  const people = Array.from({ length: LARGEST_BLOCK }, (_one, at) => calon(at))
  assert.equal(pairUp(people, keysByLahir).pasangan.length, (LARGEST_BLOCK * (LARGEST_BLOCK - 1)) / 2)
  const more = pairUp([...people, calon(99)], keysByLahir)
  assert.deepEqual(more, { pasangan: [], skipped: 1 })
})

test('property: each pair with a common key and at least one new person is found once', async () => {
  const row = fc.record({
    nama_norm: fc.constantFrom('siti nurhayati', 'nurhayati siti', 'budi', 'buti', 'asep'),
    tanggal_lahir: fc.constantFrom('1981-03-12', '1981-12-03', '1990-01-01', null),
    ibu: fc.subarray(['aa', 'bb']),
    baru: fc.boolean(),
  })
  await fc.assert(
    fc.property(
      fc.array(row, { maxLength: 20 }),
      fc.constantFrom(keysByLahir, keysByNama),
      (list, keysOf) => {
        const rows = list.map((one, at) => calon(at, one))
        const wanted = rows.flatMap((a, i) =>
          rows.flatMap((b, j) =>
            i < j && (a.baru || b.baru) && keysOf(a).some((key) => keysOf(b).includes(key))
              ? [`${i}/${j}`]
              : [],
          ),
        )
        assert.deepEqual(
          pairUp(rows, keysOf)
            .pasangan.map((pair) => pair.join('/'))
            .toSorted(),
          wanted.toSorted(),
        )
      },
    ),
    { seed: 20, numRuns: 100 },
  )
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, createCitizen, type Regency } from '../../../../test/support/regency.ts'
import { createPasangan, judge, mergePasangan, modelOf } from '../../../../test/support/records/pasangan.ts'
import { addSamples } from './random-pairs.ts'
import { findUkuran } from './find-quality.ts'
import { findDipakaiSejak, recordModel } from '../model-store.ts'
import type { NewPasangan } from '../pasangan-store.ts'
import { openModel } from '../../linkage/score-online.ts'

const padan = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
let testDb: TestDatabase
let regency: Regency
let orang: string[]
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  orang = []
  for (const nama of ['Sariyem', 'Made', 'Asep', 'Wawan', 'Siti', 'Ujang'])
    orang.push((await createCitizen(regency, nama)).individu_id)
})
after(() => testDb.close())

const ids = (a: number, b: number) => [orang[a] ?? '', orang[b] ?? ''].sort() as [string, string]

function light(a: number, b: number): NewPasangan {
  const [individu_id, individu_id_lain] = ids(a, b)
  return {
    pasangan_id: randomUUID(),
    individu_id,
    individu_id_lain,
    asal: 'ganda',
    bobot: -3,
    model: padan.nama,
    taraf: { nama_lengkap: 'lain' },
    kode_kabkota: '3201',
    kode_kabkota_lain: null,
  }
}

test('judgements are the labels: precision from pairs above the threshold, recall from the sample below it', async () => {
  const heavy = { bobot: 12, model: padan.nama }
  const merged = await createPasangan(regency, ...ids(0, 1), heavy)
  const apart = await createPasangan(regency, ...ids(2, 3), heavy)
  await mergePasangan(regency, merged)
  await judge(regency, 'budi', apart, 'beda')
  const read = () => act(regency, 'sri', (a) => findUkuran(a, padan))
  const first = await read()
  assert.equal(first.precision?.nilai, 0.5)
  assert.equal(first.recall, null)
  const few = [light(0, 2), light(0, 3), light(0, 4), light(1, 4)]
  assert.equal(await act(regency, 'sistem', (a) => addSamples(a, few, 2, 'benih')), 2)
  assert.equal(await act(regency, 'sistem', (a) => addSamples(a, few, 2, 'benih')), 0, 'drawn again')
  const { rows } = await testDb.owner.query(
    'select peluang, kelompok, benih from pasangan where benih is not null',
  )
  const each = { peluang: 0.5, kelompok: 4, benih: 'benih' }
  assert.deepEqual(rows, [each, each])
  assert.equal((await read()).recall, null, 'drawn, not judged')
  const drawn = await testDb.owner.query<{ pasangan_id: string }>(
    'select pasangan_id from pasangan where benih is not null',
  )
  for (const { pasangan_id } of drawn.rows) await judge(regency, 'budi', pasangan_id, 'beda')
  const last = await read()
  assert.deepEqual(last.contoh, { ditelaah: 2, taken: 2 })
  assert.equal(last.recall?.nilai, 1)
  assert.ok((last.recall?.dari ?? 1) < 0.5, 'two judged say little')
  assert.deepEqual(
    last.pita.map((pita) => pita.jumlah),
    [2, 0, 2, 0],
  )
})

test('the figures are for one model: pairs scored by another are counted separately, and the page names the model', async () => {
  const before = await act(regency, 'sri', (a) => findUkuran(a, padan))
  const old = await createPasangan(regency, ...ids(3, 5), { bobot: 20, model: modelOf('lama') })
  await judge(regency, 'budi', old, 'beda')
  const after = await act(regency, 'sri', (a) => findUkuran(a, padan))
  assert.deepEqual({ ...after, model_lain: 0 }, { ...before, model_lain: 0 })
  assert.equal(before.model_lain, 0)
  assert.equal(after.model_lain, 1)
  assert.equal(after.model, padan.nama)
  assert.match(padan.nama, /^individu tiruan\/[0-9a-f]{12}$/)
})

test('a model is recorded once, by the worker, before it scores anything', async () => {
  const own = await createTestDatabase()
  const stage = await createRegency(own)
  const find = () => act(stage, 'sri', (a) => findDipakaiSejak(a, padan.nama))
  assert.equal(await find(), null)
  await act(stage, 'sistem', (a) => recordModel(a, padan))
  const since = await find()
  assert.ok(since)
  await own.setJam('2026-11-12T09:00:00+07:00')
  await act(stage, 'sistem', (a) => recordModel(a, padan))
  assert.deepEqual(await find(), since)
  await own.close()
})

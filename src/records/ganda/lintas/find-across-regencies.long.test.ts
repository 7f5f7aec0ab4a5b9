import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { orang } from '../../../../test/support/people.ts'
import {
  createPasangan,
  judge,
  mergePasangan,
  partsOfKeys,
} from '../../../../test/support/records/pasangan.ts'
import { act, actor, createRegency, type Regency } from '../../../../test/support/regency.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import type { NewIndividu } from '../../../core/penduduk/individu.ts'
import { createIndividuBulk } from '../../../core/penduduk/individu-store.ts'
import { findLintas } from './find-across-regencies.ts'
import { openModel } from '../../linkage/score-online.ts'

const model = openModel(readFileSync('data/pemadanan/model-individu.json', 'utf8'))
const JAYAPURA = '9471012001'
const NIK = '3201015203810001'
const BU = { nama_ibu_kandung: 'Ponirah Sastro', jenis_kelamin: 'P', tempat_lahir: 'Bogor' } as const

const COLUMNS = ['nama_lengkap', 'tanggal_lahir', 'nama_ibu_kandung', 'tempat_lahir']

let testDb: TestDatabase
let regency: Regency
const add = (...list: NewIndividu[]) => act(regency, 'sistem', (a) => createIndividuBulk(a, list))
const deps = () => ({ ...regency.setara, openModel: () => model })
const sistem = () => actor('sistem')

/** Runs one part after the other, like the job queue. */
async function cari() {
  const sum = { weighedCount: 0, diajukan: 0, skipped: 0 }
  for (const part of await partsOfKeys(regency)) {
    const hasil = await findLintas(deps(), sistem(), part)
    sum.weighedCount += hasil.weighedCount
    sum.diajukan += hasil.diajukan
    sum.skipped += hasil.skipped
  }
  return sum
}

const rowsOf = async (text: string) => (await testDb.owner.query<Record<string, unknown>>(text)).rows
const readPasangan = () =>
  rowsOf(
    `select pasangan_id, asal, status, bobot, kode_kabkota, kode_kabkota_lain from pasangan order by pasangan_id`,
  )
const readTugas = () =>
  rowsOf(`select i.nama_lengkap as nama, t.kode_kabkota, t.kode_kabkota_lain, t.asal, t.kolom_sama, t.batas::text
    from tugas_lintas t join individu i using (individu_id, kode_kabkota) order by t.asal, t.pasangan_id, t.kode_kabkota`)

before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  const moved = { ...BU, tanggal_lahir: '1970-07-07' }
  const born = { ...BU, tanggal_lahir: '1966-06-06' }
  await add(
    // the same NIK, but probably different people
    orang('Siti Nurhayati', { ...BU, nik: NIK, tanggal_lahir: '1981-03-12' }),
    orang('Markus Wenda', { nik: NIK, kode_desa: JAYAPURA, tanggal_lahir: '1999-01-02', jenis_kelamin: 'L' }),
    // moved to another regency: name written differently, a word of the mother's name missing, sex unknown
    orang('Yosef Wanggai', { ...moved, jenis_kelamin: 'L' }),
    orang('Wanggai Yosep', {
      ...moved,
      ...{ jenis_kelamin: null, kode_desa: JAYAPURA, nama_ibu_kandung: 'Ponirah' },
    }),
    // same name and birthday, but another mother
    orang('Yosef Wangai', {
      ...moved,
      jenis_kelamin: 'L',
      kode_desa: JAYAPURA,
      nama_ibu_kandung: 'Bertha Mote',
    }),
    // a common name and birth date, one common word in the mothers' names, and different NIKs: the score is too low
    orang('Siti', { tanggal_lahir: '1990-01-01', nama_ibu_kandung: 'Siti Aminah', nik: '3201014101900001' }),
    orang('Sitti', {
      ...{ tanggal_lahir: '1990-01-01', nama_ibu_kandung: 'Siti Romlah', nik: '9471014101900007' },
      kode_desa: JAYAPURA,
    }),
    // one of the two is sealed; they share NIK and name
    orang('Ketut Sunarti', { ...born, nik: '3201014606660001', protection_level: 'tersegel' }),
    orang('Ketut Soenarti', { ...born, nik: '3201014606660001', kode_desa: JAYAPURA }),
    // a pair within one regency: the nightly search finds it
    orang('Sumarni Wulandari', { ...BU, tanggal_lahir: '1975-05-05' }),
    orang('Wulandari Sumarni', { ...BU, tanggal_lahir: '1975-05-05' }),
  )
})
after(() => testDb.close())

test('finds one NIK in two regencies, and a person who moved; both regencies are told where, but not who', async () => {
  const hasil = await cari()
  assert.deepEqual(hasil, { weighedCount: 3, diajukan: 2, skipped: 0 })
  const pairs = await readPasangan()
  assert.deepEqual(pairs.map(({ asal, status }) => [asal, status]).toSorted(), [
    ['ganda', 'terbuka'],
    ['nik', 'terbuka'],
  ])
  const heavy = pairs.find(({ asal }) => asal === 'ganda')
  assert.ok(Number(heavy?.bobot) > model.model.ambang)
  const batas = '2026-12-10'
  const [bogor, jayapura] = [
    { kode_kabkota: '3201', kode_kabkota_lain: '9471', batas },
    { kode_kabkota: '9471', kode_kabkota_lain: '3201', batas },
  ]
  const same = { asal: 'ganda', kolom_sama: COLUMNS }
  assert.deepEqual(await readTugas(), [
    { nama: 'Yosef Wanggai', ...bogor, ...same },
    { nama: 'Wanggai Yosep', ...jayapura, ...same },
    { nama: 'Siti Nurhayati', ...bogor, asal: 'nik', kolom_sama: ['nik'] },
    { nama: 'Markus Wenda', ...jayapura, asal: 'nik', kolom_sama: ['nik'] },
  ])
})

test('a second run finds nothing twice, and earlier judgements stay', async () => {
  const [nik] = await rowsOf(`select pasangan_id from pasangan where asal = 'nik'`)
  await judge(regency, 'ratna', String(nik?.['pasangan_id']), 'beda')
  const before = [await readPasangan(), await readTugas()]
  await testDb.setJam('2026-12-02T03:00:00+07:00')
  await cari()
  assert.deepEqual([await readPasangan(), await readTugas()], before)
})

test('a run that was interrupted and started again gives the same result', async () => {
  const people = Array.from({ length: 60 }, (_one, at) => {
    const nik = `32010112108${String(10_001 + at).slice(1)}1`
    return [`Wagiman ${at}`, `Wagiran ${at}`].map((nama, side) =>
      orang(nama, { nik: nik.padEnd(16, '0').slice(0, 16), kode_desa: side === 0 ? '3201012001' : JAYAPURA }),
    )
  }).flat()
  await add(...people)
  let opened = 0
  const dying = () => {
    opened += 1
    if (opened === 20) throw new Error('the power is gone')
    return model
  }
  const cut = async () => {
    for (const part of await partsOfKeys(regency))
      await findLintas({ ...deps(), openModel: dying }, sistem(), part)
  }
  await assert.rejects(cut, /the power is gone/)
  const [half] = await rowsOf('select count(*)::int as n from pasangan')
  assert.ok(Number(half?.['n']) > 2 && Number(half?.['n']) < 62, 'some are there, and some are not')
  await cari()
  const [whole] = await rowsOf(
    `select (select count(*)::int from pasangan) as n, (select count(*)::int from tugas_lintas) as tugas`,
  )
  assert.deepEqual(whole, { n: 62, tugas: 124 })
})

test('a merged record is in no pair: the record that it points to is compared instead', async () => {
  const nik = '3201014101550001'
  const wiryo = orang('Pak Wiryo', { nik })
  await add(wiryo, orang('Pak Samidi', { nik, kode_desa: JAYAPURA }))
  await mergePasangan(
    regency,
    await createPasangan(regency, orang('Siti Nurhayati').individu_id, wiryo.individu_id),
  )
  const before = await readPasangan()
  await cari()
  assert.deepEqual(await readPasangan(), before)
})

test('a key that too many people share is skipped and counted', async () => {
  const nik = '3201011212700009'
  const crowd = (count: number, from: number) =>
    Array.from({ length: count }, (_one, at) =>
      orang(`Pak Kerumun ${from + at}`, { nik, kode_desa: (from + at) % 2 === 0 ? '3201012001' : JAYAPURA }),
    )
  await add(...crowd(60, 0))
  assert.equal((await cari()).skipped, 0)
  await add(...crowd(1, 60))
  const hasil = await cari()
  assert.equal(hasil.skipped, 1)
})

test('people who are sealed, or have no full birth date, have no key across regencies', async () => {
  const withoutKey = () =>
    rowsOf(
      `select nama_lengkap as nama from individu where tanggal_lahir is not null and lahir_nama_bi is null`,
    )
  assert.deepEqual(await withoutKey(), [{ nama: null }], 'only she who is sealed')
  const seal = { sumber: 'petugas', tanggal_sumber: '2026-11-10' }
  const { individu_id } = orang('Yosef Wanggai')
  await act(regency, 'sistem', (a) => sealIndividu(a, { ...seal, individu_id }))
  assert.deepEqual(await withoutKey(), [{ nama: null }, { nama: null }])
})

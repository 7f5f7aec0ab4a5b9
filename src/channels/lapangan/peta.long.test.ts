import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFieldClient, createWaitingFamily, MET } from '../../../test/support/field/lapangan.ts'
import { act, createRegency, DESA } from '../../../test/support/regency.ts'
import { sealIndividu } from '../../core/penduduk/change-individu.ts'
import type { PetaView } from '../../core/perkara/look.ts'
import { generateBentuk, generateTitik } from '../../demo/simulasi/generate-batas.ts'
import { insertBatas } from '../../measures/peta/batas-store.ts'
import { findStrays } from '../../measures/peta/find-strays.ts'
import { formatWay } from './app/format-way.ts'
import type { Titik } from '../../fieldwork/kiriman/instrumen/instrumen.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { ask, openPhone } = createFieldClient(regency)
const bentuk = generateBentuk(DESA)
await act(regency, 'sistem', (a) =>
  insertBatas(a, [{ kode: DESA, bentuk, bentuk_kasar: bentuk }], { sumber: 'berkas uji', buatan: false }),
)
const [lintang = 0, bujur = 0] = generateTitik(DESA, 'rumah').split(',').map(Number)
const phone = await openPhone('asep')

async function visit(names: readonly string[], titik: { lintang: number; bujur: number }) {
  const family = await createWaitingFamily(regency, names)
  const jawaban = { ...MET, setuju_titik: true, titik: { ...titik, akurasi_m: 8 } }
  await phone.send((await phone.begin(family.keluarga_id))({ jawaban }))
  return family
}

async function read(path: string) {
  const { body } = await ask('budi', 'GET', path)
  const data = /data-peta="([^"]*)"/.exec(body)?.[1]?.replaceAll('&quot;', '"') ?? 'null'
  const peta: PetaView | null = JSON.parse(data)
  return { body, peta }
}

async function countOpenings(): Promise<number> {
  return (await testDb.owner.query("select from audit where jenis = 'individu.open'")).rows.length
}

const VILLAGE = `/petugas/peta/${DESA}`
const { members } = await visit(['Bu Sariyem', 'Joko'], { lintang: lintang + 0.000_234, bujur })

test('the map of a village has one rounded point for each family, each an opening, and counts those without one', async () => {
  await createWaitingFamily(regency, ['Pak Karta'])
  const before = await countOpenings()
  const { body, peta } = await read(VILLAGE)
  assert.equal(await countOpenings(), before + 1)
  assert.deepEqual(
    peta?.titik.map((one) => [one.lintang, one.bujur, one.isDue]),
    [[lintang, bujur, false]],
  )
  assert.deepEqual(peta?.batas, bentuk)
  assert.match(body, /1 rumah; 1 di antaranya belum tercatat letaknya/)
  assert.doesNotMatch(body, /di luar desa/)
})

test('the house stands beside the decision, for nobody from the village office', async () => {
  const path = `/petugas/kasus/${members[1]?.perkara_id}`
  assert.equal((await read(path)).peta?.titik[0]?.lintang, lintang)
  assert.doesNotMatch((await ask('rina', 'GET', path)).body, /data-peta/)
  assert.equal((await ask('rina', 'GET', VILLAGE)).statusCode, 403)
  assert.equal((await ask('budi', 'GET', '/petugas/peta/3204092002')).statusCode, 403)
})

test('a house in which somebody is sealed is on no map, and the special path is not even counted', async () => {
  const [mother, child] = members
  const sealed = { individu_id: child?.individu_id ?? '', sumber: 'dinsos', tanggal_sumber: '2026-11-10' }
  await act(regency, 'sistem', (a) => sealIndividu(a, sealed))
  await createWaitingFamily(regency, ['Mbak Rara'], 'khusus')
  const { body, peta } = await read(VILLAGE)
  assert.deepEqual(peta?.titik, [])
  assert.match(body, /Menunggu \(cincin jingga\)<\/th><td>1 rumah;/)
  assert.equal((await read(`/petugas/kasus/${mother?.perkara_id}`)).peta, null)
})

test('a point far outside the boundary is a hint on the map and for the supervisor', async () => {
  await visit(['Bu Jauh'], { lintang: lintang + 0.2, bujur })
  assert.match((await read(VILLAGE)).body, /Bu Jauh[^]*mungkin di luar desa/)
  assert.match((await read('/petugas/kiriman')).body, /km di luar batas desanya/)
})

test('a position is shown with its accuracy, one without is unknown, and a later poor one replaces no good one', async () => {
  const { keluarga_id, members: own } = await createWaitingFamily(regency, ['Bu Teliti', 'Ani', 'Adi'])
  const make = await phone.begin(keluarga_id)
  const { sasaran } = make()
  const send = (n: number, titik: Titik) => {
    const perkara = sasaran.perkara?.filter(({ perkara_id }) => perkara_id === own[n]?.perkara_id) ?? []
    return phone.send(make({ sasaran: { ...sasaran, perkara }, jawaban: { ...MET, titik } }))
  }
  const readCase = (n: number) => read(`/petugas/kasus/${own[n]?.perkara_id}`)
  await send(0, { lintang, bujur, akurasi_m: 9 })
  await send(1, { lintang: lintang + 0.02, bujur, akurasi_m: 3500 })
  const poor = await readCase(1)
  assert.match(poor.body, /dibulatkan, ± 3\.580 m[^]{0,80}kurang teliti/)
  for (const { body } of [await readCase(0), await read(VILLAGE)]) {
    assert.match(body, /dibulatkan, ± 89 m/)
    assert.doesNotMatch(body, /± 9 m/)
  }
  assert.equal(poor.peta?.titik[0]?.lintang, lintang)
  const listed = (await phone.download()).tugas.find(({ tugas_id }) => tugas_id === keluarga_id)
  assert.deepEqual(listed?.titik, { lintang, bujur, akurasi_m: 9 })
  await send(2, { lintang, bujur })
  assert.match((await readCase(2)).body, /ketelitian tidak diketahui/)
})

test('without a boundary, a stray is a point far from most others', () => {
  const hamlet = [0, 0.002, 0.004, 0.009].map((east) => ({ lintang, bujur: bujur + east }))
  const strays = [
    { lintang: 0, bujur: 0 },
    { lintang, bujur: bujur + 0.3 },
  ]
  assert.deepEqual([...findStrays(null, [...strays, ...hamlet])], strays)
  assert.equal(findStrays(null, hamlet).size, 0)
})

test('the work list says how far and which way, and no direction that the errors could turn round', () => {
  const here = { lintang: -6.48231, bujur: 106.83112, akurasi_m: 10 }
  const ways = [
    { lintang: -6.48001, bujur: 106.83342, akurasi_m: 8 },
    { lintang: -6.50031, bujur: 106.83112 },
    { lintang: -6.48231, bujur: 106.82112, akurasi_m: 300 },
    { lintang: -6.482, bujur: 106.831, akurasi_m: 8 },
  ].map((house) => formatWay(here, house))
  assert.deepEqual(ways, [
    '360 m ke timur laut',
    '2,0 km ke selatan',
    '1,1 km ke barat (±310 m)',
    'Dalam 130 m dari sini',
  ])
})

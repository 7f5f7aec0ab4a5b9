import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency } from '../../../../test/support/regency.ts'
import { GENERATED, generateBatas } from '../../../demo/simulasi/generate-batas.ts'
import { insertIndikator } from '../../../measures/indikator/indikator-store.ts'
import { addUp } from '../../../measures/indikator/add-up.ts'
import { insertBatas } from '../../../measures/peta/batas-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createSampleApp({ publik: testDb.db.publik })
await testDb.owner.query(
  `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota)
   values ('2026-10', 'terdaftar', '3201', 1000, '3201'), ('2026-10', 'terdaftar', '320101', 450, '3201'),
     ('2026-10', 'terdaftar', '320102', 120, '3201'), ('2026-10', 'terdaftar', '3201011003', 90, '3201'),
     ('2026-10', 'terdaftar', '3204', 500, '3204'), ('2026-10', 'terdaftar', '32', 1500, '0000'),
     ('2026-10', 'terdaftar', '', 1500, '0000')`,
)
const read = async (path: string) => (await app.inject(`/angka/2026-10/${path}`)).body
const fillOf = (page: string, title: string) =>
  new RegExp(`fill="([^"]+)"><title>${title}</title>`).exec(page)?.[1]

const shapes = generateBatas(['3201']).filter(({ kode }) => kode !== '320140')

async function assertBars(): Promise<void> {
  const page = await read('3201/peta')
  assert.match(page, /Cibinong<\/a> <strong>450<.*?"100.0%".*?Gunungputri<\/a> <strong>120<.*?"26.7%"/)
  assert.doesNotMatch(page + (await read('3201?bagian=wilayah')), /peta-warna|peta\.svg/)
  assert.match(await read('indonesia/peta'), /Jawa Barat: 2 dari 27 [^<]*<\/a> <strong>1\.500</)
}

test('without boundaries the regions are labelled bars', async () => {
  await assertBars()
  assert.equal((await app.inject('/angka/2026-10/3201/peta.svg')).statusCode, 404)
})

test('generated shapes give bars too, and their picture says what they are', async () => {
  await act(regency, 'sistem', (a) => insertBatas(a, shapes, GENERATED))
  await assertBars()
  assert.match(await read('3201/peta.svg'), /^<svg[^]*Bentuk buatan/)
})

test('regions are shaded by their published number and lead to their pages; small ones are hatched', async () => {
  await act(regency, 'sistem', (a) => insertBatas(a, shapes, { sumber: 'Uji', buatan: false }))
  assert.match(await read('3201?bagian=wilayah'), /<img src="\/angka\/2026-10\/3201\/peta.svg"/)
  const page = await read('3201/peta')
  assert.deepEqual(
    ['Cibinong: 450', 'Gunungputri: 120', 'Citeureup: di bawah 10'].map((title) => fillOf(page, title)),
    ['#0a3561', '#d3e5f5', 'url(#arsir)'],
  )
  assert.match(page, /<a href="\/angka\/2026-10\/320101" tabindex="-1"><path/)
  assert.match(page, /Batas dari Uji[^]*hanya ada di tabel: 1\./)
  assert.ok(fillOf(await read('3201/peta?tingkat=10'), 'Harapanjaya, Cibinong: 90'))
})

test('the five T are mapped down to the regency, and one that was not counted is not called small', async () => {
  const row = { periode: '2026-10', kode: 'dibayar_tepat', program: '', kelompok: '' } as const
  const rows = [
    { ...row, kode_wilayah: '3201', bagian: 500, dari: 2000 },
    { ...row, kode_wilayah: '3204', bagian: 20, dari: 60 },
  ]
  await act(regency, 'sistem', (a) => insertIndikator(a, '2026-10', addUp(rows)))
  const page = await read('32/peta?angka=indikator.dibayar_tepat')
  assert.match(page, /<h1>.*Tepat waktu: /)
  assert.deepEqual(
    ['Kabupaten Bogor: 25%', 'Kabupaten Bandung: 28–49%', 'Kota Bogor: tidak dihitung di sini'].map((title) =>
      fillOf(page, title),
    ),
    ['#d3e5f5', '#0a3561', '#fff'],
  )
  assert.match(page, /<\/svg>25%<\/li>.*<\/svg>28% - 49%<\/li>/)
  assert.doesNotMatch(page, /dibulatkan ke bawah/)
  assert.doesNotMatch(await read('3201/peta?angka=indikator.tanpa_putusan'), /indikator\./)
})

test('the GeoJSON has polygons with the published numbers, and null where one is hidden', async () => {
  interface Collection {
    features: { properties: Record<string, unknown>; geometry: { type: string } | null }[]
  }
  const { features }: Collection = JSON.parse(await read('3201/peta.geojson'))
  const told = features.map(({ properties, geometry }) => [
    properties['kode_wilayah'],
    properties['terdaftar'],
    geometry?.type,
  ])
  assert.deepEqual(
    [told[0], told[2], told[39]],
    [
      ['320101', 450, 'MultiPolygon'],
      ['320103', null, 'MultiPolygon'],
      ['320140', null, undefined],
    ],
  )
  const nation: Collection = JSON.parse(await read('indonesia/peta.geojson?tingkat=4'))
  assert.deepEqual(
    nation.features.map(({ properties }) =>
      ['', '_bawah', '_atas'].map((end) => properties[`indikator_dibayar_tepat${end}`]),
    ),
    [
      [25, undefined, undefined],
      [null, 28, 49],
    ],
  )
})

test('two regencies do not colour their province: it says how many count, on the map and in the file', async () => {
  const page = await read('indonesia/peta')
  const title = 'Jawa Barat: 2 dari 27 kabupaten dan kota: 1.500'
  const paths = [...page.matchAll(new RegExp(`d="([^"]+)" fill="([^"]+)"><title>${title}<`, 'g'))]
  assert.deepEqual(
    paths.map(([, d = '', fill]) => [d.split('M').length - 1, fill]),
    [
      [1, '#fff'],
      [2, '#5a98cf'],
    ],
  )
  assert.match(page, /peta__sempit[^]*>Jawa Barat 2\/27<[^]*peta__lebar[^]*>Jawa Barat 2\/27</)
  const [{ properties, geometry }] = JSON.parse(await read('indonesia/peta.geojson')).features
  assert.deepEqual(
    [properties.kabkota_dihitung, properties.kabkota_semua, geometry.coordinates.length],
    [2, 27, 2],
  )
  assert.match((await app.inject('/angka/2026-10?menurut=bantuan')).body, />Jawa Barat: 2 dari 27 /)
})

test('a map names its places, and no two names touch in either size', async () => {
  for (const [path, least] of [
    ['32/peta', 8],
    ['3201/peta', 12],
    ['320101/peta', 8],
  ] as const)
    for (const layer of (await read(path)).split(/<g class="peta__(?:sempit|lebar)"/).slice(1)) {
      const size = Number(/font-size="(\d+)"/.exec(layer)?.[1])
      const boxes = [...layer.matchAll(/<text x="(\d+)" y="(\d+)" textLength="(\d+)"/g)].map((one) =>
        one.slice(1).map(Number),
      )
      assert.ok(boxes.length >= least, `${path}: ${boxes.length}`)
      for (const [at, [x = 0, y = 0, width = 0]] of boxes.entries())
        for (const [x2 = 0, y2 = 0, width2 = 0] of boxes.slice(0, at))
          assert.ok(Math.abs(x - x2) > (width + width2) / 2 || Math.abs(y - y2) > size, path)
    }
})

test('a village, another level and a month without figures have no map', async () => {
  for (const path of [
    '2026-10/3201011003/peta',
    '2026-10/32/peta?tingkat=10',
    '2026-09/3201/peta',
    '2026-10/99/peta',
  ])
    assert.equal((await app.inject(`/angka/${path}`)).statusCode, 404, path)
})

test('beside other regencies, one without a list is not said to have under ten people', async () => {
  await testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota) values ('2026-10', 'masuk', '3202', 0, '3202')`,
  )
  assert.match(
    await read('32?bagian=wilayah'),
    /Kabupaten Sukabumi<\/a><\/th><td[^>]*>belum diketahui, atau di bawah 10/,
  )
})

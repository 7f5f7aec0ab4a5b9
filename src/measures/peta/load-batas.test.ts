import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { featureOf, geojsonOf } from '../../../test/support/measures/batas.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { act, createRegency, DESA, DESA_LAIN } from '../../../test/support/regency.ts'
import { sendTable } from '../../../test/support/files/table-form.ts'
import { zipForTest } from '../../platform/lib/formats/spreadsheet/zip-for-test.ts'
import { findBatas, insertBatas } from './batas-store.ts'
import { metresOutside, type Point } from './bentuk.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))

const send = (berkas_batas: Buffer, who: 'agus' | 'ratna' = 'agus') =>
  sendTable(app, who, '/petugas/batas_wilayah/loadBatas', { berkas_batas, sumber_batas: 'Bentuk uji' })
const stored = (kode: string) => act(regency, 'budi', (a) => findBatas(a, kode))

/** A square of about 1.1 km, clockwise as in a shapefile. */
const SQUARE: Point[] = [
  [106.8, -6.5],
  [106.8, -6.49],
  [106.81, -6.49],
  [106.81, -6.5],
  [106.8, -6.5],
]

/** A shapefile with the square and one column, by ESRI's description of 1998. */
function shapefileOf(kode: string, prj: string, cut = 0): Buffer {
  const shp = Buffer.alloc(156 + 16 * SQUARE.length)
  shp.writeInt32BE(9994, 0)
  shp.writeInt32BE(1, 100)
  shp.writeInt32BE((shp.length - 108) / 2, 104)
  for (const [at, value] of [
    [32, 5],
    [108, 5],
    [144, 1],
    [148, SQUARE.length],
  ] as const)
    shp.writeInt32LE(value, at)
  for (const [n, value] of SQUARE.flat().entries()) shp.writeDoubleLE(value, 156 + 8 * n)
  const head = Buffer.alloc(65)
  head.set([3, 0, 0, 0, 1, 0, 0, 0, 65, 0, kode.length + 1])
  head.write('KDEPUM\0\0\0\0\0C', 32)
  head.set([kode.length], 48)
  head.set([13], 64)
  return zipForTest([
    { name: 'batas/DESA.SHP', body: shp.subarray(0, shp.length - cut) },
    { name: 'batas/DESA.dbf', body: Buffer.concat([head, Buffer.from(` ${kode}`)]) },
    { name: 'batas/DESA.prj', body: prj },
  ])
}

const DEGREES = 'GEOGCS["GCS_WGS_1984",DATUM["D_WGS_1984"]]'

test('a shapefile, a TopoJSON and a GeoJSON of one square are the same boundary', async () => {
  const arcs = [
    [
      [0, 0],
      [0, 1],
      [1, 0],
      [0, -1],
      [-1, 0],
    ],
  ]
  const topology = {
    type: 'Topology',
    transform: { scale: [0.01, 0.01], translate: [106.8, -6.5] },
    arcs,
    objects: {
      desa: { type: 'GeometryCollection', geometries: [{ type: 'Polygon', id: DESA_LAIN, arcs: [[0]] }] },
    },
  }
  const feature = {
    type: 'Feature',
    properties: { kode: 320101 },
    geometry: { type: 'Polygon', coordinates: [SQUARE] },
  }
  const files = [
    [DESA, shapefileOf('32.01.01.1001', DEGREES)],
    [DESA_LAIN, Buffer.from(JSON.stringify(topology))],
    ['320101', geojsonOf([feature])],
  ] as const
  for (const [kode, file] of files) {
    assert.match(await (await send(file)).confirm(), /Wilayah yang dimuat 1/)
    const bentuk = (await stored(kode))?.bentuk ?? []
    assert.deepEqual(bentuk, [[SQUARE.toReversed()]])
    assert.deepEqual(
      [metresOutside(bentuk, [106.805, -6.495]), Math.round(metresOutside(bentuk, [106.82, -6.495]))],
      [0, 1110],
    )
  }
})

const swap = ([x, y]: Point): Point => [y, x]
const INSERT = 'INSERT INTO wilayah_boundaries(kode,nama,lat,lng,path) VALUES'
const rowOf = (kode: string, nama: string, path: unknown): string =>
  `('${kode}','${nama}',-6.5, 106.8,'${path === '' ? '' : JSON.stringify(path)}')`
const ISLAND = SQUARE.map(([x, y]): Point => [x, y + 0.25])
const DUMP = `/*
An invented file; it's in the form of wilayah_boundaries
*/
DELETE FROM wilayah_boundaries WHERE kode LIKE '32.01%' AND LENGTH(kode)=8;
-- Bogor's districts
${INSERT}
${rowOf('32.01.11', "Gunung''s; (Sindur)", [SQUARE.map(swap)])},
${rowOf('32.01.12', 'Kemang', [[SQUARE.map(swap)], [ISLAND.map(swap)]])};
${INSERT}
${rowOf('32.01.13', 'Bojong Gede', [SQUARE.map(swap), ISLAND.map(swap)])},
${rowOf('32.01.14', 'Leuwiliang', '')};`

test('an SQL file of wilayah_boundaries is read as data, alone or in a ZIP', async () => {
  const zip = zipForTest([
    { name: 'db/ddl_wilayah_boundaries.sql', body: 'DROP TABLE IF EXISTS `wilayah_boundaries`;' },
    { name: 'db/kec/wilayah_boundaries_kec_32.sql', body: DUMP },
  ])
  for (const file of [Buffer.from(DUMP), Buffer.from(`\uFEFF${DUMP.replaceAll('\n', '\r\n')}`), zip]) {
    const sent = await send(file)
    assert.match(sent.words, /32.01.14 Leuwiliang bukan poligon/)
    assert.match(sent.words, /Gunung('|&#\w+;)s; \(Sindur\)/)
    assert.match(await sent.confirm(), /Wilayah yang dimuat 3/)
  }
  assert.deepEqual((await stored('320111'))?.bentuk, [[SQUARE.toReversed()]])
  for (const kode of ['320112', '320113'])
    assert.deepEqual((await stored(kode))?.bentuk, [[SQUARE.toReversed()], [ISLAND.toReversed()]])
})

const REFUSED: Readonly<Record<string, readonly [Buffer, RegExp]>> = {
  'swapped axes': [geojsonOf([featureOf('320102', {}, swap)]), /tertukar.*320102 Gunungputri/],
  metres: [
    geojsonOf([featureOf('320102', {}, ([x, y]) => [x * 6500, 9e6 + y])]),
    /bukan derajat.*320102 Gunungputri/,
  ],
  'a projection that it names': [
    geojsonOf(['320102'], { crs: { properties: { name: 'urn:ogc:def:crs:EPSG::32748' } } }),
    /EPSG::32748/,
  ],
  'a .prj of UTM': [
    shapefileOf('320102', `PROJCS["WGS_1984_UTM_Zone_48S",${DEGREES}]`),
    /menyebut WGS_1984_UTM_Zone_48S/,
  ],
  'codes of BPS': [geojsonOf([featureOf('320102', { kode: '3201190004', nama: 'Wanaherang' })]), /kode BPS/],
  'row numbers only': [
    geojsonOf([9, 10, 11].map((kode) => featureOf('320102', { kode }))),
    /tidak memakai kode/,
  ],
  'another regency only': [geojsonOf(['320405']), /1 wilayah bukan wilayah Anda/],
  'a cut shapefile': [shapefileOf('320102', DEGREES, 90), /tidak terbaca/],
  'SQL cut in a row': [Buffer.from(DUMP.slice(0, -60)), /Baris 10: berkasnya terpotong. Unduh lagi/],
  'SQL cut after a row': [Buffer.from(DUMP.slice(0, -1)), /Baris 11: berkasnya terpotong/],
  'SQL that lacks a value': [Buffer.from(DUMP.replace('-6.5, ', '')), /Baris 7: ada 4 nilai untuk 5 kolom/],
  'SQL of another table': [
    Buffer.from("INSERT INTO wilayah VALUES ('32');"),
    /Baris 1: .*wilayah_boundaries/,
  ],
  'SQL without rows': [Buffer.from('CREATE TABLE wilayah_boundaries (kode text);'), /tidak berisi INSERT/],
  'a cut GeoJSON': [geojsonOf(['320102']).subarray(0, 200), /rusak, terpotong/],
}
for (const [name, [file, said]] of Object.entries(REFUSED))
  test(`a file with ${name} is refused, and the page says why`, async () => {
    const { statusCode, words } = await send(file)
    assert.equal(statusCode, 422)
    assert.match(words, said)
  })

test('single shapes that are wrong are reported by name before anything is stored, and the others are loaded', async () => {
  const file = geojsonOf([
    ...['320103', '320104', '320105', '320405'].map((kode) => featureOf(kode, { kab: kode.slice(0, 4) })),
    featureOf('320106', { kode: '320199', nama: 'Antah <b>' }),
    featureOf('320107', {}, swap),
    featureOf('320108', { nama: 'Cibinong' }),
    { ...featureOf('320109'), geometry: { type: 'Point', coordinates: [106.8, -6.5] } },
  ])
  const sent = await send(file)
  for (const said of [
    /Kecamatan 3 /,
    /Bukan wilayah Anda, dilewati 1/,
    /320199 Antah &lt;b(>|&gt;) kodenya tidak dikenal/,
    /320107 Cileungsi lintang dan bujurnya tertukar/,
    /320108 Cibinong kode ini milik Cariu; kode Cibinong adalah 320101/,
    /320109 Sukamakmur bukan poligon/,
  ])
    assert.match(sent.words, said)
  assert.equal(await stored('320103'), null)
  await sent.confirm()
  assert.deepEqual([(await stored('320103'))?.sumber, await stored('320405')], ['Bentuk uji', null])
  await (await send(file, 'ratna')).confirm()
  assert.ok(await stored('320405'))
})

test('the database takes a shape only from who loads them, and only of their region', async () => {
  const insert = (who: 'agus' | 'budi', kode: string) =>
    act(regency, who, (a) =>
      insertBatas(a, [{ kode, bentuk: [], bentuk_kasar: [] }], { sumber: 'uji', buatan: true }),
    )
  await insert('agus', '320140')
  for (const [who, kode] of [
    ['budi', '320140'],
    ['agus', '320402'],
    ['agus', '32'],
  ] as const)
    await assert.rejects(insert(who, kode), { code: '42501' })
})

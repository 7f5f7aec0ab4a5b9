import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { after, test } from 'node:test'
import { createSampleApp } from '../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { storeCounts } from '../../../test/support/measures/figures.ts'
import { findHtmlFaults } from '../../../test/support/pages/html.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createInsured } from '../../../test/support/aid/pbi.ts'
import { act, actor, createRegency } from '../../../test/support/regency.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { readTablePart } from '../../benefits/log/table-leaves.ts'
import { readClaims } from '../../benefits/log/check-table.ts'
import { boundSpans } from '../../core/disclosure/share.ts'
import { insertIndikator } from './indikator-store.ts'
import type { Stored } from './publish.ts'
import { findLimaT, findNilai, pickNilai } from './find-indikator.ts'
import { runIndikator } from './indikator-jobs.ts'
import { addIndikatorRoutes } from './indikator-routes.ts'
import { sayNilai } from './indikator-words.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ publik: testDb.db.publik })
addIndikatorRoutes(app, { publik: testDb.db.publik, wilayah: loadWilayah() })
after(async () => {
  await app.close()
  await testDb.close()
})

// October and the quarter before it, in the rows that the last release wrote
await storeCounts(regency, '2026-10')
await testDb.owner.query(`
  insert into indikator (periode, kode, kode_wilayah, program, kelompok, bagian, dari, dihitung, kode_kabkota)
  select periode, kode, place, program, kelompok, bagian, dari, jam(), case when place = '3201' then place else '0000' end
  from unnest(array['', '32', '3201']) place, (values
    ('2026-10', 'dibayar_tepat', 'BPNT', '', 10, 60), ('2026-10', 'dibayar_tepat', 'PKH', '', 10, 50),
    ('2026-10', 'dibayar_tepat', 'PIP', '', 0, 30), ('2026-10', 'dibayar_tepat', '', '', 20, 140),
    ('2026-10', 'dibayar_penuh', 'BPNT', '', 140, 140), ('2026-10', 'dibayar_penuh', '', '', 140, 140),
    ('2026-10', 'musyawarah_inklusif', '', '', 30, 30), ('2026-10', 'diberitahu', '', '', 6400, 10000),
    ('2026-10', 'dikabulkan', '', '', 0, 200), ('2026-09', 'berguna', 'PKH', '', 8000, 10000),
    ('2026-09', 'berguna', '', '', 8000, 10000), ('2026-T3', 'corong_diverifikasi', '', '', 180, 200),
    ('2026-T3', 'corong_terdaftar', '', '', 150, 200), ('2026-T3', 'corong_menerima', '', '', 100, 200),
    ('2026-T3', 'corong', '', '', 80, 200)) v (periode, kode, program, kelompok, bagian, dari)
  union all select periode, '', '', '', '', 0, 0, jam(), '0000' from unnest(array['2026-09', '2026-10']) periode`)

const read = async (url: string) => (await app.inject(url)).body
const textOf = (html: string) => html.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')

async function hashFiles(): Promise<Record<string, string>> {
  const found: Record<string, string> = {}
  for (const jenis of ['csv', 'xlsx', 'json']) {
    const hash = createHash('sha256')
    for (const url of [
      `indikator/3201/${jenis}`,
      `indikator/indonesia/${jenis}?periode=2026-10`,
      `indikator/32/${jenis}?periode=2026-T3`,
      `2026-10/3201/${jenis}`,
    ])
      hash.update((await app.inject(`/angka/${url}`)).rawPayload)
    found[jenis] = hash.digest('hex').slice(0, 16)
  }
  return found
}

test('a month of the last release keeps its files and its table in the log, before and after it is corrected', async () => {
  // what the last release's code serves for these rows; a sheet's bytes depend on the version of zlib
  const released = { ...(await hashFiles()), csv: 'a6734a51f25a809f', json: '5bd16041a5ae3cc5' }
  const logged = () =>
    readTablePart(testDb.db.publik, { nama: 'indikator', periode: '2026-10', kode_kabkota: '3201' })
  const before = await logged()
  assert.deepEqual(await hashFiles(), released)
  await runIndikator(regency.setara, actor('sistem'))
  await runIndikator(regency.setara, actor('sistem'))
  assert.deepEqual(await hashFiles(), released)
  assert.equal(await logged(), before)
})

test('its corrections are a file of their own, to which the old file links; a share that was near enough has none', async () => {
  const { headers } = await app.inject('/angka/indikator/3201/csv?periode=2026-10')
  const [, url = ''] = /^<(.+)>/.exec(String(headers.link)) ?? []
  const file = (await read(url)).replaceAll('"', '')
  assert.match(file, /dibayar_tepat,[^,]+,,,[^,]+,20,140,,11,38,rentang/)
  assert.match(file, /dibayar_penuh,[^,]+,BPNT,,[^,]+,140,140,,93,100,rentang/)
  assert.match(file, /musyawarah_inklusif,[^,]+,,,[^,]+,30,30,,76,100,sedikit/)
  assert.doesNotMatch(file, /diberitahu|dikabulkan/)
  const ask = createOfficeClient(regency)
  assert.equal((await app.inject('/angka/indikator/3201/csv?ralat=1')).statusCode, 422)
  assert.match((await ask('hendra', 'GET', '/petugas/angka')).body, /Diralat\. Semula: 14%/)
})

test('pages and the five T of a regency show the correction with its mark', async () => {
  const page = await read('/angka/2026-10/3201?bagian=lima-t')
  assert.deepEqual(findHtmlFaults(page), [])
  assert.match(textOf(page), /Dibayar tepat waktu 11–38% Diralat\. Semula: 14%/)
  assert.match(await read('/angka/2026-10/3201'), /11–38% \(diralat\)/)
  assert.match(
    textOf(await read('/angka/2026-10/3201?bagian=indikator')),
    /Musyawarah inklusif 76–100% \(diralat\)/,
  )
  assert.match(textOf(page), /Kabar sampai dalam 14 hari 64% Bulan-bulan sebelumnya/)
  assert.match(page, /href="\/angka\/indikator\/3201\/csv\?ralat=ya"/)
  const fiveOf = await act(regency, 'sistem', (own) => findLimaT(own, '2026-10', '32'))
  assert.deepEqual(
    fiveOf('3201').map(({ nilai }) => sayNilai('id', nilai)),
    ['Belum diketahui', '79–100% (diralat)', '11–38% (diralat)', 'Belum diketahui', '64%'],
  )
})

test('the GeoJSON marks each corrected figure and no other, and says what the mark means', async () => {
  const { features, keterangan } = JSON.parse(await read('/angka/2026-10/32/peta.geojson'))
  const [{ properties }] = features
  assert.deepEqual(
    Object.keys(properties).filter((name) => name.endsWith('_diralat')),
    ['dibayar_penuh', 'dibayar_tepat', 'musyawarah_inklusif'].map((kode) => `indikator_${kode}_diralat`),
  )
  assert.deepEqual([properties.indikator_dibayar_tepat_bawah, properties.indikator_diberitahu], [11, 64])
  assert.match(keterangan.at(-1), /^…_diralat: /)
})

test('October does not deny that September exists, and November does not deny October', async () => {
  assert.match(
    textOf(await read('/angka/2026-10/3201?bagian=lima-t')),
    /Terakhir diketahui: 80%, September 2026/,
  )
  const { statusCode, body } = await app.inject('/angka/2026-11/3201')
  assert.equal(statusCode, 404)
  assert.match(body, /November 2026 belum punya angka[^]*href="\/angka\/2026-10\/3201"/)
})

test('the next month counts people with PBI-JKN as recipients, and expects no payment news about them', async () => {
  for (let n = 0; n < 13; n += 1) await createInsured(regency, `Peserta ${'ABCDEFGHIJKLM'[n]}`)
  await testDb.setJam('2026-12-01T00:25:00+07:00')
  await runIndikator(regency.setara, actor('sistem'))
  const all = await findNilai(testDb.db.publik, '3201')
  const figureOf = (kode: 'ditinjau' | 'dikeluarkan' | 'dilaporkan') =>
    pickNilai(all, { kode, periode: '2026-11', program: 'PBI' })
  assert.deepEqual(
    [figureOf('ditinjau').dari, figureOf('dikeluarkan').dari, figureOf('dilaporkan').dari],
    [13, 13, 0],
  )
  assert.equal(figureOf('ditinjau').terbit, undefined)
})

/** Nobody, or up to 12, lost PIP or BPNT; nearly all were paid in full; and few had their appeal granted. */
async function storeBounds(periode: string): Promise<void> {
  const key = { periode, kode_wilayah: '3201', kelompok: '' }
  const noneOf = (dari: number) => ({
    ...key,
    bagian: 0,
    dari,
    batas: boundSpans([0, 12], [dari - 3, dari + 3]),
  })
  const { part, rest, whole } = noneOf(205).batas
  const rows: Stored[] = [
    { ...noneOf(121), kode: 'dikeluarkan', program: 'PIP' },
    { ...noneOf(100_001), kode: 'dikeluarkan', program: 'BPNT' },
    { ...noneOf(61), kode: 'dikabulkan', program: '' },
    {
      ...noneOf(205),
      kode: 'dibayar_penuh',
      program: '',
      bagian: 205,
      batas: { part: rest, rest: part, whole },
    },
  ]
  await act(regency, 'sistem', (own) => insertIndikator(own, periode, rows))
}

const readLines = async (query: string) =>
  (await read(`/angka/indikator/3201/csv?${query}`)).replaceAll('"', '')
const BOUNDS = /,205,,94,100,rentang[^]*,100001,,0,1,rentang[^]*,121,,0,11,rentang/

test('a month whose files gave the middle of a bound keeps them, and its corrections give the bound', async () => {
  await testDb.setJam('2027-04-01T00:25:00+07:00')
  await storeCounts(regency, '2027-03')
  await storeBounds('2027-01')
  const downloads = '/angka/2027-01/3201?bagian=unduh'
  assert.doesNotMatch(await read(downloads), /tengah sebuah rentang/)
  await testDb.owner.query(`update indikator set definisi = 4 where periode = '2027-01'`)
  const hash = createHash('sha256')
  for (const jenis of ['csv', 'json'])
    hash.update(await read(`/angka/indikator/3201/${jenis}?periode=2027-01`))
  hash.update(await read('/angka/2027-01/32/peta.geojson'))
  // what the code of those definitions serves for these rows
  assert.equal(hash.digest('hex').slice(0, 16), 'f1cc55a19e23d365')
  assert.match(await readLines('periode=2027-01'), /,121,6,0,11,ada/)
  assert.match(await read(downloads), /tengah sebuah rentang[^<]*<a href="[^"]*ralat=ya/)
  const corrections = await readLines('periode=2027-01&ralat=ya')
  assert.match(corrections, BOUNDS)
  assert.doesNotMatch(corrections, /dikabulkan/)
})

test('a new month’s files give a bound and no percentage, and claim the same lines of the log', async () => {
  await storeBounds('2027-02')
  assert.match(await readLines('periode=2027-02'), BOUNDS)
  assert.doesNotMatch(await readLines('periode=2027-02&ralat=ya'), /rentang/)
  const { claims } = await readClaims(Buffer.from(await read('/angka/indikator/3201/csv')))
  const own = claims.filter(({ periode }) => periode > '2027')
  assert.equal(own.length, 8)
  for (const claim of own)
    assert.ok((await readTablePart(testDb.db.publik, claim))?.includes(claim.line), claim.line)
})

test('pages and maps print a bound as a bound, in old months too', async () => {
  for (const periode of ['2027-01', '2027-02']) {
    assert.match(
      textOf(await read(`/angka/${periode}/3201/indikator/dikeluarkan`)),
      /≤11% 0–12 dari sekitar 121/,
    )
    for (const path of ['3201', '32/peta?angka=indikator.dibayar_penuh'])
      assert.match(await read(`/angka/${periode}/${path}`), />≥94%</)
  }
})

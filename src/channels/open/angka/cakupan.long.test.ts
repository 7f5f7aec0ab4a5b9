import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { listByHand } from '../../../../test/support/bnba/count-by-hand.ts'
import { makePopulation } from '../../../../test/support/bnba/population.ts'
import { storeBnba } from '../../../../test/support/bnba/store.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { readPlainText } from '../../../../test/support/files/pdf-text.ts'
import { act, actor, createRegency, type OfficerName, runWithout } from '../../../../test/support/regency.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { readFilter } from '../../../measures/bnba/filter.ts'
import { runIndikator } from '../../../measures/indikator/indikator-jobs.ts'
import { addIndikatorRoutes } from '../../../measures/indikator/indikator-routes.ts'
import { insertBerjalan } from '../../../measures/indikator/berjalan/berjalan-store.ts'
import { readTablePart } from '../../../benefits/log/table-leaves.ts'
import { addKajianRoutes } from '../kajian/kajian-routes.ts'
import { runAngka } from '../../../measures/published/angka/angka-jobs.ts'
import { addAngkaRoutes } from './angka-routes.tsx'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const people = await makePopulation(500, 74)
await storeBnba(regency, people)
const deps = { publik: testDb.db.publik, wilayah: loadWilayah() }
const app = createOfficeApp(
  doorsOf(regency),
  (own) => addAngkaRoutes(own, deps),
  (own) => addKajianRoutes(own, deps),
  (own) => addIndikatorRoutes(own, deps),
)
const ask = clientOf(app)
after(async () => {
  await app.close()
  await testDb.close()
})

/** Without the sealed, as every list. */
function countByHand(who: OfficerName, query: string): number {
  const filter = readFilter(Object.fromEntries(new URLSearchParams(query)), actor(who))
  return listByHand(people, actor(who).tugas[0] ?? '', filter).length
}

async function countOn(day: string): Promise<void> {
  await testDb.setJam(`${day}T01:00:00+07:00`)
  for (const run of [runAngka, runIndikator]) await run(regency.setara, actor('sistem'))
}

async function readChart(path: string): Promise<string> {
  const { body } = await ask('', 'GET', path)
  assert.deepEqual(findHtmlFaults(body), [])
  const [section = ''] = /<section.*?<\/section>/s.exec(body.slice(body.indexOf('<h1'))) ?? []
  return section.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')
}

test('each exact figure is the length of the list that it opens; a village has none about disability', async () => {
  for (const who of ['hendra', 'rina'] as const) {
    const { body } = await ask(who, 'GET', '/petugas/cakupan')
    const links = [...body.replaceAll('&amp;', '&').matchAll(/bnba\?([^"]+)"[^>]*>(\d+) \(/g)]
    assert.ok(links.length >= 15, `${who}: ${links.length}`)
    for (const [, query = '', total] of links) assert.equal(Number(total), countByHand(who, query), query)
    assert.equal(body.includes('disabilitas'), who === 'hendra')
    assert.ok(
      links.some(([, query]) => query?.includes('tidak_menerima')),
      'some have only insurance',
    )
    assert.doesNotMatch(body, /Masyarakat adat/)
  }
  assert.equal((await ask('hendra', 'GET', '/petugas/cakupan?wilayah=3202')).statusCode, 403)
  assert.equal((await ask('gita', 'GET', '/petugas/cakupan?wilayah=3201')).statusCode, 403)
})

test('the published counts are those of the lists but for the noise, so they hold no sealed person', async () => {
  await countOn('2026-12-01')
  const { nilai } = (await ask('', 'GET', '/angka/indikator/3201/json?periode=2026-11')).json<{
    nilai: { indikator: string; kelompok: string; bagian: number | null; dari: number }[]
  }>()
  const groups = { '': '', lansia: 'umur_dari=60', disabilitas: 'disabilitas=ya', belum_ber_nik: 'nik=tidak' }
  for (const [kode, desil] of Object.entries({
    cakupan: '1,2,3,4',
    cakupan_tanpa_desil: '3-6,tidak_diketahui',
  }))
    for (const [kelompok, query] of Object.entries(groups)) {
      const line = nilai.find((one) => one.indikator === kode && one.kelompok === kelompok)
      const count = (more: string) => countByHand('hendra', `desil=${desil}&${query}&${more}`)
      // a doubled step moves part and rest by up to 7 each; the sealed are about a hundred
      assert.ok(line && Math.abs(line.dari - count('')) <= 14, `${kode} ${kelompok}`)
      if (kode === 'cakupan') assert.ok(Math.abs((line.bagian ?? 0) - count('bantuan=ya')) <= 7, kelompok)
    }
})

test('after a rollback, the pages and the job find no perturbed count, and the public log all', async () => {
  const row = { periode: '2026-10', diusulkan_pada: '2026-T4', kode_wilayah: '3201', program: '', dari: 50 }
  await act(regency, 'sistem', (own) =>
    insertBerjalan(own, '2026-10', [
      { ...row, kode: 'corong', kelompok: '', bagian: 13 },
      { ...row, kode: 'corong', kelompok: 'lansia', bagian: 20 },
    ]),
  )
  const read = (text: string) =>
    act(regency, 'sistem', async ({ tx }) => (await sql.raw(text).execute(tx)).rows.length)
  for (const source of [`nilai_wilayah('3201')`, `nilai_periode('2026-11', '', '{}')`])
    assert.equal(await read(`select * from ${source}`), 0)
  for (const source of [
    `corong_berjalan_di('2026-10', '')`,
    `corong_berjalan where periode = '2026-10' and kode <> ''`,
  ])
    assert.deepEqual(
      [await read(`select batas[1:2] as part from ${source}`), await read(`select batas from ${source}`)],
      [1, 2],
    )
  assert.match(
    await readTablePart(deps.publik, { nama: 'indikator_batas', periode: '2026-11', kode_kabkota: '3201' }),
    /cakupan/,
  )
})

test('the page and the study open with the groups, and say how many have no decile', async () => {
  const chart = await readChart('/en/angka/2026-11/3201?bagian=cakupan')
  assert.match(
    chart,
    /Without a valid NIK (Behind )?\d+% ±\d+ About \d+ in all\. \d+ more with no \w+\. Everybody else \d+%/,
  )
  assert.match(chart, /People with no \w+: about \d+\. \D+\d+% ±/)
  assert.match(chart, /adat communities Too few/)
  assert.match(
    await readChart('/en/angka/2026-11/32/indikator/cakupan'),
    /November 2026 \d+%.*Kabupaten Bogor \d+%/,
  )
  const [first = ''] = readPlainText((await ask('', 'GET', '/en/angka/kajian/2026-T4/3201/pdf')).rawPayload)
  assert.match(first.replace(/\s/g, ''), /WithoutavalidNIKAbout\d+inall\.\d+morewithnodecile\.\d+%/)
})

test('a regency on its own that has no deciles shows everybody, and does not call them poor', async () => {
  await runWithout(regency)
  await testDb.owner.query('delete from desil')
  await countOn('2027-01-01')
  assert.match(
    await readChart('/en/angka/2026-12/3201?bagian=cakupan'),
    /not known whether they are poor\. Aged 60 or more (Behind )?\d+%/,
  )
})

test('without the ministry’s recipients coverage is unknown, not nearly zero', async () => {
  await testDb.owner.query(`delete from penetapan_butir; delete from kepesertaan where program <> 'PBI'`)
  await countOn('2027-02-01')
  assert.match(
    await readChart('/en/angka/2027-01/3201?bagian=cakupan'),
    /^[^%]*Not known for this month[^%]*$/,
  )
})

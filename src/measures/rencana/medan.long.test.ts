import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { rowsOf } from '../../../test/support/measures/board.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { fillForm } from '../../../test/support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { createRegency, DESA, DESA_LAIN } from '../../../test/support/regency.ts'
import { sendTable } from '../../../test/support/files/table-form.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const app = createOfficeApp(doorsOf(await createRegency(testDb)))
const ask = clientOf(app)
const read = async () => rowsOf((await ask('hendra', 'GET', '/petugas/rencana')).body)
const post = async (path: string, input: object) =>
  (await ask('hendra', 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...input })).json()
const upload = (file: string | Buffer) =>
  sendTable(app, 'agus', '/petugas/rencana/uploadMedan', { tabel_medan: Buffer.from(file) })
const forget = () => testDb.owner.query('delete from medan_desa')
const stored = async () => {
  const text = 'select medan, count(*)::int from medan_desa group by medan order by medan'
  return (await testDb.owner.query({ text, rowMode: 'array' })).rows
}
const CIBINONG = '320101'
const [village, other] = [loadWilayah().nama(DESA), loadWilayah().nama(DESA_LAIN)]

test('terrain by district lowers the bound, and the warning goes with the last village', async () => {
  await post('rencana/recordRencana', { tahun_anggaran: 2026, keluarga_rencana: 20_000 })
  assert.match(await read(), /Medan 435 desa belum dicatat.* sampai 19 petugas lapangan, tim 22 orang/)
  await fillForm(app, 'agus', '/petugas/rencana/recordMedanKecamatan', [
    ['medan', 'kota'],
    ['kecamatan_medan', CIBINONG],
  ])
  assert.match(await read(), /Medan 422 desa belum dicatat[^]*^Cibinong \| kota: 13 desa$/m)
  await post('rencana/recordMedanKecamatan', { medan: 'terpencil', kecamatan_medan: ['3201'] })
  const page = await read()
  assert.match(page, /^Petugas lapangan \| 19 orang \| belum dicatat/m)
  assert.doesNotMatch(page, /Awas|bisa sampai|terberat/)
})

test('a village keeps its own terrain against its district’s, unless the officer says otherwise', async () => {
  await post('kunjungan/recordMedan', { kode_desa: DESA, medan: 'kepulauan' })
  const district = { medan: 'bukit', kecamatan_medan: [CIBINONG] }
  const { hasil } = await post('rencana/recordMedanKecamatan', district)
  assert.deepEqual(hasil, { desa_dicatat: 12, desa_tetap: 1, desa_belum: 0 })
  assert.match(await read(), /^Cibinong \| kepulauan: 1 desa; bukit: 12 desa$/m)
  await post('rencana/recordMedanKecamatan', { ...district, timpa_desa: true })
  assert.match(await read(), /^Cibinong \| bukit: 13 desa$/m)
  const foreign = await post('rencana/recordMedanKecamatan', { ...district, kecamatan_medan: ['320201'] })
  assert.equal(foreign.code, 'masukan.tidak_sah')
})

test('the list of villages comes back as it went, and changes nothing', async () => {
  const before = await stored()
  const { words, confirm } = await upload(
    (await ask('agus', 'GET', '/petugas/rencana/medan.xlsx')).rawPayload,
  )
  assert.match(words, /435 desa mendapat medan/)
  await confirm()
  assert.deepEqual(await stored(), before)
})

test('a file names places by code or by name, and a village’s row stands over its district’s', async () => {
  for (const file of [
    `kode_wilayah,medan\n${DESA},terpencil\n32.01.01,bukit\n32.01.02,`,
    `MEDAN DESA 2026;;;\n\nNo;Distrik;Kampung;Kondisi Medan\n1;KEC. CIBINONG;;Perbukitan\n2;Distrik Cibinong;Kampung ${village};Sangat Terpencil\n3;Citeureup;;-`,
    `Kabupaten,Kode Kecamatan,Kode Desa,Nama Desa,Topografi\nKAB. BOGOR,320101,,,berbukit\nBogor,320101,${DESA},Pd. Rajek,TERPENCIL\nBogor,320102,,,`,
  ]) {
    await forget()
    const { words, confirm } = await upload(file)
    assert.match(
      words,
      /1 baris dilewati, karena medannya kosong.* 13 desa mendapat medan.* 422 desa belum/,
      words,
    )
    assert.deepEqual(await stored(), [])
    await confirm()
    assert.deepEqual(await stored(), [
      ['bukit', 12],
      ['terpencil', 1],
    ])
  }
})

test('a word that is no terrain for sure is asked, and a column can be pointed at', async () => {
  await forget()
  const page = await upload('Wilayah kerja,medan\nCibinong,Pegunungan')
  const word = /name="([^"]*kata\.medan[^"]*)"/.exec(page.html)?.[1] ?? assert.fail(page.words)
  await (await page.answer({ [word]: 'terpencil', 'kolom.0': 'kecamatan' })).confirm()
  assert.deepEqual(await stored(), [['terpencil', 13]])
})

test('what a file leaves in doubt is named, and nothing is stored', async () => {
  await forget()
  const head = 'kode_wilayah,kecamatan,desa,medan\n320102,,,datar\n'
  for (const [file, said] of [
    [`${head}320101,,,pegunungan`, /pegunungan tidak dikenal\. Tulis kota/],
    [`${head}320201,,,bukit`, /kode kecamatan atau desa di daerah ini/],
    [`${head}3201019999,,,bukit`, /kode kecamatan atau desa di daerah ini/],
    [`${head}32.01.02,,,bukit`, /dengan medan yang lain/],
    [`${head}${DESA},,${other},bukit`, /menunjuk tempat yang berbeda/],
    [`${head}${DESA},Citeureup,,bukit`, /menunjuk tempat yang berbeda/],
    [`${head},Cibinung,,bukit`, /3 Perlu dilihat: Kecamatan: Kecamatan Cibinung tidak ada/],
    [`${head},,Sukamaju,bukit`, /Sukamaju tidak ditemukan, atau ada lebih dari satu/],
    [`${head},,,bukit`, /tidak menyebut tempatnya/],
    ['kabupaten,kecamatan,medan\nKota Bogor,Cibinong,kota', /Kota Bogor bukan daerah Anda/],
    ['kecamatan,medan\nCibinong,', /Tidak ada baris yang medannya diisi/],
  ] as const)
    assert.match((await upload(file)).words, said)
  assert.deepEqual(await stored(), [])
})

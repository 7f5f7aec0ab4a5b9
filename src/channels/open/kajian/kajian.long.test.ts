import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { parse } from 'csv-parse/sync'
import { fromBufferPromise } from 'yauzl'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { storeCounts, storeFigures } from '../../../../test/support/measures/figures.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { readBoldText, readPlainText, readText } from '../../../../test/support/files/pdf-text.ts'
import { act, actor, createRegency, DESA, DESA_LAIN, runWithout } from '../../../../test/support/regency.ts'
import { ANNOUNCEMENT } from '../../../../test/support/measures/survei.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { insertBerjalan } from '../../../measures/indikator/berjalan/berjalan-store.ts'
import { STAGE_CODES } from '../../../measures/indikator/indikator.ts'
import { runAngka } from '../../../measures/published/angka/angka-jobs.ts'
import { addKajianRoutes } from './kajian-routes.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const deps = { publik: testDb.db.publik, wilayah: loadWilayah() }
const app = createOfficeApp(doorsOf(regency), (own) => addKajianRoutes(own, deps))
const ask = clientOf(app)
after(async () => {
  await app.close()
  await testDb.close()
})

const EVENT = {
  kode_desa: DESA,
  tanggal: '2026-11-02',
  cara_jangkau: 'pertemuan',
  untuk_kelompok: 'disabilitas',
}
const record = (who: Parameters<typeof ask>[0], more: object = {}) =>
  ask(who, 'POST', '/api/v1/penjangkauan/recordPenjangkauan', {
    peristiwa_id: randomUUID(),
    ...EVENT,
    ...more,
  })

async function unpack(path: string): Promise<Map<string, Buffer>> {
  const answer = await ask('', 'GET', `/angka/kajian/${path}/zip`)
  assert.equal(answer.statusCode, 200, answer.body.slice(0, 300))
  const zip = await fromBufferPromise(answer.rawPayload)
  const files = new Map<string, Buffer>()
  for await (const entry of zip.eachEntry())
    files.set(entry.fileName, await buffer(await zip.openReadStreamPromise(entry)))
  return files
}

const rowsOf = (files: ReadonlyMap<string, Buffer>, name: string) =>
  parse<Record<string, string>>(files.get(name) ?? '', { columns: true })

test('an empty register has no study', async () => {
  for (const path of ['2026-T4/indonesia', '2026-T5/3201', '2026-T4/320101', 'kemarin/3201'])
    assert.equal((await ask('', 'GET', `/angka/kajian/${path}/pdf`)).statusCode, 404, path)
})

test('an outreach event is recorded once, in the own region, and not before it was held', async () => {
  assert.equal((await record('rina')).statusCode, 200)
  assert.equal((await record('hendra')).statusCode, 200)
  assert.equal((await record('rina', { kode_desa: DESA_LAIN })).statusCode, 403)
  for (const wrong of [{ tanggal: '2026-11-30' }, { kode_desa: '3201999999' }, { untuk_kelompok: 'agama' }])
    assert.equal((await record('hendra', wrong)).statusCode, 422, JSON.stringify(wrong))
  assert.equal((await testDb.owner.query('select from penjangkauan')).rowCount, 1)
  assert.match((await ask('hendra', 'GET', '/petugas/penjangkauan')).body, /Pertemuan warga/)
})

test('the study of a regency on its own counts the event, and the proposals from that village only', async () => {
  for (let n = 0; n < 21; n += 1)
    await createCase(regency, `Warga ${n}`, 'diajukan', 'langsung', n < 12 ? DESA : DESA_LAIN)
  await runWithout(regency)
  await testDb.setJam('2026-12-03T09:00:00+07:00')
  await runAngka(regency.setara, actor('sistem'))
  await storeCounts(regency, '2026-10')
  await storeFigures(regency, '2026-10')
  const files = await unpack('2026-T4/3201')
  assert.deepEqual(rowsOf(files, 'penjangkauan.csv'), [
    { cara: 'pertemuan', untuk: 'disabilitas', jumlah: '1' },
  ])
  const counts = rowsOf(files, 'usulan.csv').map(
    ({ periode, angka, jumlah }) => `${periode} ${angka} ${jumlah}`,
  )
  assert.deepEqual(counts, [
    '2026-10 masuk 200',
    '2026-10 tidak 40',
    '2026-10 tidak.mampu 30',
    '2026-11 masuk 20',
    '2026-11 menyusul 10',
  ])
})

test('the package describes each of its files, holds only tens, and says unknown where nothing is known', async () => {
  const files = await unpack('2026-T3/3201')
  const described: { created: string; description: string; resources: { path: string }[] } = JSON.parse(
    String(files.get('datapackage.json')),
  )
  assert.match(described.created, /^2026-12-03/)
  assert.match(described.description, /agama/i)
  assert.deepEqual(
    ['datapackage.json', ...described.resources.map(({ path }) => path)].toSorted(),
    [...files.keys()].toSorted(),
  )
  const lines = rowsOf(files, 'indikator.csv')
  assert.deepEqual(new Set(lines.map((one) => one['periode'])), new Set(['2026-08', '2026-09', '2026-T3']))
  assert.ok(lines.every(({ bagian, dari }) => Number(bagian) % 10 === 0 && Number(dari) % 10 === 0))
  const usable = lines.find((one) => one['indikator'] === 'berguna')
  assert.deepEqual([usable?.['persen'], usable?.['keadaan']], ['', 'tidak_diketahui'])
  assert.ok(lines.some((one) => one['kelompok'] === 'kanal.sms'))
})

test('the report is dated and has all its parts, in each language', async () => {
  const { headers, rawPayload } = await ask('', 'GET', '/en/angka/kajian/2026-T3/3201/pdf')
  assert.match(String(headers['content-disposition']), /setara-kajian-2026-T3-3201-2026-12-03\.pdf/)
  const said = readText(rawPayload).join(' ').replace(/\s/g, '')
  for (const part of [
    'Bogor',
    '85%',
    'Findings',
    'From month to month',
    'The rules for findings',
    'Who is missed',
    'From being proposed',
    'Needs at the visit',
    'Outreach',
    'What this report cannot tell',
  ])
    assert.ok(said.includes(part.replace(/\s/g, '')), `${part} in ${said}`)
  for (const bahasa of ['jv', 'su'])
    assert.equal((await ask('', 'GET', `/${bahasa}/angka/kajian/2026-T4/indonesia/pdf`)).statusCode, 200)
})

const findingsOf = async (path: string) =>
  rowsOf(await unpack(path), 'temuan.csv')
    .map(({ hal, temuan }) => `${hal}. ${temuan}`)
    .join('\n')

test('the findings follow from the published figures, and the package holds what they compare with', async () => {
  const found = await findingsOf('2026-T3/3201')
  assert.match(
    found,
    /Dibayar penuh, antara daerah\. Kabupaten Cilacap: 45%\. Kabupaten Bogor: 85%\. Bedanya sedikitnya 3\d poin/,
  )
  assert.match(found, /sebelum “Lolos verifikasi”, dari yang diusulkan\. Penyandang disabilitas: \d+–\d+%/)
  assert.match(
    found,
    /Memburuk: Layak, tetapi di luar kuota\. Dari 20% pada Agustus 2026 menjadi 25% pada September/,
  )
  const compared = rowsOf(await unpack('2026-T3/3201'), 'pembanding.csv')
  assert.ok(compared.some((one) => one['kode_wilayah'] === '3301' && one['persen'] === '45'))
})

test('a province’s figure has not changed when a regency joined it', async () => {
  await testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota) values ('2026-09', 'masuk', '3202', 50, '3202')`,
  )
  assert.doesNotMatch(await findingsOf('2026-T3/32'), /Membaik|Memburuk/)
})

test('the findings fill the first page and no more, with a survey’s groups', async () => {
  const eksklusi = (persen: number) => ({
    persen,
    bawah: persen - 5,
    atas: persen + 5,
    n: 200,
    mutu: 'andal',
  })
  const golongan = Object.entries({ disabilitas: 70, tanpa_disabilitas: 40 }).map(([nama, persen]) => {
    return { golongan: nama, keadaan: 'ada', sebagian: false, eksklusi: eksklusi(persen) }
  })
  const semua = { eksklusi: eksklusi(45), inklusi: null, luar_register: null, respons_persen: 90 }
  await testDb.owner.query(
    `with s as (insert into survei (survei_id, kode_wilayah, program, periode, definisi, pelaksana, komitmen)
       values (gen_random_uuid(), '3201', 'PKH', '2026-09', $1, $2, repeat('a', 64)) returning *)
     insert into survei_terbitan (survei_id, kode_wilayah, benih, isi) select survei_id, kode_wilayah, '', $3 from s`,
    [ANNOUNCEMENT.definisi_miskin, '#panic("x") *Lembaga*', { semua, strata: [], golongan }],
  )
  const { rawPayload } = await ask('', 'GET', '/en/angka/kajian/2026-T3/indonesia/pdf')
  const [first = '', second = ''] = readPlainText(rawPayload).map((page) => page.replace(/\s/g, ''))
  assert.match(first, /45%ofpoorfamilies.*Withadisabledmember:70%.*atleast20points.*rulesareintheannex/)
  assert.match(second, /#panic\("x"\)\*Lembaga\*/)
})

test('an office with hardly any figures gets a short page without a claim, and no chart', async () => {
  await testDb.owner.query(
    `insert into angka (periode, hal, kode_wilayah, jumlah, kode_kabkota) values ('2026-02', 'masuk', '3201', 10, '3201')`,
  )
  const files = await unpack('2026-T1/3201')
  assert.deepEqual(rowsOf(files, 'temuan.csv'), [])
  const pdf = files.get('kajian.pdf') ?? Buffer.of()
  const [first = ''] = readPlainText(pdf)
  assert.match(first.replace(/\s/g, ''), /belumcukupuntuksebuahtemuan/)
  assert.doesNotMatch(first, /%/)
  assert.match(readBoldText(pdf)[1] ?? '', /^Lampiran/)
})

test('people of a running cohort are still on their way: nobody is said to have dropped out', async () => {
  const place = { periode: '2026-05', diusulkan_pada: '2026-T2', kode_wilayah: '3201', kelompok: '' }
  const rows = STAGE_CODES.map((kode, at) => {
    const bagian = [900, 200, 100, 100][at] ?? 0
    return { ...place, kode, bagian, dari: 1000, program: '' }
  })
  await act(regency, 'sistem', (own) => insertBerjalan(own, place.periode, rows))
  await storeCounts(regency, place.periode)
  const found = await findingsOf('2026-T2/3201')
  assert.match(
    found,
    /^Terbanyak masih di tahap sebelum “Terdaftar”, dari yang diusulkan\. Semua orang: 6\d–7\d%\.$/,
  )
  const lines = rowsOf(await unpack('2026-T2/3201'), 'indikator.csv')
  assert.equal(lines.filter((one) => one['diusulkan_pada'] === '2026-T2').length, STAGE_CODES.length)
})

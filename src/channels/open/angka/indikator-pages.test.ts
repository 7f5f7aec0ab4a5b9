import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { storeCounts, storeFigures } from '../../../../test/support/measures/figures.ts'
import { findHtmlFaults } from '../../../../test/support/pages/html.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { createRegency } from '../../../../test/support/regency.ts'
import { INDIKATOR } from '../../../measures/indikator/indikator.ts'
import { sayIndikator } from '../../../measures/indikator/indikator-words.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ publik: testDb.db.publik })
const ask = createOfficeClient(regency)
after(async () => {
  await app.close()
  await testDb.close()
})

/** The words of a section of a page. */
function read(html: string, id: string): string {
  const [section = ''] = new RegExp(`<section id="${id}">.*?</section>`, 's').exec(html) ?? []
  return section.replace(/<[^>]+>/g, ' ').replace(/\s+/g, ' ')
}

async function open(url: string): Promise<string> {
  const { statusCode, body } = await app.inject(url)
  assert.equal(statusCode, 200, url)
  assert.deepEqual(findHtmlFaults(body), [], url)
  return body
}

/** All subjects that a summary links to, one after the other. */
async function openParts(url: string): Promise<string> {
  const links = [...(await open(url)).matchAll(/href="([^"]+\?bagian=[^"]+)"/g)]
  return (await Promise.all(links.map(([, href = '']) => open(href)))).join('')
}

test('before the first month has ended, the head’s page of figures says so and shows no figure', async () => {
  const { body } = await ask('hendra', 'GET', '/petugas/angka')
  assert.match(body, /Belum ada bulan yang dihitung/)
  assert.doesNotMatch(body, /\d%/)
})

test('a month without indicators shows five unknowns and no zero', async () => {
  await storeCounts(regency, '2026-10')
  const page = await openParts('/angka/2026-10/3201')
  assert.equal(read(page, 'lima-t').match(/Itu bukan nol/g)?.length, 5)
  assert.match(read(page, 'corong'), /Belum diketahui/)
  assert.doesNotMatch(read(page, 'lima-t') + read(page, 'indikator'), /\d%/)
})

test('the page has the five T and their trends, on a scale; nothing stands in for an unknown one', async () => {
  await storeFigures(regency, '2026-10')
  const page = await openParts('/angka/2026-10/3201')
  const five = read(page, 'lima-t')
  assert.match(five, /Dibayar penuh 90% 60% 90% Membaik Naik 10 poin sejak Agustus 2026/)
  assert.match(five, /Tepat sasaran Keluarga miskin yang terjangkau Belum diketahui [^%]*Perlu survei/)
  assert.equal(five.match(/Itu bukan nol/g)?.length, 2)
  assert.match(five, /September 2026 \D+ 85% 73% \D+ 59%/)
  assert.match(five, /14 hari 64% Tidak dibandingkan dengan Agustus 2026/, 'its kinds are not known')
})

test('the summary leads with the counts, and each released anchor stands at the link to its subject', async () => {
  assert.match(await open('/angka/2026-10/3201'), />2\.550<.*id="cakupan".*id="lima-t".*>78%</s)
  for (const [place, anchors] of Object.entries({
    '': ['wilayah', 'daerah'],
    '/3201': ['cakupan', 'corong', 'lima-t', 'kebutuhan', 'indikator', 'akomodasi', 'kajian'],
  })) {
    const page = await open(`/angka/2026-10${place}`)
    for (const id of anchors) {
      const [, href = ''] = new RegExp(`id="${id}".*?href="([^"]+)"`).exec(page) ?? []
      assert.match(await open(href), new RegExp(`<(section|div) id="${id}">`))
    }
  }
  assert.doesNotMatch(await open('/angka/2026-10/320101?bagian=kajian'), /id="kajian"/)
})

test('an earlier month shows nothing that was counted later', async () => {
  const page = await openParts('/angka/2026-08/3201')
  assert.doesNotMatch(read(page, 'lima-t'), /September|Oktober|Naik/)
  assert.match(read(page, 'corong'), /Belum diketahui/)
})

test('the funnel names a group that is surely behind, and gives a small group a range', async () => {
  const funnel = read(await open('/angka/2026-10/3201?bagian=corong'), 'corong')
  assert.match(
    funnel,
    /triwulan 1 tahun 2026.*Dari 100 orang, 40 sampai dibayar\. Jelas tertinggal: [^,]*disabilitas, 19–25 dari 100/i,
  )
  assert.match(funnel, /adat\D* \d+–\d+% /i)
  assert.match(funnel, /SMS atau WhatsApp 100 90 \(\S+\) 80 \(\S+\) 20 \(\S+\) 20 \(\d+–\d+%\) Menerima/i)
})

test('the nation says how many regencies it is made of, and compares them', async () => {
  const page = await openParts('/angka/2026-10')
  assert.match(page, /Indonesia: 2 dari 514 kabupaten dan kota<\/h1>/)
  assert.match(read(page, 'lima-t'), /terjangkau Belum diketahui Survei hanya memberi angka per kabupaten/)
  assert.match(read(page, 'daerah'), /Kabupaten Bogor \D+ 90% 78% \D+ 64% Kabupaten Cilacap \D+ 45% 39%/)
})

test('each indicator has a page with its method, and stands on the page of all methods', async () => {
  const methods = await open('/en/angka/cara')
  for (const { kode, nomor } of INDIKATOR) {
    assert.match(methods, new RegExp(`id="${kode}">${nomor}\\. `))
    const page = await open(`/angka/2026-10/indonesia/indikator/${kode}`)
    assert.ok(page.includes(sayIndikator('id', kode).cara.slice(0, 20)), kode)
  }
  assert.match(await open('/en/angka/2026-10/3201/indikator/eksklusi'), /estimate can miss by more/)
  assert.match(await open('/su/angka/2026-10/3201/indikator/dibayar_tepat'), /BPNT\)?<\/th><td><strong>78%/)
  for (const url of [
    '2026-10/3201/indikator/agama',
    '2026-10/320101/indikator/padan',
    '2026-11/3201/indikator/padan',
  ])
    assert.equal((await app.inject(`/angka/${url}`)).statusCode, 404, url)
})

test("the cumulative 19.05 percent stands beside the share that is fresh, and no page divides a month's updates by all records", async () => {
  assert.match(await open('/angka/2026-10/3201/indikator/mutakhir'), /19,05%/)
  for (const url of ['/angka/2026-10', '/angka/2026-10/3201', '/angka/2026-10/3201/indikator/diperbarui'])
    assert.doesNotMatch((await open(url)) + (await openParts(url)), /19,05|6\.620|sekitar 10%/, url)
})

test("the head, the province and the ministry see their own place's figures; a verifikator sees none", async () => {
  const home = async (who: Parameters<typeof ask>[0]) => (await ask(who, 'GET', '/petugas')).body
  const head = (await ask('hendra', 'GET', '/petugas/angka')).body
  assert.match(read(head, 'lima-t'), /78%/)
  assert.match(head, /href="\/petugas\/indikator\/dibayar_tepat\?periode=2026-10&amp;wilayah=3201"/)
  const figures = async (who: Parameters<typeof ask>[0]) => (await ask(who, 'GET', '/petugas/angka')).body
  assert.match(await home('gita'), /href="\/petugas\/angka">Capaian 5T/)
  assert.match(read(await figures('gita'), 'daerah'), /Kabupaten Bogor \D+ 90% 78% \D+ 64% $/)
  assert.match(read(await figures('lestari'), 'daerah'), /Kabupaten Cilacap/)
  assert.doesNotMatch(await home('budi'), /class="ukuran/)
})

test('the nation’s change is proved by its regencies, and months of other definitions are not compared', async () => {
  const five = async (kode: string) => read(await open(`/en/angka/2026-10${kode}?bagian=lima-t`), 'lima-t')
  const countFormerly = (periode: string) =>
    testDb.owner.query('update indikator set definisi = 1 where periode = $1', [periode])
  assert.match(await five(''), /Paid in full [\d% ]+Better Up \d points since August/)
  await countFormerly('2026-08')
  assert.match(await five('/3201'), /Better Up 5 points since September/)
  await countFormerly('2026-09')
  assert.match(
    await five('/3201'),
    /Paid in full 90% Not compared with September 2026: it was counted another way/,
  )
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { reportDeath } from '../../../../test/support/kematian.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'
import { freeze } from '../../../../test/support/pengesahan.ts'
import {
  actor,
  createRegency,
  listCitizen,
  runWithout,
  WINDOW_CLOSED,
  WINDOW_OPEN,
} from '../../../../test/support/regency.ts'
import { followDeaths } from '../../../benefits/penyerahan/follow-deaths.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

const plain = (html: string) =>
  html
    .replace(/<[^>]*>/g, ' ')
    .replace(/\s+/g, ' ')
    .trim()

/** The page's steps by their names, after checking that each link opens for the head. */
async function readMonth(): Promise<{ next: string; steps: Record<string, string> }> {
  const { body } = await ask('hendra', 'GET', '/petugas/bulan')
  const rows = [...body.matchAll(/<tr><td><a href="([^"]+)">\d+\. ([^<]+)<\/a>(.*?)<\/tr>/g)]
  for (const href of new Set(rows.map(([, own = '']) => own.replaceAll('&amp;', '&'))))
    assert.equal((await ask('hendra', 'GET', href)).statusCode, 200, href)
  return {
    next: plain(body.match(/<p class="note info">.*?<\/p>/g)?.join('') ?? ''),
    steps: Object.fromEntries(rows.map(([, , nama = '', rest = '']) => [nama, plain(rest)])),
  }
}

const BEFORE = [
  'Usulan',
  'Kunjungan',
  'Verifikasi usulan',
  'Verifikasi PBI-JKN',
  'Verifikasi kelayakan',
  'Pembekuan daftar',
  'Surat pengesahan usulan',
  'Surat pengesahan PBI-JKN',
  'Surat pengesahan kelayakan',
]
const AFTER = ['Pemadanan dengan catatan sipil', 'Kabar untuk warga', 'Pembayaran']

test('the head reaches the month from the home page; where nothing happened, nothing is called done', async () => {
  assert.match((await ask('hendra', 'GET', '/petugas')).body, /<a href="\/petugas\/bulan">Bulan ini/)
  const { next, steps } = await readMonth()
  assert.deepEqual(Object.keys(steps), [
    ...BEFORE,
    'Pengiriman ke kementerian',
    'Penetapan kementerian',
    ...AFTER,
  ])
  assert.doesNotMatch(Object.values(steps).join(), /selesai/)
  assert.match(next, /tidak ada langkah yang menunggu/)
})

test('it follows the proposals to their letter, with who is next and by when', async () => {
  await createCase(regency, 'Bu Sariyem', 'layak', 'langsung')
  const ready = await readMonth()
  assert.match(
    ready.next,
    /^Berikutnya: Pembekuan daftar \. Daftar usulan: 1 keluarga \(1 orang\) siap dibekukan/,
  )
  assert.match(ready.steps['Kunjungan'] ?? '', /^selesai 1 keluarga \(1 orang\) dikunjungi bulan ini/)
  assert.match(ready.steps['Pembekuan daftar'] ?? '', /kepala dinas sosial 17 November 2026$/)
  await testDb.setJam(WINDOW_CLOSED)
  assert.match((await readMonth()).steps['Pembekuan daftar'] ?? '', /^masanya lewat .* ikut bulan depan/)
  await testDb.setJam(WINDOW_OPEN)
  await freeze(regency, 'bulan ini')
  await createCase(regency, 'Pak Karta', 'diajukan', 'langsung')
  const frozen = await readMonth()
  assert.match(
    frozen.next,
    /Kunjungan \. 1 keluarga \(1 orang\) dikunjungi bulan ini\. 1 keluarga \(1 orang\) menunggu kunjungan\. Giliran Anda: Surat pengesahan usulan/,
  )
  assert.match(
    frozen.steps['Surat pengesahan usulan'] ?? '',
    /^perlu dikerjakan .* belum dicetak\. kepala dinas 17 Nov/,
  )
})

test('without the ministry an endorsed list waits for its hand-over, and no answer is awaited before', async () => {
  await testDb.setJam('2026-12-10T09:00:00+07:00')
  await createCase(regency, 'Bu Euis', 'disahkan', 'langsung')
  await runWithout(regency)
  const { steps } = await readMonth()
  const names = Object.keys(steps).filter((nama) => !nama.startsWith('Program daerah'))
  assert.deepEqual(names, [...BEFORE, 'Penyerahan ke kementerian', 'Jawaban kementerian', ...AFTER])
  assert.match(
    steps['Penyerahan ke kementerian'] ?? '',
    /^perlu dikerjakan 0 dicatat .* 1 keluarga \(1 orang\) belum diserahkan/,
  )
  assert.match(steps['Jawaban kementerian'] ?? '', /^belum waktunya .* 0 menunggu jawaban/)
  assert.match(steps['Kabar untuk warga'] ?? '', /^tidak ada yang menunggu 0 surat/, 'news needs no paper')
})

test('a death alone keeps the hand-over open', async () => {
  const { individu_id } = (
    await testDb.owner.query(`select individu_id from perkara where status = 'disahkan'`)
  ).rows[0]
  await listCitizen(regency, individu_id, '2026-01')
  await reportDeath(regency, individu_id)
  await followDeaths(regency.setara, actor('sistem'), {})
  assert.match(
    (await readMonth()).steps['Penyerahan ke kementerian'] ?? '',
    /^perlu dikerjakan .* 0 belum diserahkan\. 1 laporan meninggal atau pindah menunggu/,
  )
})

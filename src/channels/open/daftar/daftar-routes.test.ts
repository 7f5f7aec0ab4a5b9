import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { pino } from 'pino'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { act, createRegency, createCitizen, DESA } from '../../../../test/support/regency.ts'
import { createPenerima, decideLists } from '../../../../test/support/aid/recipients.ts'
import { createApp } from '../../../platform/http/app.ts'
import { createSharedCountsForTest } from '../../../../test/support/citizen/shared-counts.ts'
import { sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { addressOf, BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { addDaftarRoutes, LISTS_AN_HOUR } from './daftar-routes.tsx'
import { findDasar, listRecipients } from '../../../measures/published/daftar/daftar-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { publik } = testDb.db
const createDoor = (sharedCounts = createSharedCountsForTest()) =>
  createApp({
    logger: pino({ level: 'silent' }),
    findActor: async () => null,
    checkHealth: async () => ({ basis_data: true, migrasi: true, ruang: true }),
    isDemo: false,
    proxies: 0,
    perMinute: 1e9,
    routes: [
      (to) =>
        addDaftarRoutes(to, {
          ...{ wilayah: loadWilayah(), sharedCounts },
          findDasar: (kode) => findDasar(publik, kode),
          listRecipients: (kode, halaman) => listRecipients(publik, kode, halaman),
        }),
    ],
  })
const app = createDoor()
after(() => app.close())

const NEXT_VILLAGE = '3201011002'
const LETTERS = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
const decide = (terbuka: boolean, dasar = 'Perbup Bogor 12/2026') => decideLists(regency, terbuka, dasar)
const open = (kode = DESA, halaman = '') =>
  app.inject(`/daftar?wilayah=${kode}${halaman && `&halaman=${halaman}`}`)

const determine = (periode: string, yes: readonly string[], no: readonly string[] = []) =>
  createPenerima(regency, DESA, periode, yes, no)

const people: string[] = []
for (const huruf of LETTERS.slice(0, 12))
  people.push((await createCitizen(regency, `Warga ${huruf}`)).individu_id)
const [a = '', b = '', c = '', ...rest] = people

test('closed by default: every village has the same page, in each language, with the way to one’s own data', async () => {
  await determine('2026-10', people)
  const bare = (body: string, kode: string) =>
    body.replaceAll(loadWilayah().path(kode).toReversed().join(', '), '')
  for (const bahasa of BAHASA) {
    const path = addressOf(bahasa, '/daftar')
    const [here, there] = await Promise.all(
      [DESA, NEXT_VILLAGE].map((kode) => app.inject(`${path}?wilayah=${kode}`)),
    )
    assert.equal(here?.statusCode, 200)
    assert.equal(here?.headers['x-robots-tag'], 'noindex')
    assert.ok(here?.body.includes(wordsIn(bahasa).daftar.tutup))
    assert.equal(bare(here?.body ?? '', DESA), bare(there?.body ?? '', NEXT_VILLAGE))
    assert.match(here?.body ?? '', new RegExp(`href="${addressOf(bahasa, '/cek')}"`))
    assert.doesNotMatch(here?.body ?? '', /Warga/)
  }
})

test('opened by a legal basis: names and programme of the newest decision, nothing else; closed again, nothing', async () => {
  await decide(true)
  await determine('2026-11', people.slice(0, 11), people.slice(11))
  const { body } = await open()
  assert.match(body, /Perbup Bogor 12\/2026/)
  assert.match(body, /11 nama menurut penetapan terakhir/)
  assert.match(body, /Warga A<\/th><td[^>]*>Program Sembako/)
  assert.doesNotMatch(body, /Warga L/, 'who waits for a place does not receive')
  assert.doesNotMatch(body, /\d{16}|19\d\d|desil/i)
  await decide(false, 'Putusan PTUN 3/2026')
  assert.match((await open()).body, /Nama penerima di desa ini tidak ditampilkan/)
  assert.deepEqual(await listRecipients(publik, DESA, 1), { penerima: [], semua: 0 })
  await decide(true)
})

test('a sealed person is never listed, whatever was decided; a list of fewer than ten is empty', async () => {
  const sumber = { sumber: 'petugas', tanggal_sumber: '2026-11-10' } as const
  await act(regency, 'budi', (x) => sealIndividu(x, { individu_id: a, ...sumber }))
  const ten = await open()
  assert.match(ten.body, /10 nama/)
  assert.doesNotMatch(ten.body, /Warga A/)
  await act(regency, 'budi', (x) => sealIndividu(x, { individu_id: b, ...sumber }))
  const nine = await open()
  const none = await open(NEXT_VILLAGE)
  const desaOf = (kode: string) => loadWilayah().path(kode).toReversed().join(', ')
  assert.doesNotMatch(nine.body, /Warga/)
  assert.equal(nine.body.replaceAll(desaOf(DESA), ''), none.body.replaceAll(desaOf(NEXT_VILLAGE), ''))
})

test('another regency stays closed, and long lists are split into pages', async () => {
  assert.match((await open('3202011001')).body, /tidak ditampilkan/)
  const many: string[] = [c, ...rest]
  for (const huruf of LETTERS)
    for (const nomor of ['Satu', 'Dua'])
      many.push((await createCitizen(regency, `Orang ${huruf} ${nomor}`)).individu_id)
  await determine('2026-12', many)
  const first = (await open()).body
  assert.match(first, /62 nama[\s\S]*Halaman 1 dari 2[\s\S]*Halaman berikutnya/)
  const second = (await open(DESA, '2')).body
  assert.equal(second.match(/Program Sembako/g)?.length, 12)
  assert.match(second, /Halaman sebelumnya/)
  assert.match((await open(DESA, '9')).body, /Belum ada nama/)
})

test('a network that opens too many lists is asked to wait', async () => {
  const door = createDoor()
  const codes: number[] = []
  for (let at = 0; at < LISTS_AN_HOUR + 1; at++)
    codes.push((await door.inject(`/daftar?wilayah=${DESA}`)).statusCode)
  assert.deepEqual([codes.at(-2), codes.at(-1)], [200, 429])
  assert.equal((await door.inject('/daftar')).statusCode, 200, 'choosing a village is not opening a list')
  await door.close()
})

test('each decision to open or close stays in the audit log', async () => {
  const { rows } = await testDb.owner.query(
    "select count(*)::int as n from audit where jenis = 'daftar.decide'",
  )
  assert.deepEqual(rows, [{ n: 3 }])
})

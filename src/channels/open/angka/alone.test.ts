import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../../test/support/office-client.ts'
import { actor, createCitizen, createRegency, runWithout } from '../../../../test/support/regency.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { runIndikator } from '../../../measures/indikator/indikator-jobs.ts'
import { addKajianRoutes } from '../kajian/kajian-routes.ts'
import { runAngka } from '../../../measures/published/angka/angka-jobs.ts'
import { addAngkaRoutes } from './angka-routes.tsx'
import { findInside } from '../../../measures/published/angka/angka-store.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
await runWithout(regency)
const deps = { publik: testDb.db.publik, wilayah: loadWilayah() }
const app = createOfficeApp(
  doorsOf(regency),
  (own) => addAngkaRoutes(own, deps),
  (own) => addKajianRoutes(own, deps),
)
const ask = clientOf(app)
after(async () => {
  await app.close()
  await testDb.close()
})

async function count(): Promise<void> {
  for (const run of [runAngka, runIndikator]) await run(regency.setara, actor('sistem'))
}

test('an empty register of a regency on its own says that it has no figures', async () => {
  await count()
  for (const { body } of [await ask('', 'GET', '/angka'), await ask('hendra', 'GET', '/petugas/angka')])
    assert.match(body, /Belum ada bulan yang dihitung/)
})

test('with three people and no proposal, its first month has a page and a study, and every T is unknown', async () => {
  for (const nama of ['Sariyem', 'Made', 'Yohana']) await createCitizen(regency, nama)
  await testDb.setJam('2026-12-01T09:00:00+07:00')
  await count()
  assert.equal((await ask('', 'GET', '/angka')).headers.location, '/angka/2026-11/3201')
  const home = (await ask('hendra', 'GET', '/petugas/angka')).body
  const pages = [home, (await ask('', 'GET', '/angka/2026-11/3201?bagian=lima-t')).body]
  const unknown = pages.map((body) => body.match(/Itu bukan nol/g)?.length)
  assert.deepEqual(unknown, [5, 5])
  for (const body of pages) assert.doesNotMatch(body, />[^<]*\d%/)
  const links = [...home.matchAll(/href="(\/angka[^"]*)"/g)].map(([, href = '']) => href)
  assert.equal(links.length, 3)
  for (const href of links) assert.equal((await ask('', 'GET', href)).statusCode, 200, href)
})

test('a sealed person counts for the regency, and not for the village that can list the other nine', async () => {
  for (let n = 0; n < 7; n += 1) await createCitizen(regency, `Orang ${n}`)
  await testDb.owner.query(`update individu set terdaftar_sejak = '2026-11'`)
  const listPlaces = async (day: string, periode: string): Promise<number[]> => {
    await testDb.setJam(`${day}T09:00:00+07:00`)
    await count()
    const places = [...(await findInside(deps.publik, periode, '3201', 10))]
    return places.flatMap(([kode, figures]) => (figures['terdaftar'] === 10 ? kode.length : []))
  }
  assert.deepEqual(await listPlaces('2027-01-01', '2026-12'), [4, 6, 10])
  await testDb.owner.query(`update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
    lahir_nama_bi = null where nama_lengkap = 'Sariyem'`)
  assert.deepEqual(await listPlaces('2027-02-01', '2027-01'), [4])
})

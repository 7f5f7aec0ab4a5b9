import assert from 'node:assert/strict'
import { test } from 'node:test'
import fastify from 'fastify'
import { createTestDatabase } from '../../../test/support/database.ts'
import { send } from '../../../test/support/aid/ministry.ts'
import { appointElsewhere, createRegency } from '../../../test/support/regency.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { recordKantor } from '../../administration/kantor/record-kantor.ts'
import type { Kantor } from '../../core/petugas/kantor-store.ts'
import { type KnownOffices, ServiceWatch } from './service-watch.ts'

const BOGOR: Kantor = {
  ...{ kode_kabkota: '3201', nama: 'Dinas Sosial Kabupaten Bogor', alamat_kantor: 'Jalan Contoh 1' },
  ...{ jam_buka: 'Senin sampai Jumat', nomor_telepon: '0218750000', whatsapp: null, sms: null },
  logo_id: null,
}

async function watch(find: () => Promise<KnownOffices>, errors: unknown[] = []) {
  const service = new ServiceWatch(find, '081100000000', (error) => errors.push(error))
  const app = fastify()
  service.addTo(app)
  await app.ready()
  await app.close()
  return service.now()
}

test('the only office is on every page from the first request; of several, none speaks for all', async () => {
  const home = { kode_kabkota: '3201', nama: 'Kabupaten Bogor' }
  const of = (...list: Kantor[]) => watch(async () => ({ list, home }))
  assert.equal((await of(BOGOR)).kantor?.nama, BOGOR.nama)
  const two = await of(BOGOR, { ...BOGOR, kode_kabkota: '3202' })
  assert.deepEqual([two.kantor, two.home], [null, null])
  assert.deepEqual(await of(), { kantor: null, home, nomorSms: '081100000000' }, 'no contact data yet')
})

test('a database that does not answer stops no page', async () => {
  const errors: unknown[] = []
  const service = await watch(() => Promise.reject(new Error('down')), errors)
  assert.equal(service.kantor, null)
  assert.equal(errors.length, 1)
})

test('an office heads no page once a second regency works here, even one without contact data', async (t) => {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const { nama: nama_kantor, alamat_kantor, jam_buka, nomor_telepon } = BOGOR
  await send(regency, 'agus', recordKantor, {
    kode_kabkota: '3201',
    nama_kantor,
    alamat_kantor,
    jam_buka,
    nomor_telepon,
  })
  const urls = ['/', '/cek', '/bantuan', '/petugas/masuk', '/bantuan/kantor/desa?wilayah=3202012001']
  const listNaming = async (): Promise<string[]> => {
    const { app } = createWholeApp(regency)
    const pages = await Promise.all(urls.map((url) => app.inject(url)))
    await app.close()
    return urls.filter((_, n) => /Kabupaten Bogor|8750000/.test(pages[n]?.body ?? ''))
  }
  assert.ok((await listNaming()).includes('/cek'))
  await appointElsewhere(regency, 'Euis', '3202')
  assert.deepEqual(await listNaming(), [])
})

test('a second regency that is served counts before it has officers', async () => {
  const home = { kode_kabkota: '3201', nama: 'Kabupaten Bogor' }
  const layanan = [home, { kode_kabkota: '3202', nama: 'Kabupaten Sukabumi' }]
  const service = await watch(async () => ({ list: [BOGOR], home, layanan }))
  assert.deepEqual([service.kantor, service.home], [null, null])
})

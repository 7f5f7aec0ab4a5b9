import assert from 'node:assert/strict'
import { test } from 'node:test'
import fastify from 'fastify'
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

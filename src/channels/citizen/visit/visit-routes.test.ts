import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { FastifyInstance } from 'fastify'
import { Reader, receiptOf } from '../../../../test/support/browser.ts'
import { createTestDatabase, type TestDatabase } from '../../../../test/support/database.ts'
import { createRegency, type Regency } from '../../../../test/support/regency.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createOfficeClient } from '../../../../test/support/office-client.ts'

let testDb: TestDatabase
let regency: Regency
let app: FastifyInstance
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  app = createSampleApp({ setara: regency.setara })
})
after(async () => {
  await app.close()
  await testDb.close()
})

const SARIYEM = {
  ...{
    untuk: 'diri',
    nama_lengkap: 'Sariyem',
    desa: 'Harapan Jaya, Cibinong',
    alamat: 'RT 02, dekat langgar',
  },
  ...{ telepon: '0812 3456 7890', cerita: 'Hanya bisa sore hari.' },
}

/** The code that the page brings along. */
async function openPage(reader: Reader): Promise<string> {
  const { body } = await reader.get('/kunjungi')
  return /name="kode" value="([^"]+)"/.exec(body)?.[1] ?? ''
}

async function findCases(nama: string) {
  const { rows } = await testDb.owner.query(
    `select p.status, p.jalur, p.kode_desa, t.pengusul, t.tiket, i.tanggal_lahir from perkara p
     join individu i on i.individu_id = p.individu_id join tiket t using (perkara_id)
     where i.nama_lengkap = $1`,
    [nama],
  )
  return rows
}

test('four answers on one page are a proposal, with a ticket; pressing twice gives one', async () => {
  const reader = new Reader(app)
  const kode = await openPage(reader)
  const sent = await Promise.all([1, 2].map(() => reader.post('/kunjungi', { ...SARIYEM, kode })))
  const later = await reader.post('/kunjungi', { ...SARIYEM, kode })
  const { tiket } = receiptOf(later.body)
  assert.match(later.body, /Usulan sudah terkirim/)
  for (const { body } of sent) assert.equal(receiptOf(body).tiket, tiket)
  assert.deepEqual(await findCases('Sariyem'), [
    {
      ...{ status: 'diajukan', jalur: 'langsung', kode_desa: '3201011003', pengusul: 'diri' },
      ...{ tiket, tanggal_lahir: null },
    },
  ])
})

test('the name may be kept secret here too: the village never learns of it', async () => {
  const reader = new Reader(app)
  const secret = { ...SARIYEM, nama_lengkap: 'Melati', tersegel: 'ya', kode: await openPage(reader) }
  const { tiket } = receiptOf((await reader.post('/kunjungi', secret)).body)
  const { rows } = await testDb.owner.query(
    `select p.jalur, i.protection_level from tiket t join perkara p using (perkara_id)
     join individu i on i.individu_id = p.individu_id where t.tiket = $1`,
    [tiket],
  )
  assert.deepEqual(rows, [{ jalur: 'khusus', protection_level: 'tersegel' }])
})

test('a name and a village are enough; of several villages one is chosen, and what was typed stays', async () => {
  const reader = new Reader(app)
  const kode = await openPage(reader)
  const typed = {
    untuk: 'lain',
    nama_lengkap: 'Painem',
    desa: 'sukamaju',
    alamat: '',
    telepon: '',
    cerita: '',
  }
  const asked = await reader.post('/kunjungi', { ...typed, kode })
  assert.equal(asked.statusCode, 422)
  assert.match(asked.body, /Desa mana yang Anda maksud/)
  assert.match(asked.body, /value="Painem"/)
  const [, first = ''] = /name="kode_desa"[^>]*value="(\d{10})"/.exec(asked.body) ?? []
  assert.match(first, /^3201/, 'the office is in Bogor, so its villages come first')
  const sent = await reader.post('/kunjungi', { ...typed, kode, kode_desa: first })
  assert.match(sent.body, /Hasilnya hanya disampaikan kepada orang itu/)
  assert.deepEqual(
    (await findCases('Painem')).map(({ kode_desa }) => kode_desa),
    [first],
  )
})

test('a village that is spelled alike is offered, not assumed; missing answers are asked for', async () => {
  const reader = new Reader(app)
  const alike = await reader.post('/kunjungi', { ...SARIYEM, kode: '', desa: 'kotabatuu' })
  assert.equal(alike.statusCode, 422)
  assert.match(alike.body, /Kotabatu, Ciomas/)
  const empty = await reader.post('/kunjungi', {
    ...{ kode: '', nama_lengkap: '', desa: '', alamat: '', telepon: '', cerita: '' },
  })
  assert.equal(empty.statusCode, 422)
  for (const isian of ['untuk', 'nama_lengkap', 'desa'])
    assert.ok(empty.body.includes(`href="#${isian}"`), isian)
  assert.match(empty.body, /Ketik nama desa/)
  const wrong = await reader.post('/kunjungi', { ...SARIYEM, kode: '', telepon: '12', desa: 'xyzxyz' })
  assert.match(wrong.body, /Desa ini belum kami temukan/)
  assert.match(wrong.body, /href="#telepon"/)
})

test('a refused request that waited offline reaches an officer once, also without a telephone', async () => {
  const reader = new Reader(app)
  for (const fault of [{ desa: 'Xqzw', telepon: '' }, { desa: 'Sukamaju' }, { telepon: '0812' }]) {
    await testDb.owner.query('delete from pertolongan')
    const typed = { ...SARIYEM, ...fault, kode: await openPage(reader), tertunda: 'ya' }
    await reader.post('/kunjungi', typed)
    assert.equal((await reader.post('/kunjungi', typed)).headers['setara-diteruskan'], 'ya', typed.desa)
    const { rows } = await testDb.owner.query('select pertolongan_id from pertolongan')
    assert.equal(rows.length, 1)
    const { body } = await createOfficeClient(regency)(
      'budi',
      'GET',
      `/petugas/pertolongan/answerPertolongan?pertolongan_id=${rows[0].pertolongan_id}`,
    )
    for (const said of [typed.nama_lengkap, typed.desa, typed.alamat, typed.telepon, typed.cerita])
      assert.ok(body.includes(said), said)
  }
})

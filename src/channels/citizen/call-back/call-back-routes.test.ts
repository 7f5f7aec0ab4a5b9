import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { Reader } from '../../../../test/support/browser.ts'
import { createSampleApp } from '../../../../test/support/citizen/citizen-app.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { findRequest, listRequests } from '../../../../test/support/citizen/pertolongan.ts'
import { findReach } from '../../../intake/pertolongan/find-reach.ts'
import { act, createRegency } from '../../../../test/support/regency.ts'
import { KANTOR, KANTOR_DESA } from '../../../../test/support/citizen/sample-cases.ts'
import { Visitor } from '../../../../test/support/pages/visitor.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const app = createSampleApp({ setara: regency.setara })
after(async () => {
  await app.close()
  await testDb.close()
})

const STORY = 'Kira-kira umur, dan tempat tinggal'

test('who knows only their age is one step from a call and from the nearest offices', async () => {
  const hands = new Visitor(app, () => {})
  await hands.open(`/cek?wilayah=${KANTOR_DESA.kode_desa}`)
  await hands.press('Hanya tahu umur? Cek lewat petugas')
  for (const { alamat_kantor } of [KANTOR_DESA, KANTOR])
    assert.ok((await hands.read()).includes(alamat_kantor))
  await hands.type('Nama lengkap', 'Darmi stroke')
  await hands.type(STORY, '70an, dekat pasar')
  await hands.press('Minta dihubungi')
  assert.match(await hands.read(), /Periksa lagi nomor teleponnya.*70an, dekat pasar/)
  await hands.type('Nomor HP', '0800 0000 0123 (anak)')
  await hands.press('Minta dihubungi')
  assert.match(await hands.read(), /menelepon 080000000123 dalam 2 hari kerja/)
  const [said] = (await findRequest(regency, 'dekat pasar'))?.content.pesan ?? []
  assert.deepEqual(
    [said?.nama, said?.telepon, said?.sebab, said?.kode_wilayah, said?.kata],
    [
      'Darmi',
      '6280000000123',
      'tanpa_tanggal',
      KANTOR_DESA.kode_desa,
      '70an, dekat pasar\nDarmi stroke\n0800 0000 0123 (anak)',
    ],
  )
})

test('who has no village is offered the same, on the first page and after a search that found nothing', async () => {
  const hands = new Visitor(app, () => {})
  for (const cari of [null, 'di perahu']) {
    await hands.open('/cek')
    if (cari !== null) {
      await hands.type('Atau ketik nama desa', cari)
      await hands.press('Cari desa')
    }
    await hands.press('Tidak tinggal di desa mana pun? Cek lewat petugas')
    assert.ok((await hands.read()).includes(KANTOR.alamat_kantor))
    await hands.type('Nama lengkap', 'Temenggung')
    await hands.type('Nomor HP', '080000000124')
    await hands.type(STORY, 'Di hutan')
    await hands.press('Minta dihubungi')
  }
  const asked = await findRequest(regency, 'Di hutan')
  assert.deepEqual([asked?.kode_wilayah, asked?.content.pesan.length], ['3201', 1])
})

test('where no officer works, no call is offered or promised', async () => {
  const reader = new Reader(app)
  const earlier = (await listRequests(regency)).length
  const offer = await reader.get('/cek/petugas?wilayah=3301')
  assert.match(offer.body, /Datang ke kantor<\/h2>/)
  assert.doesNotMatch(offer.body, /Minta dihubungi/)
  const { body } = await reader.post('/cek/petugas', {
    wilayah: '3301',
    nama: 'Yosep',
    telepon: '080000000125',
  })
  assert.match(body, /Belum ada petugas yang bisa menelepon/)
  assert.equal((await listRequests(regency)).length, earlier)
})

test('one network can ask for only so many calls in an hour', async () => {
  const reader = new Reader(app, '198.51.100.7')
  const ask = async () =>
    (await reader.post('/cek/petugas', { nama: 'Ujang', telepon: '080000000126' })).statusCode
  for (let n = 0; n < 20; n++) assert.equal(await ask(), 200)
  assert.equal(await ask(), 429)
})

test('who takes no calls is promised a message, which the officer can send', async () => {
  const sent = { nama: 'Laras', telepon: '0800 0000 0777', kata: 'Di terminal', akomodasi: 'tulisan' }
  const { body } = await new Reader(app).post('/cek/petugas', { ...sent, wilayah: KANTOR_DESA.kode_desa })
  assert.match(body, /mengirim pesan ke 080000000777 dalam 2 hari kerja\. Anda tidak ditelepon/)
  const { content } = (await findRequest(regency, 'Di terminal')) ?? assert.fail('no request')
  const reach = await act(regency, 'budi', (a) => findReach(a, content))
  assert.deepEqual([reach.mayCall, reach.replyTo], [false, '6280000000777'])
})

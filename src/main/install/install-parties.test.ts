import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createCase, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { clientOf, createOfficeApp, doorsOf } from '../../../test/support/office-client.ts'
import { appointElsewhere, createRegency } from '../../../test/support/regency.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { PIHAK } from '../../platform/db/installation/pihak.ts'
import { addPetugas, invitePetugas } from '../../core/petugas/petugas-command.ts'
import { askParties } from './ask-parties.ts'
import { readParties, readReach, readRegencies, recordReach, tellReach } from './install-parties.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { whole } = createWholeApp(regency)
const office = createOfficeApp(doorsOf(regency))
after(() => office.close())
const ask = clientOf(office)

/** Answers the questions of `pasang` in turn. Returns what holds afterwards; every answer must have been asked for. */
async function answer(typed: readonly string[], isNew = false) {
  const left = [...typed]
  const wish = await askParties(
    { ask: async (question, read) => read(left.shift() ?? assert.fail(`also asked: ${question}`)) },
    await readReach(whole),
    isNew,
  )
  assert.deepEqual(left, [])
  return recordReach(whole, '3201', wish)
}

const readPage = async () => (await ask('agus', 'GET', '/petugas/kantor')).body

test('a stored register stays as it is for a script without flags, and for Enter', async () => {
  const before = { luar: [], layanan: ['0000'] }
  assert.deepEqual(await recordReach(whole, '3201', {}), before)
  assert.deepEqual(await answer(['', '', '']), before)
  assert.match(tellReach(before).join(' '), /seluruh Indonesia.*usulan berhenti sesudah disahkan/)
  assert.match(await readPage(), /Seluruh Indonesia[^]*Tidak ada yang terkirim ke SIKS-NG/)
})

test('one question sets up a regency on its own, and a case under way goes on', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Ngatiman', 'perlu_dilengkapi')
  const reach = await answer([''], true)
  assert.deepEqual(reach, { luar: PIHAK, layanan: ['3201'] })
  assert.match(tellReach(reach).join(' '), /Melayani: Kabupaten Bogor\..*tidak terkirim sendiri/)
  assert.match(await readPage(), /Tidak bekerja di sini: kementerian, Dukcapil[^]*Dinas menyerahkannya/)
  await step(regency, perkara_id, 'rina', 'completeUsulan', 'diajukan')
})

test('a role of an absent party, or in a region that is not served, is refused with the way out', async () => {
  const tugas = { nama: 'Bu Lurah', kode_wilayah: '320101', mulai: '2026-11-01', dasar: 'SK 1/2026' }
  const invite = () =>
    ask('agus', 'POST', '/api/v1/petugas/invitePetugas', {
      ...tugas,
      peran: 'camat',
      peristiwa_id: randomUUID(),
    })
  const refused = await invite()
  assert.equal(refused.json().code, 'petugas.pihak_luar')
  assert.match(refused.json().detail, /setara pasang/)
  const add = (peran: string, wilayah: string) =>
    addPetugas(whole, { nama: 'Pak Baru', peran, wilayah, dasar: 'SK 2' })
  await assert.rejects(add('pusdatin', ''), { code: 'petugas.pihak_luar' })
  await assert.rejects(add('verifikator', '3276'), { code: 'petugas.luar_layanan' })
  await assert.rejects(invitePetugas(whole, 'ratna'), { code: 'petugas.pihak_luar' })
  const { layanan } = await answer(['tidak', 'Camat, perguruan tinggi', 'kota depok'])
  assert.deepEqual(layanan, ['3201', '3276'])
  assert.equal((await invite()).statusCode, 200)
})

test('a regency whose officers still work is not given up, and nothing changes then', async () => {
  await appointElsewhere(regency, 'Pak Depok', '3276')
  await assert.rejects(answer(['ya', '3201']), /verifikator di Kota Depok/)
  const { luar, layanan } = await readReach(whole)
  assert.deepEqual([luar.includes('camat'), layanan], [false, ['3201', '3276']])
})

test('an unknown party or region is named', () => {
  assert.throws(() => readParties('kementerian,kemensos'), /Pihak "kemensos" tidak dikenal/)
  assert.throws(() => readParties(''), /tidak dikenal/)
  assert.throws(() => readRegencies('3201,bogor'), /Wilayah "bogor": Ada beberapa/)
})

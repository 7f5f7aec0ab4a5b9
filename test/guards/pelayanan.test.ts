import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { holderOf } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { askFor, offer } from '../support/aid/pelayanan.ts'
import { actor, createCitizen, createRegency } from '../support/regency.ts'
import { direct, policyPart, type Sql } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const perkara_id = uuidFrom('pelayanan')
await askFor(regency, perkara_id, await createCitizen(regency, 'Bu Sariyem'), 'modal')

test('a request for a service is read with its own ticket only', async () => {
  const read: Sql = ['select from pelayanan']
  const stranger = holderOf(uuidFrom('another'))
  assert.deepEqual(await direct(testDb, holderOf(perkara_id), [read]), [1])
  assert.deepEqual(await direct(testDb, stranger, [read]), [0])
  const guard = await policyPart(testDb, 'pelayanan', 'baca', 'perkara_tampak(perkara_id)')
  for (const text of guard.remove) await testDb.owner.query(text)
  assert.deepEqual(await direct(testDb, stranger, [read]), [1], 'the policy was what hid it')
  for (const text of guard.restore) await testDb.owner.query(text)
})

test('no officer widens a consent, or moves a request to another person', async () => {
  const budi = actor('budi')
  await assert.rejects(direct(testDb, budi, [["update pelayanan set boleh_dibagi = '{nik}'"]]), {
    code: '42501',
  })
  assert.deepEqual(await direct(testDb, budi, [['update pelayanan set individu_id = perkara_id']]), [0])
})

test('the village does not write the directory', async () => {
  await offer(regency, 'modal')
  const copy: Sql = [
    `insert into penyedia select penyedia_id, 2, gen_random_uuid(), jenis_pelayanan, nama_pelayanan, 'Lain', null,
       kontak_penyedia, aktif, petugas_sesi(), jam(), kode_kabkota from penyedia`,
  ]
  await assert.rejects(direct(testDb, actor('rina'), [copy]), { code: '42501' })
  assert.deepEqual(await direct(testDb, actor('budi'), [copy]), [1])
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { submitPerubahan } from '../../src/records/perubahan/submit-perubahan.ts'
import { holderOf } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, createCitizen, createRegency, DESA } from '../support/regency.ts'
import { direct, policyPart, type Sql } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

test('the words of a correction are read with its own ticket only', async () => {
  const { individu_id } = await createCitizen(regency, 'Bu Sariyem')
  const perkara_id = uuidFrom('perubahan')
  const wish = { kolom: 'telepon', benar: '0812', nama_lengkap: 'Bu Sariyem', tanggal_lahir: null } as const
  const sent = {
    perkara_id,
    peristiwa_id: uuidFrom('kirim'),
    ke: 'diajukan',
    kanal: 'web',
    jalur: 'desa',
  } as const
  await act(regency, holderOf(perkara_id), (a) =>
    submitPerubahan.take(a, [{ ...sent, ...wish, individu_id, kode_desa: DESA }]),
  )
  const read: Sql = ['select from perubahan']
  const stranger = holderOf(uuidFrom('another'))
  assert.deepEqual(await direct(testDb, holderOf(perkara_id), [read]), [1])
  assert.deepEqual(await direct(testDb, stranger, [read]), [0])
  const guard = await policyPart(testDb, 'perubahan', 'lingkup', 'perkara_tampak(perkara_id)')
  for (const text of guard.remove) await testDb.owner.query(text)
  assert.deepEqual(await direct(testDb, stranger, [read]), [1], 'the policy was what hid it')
  for (const text of guard.restore) await testDb.owner.query(text)
})

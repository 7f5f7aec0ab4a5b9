import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { recordAudit } from '../../src/platform/audit/audit-store.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createRegency } from '../support/regency.ts'
import { DENIED, direct } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await act(regency, 'hendra', (a) =>
  recordAudit(a, { jenis: 'uji.tolak', kode_kabkota: '3201', subject_id: null, isi: { sebab: 'Keliru.' } }),
)

test('only the system rewrites an audit entry, only in an erasure, and only to say that something was erased', async () => {
  const rewrite = async (who: 'sistem' | 'hendra', setting: string, set: string) => {
    const role = who === 'sistem' ? 'setara_pekerja' : 'setara_petugas'
    const update = `update audit set ${set} where jenis = 'uji.tolak' and kode_kabkota = '3201'`
    return (
      await direct(testDb, actor(who), [[`set local app.menghapus = '${setting}'`], [update]], { role })
    )[1]
  }
  assert.equal(await rewrite('sistem', '', `isi = '[dihapus]'`), 0)
  await assert.rejects(rewrite('hendra', 'ya', `isi = '[dihapus]'`), DENIED)
  await assert.rejects(rewrite('sistem', 'ya', `isi = 'Benar.'`), DENIED)
  await assert.rejects(rewrite('sistem', 'ya', `komitmen = sha256('')`), DENIED)
  assert.equal(await rewrite('sistem', 'ya', `isi = '[dihapus]'`), 1)
})

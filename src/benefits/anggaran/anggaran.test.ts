import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { sql } from 'kysely'
import { decreeFor } from '../../../test/support/aid/anggaran.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createFamily } from '../../../test/support/aid/jawaban.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { act, createRegency, DESA } from '../../../test/support/regency.ts'
import { readTotals } from '../pembayaran/reconcile/totals.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
await testDb.setJam('2026-11-10T09:00:00+07:00')
const ask = createOfficeClient(regency)

test('a village pays the names of its decree, and nobody else', async () => {
  const [signed, other] = [
    await createFamily(regency, 'Sariyem', DESA),
    await createFamily(regency, 'Tono', DESA),
  ]
  const { anggaran_id, program } = await decreeFor(regency, 'rina', [signed], {
    bulan_pertama: 11,
    jumlah_tahap: 2,
  })
  const send = async (tindakan: string, input: object) =>
    (
      await ask('rina', 'POST', `/api/v1/anggaran/${tindakan}`, {
        peristiwa_id: randomUUID(),
        anggaran_id,
        ...input,
      })
    ).statusCode
  const tick = (tercantum_id: string) =>
    send('recordTunai', {
      periode: '2026-11',
      tanggal_serah: '2026-11-10',
      penerima_tunai: [{ tercantum_id, hasil_tunai: 'diserahkan' }],
    })
  assert.equal(await send('openTahapDesa', { nomor_tahap: 1 }), 200)
  assert.notEqual(await tick(other.individu_id), 200)
  assert.equal(await tick(signed.individu_id), 200)
  const totals = await act(regency, 'rina', (own) => readTotals(own, sql`program = ${program}`))
  assert.deepEqual(
    totals.map(({ owed, paid, open }) => [owed, paid, open]),
    [[300_000, 300_000, []]],
  )
})

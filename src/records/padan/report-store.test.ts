import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { act, createRegency, createCitizen } from '../../../test/support/regency.ts'
import { createPasangan, mergePasangan, unmergePasangan } from '../../../test/support/records/pasangan.ts'
import { countPadan, addUp } from './report-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)

const count = async (sampai = '2026-12-01T00:00:00+07:00') => {
  const bagian = { kode_kabkota: '3201', sampai: new Date(sampai) }
  return addUp(await act(regency, 'sistem', (a) => countPadan(a, bagian)))
}

/** An answer of the civil registry about a record, as a history row. */
async function answer(individu_id: string, status: string, waktu: string): Promise<void> {
  await testDb.owner.query(
    `insert into pemadanan (pemadanan_id, individu_id, status, sumber, waktu, kode_kabkota)
     values ($1, $2, $3, 'dukcapil', $4, '3201')`,
    [randomUUID(), individu_id, status, waktu],
  )
}

test('a person with two records counts once, from the older record on, with the answers about both', async () => {
  await testDb.setJam('2026-10-05T09:00:00+07:00')
  const lama = await createCitizen(regency, 'Sariyem')
  await testDb.setJam('2026-11-10T09:00:00+07:00')
  const baru = await createCitizen(regency, 'Sarijem')
  await testDb.owner.query(`update individu set nik_bi = 'nik' where individu_id = $1`, [baru.individu_id])
  await answer(lama.individu_id, 'tanpa_dokumen', '2026-10-06T01:00:00+07:00')
  assert.deepEqual(await count(), { tanpa_dokumen: 1, belum_dicek: 1 })
  const pasangan_id = await createPasangan(regency, lama.individu_id, baru.individu_id)
  await mergePasangan(regency, pasangan_id)
  assert.deepEqual(await count(), { tanpa_dokumen: 1 })
  assert.deepEqual(await count('2026-11-01T00:00:00+07:00'), { tanpa_dokumen: 1 }, 'in October too')
  await answer(baru.individu_id, 'padan', '2026-11-11T01:00:00+07:00')
  await answer(lama.individu_id, 'nik_nonaktif', '2026-11-12T01:00:00+07:00')
  assert.deepEqual(await count(), { padan: 1 }, 'the record that stays is the one that is asked about')
  await unmergePasangan(regency, pasangan_id)
  assert.deepEqual(await count(), { padan: 1, nik_nonaktif: 1 })
})

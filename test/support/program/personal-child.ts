// Tests of an office whose folder of programmes holds tongkat.yaml. Started by test/flow/daerah.long.test.ts.
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ACT_PATH } from '../../../src/channels/office/bnba/act/list-acts.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { createTestDatabase } from '../database.ts'
import { createOfficeClient } from '../office-client.ts'
import { createCitizen, createRegency, DESA_LAIN, type OfficerName } from '../regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

test('the people of a list are proposed once for a regency’s programme for single people, where it runs', async () => {
  const people = [
    await createCitizen(regency, 'Mbah Dekat'),
    await createCitizen(regency, 'Mbah Jauh', DESA_LAIN),
  ]
  const url = `${ACT_PATH}?tindakan=program_orang`
  const send = async (who: OfficerName, form: string, diusulkan_untuk = 'TONGKAT') => {
    const pilih = people.map(({ individu_id }) => individu_id)
    return (await ask(who, 'POST', url, { peristiwa_id: uuidFrom(form), pilih, diusulkan_untuk })).body
  }
  assert.match((await ask('rina', 'GET', '/petugas/bnba')).body, /value="program_orang"/)
  assert.match((await ask('rina', 'GET', url)).body, /Tongkat untuk lansia/)
  assert.match(await send('rina', 'lain', 'PKH'), /Tidak ada yang berubah/)
  for (const form of ['satu', 'satu'])
    assert.match(await send('rina', form), /Mbah Dekat[^]*Diusulkan[^]*Tiket/)
  assert.match(await send('budi', 'dua'), /Tidak ada yang berubah\. Tidak dilakukan untuk 2 keluarga/)
  const { rows } = await testDb.owner.query(
    'select individu_id, jalur, status, program from perkara join usulan using (perkara_id)',
  )
  assert.deepEqual(rows, [
    { individu_id: people[0]?.individu_id, jalur: 'desa', status: 'diajukan', program: 'TONGKAT' },
  ])
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { createRegency, type OfficerName } from '../../../test/support/regency.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const ask = createOfficeClient(await createRegency(testDb))

const send = (nama: OfficerName, path: string, body: object) =>
  ask(nama, 'POST', `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...body })

async function readOfficePage(nama: OfficerName) {
  const { body } = await ask(nama, 'GET', '/petugas/kantor')
  return body.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
}

test('a request for places waits for the ministry, which grants it with its decree or refuses it, once', async () => {
  const asked = { kode_kabkota: '3201', program: 'BPNT', periode: '2026-12' }
  const askFor = async (jumlah: number) => {
    const request = { ...asked, peristiwa_id: randomUUID(), jumlah, sebab_permintaan: 'Banjir' }
    assert.equal((await send('agus', 'permintaan/askKuota', request)).statusCode, 200)
    return request.peristiwa_id
  }
  const [granted, refused] = [await askFor(1200), await askFor(90_000)]
  assert.match(await readOfficePage('hendra'), /1\.200 tempat .* menunggu Pusdatin/)
  const decree = { ...asked, jumlah: 1000, dasar: 'SK Mensos 44/2026', permintaan_id: granted }
  const answered = await send('ratna', 'kuota/recordKuota', decree)
  assert.equal(answered.statusCode, 200, answered.body)
  const refuse = { permintaan_id: refused, sebab_penolakan: 'Melebihi anggaran' }
  assert.equal((await send('ratna', 'permintaan/refusePermintaan', refuse)).statusCode, 200)
  assert.equal(
    (await send('ratna', 'permintaan/refusePermintaan', refuse)).json().code,
    'permintaan.tidak_ada',
  )
  const page = await readOfficePage('agus')
  assert.match(page, /SK Mensos 44\/2026 dikabulkan/)
  assert.match(page, /Melebihi anggaran ditolak/)
})

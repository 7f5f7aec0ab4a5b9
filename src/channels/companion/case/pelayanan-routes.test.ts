import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openCase } from '../../../../test/support/browser.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { offer } from '../../../../test/support/aid/pelayanan.ts'
import {
  createPendampingForTest,
  dampingi,
  dampinganOf,
  signInPendamping,
} from '../../../../test/support/citizen/pendamping.ts'
import { createRegency } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const reader = await signInPendamping(regency, app, ningsih)

test('a companion asks for a shelter with the client’s consent, and the ticket is the client’s', async () => {
  const layanan = await offer(regency, 'tempat_aman', 'Yayasan Teduh')
  const client = await dampingi(regency, regency.setara.berkas, ningsih, dampinganOf('Mama Yohana'))
  const path = `/pendamping/kasus/${client.tiket}`
  assert.ok((await reader.get(path)).body.includes(`href="${path}/pelayanan"`))
  assert.match((await reader.get(`${path}/pelayanan`)).body, /Mama Yohana[\s\S]*Yayasan Teduh/)
  const typed = { id: uuidFrom('layanan'), layanan, kebutuhan: 'Dipukuli di rumah.' }
  assert.equal((await reader.post(`${path}/pelayanan`, typed)).statusCode, 422)
  const { body } = await reader.post(`${path}/pelayanan`, { ...typed, setuju: 'pendamping' })
  assert.match(body, /Yang Anda catat menyebut bahaya.*tel:129/s)
  const [tiket = '', pin = ''] = [...body.matchAll(/<strong>(\w{6,12})</g)].map(([, code]) => code)
  assert.match((await openCase(app, { tiket, pin })).body, /Tempat tinggal yang aman/)
  const { rows } = await testDb.owner.query(
    `select p.jalur, l.cara_setuju, i.nama_lengkap from perkara p join pelayanan l using (perkara_id, individu_id)
     join individu i using (individu_id) join dampingan_perubahan using (perkara_id)`,
  )
  assert.deepEqual(rows, [{ jalur: 'khusus', cara_setuju: 'pendamping', nama_lengkap: 'Mama Yohana' }])
})

test('not for a client who only agreed to be proposed', async () => {
  const { persetujuan } = dampinganOf('x')
  const only = dampinganOf('Pak Elias', { persetujuan: { ...persetujuan, keperluan: ['mengusulkan'] } })
  const { tiket } = await dampingi(regency, regency.setara.berkas, ningsih, only)
  assert.equal((await reader.get(`/pendamping/kasus/${tiket}/pelayanan`)).statusCode, 404)
})

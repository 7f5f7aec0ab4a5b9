import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../../test/support/database.ts'
import {
  createLimited,
  createPendampingForTest,
  dampingi,
  dampinganOf,
} from '../../../../test/support/citizen/pendamping.ts'
import { createRegency } from '../../../../test/support/regency.ts'
import { openTicket } from '../../../administration/akses/ticket/holder.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { correctClient } from './correct-client.ts'
import { listClientCases } from './client-store.ts'
import { renewClientPin } from './renew-client-pin.ts'
import { PURPOSE } from '../pendamping.ts'
import { runPendamping } from '../run-pendamping.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { setara } = regency
const { berkas } = setara
const ningsih = await createPendampingForTest(regency, 'Bu Ningsih')
const yusuf = await createPendampingForTest(regency, 'Pak Yusuf')
const wish = {
  id: uuidFrom('perbaikan'),
  kolom: 'pekerjaan',
  salah: 'PNS',
  benar: 'buruh tani',
  bukti: '',
} as const

test('a companion asks for a correction with the client’s consent: it looks like the client’s own, and the ticket is theirs', async () => {
  const { tiket } = await dampingi(regency, berkas, ningsih, dampinganOf('Mama Yohana'))
  const receipt = await correctClient(setara, ningsih, tiket, wish)
  assert.deepEqual(await correctClient(setara, ningsih, tiket, wish), receipt, 'sent twice, it is one case')
  assert.ok(await openTicket(setara, receipt.tiket, receipt.pin ?? ''))
  const { rows } = await testDb.owner.query(
    `select p.kanal, p.jalur, i.nama_lengkap, u.kolom from perkara p join perubahan u using (perkara_id, kode_kabkota)
     join individu i using (individu_id, kode_kabkota)`,
  )
  assert.deepEqual(rows, [{ kanal: 'web', jalur: 'desa', nama_lengkap: 'Mama Yohana', kolom: 'pekerjaan' }])
  assert.equal(
    (await runPendamping(setara, ningsih, (a) => listClientCases(a, ningsih))).length,
    1,
    'the answer is the client’s to read',
  )
})

test('corrections have the daily limit too: the next waits for tomorrow, and one sent again is no new one', async () => {
  const sari = await createLimited(regency, 'Mbak Sari', 11)
  const { tiket } = await dampingi(regency, berkas, sari, dampinganOf('Pak Made'))
  const ask = (n: number) => correctClient(setara, sari, tiket, { ...wish, id: uuidFrom('ke', String(n)) })
  for (let n = 1; n <= 11; n++) await ask(n)
  await assert.rejects(ask(12), { code: 'pendamping.sehari' })
  await ask(10)
  await testDb.setJam('2026-11-11T08:00:00+07:00')
  await ask(12)
})

test('not for another companion’s client, nor when the client only agreed to be proposed', async () => {
  const { persetujuan } = dampinganOf('x')
  const only = { persetujuan: { ...persetujuan, keperluan: ['mengusulkan'] as const } }
  const { tiket } = await dampingi(regency, berkas, ningsih, dampinganOf('Pak Elias', only))
  for (const who of [ningsih, yusuf]) {
    await assert.rejects(correctClient(setara, who, tiket, wish), { code: 'perkara.tidak_ada' })
    await assert.rejects(renewClientPin(setara, who, tiket), { code: 'perkara.tidak_ada' })
  }
})

test('a client who lost the PIN gets a new one through the companion; the old one opens nothing', async () => {
  const persetujuan = { ...dampinganOf('x').persetujuan, keperluan: PURPOSE }
  const { tiket, pin } = await dampingi(regency, berkas, ningsih, dampinganOf('Bu Sariyem', { persetujuan }))
  await assert.rejects(renewClientPin(setara, yusuf, tiket), { code: 'perkara.tidak_ada' })
  await assert.rejects(
    renewClientPin(setara, ningsih, tiket),
    { code: 'perkara.tidak_ada' },
    'nobody has heard her',
  )
  await testDb.owner.query('update tiket set boleh_baca = true where tiket = $1', [tiket])
  const renewed = await renewClientPin(setara, ningsih, tiket)
  assert.equal(renewed.tiket, tiket)
  assert.ok(await openTicket(setara, tiket, renewed.pin ?? ''))
  assert.equal(await openTicket(setara, tiket, pin), null)
})

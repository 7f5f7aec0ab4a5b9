import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import { createTestDatabase, type TestDatabase } from '../../../../../test/support/database.ts'
import {
  act,
  actor,
  createRegency,
  createCitizen,
  DESA,
  type Regency,
} from '../../../../../test/support/regency.ts'
import { createSmsc, type Smsc } from '../../../../../test/support/outside/smsc.ts'
import { type KodeKabar, sayKabar } from '../../../../core/kabar/kabar.ts'
import { insertKabar } from '../../../../core/kabar/kabar-store.ts'
import { senderIndex, saveTarget, stopTarget } from '../../../../core/kabar/sms-target.ts'
import { sendKabar } from './send-sms.ts'
import { SmppLink } from './smpp-link.ts'

let testDb: TestDatabase
let regency: Regency
let smsc: Smsc
before(async () => {
  testDb = await createTestDatabase()
  regency = await createRegency(testDb)
  smsc = await createSmsc()
})
after(async () => {
  await smsc.close()
  await testDb.close()
})
beforeEach(async () => {
  smsc.terkirim.length = 0
  await testDb.setJam('2026-11-10T09:00:00+07:00')
})

const send = () =>
  sendKabar(
    { ...regency.setara, open: { sms: () => SmppLink.open('transmitter', smsc.options) } },
    actor('sistem'),
  )

/** Creates a notice for a person, who asked for SMS or did not. */
async function tell(nama: string, nomor: string | null, kode: KodeKabar = 'usulan.disahkan') {
  const { individu_id } = await createCitizen(regency, nama)
  await act(regency, 'rina', async (rina) => {
    if (nomor) await saveTarget(rina, [{ individu_id, kode_kabkota: '3201', nomor }])
    await insertKabar(rina, [{ ...HERE, individu_id, kode }])
  })
  return individu_id
}

/** A notice of this month for a person in Pondok Rajeg. */
const HERE = { pembawa: 'desa', periode: '2026-11', kode_desa: DESA, kode_kabkota: '3201' } as const

async function statusOf(individu_id: string) {
  const { rows } = await testDb.owner.query<{ kanal: string; status: string; percobaan: number | null }>(
    'select kanal, status, percobaan from kabar left join sms_kirim using (kabar_id, kode_kabkota) where individu_id = $1',
    [individu_id],
  )
  return rows[0]
}

test('people who asked for SMS get the text of the catalogue once; for the others news stands on their page', async () => {
  const sariyem = await tell('Bu Sariyem', '62800000001')
  const made = await tell('Pak Made', null)
  assert.equal(await send(), 1)
  assert.deepEqual(
    smsc.terkirim.map(({ nomor, text }) => [nomor, text]),
    [['62800000001', sayKabar('id', 'usulan.disahkan')]],
  )
  assert.deepEqual(await statusOf(sariyem), { kanal: 'sms', status: 'terkirim', percobaan: 1 })
  assert.deepEqual(await statusOf(made), { kanal: 'halaman', status: 'antre', percobaan: null })
  assert.equal(await send(), 0)
  const { rows } = await testDb.owner.query(
    `select peran from audit where jenis = 'kabar.kirim' and subject_id = $1`,
    [sariyem],
  )
  assert.deepEqual(rows, [{ peran: 'sistem' }])
})

test('the operator accepted the message but its answer was lost: the telephone gets it once, and it is marked as sent', async () => {
  const yohana = await tell('Mama Yohana', '62800000002')
  smsc.next.push('putus')
  await assert.rejects(send(), { code: 'smpp.putus' })
  assert.deepEqual(await statusOf(yohana), { kanal: 'sms', status: 'antre', percobaan: 1 })
  assert.equal(await send(), 0, 'not at once again')
  await testDb.setJam('2026-11-10T09:05:30+07:00')
  assert.equal(await send(), 1)
  assert.deepEqual(await statusOf(yohana), { kanal: 'sms', status: 'terkirim', percobaan: 2 })
  assert.equal(smsc.terkirim.length, 1)
})

test('a retry never replaces another notice to the same telephone', async () => {
  const karto = await tell('Pak Karto', '62800000003')
  assert.equal(await send(), 1)
  await act(regency, 'rina', (rina) =>
    insertKabar(rina, [{ ...HERE, individu_id: karto, kode: 'penetapan.hasil' }]),
  )
  smsc.next.push('putus')
  await assert.rejects(send(), { code: 'smpp.putus' })
  await testDb.setJam('2026-11-10T09:05:30+07:00')
  assert.equal(await send(), 1)
  assert.ok(
    smsc.terkirim.some(({ text }) => text === sayKabar('id', 'usulan.disahkan')),
    'the first one is still there',
  )
})

test('refused by the operator: retried later, six tries in total, and no seventh', async () => {
  const melati = await tell('Melati', '62800000004')
  const at = new Date('2026-11-10T09:00:00+07:00')
  for (let round = 1; round <= 7; round += 1) {
    smsc.next.push('tolak')
    await testDb.setJam(at.toISOString())
    assert.equal(await send(), 0)
    at.setTime(at.getTime() + 6 * 3_600_000)
  }
  assert.deepEqual(await statusOf(melati), { kanal: 'sms', status: 'antre', percobaan: 6 })
  smsc.next.length = 0
})

test('two workers in parallel send one message', async () => {
  await tell('Ni Luh', '62800000005')
  const counts = await Promise.all([send(), send()])
  assert.equal(counts[0] + counts[1], 1)
  assert.equal(smsc.terkirim.length, 1)
})

test('after STOP no more notices go to that number', async () => {
  const asih = await tell('Asih', '62800000006')
  await act(regency, 'warga', (warga) =>
    stopTarget(warga, senderIndex(regency.setara.keystore, '62800000006')),
  )
  assert.equal(await send(), 0)
  await act(regency, 'rina', (rina) =>
    insertKabar(rina, [{ ...HERE, individu_id: asih, kode: 'penetapan.hasil' }]),
  )
  assert.equal(await send(), 0)
})

test("the number is encrypted in the database, and officers of other regencies can't see who asked for SMS", async () => {
  const { rows } = await testDb.owner.query<{ isi: string }>(
    `select string_agg(encode(nomor_enc, 'escape') || encode(pengirim_bi, 'escape'), '') as isi from sms_tujuan`,
  )
  assert.doesNotMatch(rows[0]?.isi ?? '', /6280000000/)
  const seen = await act(regency, { ...actor('rina'), kabkota: '5171' }, async ({ tx }) =>
    tx.selectFrom('sms_tujuan').select('individu_id').execute(),
  )
  assert.deepEqual(seen, [])
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { act, WINDOW_OPEN, createRegency, createCitizen } from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { insertKabar, reachKabar } from './kabar-store.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const [siti, joko, made] = [
  await createCitizen(regency, 'Siti'),
  await createCitizen(regency, 'Joko'),
  await createCitizen(regency, 'Made'),
]
const perkara_id = uuidFrom('perkara')
const read = async (column: 'kanal' | 'status' | 'sampai_pada') =>
  (
    await testDb.owner.query(
      `select ${column} as isi from kabar order by individu_id = $1 desc, individu_id = $2 desc`,
      [...[siti.individu_id, joko.individu_id]],
    )
  ).rows.map((row) => row.isi)

test('people who asked for SMS get an SMS; others, and those who sent STOP, get a letter', async () => {
  for (const { individu_id, berhenti } of [
    { ...siti, berhenti: null },
    { ...made, berhenti: WINDOW_OPEN },
  ])
    await testDb.owner.query(
      `insert into sms_tujuan (individu_id, pengirim_bi, nomor_enc, berhenti, kode_kabkota) values ($1, 'x', 'x', $2, '3201')`,
      [individu_id, berhenti],
    )
  const about = {
    kode: 'penetapan.hasil',
    pembawa: 'desa',
    periode: '2026-11',
    perkara_id,
    kode_kabkota: '3201',
  } as const
  await act(regency, 'ratna', (a) =>
    insertKabar(
      a,
      [siti, joko, made].map((warga) => ({ ...about, ...warga })),
    ),
  )
  assert.deepEqual(await read('kanal'), ['sms', 'surat', 'surat'])
})

test('a delivered notice stays delivered, with the time of its first delivery', async () => {
  const reach = () => act(regency, 'rina', (a) => reachKabar(a, [{ ...joko, perkara_id }]))
  await reach()
  await testDb.setJam('2026-11-12T09:00:00+07:00')
  await reach()
  assert.deepEqual(await read('status'), ['antre', 'sampai', 'antre'])
  assert.deepEqual(await read('sampai_pada'), [null, new Date(WINDOW_OPEN), null])
})

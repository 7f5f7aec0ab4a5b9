import assert from 'node:assert/strict'
import { test } from 'node:test'
import { actOn, createCase, readCase } from '../../../test/support/cases.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { createRecipients, individuOf } from '../../../test/support/aid/kelayakan.ts'
import { actor, createCitizen } from '../../../test/support/regency.ts'
import { closePendataan } from '../../intake/kejadian/acts.ts'
import { kejadian } from '../../intake/kejadian/steps.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { createPengesahanTest } from '../../../test/support/aid/pengesahan.ts'
import type { Step } from '../../core/perkara/steps.ts'
import { stopKelayakan } from './end-kelayakan.ts'
import { reviewKejadianPeople } from './review-kejadian.ts'

const { testDb, regency } = await createPengesahanTest()

test('before an event ends, each person who is listed only by it is examined, and it ends with the last of these cases', async () => {
  const { perkara_id } = await createCase(regency, 'Mak Iyah', 'lolos', 'kemensos')
  await createRecipients(regency, ['Bu Sariyem'])
  const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir Cibinong')
  await testDb.owner.query(
    `insert into kejadian_orang (kejadian_id, perkara_id, kode_kabkota) values ($1, $2, '3201')`,
    [kejadian_id, perkara_id],
  )
  await actOn(regency, kejadian_id, 'ratna', (a) =>
    closePendataan.take(a, [{ perkara_id: kejadian_id, peristiwa_id: uuidFrom('tutup'), ke: 'berlaku' }]),
  )
  await testDb.owner.query(`update kejadian set berlaku_sampai = '2027-06-30'`)
  // the name from the tent is merged with her older record
  const { individu_id } = await createCitizen(regency, 'Iyah Rokayah')
  await testDb.owner.query('alter table individu drop constraint individu_penggabungan')
  await testDb.owner.query(
    'update individu set penggabungan_id = $1, digabung_ke = $1 where individu_id = $2',
    [individu_id, individuOf('Mak Iyah')],
  )
  const review = async (day: string) => {
    await testDb.setJam(`${day}T00:06:00+07:00`)
    await reviewKejadianPeople(regency.setara, actor('sistem'))
    const { rows } = await testDb.owner.query<{ perkara_id: string; individu_id: string }>(
      "select perkara_id, individu_id from kelayakan where sumber_kelayakan = 'sementara'",
    )
    return { rows, status: (await readCase(regency, kejadian_id)).status }
  }
  assert.deepEqual(await review('2027-04-30'), { rows: [], status: 'berlaku' })
  const { rows, status } = await review('2027-05-01')
  assert.deepEqual([rows.map((row) => row.individu_id), status], [[individu_id], 'ditinjau'])
  assert.deepEqual(
    await review('2027-07-15'),
    { rows, status: 'ditinjau' },
    'nobody leaves because a day has passed',
  )
  const id = rows[0]?.perkara_id ?? ''
  await actOn(regency, id, 'hendra', (a) =>
    stopKelayakan.take(a, [{ perkara_id: id, peristiwa_id: uuidFrom('tetap'), ke: 'layak' }]),
  )
  assert.deepEqual(await review('2027-07-16'), { rows, status: 'selesai' })
})

test('the people of a list that is left open are examined, and the list closes with its decree', async () => {
  await testDb.setJam('2027-08-10T09:00:00+07:00')
  const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Gempa Cibinong')
  await testDb.owner.query('update kejadian_orang set kejadian_id = $1', [kejadian_id])
  await testDb.owner.query(`update kejadian set berlaku_sampai = '2027-09-30' where perkara_id = $1`, [
    kejadian_id,
  ])
  const review = async (day: string) => {
    await testDb.setJam(`${day}T00:06:00+07:00`)
    await reviewKejadianPeople(regency.setara, actor('sistem'))
    const { rows } = await testDb.owner.query(
      `select p.status, k.terbuka, (select count(*)::int from kelayakan where terbuka)
       from kejadian k join perkara p using (perkara_id, kode_kabkota) where perkara_id = $1`,
      [kejadian_id],
    )
    return Object.values(rows[0])
  }
  assert.deepEqual(await review('2027-08-11'), ['pendataan', true, 0])
  assert.deepEqual(await review('2027-09-01'), ['pendataan', true, 1])
  const perkara_id = uuidFrom('kelayakan', kejadian_id, individuOf('Iyah Rokayah'))
  await actOn(regency, perkara_id, 'hendra', (a) =>
    stopKelayakan.take(a, [{ perkara_id, peristiwa_id: uuidFrom('gempa'), ke: 'layak' }]),
  )
  assert.deepEqual(await review('2027-09-30'), ['pendataan', true, 0])
  assert.deepEqual(await review('2027-10-01'), ['selesai', false, 0])
})

test('an event does not end while somebody on its list waits for a decision', async () => {
  const { perkara_id } = await createCase(regency, 'Pak Ujang', 'diajukan', 'kemensos')
  const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Longsor Sukajaya')
  await testDb.owner.query(
    `insert into kejadian_orang (kejadian_id, perkara_id, kode_kabkota) values ($1, $2, '3201')`,
    [kejadian_id, perkara_id],
  )
  await actOn(regency, kejadian_id, 'ratna', (a) =>
    closePendataan.take(a, [{ perkara_id: kejadian_id, peristiwa_id: uuidFrom('longsor'), ke: 'berlaku' }]),
  )
  await testDb.owner.query(`update kejadian set berlaku_sampai = jam()::date + 30 where perkara_id = $1`, [
    kejadian_id,
  ])
  await reviewKejadianPeople(regency.setara, actor('sistem'))
  assert.equal((await readCase(regency, kejadian_id)).status, 'ditinjau')
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { assertGuard, DENIED, direct, policyPart, type Sql } from '../../../test/guards/guard.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { act, actor, createRegency, type OfficerName, WINDOW_OPEN } from '../../../test/support/regency.ts'
import { findLastDay } from '../../oversight/keberatan/contest-aid.ts'
import { runInZone, zoneOf } from '../../platform/lib/local-time.ts'
import { formatMinute } from '../../core/periode/clock.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)

const lastDay = (told: string, kode_kabkota = '3201') =>
  act(regency, 'sistem', (a) => findLastDay(a, kode_kabkota, new Date(`${told}+07:00`)))
const send = (who: OfficerName, tindakan: string, fields: object) =>
  ask(who, 'POST', `/petugas/hari_libur/${tindakan}`, {
    peristiwa_id: randomUUID(),
    dasar: 'SKB 2/2026',
    ...fields,
  })

test('the decrees’ holidays and collective leave are no working days', async () => {
  // Without them the thirtieth working day would be 13 April. Five weekdays around Idul Fitri and Good Friday lie before.
  assert.equal(await lastDay('2026-03-02T09:00'), '2026-04-21')
  assert.equal(await lastDay('2027-02-04T09:00'), '2027-03-31')
})

test('the page names each day’s decree, and warns of a year that has none', async () => {
  const read = async () => (await ask('agus', 'GET', '/petugas/hari_libur')).body
  assert.match(await read(), /17 Mei 2027[^]*?Idul Adha[^]*?1205\/2026/)
  assert.doesNotMatch(await read(), /16 Mei 2027|belum memuat SKB|Perkiraan program/)
  await testDb.setJam('2027-01-04T09:00:00+07:00')
  assert.match(await read(), /belum memuat SKB untuk tahun 2028/)
  await testDb.setJam(WINDOW_OPEN)
})

test('27 Rajab is Isra Mikraj, also where an earlier version stored it as Maulid', async () => {
  const read = async () =>
    (await testDb.owner.query(`select nama from hari_libur where tanggal = '2025-01-27'`)).rows[0].nama
  assert.match(await read(), /Isra Mikraj/)
  await testDb.owner.query(`update hari_libur set nama = 'Maulid Nabi Muhammad' where nama like 'Isra%'`)
  await testDb.owner.query(
    readFileSync(new URL('../../../migrations/0137-isra-mikraj.sql', import.meta.url), 'utf8'),
  )
  assert.match(await read(), /Isra Mikraj/)
})

test('a regency adds days of its own, and taking one back shortens no running deadline', async () => {
  const before = '2026-11-10T08:00'
  assert.equal(await lastDay(before), '2026-12-22')
  await send('agus', 'addHoliday', { nama_libur: 'Pilkada', tanggal: '2026-11-25', hari_libur: '2' })
  assert.deepEqual([await lastDay(before), await lastDay(before, '3204')], ['2026-12-28', '2026-12-22'])
  assert.match((await ask('agus', 'GET', '/petugas/hari_libur')).body, /26 November 2026[^]*Pilkada/)

  await testDb.setJam('2026-11-10T10:00:00+07:00')
  await send('agus', 'removeHoliday', { tanggal: '2026-11-26' })
  assert.deepEqual([await lastDay(before), await lastDay('2026-11-10T11:00')], ['2026-12-28', '2026-12-23'])
  assert.doesNotMatch((await ask('agus', 'GET', '/petugas/hari_libur')).body, /26 November 2026/)
  assert.match(
    (await send('agus', 'removeHoliday', { tanggal: '2026-11-11' })).body,
    /tidak ada dalam daftar/,
  )

  await send('ratna', 'addHoliday', { nama_libur: 'Cuti bersama', tanggal: '2026-12-01' })
  assert.equal(await lastDay(before, '3204'), '2026-12-23')
})

test('a regency cannot write another one’s holiday', async () => {
  const insert: Sql = [
    `insert into hari_libur (peristiwa_id, tanggal, kode_wilayah, libur, nama, dasar, petugas_id)
     values ($1, '2026-11-30', '9401', true, 'Libur', 'SK', $2)`,
    randomUUID(),
    regency.petugas.agus,
  ]
  const removal = await policyPart(testDb, 'hari_libur', 'buat', 'dalam_lingkup(kode_wilayah, NULL::text)')
  await assertGuard(testDb, () => direct(testDb, actor('agus'), [insert]), DENIED, removal)
})

test('hours are shown in the zone of the region', () => {
  const shown: string[] = []
  for (const kode of ['', '6101', '6301', '5171', '9401'])
    runInZone(zoneOf(kode), () => shown.push(formatMinute(new Date('2026-12-17T23:59+07:00'))))
  const [wib, wita] = ['17 Des, 23.59 WIB', '18 Des, 00.59 WITA']
  assert.deepEqual(shown, [wib, wib, wita, wita, '18 Des, 01.59 WIT'])
})

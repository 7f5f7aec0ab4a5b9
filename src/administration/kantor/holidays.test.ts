import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { assertGuard, DENIED, direct, policyPart, type Sql } from '../../../test/guards/guard.ts'
import { PETUGAS_INPUTS } from '../../../test/support/acts/petugas-inputs.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { handOverSealed, leaveChildAlone, OLD_DESA } from '../../../test/support/records/care.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  type OfficerName,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { findLastDay } from '../../oversight/keberatan/contest-aid.ts'
import { runInZone, zoneOf } from '../../platform/lib/local-time.ts'
import { findDaysOff, findDaysOffBulk } from '../../core/periode/holidays.ts'
import { addWorkingDays } from '../../core/periode/wib.ts'
import { workingDueOf } from '../../core/perkara/due.ts'
import { followVillages } from '../../records/care/follow-villages.ts'
import { nameOfficers } from '../../records/care/name-officers.ts'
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

test('working days skip Saturday and Sunday, and end with the day', async () => {
  const due = async (tempo: `${number}w`, wib: string) => {
    const now = new Date(`${wib}+07:00`)
    return workingDueOf(tempo, now, await act(regency, 'sistem', (a) => findDaysOff(a, '3204', now)))
  }
  assert.deepEqual(await due('1w', '2026-11-13T10:00:00'), new Date('2026-11-17T00:00+07:00'))
  assert.deepEqual(await due('5w', '2026-11-13T10:00:00'), new Date('2026-11-21T00:00+07:00'))
  assert.deepEqual(await due('1w', '2026-11-13T23:59:59'), new Date('2026-11-17T00:00+07:00'))
})

test('nobody counts with holidays that were not read for this regency and time', async () => {
  const read = { kode_kabkota: '3201', waktu: new Date('2027-03-05T09:00+07:00') }
  const daysOffOf = await act(regency, 'sistem', (a) => findDaysOffBulk(a, [read]))
  assert.equal(addWorkingDays('2027-03-05', 1, daysOffOf(read)), '2027-03-16')
  assert.throws(() => daysOffOf({ ...read, kode_kabkota: '3204' }), /not read/)
  assert.throws(() => daysOffOf({ ...read, waktu: new Date('2027-03-04T09:00+07:00') }), /not read/)
  // for the compiler: neither a missing argument nor a home-made set may fit
  type Fits<T> = T extends Parameters<typeof addWorkingDays>[2] ? true : false
  void (false satisfies Fits<undefined>)
  void (false satisfies Fits<Set<string>>)
})

test('a year without a decree has the estimated holidays', async () => {
  const now = new Date('2028-05-04T09:00+07:00')
  const daysOff = await act(regency, 'sistem', (a) => findDaysOff(a, '3201', now))
  assert.equal(addWorkingDays('2028-05-04', 1, daysOff), '2028-05-08', 'Idul Adha is on Friday')
})

test('a reviewer from outside has 14 days, and keeps five working days over Idul Fitri', async () => {
  const keberatan = await PETUGAS_INPUTS['invitePenelaah']?.({
    regency,
    periode: '2026-11',
    hari: '2026-11-10',
  })
  for (const today of ['2027-02-10', '2027-03-01']) {
    await testDb.setJam(`${today}T09:00:00+07:00`)
    const sent = { ...keberatan, peristiwa_id: randomUUID(), nama: 'Bu Jaksa', dasar: 'SP 2/2027' }
    await ask('hendra', 'POST', '/api/v1/penelaah/invitePenelaah', sent)
  }
  await testDb.setJam(WINDOW_OPEN)
  const { rows } = await testDb.owner.query('select sampai::text from penelaah_luar order by urutan')
  assert.deepEqual(rows, [{ sampai: '2027-02-24' }, { sampai: '2027-03-23' }])
})

test('the jobs that look after people set no deadline in Idul Fitri', async () => {
  // a Friday, before the days off from 8 to 15 March
  await testDb.setJam('2027-03-05T09:00:00+07:00')
  await leaveChildAlone(regency, 'Syawal')
  await handOverSealed(regency, 'Bu Mudik', null)
  await testDb.owner.query('delete from penanggung')
  await nameOfficers(regency.setara, actor('sistem'))
  await createCitizen(regency, 'Pak Mudik', OLD_DESA)
  await followVillages(regency.setara, actor('sistem'))
  await testDb.setJam(WINDOW_OPEN)
  const lastDays: string[] = []
  for (const table of ['pengasuhan', 'penanggung', 'desa_lama']) {
    const last = `select ((tenggat at time zone 'Asia/Jakarta')::date - 1)::text as hari from ${table}`
    lastDays.push((await testDb.owner.query(last)).rows[0]?.hari)
  }
  assert.deepEqual(lastDays, ['2027-03-16', '2027-03-17', '2027-03-31'])
})

test('the page names each day’s decree, and warns of a year that has none', async () => {
  const read = async () => (await ask('agus', 'GET', '/petugas/hari_libur')).body
  // as 0.13.0 estimated it
  await testDb.owner.query(
    `insert into hari_libur (peristiwa_id, tanggal, kode_wilayah, libur, nama) values ($1, '2027-05-16', '0000', true, 'Idul Adha')`,
    [randomUUID()],
  )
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

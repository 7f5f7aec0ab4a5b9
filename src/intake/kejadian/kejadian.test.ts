import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { actOn, sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { beginCase } from '../../../test/support/acts/first-case.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  act,
  actor,
  appointElsewhere,
  createRegency,
  DESA,
  WINDOW_CLOSED,
} from '../../../test/support/regency.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import type { Step } from '../../core/perkara/steps.ts'
import { closePendataan, reopenPendataan } from './acts.ts'
import { addPeople } from './add-people.ts'
import { printSheet } from './print-sheet.ts'
import { reviewEvents } from './review-jobs.ts'
import { kejadian } from './steps.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const kejadian_id = await beginCase(regency, kejadian, kejadian.steps[0] as Step, 'Banjir Cibinong')
await testDb.setJam(WINDOW_CLOSED)

const TENT = [{ nama_lengkap: 'Mak Iyah', jenis_kelamin: 'P', umur: 71 }, { nama_lengkap: 'Ujang' }]
const list = (kunci: string, orang: unknown[] = TENT) => ({
  ...{
    peristiwa_id: uuidFrom(kunci),
    kejadian_id,
    kode_desa: DESA,
    tempat_sekarang: 'Tenda di lapangan',
    orang,
  },
})
const step = (kunci: string) => ({ perkara_id: kejadian_id, peristiwa_id: uuidFrom(kunci) })

test('while every window is closed, a field officer lists people by name alone; sent twice, they are listed once', async () => {
  await sendOffice(regency, 'asep', addPeople, list('tenda 1'))
  await sendOffice(regency, 'asep', addPeople, list('tenda 1'))
  const { rows } = await testDb.owner.query(
    `select i.nama_lengkap, i.tanggal_lahir::text as lahir, i.presisi_tanggal, p.jalur, p.status
     from kejadian_orang o join perkara p using (perkara_id, kode_kabkota) join individu i using (individu_id, kode_kabkota)
     order by 1`,
  )
  const listed = { presisi_tanggal: 'perkiraan', jalur: 'kemensos', status: 'diajukan' }
  assert.deepEqual(rows, [
    { nama_lengkap: 'Mak Iyah', lahir: '1955-01-01', ...listed },
    { nama_lengkap: 'Ujang', lahir: null, ...listed },
  ])
})

test('whoever is listed gets a ticket that opens their case, the same one when the list is sent again', async () => {
  const send = () => ask('asep', 'POST', '/api/v1/pendataan/addPeople', list('tenda 1'))
  const first = (await send()).json().hasil
  assert.match(JSON.stringify(first), /Mak Iyah","tiket":"3201\w{8}","pin":"\d{6}"/)
  assert.deepEqual((await send()).json().hasil, first)
  const { rows } = await testDb.owner.query('select from tiket where pin_bi is null')
  assert.equal(rows.length, 0)
})

test('a family that is listed together is one family, not one for each child', async () => {
  const orang = [
    { nama_lengkap: 'Bu Darsih' },
    { nama_lengkap: 'Udin', umur: 8, satu_keluarga: true },
    { nama_lengkap: 'Pak Sarman' },
    { nama_lengkap: 'Bu Sarman', satu_keluarga: true },
  ]
  await sendOffice(regency, 'asep', addPeople, list('tenda 2', orang))
  const { rows } = await testDb.owner.query(
    `select string_agg(i.nama_lengkap, ', ' order by i.nama_lengkap) as nama, count(distinct p.keluarga_id)::int as kasus
     from anggota_keluarga a join individu i using (individu_id, kode_kabkota) join perkara p using (individu_id, kode_kabkota)
     where i.nama_lengkap = any ($1) and p.jenis = 'usulan' group by a.keluarga_id order by 1`,
    [orang.map((one) => one.nama_lengkap)],
  )
  assert.deepEqual(rows, [
    { nama: 'Bu Darsih, Udin', kasus: 1 },
    { nama: 'Bu Sarman, Pak Sarman', kasus: 1 },
  ])
})

test('the regency’s page of the event says how far its people are; an office elsewhere can’t add to it', async () => {
  assert.match((await ask('budi', 'GET', '/petugas/pendataan')).body, /Banjir Cibinong/)
  const queue = (await ask('ratna', 'GET', '/petugas/tugas?jenis=kejadian')).body
  assert.match(queue.replaceAll(/<[^>]+>/g, ' '), /Banjir Cibinong\s+6 orang terdata/)
  const { body } = await ask('ratna', 'GET', `/petugas/kasus/${kejadian_id}`)
  assert.match(body.replaceAll(/<[^>]+>/g, ' '), /Pondok Rajeg, Cibinong\s+diajukan\s+6/)
  const elsewhere = await appointElsewhere(regency, 'Cilacap', '3301')
  await assert.rejects(
    act(regency, elsewhere, (a) =>
      addPeople.run(a, { ...list('jauh'), kode_desa: '3301012001' } as never, null),
    ),
    { code: 'kejadian.tutup' },
  )
})

test('where there is no signal the list is on paper, with as many rows as the page takes', async () => {
  const page = (await ask('asep', 'GET', '/petugas/pendataan')).body
  assert.ok(page.includes(`/petugas/pendataan/${kejadian_id}.pdf`))
  const pdf = await act(regency, 'asep', (a) => printSheet(a, kejadian_id))
  assert.equal(pdf.subarray(0, 5).toString(), '%PDF-')
  await assert.rejects(
    act(regency, 'asep', (a) => printSheet(a, uuidFrom('lain'))),
    { code: 'kejadian.tutup' },
  )
})

test('after the list is closed nobody is added, until the ministry opens it again with a later day', async () => {
  await actOn(regency, kejadian_id, 'ratna', (a) =>
    closePendataan.take(a, [{ ...step('tutup'), ke: 'berlaku' }]),
  )
  await assert.rejects(sendOffice(regency, 'rina', addPeople, list('terlambat')), { code: 'kejadian.tutup' })
  const longer = {
    ...step('buka'),
    ke: 'pendataan',
    berlaku_sampai: '2036-01-01',
    dasar: 'SK 13/2026',
  } as const
  await actOn(regency, kejadian_id, 'ratna', (a) => reopenPendataan.take(a, [longer]))
  await sendOffice(regency, 'rina', addPeople, list('terlambat', [{ nama_lengkap: 'Bu Enok' }]))
  const { rows } = await testDb.owner.query('select berlaku_sampai::text, dasar from kejadian')
  assert.deepEqual(rows, [{ berlaku_sampai: '2036-01-01', dasar: 'SK 13/2026' }])
})

test('sixty days before its last day an event is up for review, not a day earlier, and nobody leaves the list by it', async () => {
  await actOn(regency, kejadian_id, 'ratna', (a) =>
    closePendataan.take(a, [{ ...step('tutup lagi'), ke: 'berlaku' }]),
  )
  const statusOn = async (day: string) => {
    await testDb.setJam(`${day}T00:06:00+07:00`)
    await reviewEvents(regency.setara, actor('sistem'))
    await reviewEvents(regency.setara, actor('sistem'))
    const { rows } = await testDb.owner.query('select status from perkara where perkara_id = $1', [
      kejadian_id,
    ])
    return rows[0]?.status
  }
  await testDb.owner.query(`update kejadian set berlaku_sampai = '2027-06-30'`)
  const listed = async () =>
    (
      await testDb.owner.query(
        `select count(*)::int as jumlah from perkara where jalur = 'kemensos' and status = 'diajukan'`,
      )
    ).rows
  const before = await listed()
  assert.equal(await statusOn('2027-04-30'), 'berlaku')
  assert.equal(await statusOn('2027-05-01'), 'ditinjau')
  assert.deepEqual(await listed(), before)
})

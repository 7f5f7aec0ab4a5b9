import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createCase } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createMailServer } from '../../../test/support/outside/mail-server.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import { askAgain } from '../../../test/support/aid/pbi.ts'
import { drainQueue } from '../../../test/support/operation/queue.ts'
import { act, actor, createCitizen, createRegency } from '../../../test/support/regency.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import { REMIND_JOB } from '../../administration/tugas/remind-officers.ts'
import { changeSurel } from '../../core/petugas/surel.ts'
import { readConfig } from '../settings/config.ts'
import { createSurelJobs } from './surel-jobs.ts'
import { taskListOf } from '../worker/worker.ts'

const testDb = await createTestDatabase()
const mail = await createMailServer()
after(async () => {
  mail.close()
  await testDb.close()
})
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const config = readConfig({ SETARA_SUREL: mail.url, SETARA_SUREL_DARI: 'Setara <setara@example.go.id>' })
const work = (purpose: 'nyata' | 'latihan' = 'nyata') =>
  drainQueue(testDb, taskListOf(createSurelJobs({ ...regency.setara, config, purpose }, actor('sistem'))))
const send = (path: string, body: object) => ask('agus', 'POST', `/api/v1/${path}`, body)
const idOf = (n: number) => `00000000-0000-4000-8000-${String(n).padStart(12, '0')}`
const plain = (html: string) => html.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
const stateOf = async () =>
  /Layanan luar (.*) Uji/.exec(plain((await ask('agus', 'GET', '/petugas/kantor')).body))?.[1]

test('an invitation also goes by e-mail, and the queue does not show to whom', async () => {
  const answer = await send('petugas/invitePetugas', {
    ...{ peristiwa_id: idOf(1), nama: 'Wati', peran: 'verifikator', kode_wilayah: '3201' },
    ...{ mulai: '2026-11-01', dasar: 'SK 1/2026', surel: 'wati@example.go.id' },
  })
  assert.equal(answer.statusCode, 200, answer.body)
  const { rows } = await testDb.owner.query('select payload::text from graphile_worker._private_jobs')
  assert.doesNotMatch(JSON.stringify(rows), /wati|undangan/)
  await work()
  const [message = ''] = mail.taken.splice(0)
  assert.match(message, /^To: wati@example\.go\.id$/m)
  const { undangan } = answer.json().hasil
  assert.ok(message.replaceAll('=\n', '').replaceAll('=3D', '=').includes(undangan))
})

test('three days and one day before a window ends, and when work is due, who wants it learns what still waits for them', async () => {
  await createCase(regency, 'Siti Aminah', 'terverifikasi_lapangan')
  await act(regency, 'budi', (a) => changeSurel(a, 'budi@example.go.id'))
  const told: string[] = []
  for (const day of [13, 14, 15, 16, 17]) {
    await testDb.setJam(`2026-11-${day}T08:00:00+07:00`)
    await act(regency, 'sistem', ({ tx }) => enqueue(tx, { nama: REMIND_JOB, isi: {}, key: String(day) }))
    await work()
    const own = mail.taken.splice(0).filter((message) => message.includes('To: budi@'))
    for (const message of own) told.push(`${day} ${/^Subject: (.*)$/m.exec(message)?.[1]}`)
  }
  assert.deepEqual(told, [
    '14 1 pekerjaan menunggu Anda sampai 17 November 2026',
    '16 1 pekerjaan menunggu Anda sampai 17 November 2026',
    '17 Ada pekerjaan yang perlu ditindaklanjuti',
  ])
})

test('a reminder goes once, also when its job runs again, or the mail server’s state can’t be noted', async () => {
  await testDb.setJam('2026-11-18T08:00:00+07:00')
  await testDb.owner.query('alter table sambungan add constraint uji check (false) not valid')
  for (const key of ['first', 'retry']) {
    await act(regency, 'sistem', ({ tx }) => enqueue(tx, { nama: REMIND_JOB, isi: {}, key }))
    await work()
  }
  await testDb.owner.query('alter table sambungan drop constraint uji')
  assert.equal(mail.taken.splice(0).filter((message) => message.includes('To: budi@')).length, 1)
})

test('late work is not mailed on a holiday, nor on the office’s own day off', async () => {
  await testDb.setJam('2027-02-01T08:00:00+07:00')
  await createCase(regency, 'Bu Lebaran', 'terverifikasi_lapangan')
  await act(regency, 'budi', (a) => changeSurel(a, 'budi@example.go.id'))
  const day = { nama_libur: 'Hari jadi', tanggal: '2027-03-23', dasar: 'SK Bupati 4/2027' }
  await send('hari_libur/addHoliday', { ...day, peristiwa_id: idOf(20) })
  const told: string[] = []
  for (const key of ['2027-03-11', '2027-03-23', '2027-03-24']) {
    await testDb.setJam(`${key}T08:00:00+07:00`)
    await act(regency, 'sistem', ({ tx }) => enqueue(tx, { nama: REMIND_JOB, isi: {}, key }))
    await work()
    if (mail.taken.splice(0).some((message) => message.includes('To: budi@'))) told.push(key)
  }
  assert.deepEqual(told, ['2027-03-24'])
})

test('an emergency is told at once, also at night, to who can decide it, and never about whom', async () => {
  await testDb.setJam('2026-11-21T22:10:00+07:00')
  const request = async (nama: string, keperluan: 'kronis' | 'darurat') => {
    await askAgain(regency, await createCitizen(regency, nama), keperluan)
    await work()
    return mail.taken.splice(0)
  }
  await act(regency, 'warni', (a) => changeSurel(a, 'warni@example.go.id'))
  assert.deepEqual(await request('Pak Karto', 'kronis'), [])
  const told = await request('Bu Sariyem', 'darurat')
  const deciders = told.map((message) => /^To: (\w+)@/m.exec(message)?.[1])
  assert.deepEqual(deciders.sort(), ['budi', 'wati'])
  const [message = ''] = told
  assert.match(message, /^Subject: Darurat: putuskan sebelum 22 November 2026 pukul 22\.10 WIB$/m)
  assert.doesNotMatch(message, /Sariyem/)
})

test('an officer changes only their own address', async () => {
  await act(regency, 'sri', (a) => changeSurel(a, 'sri@example.go.id'))
  const { rows } = await testDb.owner.query('select nama from petugas where surel is not null order by nama')
  assert.deepEqual(
    rows.map(({ nama }) => nama),
    ['Wati', 'budi', 'sri', 'warni'],
  )
})

test('a practice register sends an invitation, marked as practice, and no alarm about invented people', async () => {
  await askAgain(regency, await createCitizen(regency, 'Bu Tumini'), 'darurat')
  await send('petugas/invitePetugas', {
    peristiwa_id: idOf(2),
    nama: 'Yanti',
    peran: 'verifikator',
    kode_wilayah: '3201',
    mulai: '2026-11-21',
    dasar: 'SK 2/2026',
    surel: 'yanti@example.go.id',
  })
  await work('latihan')
  const subjects = mail.taken.splice(0).map((message) => /^Subject: (.*)$/m.exec(message)?.[1])
  assert.deepEqual(subjects, ['[Hanya latihan] Undangan masuk ke Setara'])
})

test('an administrator tries each service and sees how it answered', async () => {
  await testDb.setJam(null)
  const press = async (sambungan: string, n: number, tujuan_uji?: string) => {
    const body = { peristiwa_id: idOf(n), sambungan, ...(tujuan_uji && { tujuan_uji }) }
    assert.equal((await send('sambungan/testSambungan', body)).statusCode, 200)
    await work()
  }
  await press('surel', 10)
  assert.equal(mail.taken.length, 0, 'without an address nothing is sent')
  assert.match((await stateOf()) ?? '', /Surel lancar/)
  await press('surel', 11, 'agus@example.go.id')
  assert.match(mail.taken[0] ?? '', /Subject: Pesan uji/)
  await press('sms', 12)
  assert.match((await stateOf()) ?? '', /SMS belum diatur di mesinnya/)
  mail.isDown = true
  await press('surel', 13)
  assert.match((await stateOf()) ?? '', /Surel \w+ terganggu/)
})

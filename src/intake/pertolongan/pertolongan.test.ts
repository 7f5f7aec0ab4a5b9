import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, beforeEach, test } from 'node:test'
import { sql } from 'kysely'
import { assertGuard, DENIED, direct, policyPart } from '../../../test/guards/guard.ts'
import { createCase, sendOffice } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createOfficeClient } from '../../../test/support/office-client.ts'
import {
  askForHelp,
  findRequest,
  listRequests,
  readInbox,
} from '../../../test/support/citizen/pertolongan.ts'
import {
  act,
  actor,
  createCitizen,
  createRegency,
  DESA,
  type OfficerName,
  WINDOW_OPEN,
} from '../../../test/support/regency.ts'
import { enterFamily, HUSBAND, MOTHER } from '../../../test/support/twin/people.ts'
import { recordPhone } from '../../../test/support/citizen/way-in.ts'
import { correctIndividu } from '../../records/individu/correct-individu.ts'
import { eraseIndividu } from '../../records/individu/erasure/erase-individu.ts'
import { canCallBack, MOST_CALL_BACKS, openPertolongan } from './open-pertolongan.ts'
import { listPertolongan } from './pertolongan-store.ts'
import { watchPertolongan } from './watch-pertolongan.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const ask = createOfficeClient(regency)
const { owner } = testDb
beforeEach(async () => {
  await owner.query('delete from pertolongan')
  await testDb.setJam(WINDOW_OPEN)
})

const CALL = { kanal: 'web', telepon: '62800000901', kata: 'umur 50an', bahasa: 'id' } as const
const pageOf = async (nama: OfficerName, path?: string) =>
  path ? (await ask(nama, 'GET', path)).body : readInbox((one) => ask(nama, 'GET', one))
const take = (nama: OfficerName, tindakan: string, sent: object) =>
  ask(nama, 'POST', `/api/v1/pertolongan/${tindakan}`, {
    peristiwa_id: randomUUID(),
    catatan: 'Dicoba.',
    ...sent,
  })
const watch = () => watchPertolongan(regency.setara, actor('sistem'))

test('danger stands first on the home page and the list, and no village or table shows its words', async () => {
  await askForHelp(regency, 'minta ditelepon', { telepon: '62800000902' })
  await askForHelp(regency, 'dipukuli suami <b>', { bahaya: ['violence'] })
  assert.match(await pageOf('budi', '/petugas'), /Hubungi warga dalam bahaya.{0,120}sekarang/)
  const list = await pageOf('budi')
  assert.match(list, /Kekerasan.*dipukuli suami &lt;b>.*minta ditelepon.*tel:\+62800000900.*Pondok Rajeg/s)
  for (const nama of ['rina', 'darma', 'asep', 'agus'] as const) {
    assert.equal((await ask(nama, 'GET', '/petugas/pertolongan')).statusCode, 403)
    assert.deepEqual(await direct(testDb, actor(nama), [['select from pertolongan']]), [0])
  }
  assert.doesNotMatch(await pageOf('tuti'), /dipukuli/)
  assert.doesNotMatch(await pageOf('ratna'), /dipukuli/)
  const { rows } = await owner.query(`select p::text || encode(isi_enc, 'escape') as isi from pertolongan p`)
  assert.doesNotMatch(JSON.stringify(rows), /dipukuli|violence|62800000900/)
})

test('sure danger stands above suspected danger, even when that is overdue', async () => {
  await askForHelp(regency, 'kabur', { telepon: '62800000903', bahaya: ['violence'], isSuspected: true })
  await owner.query(`update pertolongan set tenggat = '2026-11-01'`)
  await askForHelp(regency, 'barangkali', { bahaya: ['hunger'], isSuspected: true })
  await askForHelp(regency, 'kelaparan', { bahaya: ['hunger'] })
  assert.match(await pageOf('budi'), /kelaparan.*Mungkin: Kekerasan/s)
})

test('the database itself hides a request from the village', async () => {
  await askForHelp(regency, 'pengen mati', { bahaya: ['despair'] })
  const read = async () => {
    const [count] = await direct(testDb, actor('rina'), [['select from pertolongan']])
    if (count === 0) throw Object.assign(new Error('nothing to see'), DENIED)
  }
  const roles = /peran_sesi\(\) = ANY \(ARRAY\[[^\]]*\]\)/
  await assertGuard(testDb, read, DENIED, await policyPart(testDb, 'pertolongan', 'baca', roles))
})

test('repeats from one number join, danger makes them urgent, and a flood keeps the first and the last', async () => {
  await askForHelp(regency, 'halo')
  await askForHelp(regency, 'halo')
  assert.equal((await findRequest(regency, 'halo'))?.content.pesan.length, 1)
  for (let n = 0; n < 35; n += 1)
    await askForHelp(regency, `pesan ${n}.`, n === 10 ? { bahaya: ['medical'] } : {})
  const [only, ...others] = await listRequests(regency)
  assert.deepEqual(others, [])
  assert.ok(only?.mendesak)
  assert.deepEqual(only.tenggat, new Date('2026-11-10T10:00:00+07:00'))
  assert.equal(only.content.pesan.length, 30)
  assert.match(await pageOf('budi'), /Darurat kesehatan.*halo.*pesan 34\./s)
})

test('a call is promised only where officers are, with a telephone, and while their list has room', async () => {
  const open = async (more: object) =>
    (await openPertolongan(regency.setara, { ...CALL, ...more })).isPromised
  assert.deepEqual(
    [await canCallBack(regency.setara), await canCallBack(regency.setara, '3301011001')],
    [true, false],
  )
  assert.equal(await open({ kode_wilayah: '3301011001' }), false)
  assert.equal(await open({ telepon: null }), false)
  assert.deepEqual(await listRequests(regency), [])
  assert.equal(await open({}), true)
  assert.equal(
    (await findRequest(regency, CALL.kata))?.kode_wilayah,
    '3201',
    'the only regency with officers',
  )
  await owner.query(
    `insert into pertolongan (pertolongan_id, pengirim_bi, pembaca, kode_wilayah, ditebak, mendesak, isi_enc, tenggat)
     select gen_random_uuid(), int4send(n), 'dinas', '3201', false, false, '', jam() from generate_series(2, $1::int) n`,
    [MOST_CALL_BACKS],
  )
  assert.equal(await open({ telepon: '62800000903' }), false)
  assert.equal(await open({ telepon: '62800000903', bahaya: ['hunger'] }), true)
})

test('danger from a regency without officers goes to the ministry, which passes it on', async () => {
  const far = { ...CALL, kata: 'sesak napas', kode_wilayah: '3301011001', bahaya: ['medical'] } as const
  assert.deepEqual(await openPertolongan(regency.setara, far), { isPromised: false })
  const pertolongan_id = (await findRequest(regency, far.kata))?.pertolongan_id
  assert.match(await pageOf('ratna'), /sesak napas/)
  assert.doesNotMatch(await pageOf('budi'), /sesak napas/)
  const pass = (nama: OfficerName, kode_kabkota_tujuan: string) =>
    take(nama, 'passPertolongan', { pertolongan_id, kode_kabkota_tujuan })
  assert.match((await pass('ratna', '3302')).body, /pertolongan\.tanpa_petugas/)
  assert.equal((await pass('ratna', '3201')).statusCode, 200)
  assert.match(await pageOf('budi'), /sesak napas/)
  assert.doesNotMatch(await pageOf('ratna'), /sesak napas/)

  const petugas_id = randomUUID()
  await owner.query(`insert into petugas (petugas_id, nama) values ($1, 'Wati')`, [petugas_id])
  await owner.query(
    `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, sampai, dasar)
     values ($1, $1, 'verifikator', '3301', '2026-01-01', '2026-11-11', 'SK 1')`,
    [petugas_id],
  )
  assert.equal((await pass('budi', '3301')).statusCode, 200)
  assert.doesNotMatch(await pageOf('budi'), /sesak napas/)
  await askForHelp(regency, 'entah di mana', { kode_wilayah: undefined })
  assert.match(await pageOf('ratna'), /entah di mana/, 'of several regencies none is guessed')

  await testDb.setJam('2026-11-11T08:00:00+07:00')
  await watch()
  assert.match(await pageOf('budi'), /sesak napas/, 'its only officer has left')
  await owner.query('delete from penugasan where petugas_id = $1', [petugas_id])
})

test('"spoke by telephone" is offered and saved only if the request gave a number', async () => {
  const { perkara_id, warga } = await createCase(regency, 'Bu Tanpa HP')
  const call = async (kata: string, asked = {}) => {
    const pertolongan_id = await askForHelp(regency, kata, {
      kanal: 'web',
      telepon: null,
      bahaya: ['hunger'],
      ...asked,
    })
    const page = await pageOf(
      'budi',
      `/petugas/pertolongan/answerPertolongan?pertolongan_id=${pertolongan_id}`,
    )
    const answer = await take('budi', 'answerPertolongan', { pertolongan_id, hasil_pertolongan: 'terhubung' })
    return [page.includes('value="terhubung"'), answer.statusCode]
  }
  assert.deepEqual(await call('belum makan sejak 2026-11-08, NIK 3201015708610001'), [false, 422])
  assert.deepEqual(await call('belum makan, hubungi tetangga 0812-0000-4444'), [true, 200])
  assert.deepEqual(await call('tidak ada beras', { perkara_id }), [false, 422])
  const phone = {
    individu_id: warga.individu_id,
    telepon: '081200005555',
    mulai: '2026-11-10',
    menurut: 'warga',
  }
  await sendOffice(regency, 'budi', correctIndividu, {
    ...phone,
    peristiwa_id: randomUUID(),
    bukti: 'Kata anaknya.',
  })
  assert.deepEqual(await call('beras habis', { perkara_id }), [true, 200])
})

test('an unanswered call leaves the request open, and it is not closed before two tries', async () => {
  const pertolongan_id = await askForHelp(regency, 'minta ditelepon')
  const answer = (hasil_pertolongan: string, peristiwa_id = randomUUID()) =>
    take('budi', 'answerPertolongan', {
      pertolongan_id,
      hasil_pertolongan,
      peristiwa_id,
      catatan: peristiwa_id,
    })
  await answer('tidak_terhubung')
  assert.match((await answer('ditutup')).body, /pertolongan\.coba_lagi/)
  await answer('tidak_terhubung')
  const last = randomUUID()
  assert.equal((await answer('ditutup', last)).statusCode, 200)
  assert.equal((await answer('ditutup', last)).statusCode, 200, 'sent twice')
  assert.match((await answer('terhubung')).body, /pertolongan\.tidak_ada/)
  assert.deepEqual(await listRequests(regency), [])
  await testDb.setJam('2027-02-09T09:00:00+07:00')
  await watch()
  assert.equal((await owner.query('select from pertolongan')).rowCount, 0)
})

test('officers are mailed of danger and again when it is overdue; after a day the ministry reads it too', async () => {
  await owner.query(`update petugas set surel = nama || '@example.org' where nama in ('hendra', 'rina')`)
  const takeMails = async () =>
    (await owner.query(`delete from graphile_worker._private_jobs where key like 'surel.kirim %'`)).rowCount
  await askForHelp(regency, 'pengen mati', { bahaya: ['despair'] })
  const mails = []
  for (const time of ['10T09:01', '10T09:30', '10T10:01', '10T11:00']) {
    await testDb.setJam(`2026-11-${time}:00+07:00`)
    await watch()
    mails.push(await takeMails())
  }
  assert.deepEqual(mails, [1, 0, 1, 0])
  assert.match(await pageOf('hendra', '/petugas'), /warga dalam bahaya.{0,120}lewat tenggat/)
  await testDb.setJam('2026-11-11T10:01:00+07:00')
  assert.match(await pageOf('ratna'), /pengen mati/)
})

test('erasure deletes the person’s own requests', async () => {
  const { individu_id } = await createCitizen(regency, 'Sariyem Wulandari')
  await askForHelp(regency, 'tidak ada beras', { nama: 'Sariyem Wulandari', kode_wilayah: DESA })
  await askForHelp(regency, 'orang lain', { telepon: '62800000904' })
  await act(regency, 'sistem', (own) => eraseIndividu(own, individu_id))
  assert.deepEqual(
    (await listRequests(regency)).map(({ content }) => content.pesan[0]?.kata),
    ['orang lain'],
  )
})

test('erasing a man leaves what others have reported about him, also from his telephone', async () => {
  await enterFamily(regency, [HUSBAND, MOTHER])
  await owner.query('update individu set terdaftar_sejak = null')
  const telepon = '6281200000055'
  await recordPhone(regency, HUSBAND.individu_id, telepon)
  await askForHelp(regency, 'Kapan cair?', { telepon })
  await askForHelp(regency, 'Jaya Suami sudah pindah')
  await askForHelp(regency, 'Dulu Jaya Suami memukul', { telepon: '62800000911', bahaya: ['violence'] })
  await owner.query(`update pertolongan set hasil = 'ditutup', selesai = jam(), petugas_id = $1`, [
    regency.petugas.budi,
  ])
  await askForHelp(regency, 'Saya takut pulang', { telepon })
  await askForHelp(regency, 'Saya dipukuli Jaya Suami', { bahaya: ['violence'] })
  await askForHelp(regency, 'Tolong', { telepon: '62800000912', nama: 'Jaya Suami', bahaya: ['violence'] })
  await askForHelp(regency, `NIK ${HUSBAND.nik}`, { telepon: '62800000913', nama: 'Bu Jaya Suami' })
  await act(regency, 'sistem', (own) => eraseIndividu(own, HUSBAND.individu_id))
  const left = await act(regency, 'sistem', (own) => listPertolongan(own, sql`true`))
  assert.deepEqual(left.map(({ content }) => content.pesan[0]?.kata ?? '').toSorted(), [
    'Dulu Jaya Suami memukul',
    `NIK ${HUSBAND.nik}`,
    'Saya dipukuli Jaya Suami',
    'Saya takut pulang',
    'Tolong',
    '[dihapus] sudah pindah',
  ])
})

import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { sql } from 'kysely'
import pg from 'pg'
import { createTestDatabase } from '../../../test/support/database.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { type Act, runAct } from '../../platform/audit/act.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { revokeTokens, addPetugas, tokenPetugas } from './petugas-command.ts'
import { createPenugasan, endPenugasan, findActor, findPetugas } from './petugas-store.ts'
import { endSession, findSignedIn, startSession, switchRole } from './session-store.ts'
import { createToken } from './token-store.ts'
import { outageOf } from '../../platform/db/outage.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
before(() => testDb.setJam('2026-11-10T03:00:00Z'))
const setara = { db: testDb.db, keystore: createKeystoreForTest() }
const sistem: Actor = {
  petugas_id: null,
  peran: 'sistem',
  tugas: [],
  kabkota: '*',
  desa: '',
  dasar: 'SK 1/2026',
}
const sk = { dasar: 'SK 12/2026' }

test('an officer is created, appointed by a decree, and signs in with a token', async () => {
  const petugas_id = await addPetugas(setara, {
    nama: 'Rina',
    peran: 'operator_desa',
    wilayah: '3201012001',
    ...sk,
  })
  const token = await tokenPetugas(setara, 'rina', 30)
  assert.deepEqual(await findSignedIn(testDb.db, token), {
    petugas_id,
    peran: 'operator_desa',
    tugas: ['3201012001'],
    kabkota: '3201',
    desa: '{[3201012001,3201012001]}',
    nama: 'Rina',
    roles: ['operator_desa'],
  })
})

test('the token itself is nowhere in the database, and the log has the appointment without the name', async () => {
  const token = await tokenPetugas(setara, 'Rina', 30)
  const { rows } = await testDb.owner.query(
    'select t::text as teks from petugas_token t union all select isi from audit',
  )
  const text = rows.map((row) => row.teks).join()
  assert.equal(text.includes(token), false)
  assert.doesNotMatch(text, /Rina/)
  assert.match(text, /"dasar_tugas":"SK 12\/2026"/)
})

test('an appointment for a province covers its regencies', async () => {
  const petugas_id = await addPetugas(setara, {
    nama: 'Wayan',
    peran: 'verifikator',
    wilayah: '34',
    ...sk,
  })
  assert.equal((await findActor(testDb.db, petugas_id)).kabkota, '3401,3402,3403,3404,3471')
})

test('who is not of the ministry needs a region: they would see nothing of the nation', async () => {
  const university = { nama: 'Wahyu', peran: 'perguruan_tinggi', ...sk }
  await assert.rejects(addPetugas(setara, { ...university, wilayah: '' }), { code: 'petugas.tanpa_wilayah' })
  await addPetugas(setara, { ...university, wilayah: '32' })
})

test('an unknown, an expired and a revoked token all give the same result: null', async () => {
  assert.equal(await findSignedIn(testDb.db, 'setara_x'), null)
  assert.equal(await findSignedIn(testDb.db, `setara_${'A'.repeat(43)}`), null)
  const token = await tokenPetugas(setara, 'Wayan', 2)
  await testDb.setJam('2026-11-12T02:59:59.999Z')
  assert.ok(await findSignedIn(testDb.db, token))
  await testDb.setJam('2026-11-12T03:00:00Z')
  assert.equal(await findSignedIn(testDb.db, token), null)
  const fresh = await tokenPetugas(setara, 'Wayan', 2)
  assert.ok(await findSignedIn(testDb.db, fresh))
  assert.equal(await revokeTokens(setara, 'Wayan'), 1)
  assert.equal(await findSignedIn(testDb.db, fresh), null)
})

test('an assignment is valid from its first day to the day before its end, in WIB', async () => {
  const [rina] = await findPetugas(testDb.db, 'Rina')
  assert.ok(rina)
  const petugas_id = await addPetugas(setara, {
    nama: 'Budi',
    peran: 'kepala_opd',
    wilayah: '3201',
    mulai: '2026-12-01',
    sampai: '2027-01-01',
    ...sk,
  })
  const held = async (iso: string) => {
    await testDb.setJam(iso)
    return findActor(testDb.db, petugas_id).then(
      () => true,
      (error: { code: string }) => error.code,
    )
  }
  assert.equal(await held('2026-11-30T16:59:59Z'), 'sesi.peran_salah')
  assert.equal(await held('2026-11-30T17:00:00Z'), true)
  assert.equal(await held('2026-12-31T16:59:59Z'), true)
  assert.equal(await held('2026-12-31T17:00:00Z'), 'sesi.peran_salah')
})

test('an assignment that was ended is no longer valid', async () => {
  const petugas_id = await addPetugas(setara, { nama: 'Lastri', peran: 'pusdatin', wilayah: '', ...sk })
  const { rows } = await testDb.owner.query('select penugasan_id from penugasan where petugas_id = $1', [
    petugas_id,
  ])
  await testDb.owner.query(`update penugasan set mulai = '2026-01-01' where petugas_id = $1`, [petugas_id])
  assert.equal((await findActor(testDb.db, petugas_id)).kabkota, '*')
  await runAct(setara, sistem, (act) => endPenugasan(act, rows[0].penugasan_id, '2026-11-01'))
  await assert.rejects(findActor(testDb.db, petugas_id), { code: 'sesi.peran_salah' })
})

test('an officer with two roles must choose one', async () => {
  await testDb.setJam('2026-11-10T03:00:00Z')
  const input = { nama: 'Sari', wilayah: '3201', ...sk }
  const petugas_id = await addPetugas(setara, { ...input, peran: 'verifikator' })
  assert.equal(await addPetugas(setara, { ...input, peran: 'petugas_lapangan' }), petugas_id)
  await assert.rejects(findActor(testDb.db, petugas_id), { code: 'sesi.peran_ganda' })
  assert.equal((await findActor(testDb.db, petugas_id, 'verifikator')).peran, 'verifikator')
  await assert.rejects(findActor(testDb.db, petugas_id, 'kepala_opd'), { code: 'sesi.peran_salah' })
})

test('nobody can be appointed as the system, and an unknown officer gives a clear error', async () => {
  await assert.rejects(addPetugas(setara, { nama: 'X', peran: 'sistem', wilayah: '', ...sk }), {
    code: 'petugas.peran_tidak_ada',
  })
  assert.deepEqual(await findPetugas(testDb.db, 'X'), [])
  const byHand = `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
    select gen_random_uuid(), petugas_id, 'sistem', '3201', '2026-11-01', 'SK' from petugas limit 1`
  await assert.rejects(testDb.owner.query(byHand), { constraint: 'penugasan_peran_check' })
  await assert.rejects(tokenPetugas(setara, 'Tidak Ada', 30), { code: 'petugas.tidak_ada' })
})

test('a session lasts while it is used, for a day at most, and ends with its token', async () => {
  await testDb.setJam('2026-11-10T00:00:00Z')
  const token = await tokenPetugas(setara, 'Rina', 30)
  const begin = async () => (await startSession(testDb.db, token))?.session ?? ''
  const idle = await begin()
  assert.equal((await findSignedIn(testDb.db, idle))?.nama, 'Rina')
  await testDb.setJam('2026-11-10T00:29:59Z')
  assert.ok(await findSignedIn(testDb.db, idle))
  await testDb.setJam('2026-11-10T00:59:58Z')
  assert.ok(await findSignedIn(testDb.db, idle), 'each use counts')
  await testDb.setJam('2026-11-10T01:29:58Z')
  assert.equal(await findSignedIn(testDb.db, idle), null)
  const long = await begin()
  for (let minute = 0; minute < 720; minute += 29) {
    await testDb.setJam(new Date(Date.parse('2026-11-10T01:29:58Z') + minute * 60_000).toISOString())
    assert.ok(await findSignedIn(testDb.db, long), `${minute} minutes`)
  }
  await testDb.setJam('2026-11-10T13:29:58Z')
  assert.equal(await findSignedIn(testDb.db, long), null, 'twelve hours')
  const [left, revoked] = [await begin(), await begin()]
  await endSession(testDb.db, left)
  assert.equal(await findSignedIn(testDb.db, left), null)
  await revokeTokens(setara, 'Rina')
  assert.equal(await findSignedIn(testDb.db, revoked), null)
  assert.equal(await startSession(testDb.db, token), null)
})

test('an officer with two roles starts in one and can switch; when that role ends, the session uses the other', async () => {
  await testDb.setJam('2026-11-10T03:00:00Z')
  const begun = await startSession(testDb.db, await tokenPetugas(setara, 'Sari', 30))
  assert.deepEqual(begun?.roles, ['petugas_lapangan', 'verifikator'])
  const peranOf = async () => (await findSignedIn(testDb.db, begun?.session ?? ''))?.peran
  assert.equal(await peranOf(), 'petugas_lapangan')
  await switchRole(testDb.db, begun?.session ?? '', 'verifikator')
  assert.equal(await peranOf(), 'verifikator')
  await switchRole(testDb.db, begun?.session ?? '', 'menteri')
  assert.equal(await peranOf(), 'verifikator', 'a role that she does not hold')
  await testDb.owner.query(`update penugasan set mulai = '2026-01-01', sampai = '2026-11-10'
    where peran = 'verifikator' and petugas_id = (select petugas_id from petugas where nama = 'Sari')`)
  assert.equal(await peranOf(), 'petugas_lapangan')
})

test('a token gives no role that its creator could not assign', async () => {
  const [admin, sari] = await Promise.all(['Wayan', 'Sari'].map((nama) => findPetugas(testDb.db, nama)))
  const [admin_id = '', sari_id = ''] = [admin?.[0]?.petugas_id, sari?.[0]?.petugas_id]
  await addPetugas(setara, { nama: 'Wayan', peran: 'admin_kabkota', wilayah: '3201', ...sk })
  await addPetugas(setara, { nama: 'Sari', peran: 'pusdatin', wilayah: '', ...sk })
  await addPetugas(setara, { nama: 'Sari', peran: 'operator_desa', wilayah: '3301012001', ...sk })
  const wayan = await findActor(testDb.db, admin_id, 'admin_kabkota')
  const make = (kode_wilayah: string) =>
    runAct(setara, { ...wayan, kabkota: kode_wilayah }, (act) =>
      createToken(act, { petugas_id: sari_id, hari: 1 }),
    )
  assert.deepEqual((await startSession(testDb.db, await make('3201')))?.roles, ['petugas_lapangan'])
  await assert.rejects(make(''), { code: '42501' }, 'nor a token for the nation')
})

test('an officer can neither appoint others nor create tokens, through the program or by direct SQL', async () => {
  const [sari] = await findPetugas(testDb.db, 'Sari')
  assert.ok(sari)
  const { petugas_id } = sari
  const actor = await findActor(testDb.db, petugas_id, 'petugas_lapangan')
  const menteri = { peran: 'menteri', kode_wilayah: '', mulai: '2026-11-01', sampai: null, ...sk }
  const as = <T>(work: (act: Act) => Promise<T>) => runAct(setara, actor, work)
  await assert.rejects(
    as((act) => createToken(act, { petugas_id, hari: 1 })),
    { code: '42501' },
  )
  await assert.rejects(
    as((act) => createPenugasan(act, { petugas_id, ...menteri })),
    { code: 'petugas.peran_tidak_ada' },
  )
  const insert = (oleh: { penugasan_id: string; kode_wilayah: string } | null) =>
    as((act) =>
      sql`insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar, oleh_penugasan_id,
          oleh_petugas_id, oleh_peran, oleh_wilayah)
        values (gen_random_uuid(), ${petugas_id}, 'menteri', '', '2026-11-01', 'SK', ${oleh?.penugasan_id ?? null},
          ${oleh && petugas_id}, ${oleh && actor.peran}, ${oleh?.kode_wilayah ?? null})`.execute(act.tx),
    )
  await assert.rejects(insert(null), { code: '42501' })
  const { rows: own } = await testDb.owner.query(
    'select penugasan_id, kode_wilayah from penugasan where petugas_id = $1 and peran = $2',
    [petugas_id, actor.peran],
  )
  await assert.rejects(insert(own[0]), { constraint: 'penugasan_sah' })
  const client = new pg.Client({ connectionString: testDb.url('setara_petugas') })
  await client.connect()
  try {
    for (const statement of [
      `update penugasan set kode_wilayah = ''`,
      `delete from penugasan`,
      `update petugas_token set kedaluwarsa = 'infinity'`,
      `insert into petugas (petugas_id, nama) values (gen_random_uuid(), 'X')`,
    ]) {
      await assert.rejects(client.query(statement), { code: '42501' }, statement)
    }
    for (const statement of [`update penugasan set sampai = null`, `update petugas_token set dicabut = null`])
      assert.equal((await client.query(statement)).rowCount, 0, statement)
  } finally {
    await client.end()
  }
})

test('without the nation’s worker no role ends, but tokens are revoked and logged in the officer’s regency', async (t) => {
  const petugas_id = await addPetugas(setara, { nama: 'Oman', peran: 'verifikator', wilayah: '3204', ...sk })
  const token = await tokenPetugas(setara, 'Oman', 30)
  const { rows } = await testDb.owner.query('select penugasan_id from penugasan where petugas_id = $1', [
    petugas_id,
  ])
  const outage = outageOf(testDb.db.publik)
  outage.reachable = ['3201', '3204']
  t.after(() => (outage.reachable = null))
  await assert.rejects(
    runAct(setara, sistem, (act) => endPenugasan(act, rows[0].penugasan_id, '2026-11-10')),
    { code: 'akses.belum_diakhiri' },
  )
  assert.equal(await revokeTokens(setara, 'Oman'), 1)
  assert.equal(await findSignedIn(testDb.db, token), null)
  const logged = await testDb.owner.query('select jenis, kode_kabkota from audit order by n desc limit 1')
  assert.deepEqual(logged.rows, [{ jenis: 'petugas.revoke', kode_kabkota: '3204' }])
})

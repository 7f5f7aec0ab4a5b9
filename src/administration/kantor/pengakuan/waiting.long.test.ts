import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { assertGuard, DENIED, direct, policyPart, type Sql } from '../../../../test/guards/guard.ts'
import { readPage, useLink } from '../../../../test/support/accounts.ts'
import { createCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { actor, createRegency, type OfficerName } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { addPetugas, tokenPetugas } from '../../../core/petugas/petugas-command.ts'
import { findSignedIn } from '../../../core/petugas/session-store.ts'
import { hashToken } from '../../../core/petugas/token.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const { setara, petugas } = regency
const { perkara_id } = await createCase(regency, 'Bu Sariyem', 'diajukan', 'langsung')
const TERM = { mulai: '2026-11-01', dasar: 'SK 821/9/2026' }

const own = (nama: OfficerName) => tokenPetugas(setara, petugas[nama], 30)
async function appoint(nama: string, peran: string, wilayah: string): Promise<string> {
  return tokenPetugas(setara, await addPetugas(setara, { ...TERM, nama, peran, wilayah }), 30)
}
const [admin, head, ministry] = [await own('agus'), await own('hendra'), await own('ratna')]

const headersOf = (token: string) => ({ authorization: `Bearer ${token}` })
const get = (token: string, url: string) => app.inject({ url, headers: headersOf(token) })
const post = (token: string, url: string, payload: object) =>
  app.inject({ method: 'POST', url, headers: headersOf(token), payload })
const call = (token: string, path: string, more: object) =>
  post(token, `/api/v1/${path}`, { peristiwa_id: randomUUID(), ...more })
async function makeToken(by: string, petugas_id: string): Promise<string> {
  const { body } = await call(by, 'petugas/createToken', { petugas_id, hari: 7 })
  return /setara_[\w-]{43}/.exec(body)?.[0] ?? assert.fail(body)
}
const confirm = (by: string, petugas_id: string) =>
  call(by, 'pengakuan/confirmPetugas', { akun_diakui: [petugas_id] })
const confirmOwn = (by: string, token: string) =>
  post(by, '/petugas/akun', { akui: hashToken(token).toString('hex') })
const opens = async (token: string) =>
  (await get(token, `/petugas/kasus/${perkara_id}`)).body.includes('Sariyem')

test('an administrator’s token for a colleague opens nobody until the head confirms it, and the next one waits again', async () => {
  const token = await makeToken(admin, petugas.budi)
  assert.equal(await opens(token), false)
  assert.equal((await get(token, '/api/v1/usulan')).json().code, 'petugas.belum_diakui')
  assert.match((await get(token, '/petugas')).body, /Katakan sendiri kepada kepala dinas/)
  assert.match((await get(head, '/petugas/pengakuan/confirmPetugas')).body, /budi, verifikator \(token untuk/)
  assert.equal((await confirm(head, petugas.budi)).statusCode, 200)
  assert.equal(await opens(token), true)
  const next = await makeToken(admin, petugas.budi)
  assert.equal(await opens(next), false)
  assert.equal((await confirmOwn(next, next)).statusCode, 403, 'not with itself')
  assert.equal((await confirmOwn(token, next)).statusCode, 409, 'nor with another that its maker has')
  const budi = await own('budi')
  assert.match((await get(budi, '/petugas/akun')).body, /dibuat petugas lain .*Akui: saya yang meminta/s)
  await confirmOwn(budi, next)
  assert.equal(await opens(next), true)
})

test('a token for the head confirms nothing, not even itself', async () => {
  const token = await makeToken(admin, petugas.hendra)
  assert.equal((await confirm(token, petugas.hendra)).statusCode, 403)
  assert.equal(await opens(token), false)
})

test('what the ministry makes waits too, for another of its officers; figures need not wait', async () => {
  const token = await makeToken(ministry, petugas.dewi)
  assert.equal((await confirm(ministry, petugas.dewi)).json().code, 'pengakuan.orang_sama')
  assert.equal(await opens(token), false)
  await confirm(await appoint('Pak Kedua', 'pusdatin', ''), petugas.dewi)
  assert.equal(await opens(token), true)
  const province = await addPetugas(setara, { ...TERM, nama: 'Bu Euis', peran: 'provinsi', wilayah: '32' })
  assert.equal((await get(await makeToken(ministry, province), '/petugas/kemajuan')).statusCode, 200)
})

test('who used an invitation adds no device before the confirmation, and nobody else gets the link', async () => {
  const form = {
    ...TERM,
    peristiwa_id: randomUUID(),
    nama: 'Wulan',
    peran: 'verifikator',
    kode_wilayah: '3201',
  }
  const { body } = await call(admin, 'petugas/invitePetugas', form)
  const again = await call(await appoint('Admin Dua', 'admin_kabkota', '3201'), 'petugas/invitePetugas', form)
  assert.equal(again.json().code, 'petugas.tautan_orang_lain')
  const wulan = await useLink(regency, app, body)
  assert.equal((await wulan.send('/petugas/akun', { aksi: 'tambah' })).statusCode, 403)
  assert.doesNotMatch(await readPage(wulan, `/petugas/kasus/${perkara_id}`), /Sariyem/)
  await confirm(head, wulan.petugas_id)
  assert.match((await wulan.send('/petugas/akun', { aksi: 'tambah' })).body, /\/petugas\/undangan\//)
  assert.match(await readPage(wulan, `/petugas/kasus/${perkara_id}`), /Sariyem/)
})

test('a token from before the rule goes on working', async () => {
  const token = await makeToken(admin, petugas.budi)
  await testDb.owner.query(
    'update petugas_token set wajib_diakui = false, oleh_petugas_id = null where token_hash = $1',
    [hashToken(token)],
  )
  assert.equal(await opens(token), true)
})

test('another regency’s administrator is refused every act on an account', async () => {
  const other = await appoint('Admin Tetangga', 'admin_kabkota', '3202')
  const acts = {
    createToken: { hari: 7 },
    revokeToken: {},
    renewUndangan: {},
    recoverPetugas: {},
    appointPetugas: { ...TERM, peran: 'verifikator', kode_wilayah: '3202', hari: 7 },
    recordAbsence: { mulai: '2026-12-01', hari_terakhir: '2026-12-02' },
    endAbsence: {},
    handOverWork: { penerus_id: petugas.asep },
  }
  for (const [tindakan, more] of Object.entries(acts)) {
    const answer = await call(other, `petugas/${tindakan}`, { petugas_id: petugas.budi, ...more })
    assert.deepEqual([answer.statusCode, answer.json().code], [403, 'petugas.wilayah_lain'], tindakan)
  }
  const unknown = await call(ministry, 'petugas/createToken', { petugas_id: randomUUID(), hari: 7 })
  assert.equal(unknown.json().code, 'petugas.tidak_ada')
})

test('the database gives a waiting session no row of any regency, and takes no confirmation from it', async () => {
  const { rows } = await testDb.owner.query<{ tabel: string }>(
    `select c.oid::regclass::text as tabel from pg_class c join pg_attribute a on a.attrelid = c.oid
     where a.attname in ('individu_id', 'subject_id', 'perkara_id') and c.relrowsecurity and c.relname <> 'nik_indeks'
       and has_table_privilege('setara_petugas', c.oid, 'select') group by 1`,
  )
  const session = await findSignedIn(testDb.db, await makeToken(admin, petugas.budi))
  assert.ok(session && rows.length > 20)
  const counts = await direct(
    testDb,
    session,
    rows.map(({ tabel }) => [`select from ${tabel}`]),
  )
  assert.deepEqual(
    rows.filter((_, n) => counts[n] !== 0),
    [],
  )
  const claim: Sql = [
    'insert into pengakuan (pengakuan_id, petugas_id, oleh_pemilik) values (gen_random_uuid(), $1, true)',
    petugas.budi,
  ]
  await assert.rejects(direct(testDb, session, [claim]), DENIED)
  await assert.rejects(direct(testDb, actor('agus'), [claim]), DENIED)
  assert.deepEqual(await direct(testDb, actor('budi'), [claim]), [1])
})

test('the database lets no officer pass a token off as an old one, or as the command line’s', async () => {
  for (const [column, value, part] of [
    ['wajib_diakui', 'false', 'wajib_diakui'],
    ['oleh_petugas_id', 'null', '(oleh_petugas_id = petugas_sesi())'],
  ] as const) {
    const forged: Sql = [
      `insert into petugas_token (token_hash, petugas_id, nama, kode_wilayah, kedaluwarsa, ${column})
       values ('\\x01', $1, 'Program', '3201', jam() + interval '1 day', ${value})`,
      petugas.budi,
    ]
    const removal = await policyPart(testDb, 'petugas_token', 'buat', part)
    await assertGuard(testDb, () => direct(testDb, actor('agus'), [forged]), DENIED, removal)
  }
})

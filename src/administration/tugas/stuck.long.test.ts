import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { DENIED, direct } from '../../../test/guards/guard.ts'
import { type Account, readPage, signIn, useLink } from '../../../test/support/accounts.ts'
import { createCase, holderOf, readCase, step } from '../../../test/support/cases.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { freeze } from '../../../test/support/aid/pengesahan.ts'
import { act, actor, createRegency, runWithout } from '../../../test/support/regency.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { submitKeberatan } from '../../oversight/keberatan/submit-keberatan.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findSignedIn } from '../../core/petugas/session-store.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const { budi, yanto } = regency.petugas
const refused = await createCase(regency, 'Bu Sariyem', 'tidak_layak', 'langsung')
const other = await createCase(regency, 'Pak Karta', 'terverifikasi_lapangan', 'langsung')
const byMinistry = await createCase(regency, 'Pak Ujang', 'tidak_ditetapkan', 'langsung')

async function contest(akar_id: string): Promise<string> {
  const own = uuidFrom('keberatan', akar_id)
  const said = { ke: 'diajukan', kanal: 'web', isi: 'Rumah itu milik kakak saya.' } as const
  await act(regency, holderOf(akar_id), (holder) =>
    submitKeberatan.take(holder, [{ ...said, akar_id, perkara_id: own, peristiwa_id: own }]),
  )
  return own
}
let perkara_id = await contest(refused.perkara_id)
await testDb.owner.query(`update installation set jenis = 'nyata'`)
await testDb.owner.query(
  `update penugasan set sampai = '2026-11-01' where petugas_id = $1 and peran <> 'kepala_opd'`,
  [yanto],
)
const [head, deputy] = [await signIn(regency, app, 'hendra'), await signIn(regency, app, 'yanto')]

const invite = (nama: string) =>
  head.send('/petugas/penelaah/invitePenelaah', { perkara_id, nama, dasar: 'SP 12/2026' })
const take = async (by: Account, langkah: string, field: string, value: string) =>
  by.send(`/petugas/kasus/${perkara_id}`, {
    [`${perkara_id}.langkah`]: langkah,
    [`${perkara_id}.urutan`]: String((await readCase(regency, perkara_id)).urutan),
    [`${perkara_id}.${field}`]: value,
  })
let reviewer: Account

test('an appeal against the only verifier stands on the head’s home page, and only then a reviewer is invited', async () => {
  assert.doesNotMatch(await readPage(head, '/petugas'), /belum menangani kasus ini/)
  assert.equal((await invite('Pak Inspektur')).statusCode, 409)
  await testDb.owner.query(
    `update penugasan set sampai = '2026-11-01' where peran = 'verifikator' and petugas_id <> $1`,
    [budi],
  )
  const home = await readPage(head, '/petugas')
  assert.match(home, /tertahan di kantor .* perlu verifikator yang belum .* Undang penelaah dari luar/)
  const wrong = await useLink(regency, app, (await invite('Salah Kirim')).body)
  const link = (await invite('Bu Hakim')).body
  assert.match(await readPage(head, '/petugas'), /Bu Hakim diundang, belum masuk/)
  assert.equal((await wrong.browser.get(`/petugas/kasus/${perkara_id}`)).statusCode, 403)
  reviewer = await useLink(regency, app, link)
})

test('the reviewer reads nothing until the deputy has confirmed the account: the head had the link in hand', async () => {
  assert.equal((await reviewer.browser.get(`/petugas/kasus/${perkara_id}`)).statusCode, 403)
  assert.equal((await take(reviewer, 'reviewKeberatan.ditelaah', 'alasan', 'kabul')).statusCode, 403)
  const confirm = (by: Account) =>
    by.send('/petugas/pengakuan/confirmPetugas', { akun_diakui: reviewer.petugas_id })
  assert.deepEqual([(await confirm(head)).statusCode, (await confirm(deputy)).statusCode], [409, 200])
})

test('the reviewer’s pages show the appeal with its evidence, and no other case or person', async () => {
  assert.match(await readPage(reviewer, '/petugas'), /Telaah/)
  assert.match(await readPage(reviewer, '/petugas/tugas?jenis=keberatan'), /Bu Sariyem/)
  const page = await readPage(reviewer, `/petugas/kasus/${perkara_id}`)
  assert.match(page, /Bu Sariyem .* Rumah itu milik kakak saya\..* Rumah dua lantai/)
  for (const path of [
    `/petugas/kasus/${other.perkara_id}`,
    `/petugas/individu/${other.warga.individu_id}`,
    '/petugas/tugas?jenis=usulan&bagian=semua',
    '/petugas/cari',
  ])
    assert.equal((await reviewer.browser.get(path)).statusCode, 403, path)
})

test('in every table the database gives the reviewer’s session only rows of this appeal', async () => {
  const session = await findSignedIn(testDb.db, reviewer.browser.cookieHeader().replace('petugas=', ''))
  assert.ok(session)
  const { rows } = await testDb.owner.query<{ tabel: string }>(
    `select c.oid::regclass::text as tabel from pg_class c join pg_attribute a on a.attrelid = c.oid
     where a.attname = 'kode_kabkota' and c.relrowsecurity and has_table_privilege('setara_petugas', c.oid, 'select')
       and c.relname not in ('nik_indeks', 'bukaan') order by 1`,
  )
  const counts = await direct(
    testDb,
    session,
    rows.map(({ tabel }) => [`select from ${tabel}`]),
  )
  const seen = Object.fromEntries(rows.flatMap(({ tabel }, n) => (counts[n] ? [[tabel, counts[n]]] : [])))
  const own = { individu: 1, keberatan: 1, pelaku: 3, peristiwa: 5, perkara: 2, verifikasi: 3 }
  assert.deepEqual(seen, { ...own, 'keys.subject_key': 2 })
  const move = [`update perkara set periode = periode where perkara_id = $1`, other.perkara_id] as const
  assert.deepEqual(await direct(testDb, session, [move]), [0])
  const join = [
    `insert into pelaku values ($1, $2, 'penelaah', '3201')`,
    other.perkara_id,
    session.petugas_id,
  ] as const
  await assert.rejects(direct(testDb, session, [join]), DENIED)
})

test('the deputy grants the appeal, and may endorse the list with that person', async () => {
  const review = () => take(reviewer, 'reviewKeberatan.ditelaah', 'alasan', 'kabul')
  assert.equal((await review()).statusCode, 200)
  assert.doesNotMatch(await readPage(head, '/petugas'), /belum menangani kasus ini/)
  await take(deputy, 'decideKeberatan.dikabulkan', 'kata', 'Rumah itu milik kakaknya.')
  assert.equal((await readCase(regency, refused.perkara_id)).status, 'layak')
  assert.equal((await reviewer.browser.get(`/petugas/kasus/${perkara_id}`)).statusCode, 404)
  await freeze(regency, 'dengan keberatan', { oleh: actor('yanto', 'kepala_opd') })
  await step(regency, refused.perkara_id, actor('yanto', 'kepala_opd'), 'recordPengesahan', 'disahkan')
  assert.equal((await readCase(regency, refused.perkara_id)).status, 'disahkan')
})

test('a reviewer from outside also reviews an appeal against a ministry that is not on the installation', async () => {
  await runWithout(regency, ['kementerian'])
  perkara_id = await contest(byMinistry.perkara_id)
  assert.match(await readPage(head, '/petugas'), /Undang penelaah dari luar/)
  const second = await useLink(regency, app, (await invite('Pak Jaksa')).body)
  await deputy.send('/petugas/pengakuan/confirmPetugas', { akun_diakui: second.petugas_id })
  assert.match(await readPage(second, `/petugas/kasus/${perkara_id}`), /Pak Ujang .* Keputusan yang dilawan/)
  await take(second, 'reviewKeberatan.ditelaah', 'alasan', 'kabul')
  assert.equal((await readCase(regency, perkara_id)).status, 'ditelaah')
  assert.doesNotMatch(await readPage(second, '/petugas'), /Mulai|Teruskan/)
})

test('cases of other kinds stand there too: a village without an operator', async () => {
  for (const nama of ['Bu Euis', 'Bu Ijah']) await createCase(regency, nama, 'diajukan', 'desa')
  await testDb.owner.query(`update penugasan set sampai = '2026-11-01' where peran = 'operator_desa'`)
  assert.match(await readPage(head, '/petugas'), /Susun daftar awal desa .* perlu operator desa .* 2 kasus/)
})

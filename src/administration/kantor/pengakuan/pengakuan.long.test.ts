import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { assertGuard, attemptStep, constraint, stepOf, unfit } from '../../../../test/guards/guard.ts'
import { type Account, readPage, signIn, useLink } from '../../../../test/support/accounts.ts'
import { createCase, readCase } from '../../../../test/support/cases.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { actor, createRegency, runWithout } from '../../../../test/support/regency.ts'
import { createWholeApp } from '../../../../test/support/whole-app.ts'
import { confirmAccount, revokeTokens } from '../../../core/petugas/petugas-command.ts'

const testDb = await createTestDatabase()
const regency = await createRegency(testDb)
const { app } = createWholeApp(regency)
after(async () => {
  await app.close()
  await testDb.close()
})
const visited = async (nama: string) =>
  (await createCase(regency, nama, 'terverifikasi_lapangan', 'langsung')).perkara_id
const [first, second, third] = [await visited('Bu Euis'), await visited('Bu Ijah'), await visited('Bu Oom')]
await testDb.owner.query(`update installation set jenis = 'nyata'`)
const [admin, dpo] = [await signIn(regency, app, 'agus'), await signIn(regency, app, 'intan')]

const TERM = { kode_wilayah: '3201', mulai: '2026-11-01', dasar: 'SK 821/9/2026' }
const invite = async (nama: string, peran: string) =>
  (await admin.send('/petugas/petugas/invitePetugas', { ...TERM, nama, peran })).body
const confirm = (by: Account, ...accounts: Account[]) =>
  by.send('/petugas/pengakuan/confirmPetugas', { akun_diakui: accounts.map((one) => one.petugas_id) })
const verify = async (by: Account, perkara_id: string) =>
  by.send(`/petugas/kasus/${perkara_id}`, {
    [`${perkara_id}.langkah`]: 'verifyUsulan.layak',
    [`${perkara_id}.urutan`]: String((await readCase(regency, perkara_id)).urutan),
  })
const statusOf = async (perkara_id: string) => (await readCase(regency, perkara_id)).status
let head: Account
let wulan: Account

test('a new office starts: the checklist asks for five and two watchers, the command line confirms the head', async () => {
  await runWithout(regency)
  await testDb.owner.query(`update penugasan set sampai = '2026-11-01'
    where peran in ('kepala_opd', 'verifikator', 'pengawas')`)
  const todo = await readPage(admin, '/petugas/kantor')
  assert.match(todo, /Masih kurang kepala dinas sosial, wakil kepala dinas .*, 2 staf .*, pengawas\./)
  assert.doesNotMatch(todo, /Minta Pusdatin/)
  const link = await invite('Ibu Kepala', 'kepala_opd')
  await assert.rejects(confirmAccount(regency.setara, 'Ibu Kepala'), { code: 'pengakuan.tidak_menunggu' })
  head = await useLink(regency, app, link)
  assert.match(await readPage(admin, '/petugas/kantor'), /petugas akui/)
  assert.match(await readPage(head, '/petugas'), /Akun Anda belum diakui/)
  wulan = await useLink(regency, app, await invite('Wulan', 'verifikator'))
  assert.equal((await confirm(head, wulan)).statusCode, 403, 'the administrator may hold both links')
  assert.equal(await confirmAccount(regency.setara, 'Ibu Kepala'), true)
  assert.doesNotMatch(await readPage(head, '/petugas'), /Akun Anda belum diakui/)
  assert.doesNotMatch(await readPage(admin, '/petugas/kantor'), /petugas akui/)
})

test('an account takes a part in a case only after the head has confirmed whose it is', async () => {
  const refused = await verify(wulan, first)
  assert.deepEqual([refused.statusCode, await statusOf(first)], [403, 'terverifikasi_lapangan'])
  assert.match(refused.body, /Akun Anda belum diakui/)
  const proposed = await wulan.send('/petugas/individu/openDarurat', {})
  assert.match(proposed.body, /belum dihitung sebagai satu dari dua petugas/)
  assert.match(await readPage(head, '/petugas'), /Akui akun baru · 1 Urusan kantor 2 hari lagi/)
  assert.match(await readPage(head, '/petugas/pengakuan/confirmPetugas'), /Wulan, verifikator \(kunci dibuat/)
  assert.equal((await confirm(head, wulan)).statusCode, 200)
  await verify(wulan, first)
  assert.equal(await statusOf(first), 'layak')
})

test('a token that the administrator makes is no second human either', async () => {
  const program = { ...TERM, nama: 'Program', peran: 'verifikator', hari: '7' }
  const { body } = await admin.send('/petugas/petugas/appointPetugas', program)
  const [, token] = /<dd class="code">([^<]+)</.exec(body) ?? []
  const answer = await app.inject({
    method: 'POST',
    url: `/api/v1/perkara/${second}/verifyUsulan`,
    headers: { authorization: `Bearer ${token}` },
    payload: { peristiwa_id: randomUUID(), ke: 'layak' },
  })
  assert.equal(answer.json().code, 'petugas.belum_diakui')
  assert.match(await readPage(head, '/petugas/pengakuan'), /Program verifikator token untuk/)
})

test('the database refuses the step of an unconfirmed session', async () => {
  const step = stepOf({ tindakan: 'verifyUsulan', jalur: 'langsung', ke: 'layak' })
  const session = { ...actor('budi'), petugas_id: wulan.petugas_id, isUnconfirmed: true } as const
  const removal = await constraint(testDb, 'peristiwa', 'peristiwa_diakui')
  await assertGuard(testDb, attemptStep(regency, second, step, session), unfit('peristiwa_diakui'), removal)
})

test('an old link on a register that is older than the rule is refused nothing, and raises an alarm until the confirmation', async () => {
  await testDb.owner.query('update installation set wajib_diakui = false')
  await revokeTokens(regency.setara, 'Program')
  const link = await invite('Yuni', 'verifikator')
  await testDb.owner.query('update petugas_undangan set wajib_diakui = false')
  const yuni = await useLink(regency, app, link)
  assert.doesNotMatch(await readPage(dpo, '/petugas/pengakuan'), /alarm: dipakai/)
  await verify(yuni, third)
  assert.equal(await statusOf(third), 'layak')
  assert.match(await readPage(dpo, '/petugas'), /dipakai sebelum diakui · 1 /)
  assert.match(await readPage(dpo, '/petugas/pengakuan'), /Yuni verifikator .* alarm: dipakai bertugas/)
  await confirm(head, yuni)
  assert.doesNotMatch(await readPage(dpo, '/petugas/pengakuan'), /Yuni/)
})

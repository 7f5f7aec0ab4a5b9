import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { deleteDrafts } from '../../src/channels/citizen/form/draft-jobs.ts'
import { Form } from '../../src/channels/citizen/form/form.ts'
import { USUL } from '../../src/channels/citizen/propose/questions.ts'
import { createCase, holderOf } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency, type OfficerName } from '../support/regency.ts'
import { assertGuard, DENIED, direct, policyPart, type Sql } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { perkara_id } = await createCase(regency, 'Siti Aminah', 'diajukan')
const form = new Form(regency.setara, {
  ...{ kind: 'usul', questions: USUL, atOnce: 1 },
  desaOf: () => '',
  send: async () => [],
})

test('without its code a form is invisible, also for officers', async () => {
  await form.start()
  const seen = (nama: 'rina' | 'warga') => direct(testDb, actor(nama), [['select from isian']])
  assert.deepEqual(await seen('rina'), [0])
  assert.deepEqual(await seen('warga'), [0])
  await testDb.owner.query('alter policy sendiri on isian using (true)')
  assert.deepEqual(await seen('rina'), [1], 'with the guard away it would be')
  await testDb.owner.query('alter policy sendiri on isian using (isian_sendiri(kode_bi))')
  assert.deepEqual(await seen('rina'), [0])
})

test('the system deletes forms that were not changed for 180 days, and not one day earlier', async () => {
  const sistem = actor('sistem')
  const code = await form.start()
  const touched = (day: string) => testDb.owner.query('update isian set disentuh = $1', [day])
  await touched('2026-05-14T09:00:00+07:00')
  await deleteDrafts(regency.setara, sistem)
  assert.ok(await form.find(code), '180 days to the second')
  await touched('2026-05-14T08:59:59+07:00')
  await deleteDrafts(regency.setara, sistem)
  assert.equal(await form.find(code), null)
})

/** A note in the case, as direct SQL would write it. */
function note(petugas_id: string | null, peran: string, waktu: string | null = null): Sql {
  const text = `insert into catatan (catatan_id, perkara_id, akar_id, jenis, isi_enc, petugas_id, peran, waktu, kode_kabkota)
    values ($1, $2, $2, 'bukti', '\\x00', $3, $4, coalesce($5::timestamptz, jam()), '3201')`
  return [text, randomUUID(), perkara_id, petugas_id, peran, waktu]
}

test('a note is written by its author, at the current time, and is never changed', async () => {
  const rina = actor('rina')
  const say = (...said: Parameters<typeof note>) => direct(testDb, rina, [note(...said)])
  assert.deepEqual(await say(rina.petugas_id, rina.peran), [1])
  const petugas = await policyPart(
    testDb,
    'catatan',
    'buat',
    /\(NOT \(petugas_id IS DISTINCT FROM petugas_sesi\(\)\)\)/i,
  )
  await assertGuard(testDb, () => say(null, rina.peran), DENIED, petugas)
  const waktu = await policyPart(testDb, 'catatan', 'buat', 'baru_saja(waktu)')
  await assertGuard(testDb, () => say(rina.petugas_id, rina.peran, '2020-01-01'), DENIED, waktu)
  await assert.rejects(direct(testDb, rina, [["update catatan set jenis = 'jawaban'"]]), DENIED)
  await assert.rejects(direct(testDb, rina, [['delete from catatan']]), DENIED)
})

test('officers who visit and decide can read notes; the village office can read only its own', async () => {
  const who = (nama: OfficerName | 'warga') => (nama === 'warga' ? holderOf(perkara_id) : actor(nama))
  for (const nama of ['warga', 'rina'] as const) {
    const { petugas_id, peran } = who(nama)
    await direct(testDb, who(nama), [note(petugas_id, peran)], { keep: true })
  }
  const seen = async (nama: OfficerName | 'warga') =>
    (await direct(testDb, who(nama), [["select from catatan where jenis = 'bukti'"]]))[0]
  const all = async () =>
    Promise.all((['budi', 'asep', 'hendra', 'ratna', 'rina', 'warga'] as const).map(seen))
  assert.deepEqual(await all(), [2, 2, 2, 2, 1, 2])
  const { rows } = await testDb.owner.query<{ kata: string }>(
    "select pg_get_expr(polqual, polrelid) as kata from pg_policy where polname = 'baca' and polrelid = 'catatan'::regclass",
  )
  await testDb.owner.query('alter policy baca on catatan using (dalam_lingkup(kode_kabkota, null))')
  assert.equal(await seen('rina'), 2, 'with the guard away she would')
  await testDb.owner.query(`alter policy baca on catatan using (${rows[0]?.kata})`)
  assert.equal(await seen('rina'), 1)
})

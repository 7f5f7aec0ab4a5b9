import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import type { Step } from '../../src/core/perkara/steps.ts'
import { createCase, step, visit } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { actor, createRegency, type OfficerName } from '../support/regency.ts'
import {
  assertGuard,
  attemptStep,
  constraint,
  DENIED,
  direct,
  findBaris,
  forge,
  grant,
  missingKey,
  type Palsu,
  type Sql,
  stepOf,
  taken,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { perkara_id } = await createCase(regency, 'Siti Aminah', 'daftar_akhir')
const { urutan } = await findBaris(testDb, perkara_id)

const on = { jalur: 'desa' }
const visited = stepOf({ tindakan: 'recordVerifikasiLapangan', dari: 'daftar_akhir', ...on })
const verify = stepOf({ tindakan: 'verifyUsulan', ke: 'layak', ...on })
const list = stepOf({ tindakan: 'listUsulan' })

function attempt(nama: OfficerName, row: Step, forgedRow: Palsu = {}, of = perkara_id) {
  return attemptStep(regency, of, row, actor(nama, row.peran as never), forgedRow)
}
const key = (name: string) => constraint(testDb, 'peristiwa', name)

test('accepts the correct step', async () => {
  await attempt('asep', visited)()
})

test('refuses a step that does not start at the current status: no step can be skipped or repeated', async () => {
  const guard = await key('peristiwa_rantai')
  await assertGuard(testDb, attempt('budi', verify), missingKey('peristiwa_rantai'), guard)
  await assertGuard(testDb, attempt('rina', list), missingKey('peristiwa_rantai'), guard)
})

test('a step number can be neither skipped nor used twice', async () => {
  const hole = attempt('asep', visited, { urutan: urutan + 2 })
  await assertGuard(testDb, hole, missingKey('peristiwa_rantai'), await key('peristiwa_rantai'))
  const branch = attempt('asep', visited, { urutan, status: 'daftar_akhir' })
  await assert.rejects(branch, taken('peristiwa_pkey'))
})

test('a case has only one first step, and nothing can come before it', async () => {
  const start = stepOf({ tindakan: 'submitUsulan', peran: 'operator_desa', ...on })
  const again = attempt('rina', start)
  await assert.rejects(again, unfit('peristiwa_awal'))
  const guard = await key('peristiwa_awal')
  for (const text of guard.remove) await testDb.owner.query(text)
  await assert.rejects(again, missingKey('peristiwa_rantai'), 'and it would hang in the air')
  for (const text of guard.restore) await testDb.owner.query(text)
})

test('the same act is one row: its id can be used only once', async () => {
  const { rows } = await testDb.owner.query<{ peristiwa_id: string }>(
    'select peristiwa_id from peristiwa where perkara_id = $1 and urutan = 1',
    [perkara_id],
  )
  const name = 'peristiwa_sekali_kirim'
  const again = attempt('asep', visited, { peristiwa_id: rows[0]?.peristiwa_id })
  await assert.rejects(again, taken(name))
})

test('refuses at commit a status that does not result from the steps', async () => {
  const guard = await constraint(testDb, 'perkara', 'perkara_ujung')
  const refusal = missingKey('perkara_ujung')
  const set = (status: string, at: number) => () =>
    direct(testDb, actor('hendra'), [
      ['update perkara set status = $1, urutan = $2 where perkara_id = $3', status, at, perkara_id],
    ])
  await assertGuard(testDb, set('ditetapkan', urutan), refusal, guard)
  await assertGuard(testDb, set('ditetapkan', urutan + 1), refusal, guard)
  await assertGuard(testDb, attempt('asep', visited, { status: 'layak' }), refusal, guard)
})

test('a real commit refuses it, on any server', async () => {
  const set: Sql = [`update perkara set status = 'ditetapkan' where perkara_id = $1`, perkara_id]
  await assert.rejects(direct(testDb, actor('hendra'), [set], { keep: true }))
  const { rows } = await testDb.owner.query('select status from perkara where perkara_id = $1', [perkara_id])
  assert.notEqual(rows[0].status, 'ditetapkan')
})

test('refuses at commit a case without a first step', async () => {
  const insert: Sql = [
    `insert into perkara (perkara_id, akar_id, jenis, jalur, kode_desa, status, urutan, periode, kanal, kode_kabkota)
     values ($1, $1, 'usulan', 'desa', '3201011001', 'diajukan', 1, '2026-11', 'web', '3201')`,
    'ffffffff-0000-4000-8000-000000000001',
  ]
  const guard = await constraint(testDb, 'perkara', 'perkara_ujung')
  await assertGuard(testDb, () => direct(testDb, actor('rina'), [insert]), missingKey('perkara_ujung'), guard)
})

test('a step that was written without updating the status blocks the next step, so that a case never branches', async () => {
  const kasus = await createCase(regency, 'Joko Susilo', 'daftar_akhir')
  const asep = actor('asep')
  const rows = forge(await findBaris(testDb, kasus.perkara_id), visited, asep)
  await direct(
    testDb,
    asep,
    rows.filter(([text]) => !text.startsWith('update')),
    { keep: true },
  )
  await assert.rejects(visit(regency, kasus.perkara_id, 'dewi'), taken('peristiwa_pkey'))
})

test('a completed case returns to its previous status: no meeting can be skipped', async () => {
  const kasus = await createCase(regency, 'I Made Sudana', 'diajukan')
  await step(regency, kasus.perkara_id, 'rina', 'requestCompletion', 'perlu_dilengkapi')
  const complete = (ke: string) =>
    attempt(
      'rina',
      stepOf({ tindakan: 'completeUsulan', peran: 'operator_desa', ke, ...on }),
      {},
      kasus.perkara_id,
    )
  await complete('diajukan')()
  const guard = await key('peristiwa_kembali')
  await assertGuard(testDb, complete('daftar_akhir'), missingKey('peristiwa_kembali'), guard)
})

test('a refusal needs a reason and a text for the person', async () => {
  const kasus = await createCase(regency, 'Ani Rahayu', 'daftar_awal')
  const refuse = stepOf({ tindakan: 'decideMusyawarah', ke: 'tidak_disepakati' })
  const tryIt = (forgedRow: Palsu = {}, row = refuse) => attempt('rina', row, forgedRow, kasus.perkara_id)
  await tryIt()()
  const guard = await key('peristiwa_beralasan')
  for (const missing of [{ alasan: null }, { kata_enc: null }])
    await assertGuard(testDb, tryIt(missing), unfit('peristiwa_beralasan'), guard)
  const lenient = tryIt({ alasan: null }, { ...refuse, beralasan: '' })
  await assertGuard(testDb, lenient, missingKey('peristiwa_alur'), await key('peristiwa_alur'))
})

test('the identity of a case cannot change: its kind, path, place and ticket', async () => {
  const columns = {
    perkara: ['jenis', 'jalur', 'kode_desa', 'akar_id', 'created_at'],
    tiket: ['tiket'],
    usulan: ['jenis_usulan'],
  }
  for (const [table, names] of Object.entries(columns))
    for (const column of names) {
      const same: Sql = [`update ${table} set ${column} = ${column} where perkara_id = $1`, perkara_id]
      const guard = grant(`update (${column})`, table, 'setara_petugas')
      await assertGuard(testDb, () => direct(testDb, actor('rina'), [same]), DENIED, guard)
    }
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { findReceives } from '../../src/core/kepesertaan/receives.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createCitizen, createRegency } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, missingKey, policyPart, type Sql, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { keluarga_id, individu_id } = await createCitizen(regency, 'Bu Sariyem')
const [budi, hendra] = [actor('budi'), actor('hendra')]

function insert(table: string, row: object): Sql {
  const whole = { ...row, kode_kabkota: '3201' }
  const marks = Object.keys(whole).map((_, n) => `$${n + 1}`)
  return [`insert into ${table} (${Object.keys(whole)}) values (${marks})`, ...Object.values(whole)]
}
const attempt = (who: Actor, statement: Sql) => () => direct(testDb, who, [statement])

function noteOf({ petugas_id, peran }: Actor, jenis = 'impor') {
  return {
    catatan_id: randomUUID(),
    jenis,
    bundel_id: randomUUID(),
    pencatat_id: petugas_id,
    peran_pencatat: peran,
  }
}
type Note = ReturnType<typeof noteOf>

async function storeNote(who: Actor): Promise<Note> {
  const note = noteOf(who)
  await direct(testDb, who, [insert('catatan_bantuan', note)], { keep: true })
  return note
}

function factOf({ petugas_id }: Actor, more: object = {}): Sql {
  const said = {
    program: 'BPNT',
    status: 'ikut',
    keluarga_id,
    sumber: 'petugas',
    tanggal_sumber: '2026-11-01',
  }
  return insert('kepesertaan', { kepesertaan_id: randomUUID(), ...said, petugas_id, ...more })
}

function wordOf({ petugas_id, peran }: Actor, note: Note, more: object = {}): Sql {
  const by = { diterima: true, putusan_id: randomUUID(), pemutus_id: petugas_id, peran_pemutus: peran }
  return insert('catatan_putusan', { ...note, ...by, ...more })
}

const check = async (who: Actor, statement: Sql, table: string, name: string) =>
  assertGuard(testDb, attempt(who, statement), unfit(name), await constraint(testDb, table, name))
const key = async (who: Actor, statement: Sql, table: string, name: string) =>
  assertGuard(testDb, attempt(who, statement), missingKey(name), await constraint(testDb, table, name))

test('a fact counts only when the database has a second human’s confirmation of its note', async () => {
  const note = await storeNote(budi)
  const count = async () =>
    (await act(regency, 'sistem', (a) => findReceives(a, { kode_kabkota: '3201' }))).length
  const noted = factOf(budi, { catatan_id: note.catatan_id, pencatat_id: budi.petugas_id })
  await direct(testDb, budi, [factOf(budi), noted], { keep: true })
  assert.equal(await count(), 0)
  await direct(testDb, hendra, [wordOf(hendra, note, { diterima: false })], { keep: true })
  assert.equal(await count(), 0, 'a refusal is no confirmation')
  await direct(testDb, hendra, [wordOf(hendra, note)], { keep: true })
  assert.equal(await count(), 1)
})

test('nobody confirms their own note, also not under another role or by naming another author', async () => {
  const [first, second] = [actor('yanto', 'verifikator'), actor('yanto', 'kepala_opd')]
  const note = await storeNote(first)
  await check(second, wordOf(second, note), 'catatan_putusan', 'catatan_dua_orang')
  await key(
    second,
    wordOf(second, note, { pencatat_id: budi.petugas_id }),
    'catatan_putusan',
    'catatan_putusan_catatan',
  )
  await assert.rejects(attempt(second, wordOf(hendra, note)), DENIED)
  await assert.rejects(attempt(first, insert('catatan_bantuan', noteOf(budi))), DENIED)
})

test('the second human is a head, or a verifikator for a head’s note, and both accounts are confirmed', async () => {
  const note = await storeNote(budi)
  await check(actor('sri'), wordOf(actor('sri'), note), 'catatan_putusan', 'catatan_putusan_peran')
  const asInVillage = wordOf(actor('sri'), note, { pihak_luar: 'dinas' })
  await key(actor('sri'), asInVillage, 'catatan_putusan', 'catatan_putusan_desa')
  assert.deepEqual(await direct(testDb, budi, [wordOf(budi, await storeNote(hendra))]), [1])
  await check(
    { ...hendra, isUnconfirmed: true },
    wordOf(hendra, note),
    'catatan_putusan',
    'catatan_putusan_diakui',
  )
  const unknown = { ...budi, isUnconfirmed: true } as const
  await check(unknown, insert('catatan_bantuan', noteOf(budi)), 'catatan_bantuan', 'catatan_bantuan_diakui')
})

test('an officer of the ministry names a colleague as the second only when that one approved the file', async () => {
  const ratna = actor('ratna')
  const note = await storeNote(ratna)
  await key(
    ratna,
    wordOf(actor('joko'), note, { impor_id: note.bundel_id }),
    'catatan_putusan',
    'catatan_putusan_impor',
  )
  const both: Sql = [
    'insert into impor_berdua values ($1, $2, $3)',
    note.bundel_id,
    ratna.petugas_id,
    regency.petugas.joko,
  ]
  await assert.rejects(attempt(ratna, both), DENIED)
})

test('no officer passes a fact off as an earlier one, a move, or the step of a case', async () => {
  const earlier = await policyPart(testDb, 'kepesertaan', 'buat', '(NOT warisan)')
  await assertGuard(testDb, attempt(hendra, factOf(hendra, { warisan: true })), DENIED, earlier)
  await assert.rejects(attempt(hendra, factOf(hendra, { warisan: true, sumber: 'beralih' })), DENIED)
  await assert.rejects(attempt(actor('sistem'), factOf(actor('sistem'), { warisan: true })), DENIED)
  const move = { pindah_id: randomUUID() }
  const step = { dasar_id: randomUUID(), dasar_urutan: 2, dasar_ke: 'dicatat_lagi' }
  for (const ground of [move, step]) await assert.rejects(attempt(budi, factOf(budi, ground)), DENIED)
  await key(actor('sistem'), factOf(actor('sistem'), move), 'kepesertaan', 'kepesertaan_pindah')
  await key(hendra, factOf(hendra, step), 'kepesertaan', 'kepesertaan_langkah')
})

test('the head alone refuses no earlier note, and no fact joins a note later or from another hand', async () => {
  const earlier = noteOf(actor('ratna'), 'lama')
  const [text, ...values] = insert('catatan_bantuan', earlier)
  await testDb.owner.query(text, values)
  await check(hendra, wordOf(hendra, earlier, { diterima: false }), 'catatan_putusan', 'catatan_lama_tetap')
  const { catatan_id, pencatat_id } = await storeNote(budi)
  await check(hendra, factOf(hendra, { catatan_id, pencatat_id }), 'kepesertaan', 'kepesertaan_dasar')
  await testDb.setJam('2026-11-10T10:00:00+07:00')
  await key(budi, factOf(budi, { catatan_id, pencatat_id }), 'kepesertaan', 'kepesertaan_catatan')
})

test('a refusal takes no review of an act off the page', async () => {
  const note = noteOf(budi, 'reaktivasi')
  await direct(testDb, budi, [insert('catatan_bantuan', { ...note, individu_id })], { keep: true })
  await check(hendra, wordOf(hendra, note, { diterima: false }), 'catatan_putusan', 'catatan_tak_ditolak')
})

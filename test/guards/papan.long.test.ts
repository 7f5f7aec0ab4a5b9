import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { createCase } from '../support/cases.ts'
import { createTestDatabase } from '../support/database.ts'
import { createOfficeClient } from '../support/office-client.ts'
import { act, actor, createRegency } from '../support/regency.ts'
import { assertGuard, constraint, DENIED, direct, policyPart, type Sql, unfit } from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const { perkara_id } = await createCase(regency, 'Siti Aminah', 'terverifikasi_lapangan')

/** Tables with a regency's code that say nothing about any citizen. */
const IMPERSONAL =
  /^(laporan|kantor|perpanjangan|jendela_hari|angka_daerah|indikator\w*|survei\w*|lembaga|pendamping)$/

test('Kemendagri reads no row about a person, whichever scope the program asks for', async () => {
  const { rows } = await testDb.owner.query<{ nama: string }>(
    `select c.oid::regclass::text as nama from pg_class c join pg_attribute a on a.attrelid = c.oid
     where a.attname = 'kode_kabkota' and c.relkind in ('r', 'p') and not c.relispartition
       and has_any_column_privilege('setara_petugas', c.oid, 'select')`,
  )
  const tables = rows.map(({ nama }) => nama).filter((nama) => !IMPERSONAL.test(nama))
  const findRead = async (who: Actor) => {
    const counts = await direct(
      testDb,
      who,
      tables.map((nama): Sql => [`select from ${nama} where kode_kabkota = '3201'`]),
    )
    return tables.filter((_, at) => counts[at] !== 0)
  }
  const ofHead = await findRead(actor('hendra'))
  for (const nama of ['individu', 'keluarga', 'perkara', 'audit', 'keys.subject_key'])
    assert.ok(ofHead.includes(nama), nama)
  for (const kabkota of ['*', '3201']) assert.deepEqual(await findRead({ ...actor('dian'), kabkota }), [])
})

test('to Kemendagri, a case that exists is like one that does not', async () => {
  for (const id of [perkara_id, randomUUID()]) {
    const answer = await createOfficeClient(regency)('dian', 'POST', `/petugas/kasus/${id}`, {})
    assert.equal(answer.statusCode, 404)
  }
})

test('Kemendagri is appointed for the nation only, so never by a regency', async () => {
  const appoint: Sql = [
    `insert into penugasan (penugasan_id, petugas_id, peran, kode_wilayah, mulai, dasar)
     values ($1, $2, 'kemendagri', '3201', '2026-11-01', 'SK')`,
    randomUUID(),
    regency.petugas.rina,
  ]
  const removal = await constraint(testDb, 'penugasan', 'penugasan_kemendagri')
  await assertGuard(
    testDb,
    () => direct(testDb, actor('sistem'), [appoint]),
    unfit('penugasan_kemendagri'),
    removal,
  )
  const said = {
    peristiwa_id: randomUUID(),
    nama: 'Dewi',
    peran: 'kemendagri',
    mulai: '2026-11-10',
    dasar: 'SK 1',
  }
  const send = async (who: 'ratna' | 'agus', more: object) =>
    (
      await createOfficeClient(regency)(who, 'POST', '/api/v1/petugas/appointPetugas', { ...said, ...more })
    ).json().code
  assert.equal(await send('ratna', { kode_wilayah: '3201' }), 'petugas.hanya_nasional')
  assert.equal(await send('agus', { kode_wilayah: '3201' }), 'petugas.peran_tidak_ada')
  assert.equal(await send('ratna', {}), undefined)
})

function report(who: Actor, dari_berkas: boolean, session = who) {
  return async () => {
    await act(regency, who, async (own) => requireDuty(own, '3201'))
    const text = `insert into laporan (laporan_id, hal, kunci, isi, per, dari_berkas, petugas_id, peran, tugas, kode_kabkota)
      values ($1, 'hambatan', '', '{}', jam(), $2, $3, $4, $5, '3201')`
    return direct(testDb, session, [
      [text, randomUUID(), dari_berkas, who.petugas_id, who.peran, who.tugas[0]],
    ])
  }
}

test('the board does not speak in a regency’s name, and a province takes files of its own regencies only', async () => {
  const removal = await constraint(testDb, 'laporan', 'laporan_oleh')
  await assertGuard(testDb, report(actor('dian'), false), unfit('laporan_oleh'), removal)
  const scope = await policyPart(testDb, 'laporan', 'buat', /dalam_lingkup\([^)]*\)/)
  await assertGuard(testDb, report(actor('gita'), true, { ...actor('gita'), kabkota: '3301' }), DENIED, scope)
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { createTestDatabase } from '../support/database.ts'
import { act, actor, createRegency, createCitizen, DESA, DESA_LAIN } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  grant,
  missingKey,
  policyPart,
  type Sql,
  taken,
  together,
  unfit,
  uniqueIndex,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const sistem = actor('sistem')
/** The same, but as the role of the web server, which could pretend to be the system. */
const forgedRow = { ...sistem, kabkota: '3201' }
const rina = actor('rina')
const { individu_id } = await createCitizen(regency, 'Sariyem')
const other = await createCitizen(regency, 'Slamet')
const pemadanan_id = randomUUID()
const history = (id: string, status: string): Sql => [
  `insert into pemadanan (pemadanan_id, individu_id, status, sumber, kode_kabkota) values ($1, $2, $3, 'dukcapil', '3201')`,
  ...[id, individu_id, status],
]
const stand = (who = individu_id): Sql => [
  `insert into padan_individu (individu_id, versi, pemadanan_id, diperiksa_pada, kedaluwarsa, kode_kabkota)
   values ($1, 1, $2, jam(), jam(), '3201')`,
  ...[who, pemadanan_id],
]
await direct(testDb, sistem, [history(pemadanan_id, 'meninggal')], { keep: true })

const part = (table: string, policy: string, text: string | RegExp) => policyPart(testDb, table, policy, text)
const PEKERJA = /\(CURRENT_USER = 'setara_pekerja'::name\)/

test('only the system, which asked the registry, can write its answers and a person’s result', async () => {
  await direct(testDb, sistem, [stand()])
  const tables = [
    ['pemadanan', 'buat', () => history(randomUUID(), 'padan')],
    ['padan_individu', 'tulis', () => stand()],
  ] as const
  for (const [table, policy, write] of tables) {
    const byServer = () => direct(testDb, forgedRow, [write()], { role: 'setara_petugas' })
    const guard = together(grant('insert', table, 'setara_petugas'), await part(table, policy, PEKERJA))
    await assertGuard(testDb, byServer, DENIED, guard)
  }
})

test('a result needs an answer about the same person, and a failed request is no answer', async () => {
  const key = 'padan_individu_jawaban'
  const byAnother = () => direct(testDb, sistem, [stand(other.individu_id)])
  await assertGuard(testDb, byAnother, missingKey(key), await constraint(testDb, 'padan_individu', key))
  const down = () => direct(testDb, sistem, [history(randomUUID(), 'layanan_gangguan')])
  const check = 'pemadanan_status_check'
  await assertGuard(testDb, down, unfit(check), await constraint(testDb, 'pemadanan', check))
})

test('an officer cannot write the column that the month’s decision reads', async () => {
  const set = () => direct(testDb, rina, [[`update individu set status_padan = 'padan'`]])
  await assertGuard(testDb, set, DENIED, grant('update (status_padan)', 'individu', 'setara_petugas'))
})

test('one round at a time in a regency; a finished round cannot be changed', async () => {
  const begin = (id: string): Sql => [
    `insert into pemadanan_putaran (putaran_id, jenis, semua, kode_kabkota) values ($1, 'malam', false, '3201')`,
    id,
  ]
  const two = () => direct(testDb, sistem, [begin(randomUUID()), begin(randomUUID())])
  await assertGuard(testDb, two, taken('putaran_satu'), await uniqueIndex(testDb, 'putaran_satu'))
  const putaran_id = randomUUID()
  const end: Sql = [
    `update pemadanan_putaran set selesai_pada = jam(), ringkasan = '{}' where putaran_id = $1`,
    putaran_id,
  ]
  await direct(testDb, sistem, [begin(putaran_id), end], { keep: true })
  const [again] = await direct(testDb, sistem, [end])
  assert.equal(again, 0)
  const half = () =>
    direct(testDb, sistem, [begin(randomUUID()), ['update pemadanan_putaran set selesai_pada = jam()']])
  const check = 'putaran_ringkas'
  await assertGuard(testDb, half, unfit(check), await constraint(testDb, 'pemadanan_putaran', check))
})

type Kata = Partial<
  Record<'sumber' | 'petugas_id' | 'tugas' | 'peran' | 'kode_desa', string | null> & { urutan: number }
>
const say = (who: Actor, change: Kata = {}): Sql => {
  const row = {
    ...{ individu_id, urutan: 1, keterangan_id: randomUUID(), arah: 'meninggal', sumber: 'keluarga' },
    ...{ petugas_id: who.petugas_id, peran: who.peran, tugas: who.tugas[0] ?? null, kode_desa: DESA },
    ...{ kode_kabkota: '3201', ...change },
  }
  const columns = { ...row, bukti_enc: row.sumber === 'dukcapil' ? null : Buffer.from('bukti') }
  const marks = Object.keys(columns).map((_, at) => `$${at + 1}`)
  return [
    `insert into kematian_keterangan (${Object.keys(columns)}) values (${marks})`,
    ...Object.values(columns),
  ]
}

test('a death is reported by an officer on duty in that village, in the officer’s own name', async () => {
  await act(regency, 'rina', async (a) => requireDuty(a, '3201'))
  await direct(testDb, rina, [say(rina)])
  const table = 'kematian_keterangan'
  const offDuty = () => direct(testDb, actor('sri'), [say(actor('sri'))])
  const duty = 'kematian_bertugas'
  await assertGuard(testDb, offDuty, missingKey(duty), await constraint(testDb, table, duty))
  const elsewhere = () => direct(testDb, { ...rina, desa: '' }, [say(rina, { kode_desa: DESA_LAIN })])
  const village = 'kematian_wilayah'
  await assertGuard(testDb, elsewhere, unfit(village), await constraint(testDb, table, village))
  const sri = { ...actor('sri'), peran: 'operator_desa' }
  const inHerName = () => direct(testDb, sri, [say(rina)])
  const own = '(NOT (petugas_id IS DISTINCT FROM petugas_sesi()))'
  await assertGuard(testDb, inHerName, DENIED, await part(table, 'buat', own))
})

test('only the system can enter statements of the registry', async () => {
  const forged = () => direct(testDb, rina, [say(rina, { sumber: 'dukcapil' })])
  const check = 'kematian_sumber'
  await assertGuard(testDb, forged, unfit(check), await constraint(testDb, 'kematian_keterangan', check))
  const byServer = () =>
    direct(testDb, forgedRow, [say(forgedRow, { sumber: 'dukcapil' })], { role: 'setara_petugas' })
  await assertGuard(testDb, byServer, DENIED, await part('kematian_keterangan', 'buat', PEKERJA))
})

test('nobody can record a death without the words of two people', async () => {
  const kematian_id = randomUUID()
  await act(regency, 'asep', async (a) => requireDuty(a, '3201'))
  const asep = actor('asep')
  const prove = (second: Actor, sumber = 'desa'): Sql => [
    `insert into kematian (kematian_id, individu_id, urutan, sumber, oleh, urutan_kedua, sumber_kedua, oleh_kedua, kode_kabkota)
     values ($1, $2, 1, 'keluarga', $3, 2, $5, $4, '3201')`,
    ...[kematian_id, individu_id, rina.petugas_id, second.petugas_id, sumber],
  ]
  const kill: Sql = ['update individu set kematian_id = $1 where individu_id = $2', kematian_id, individu_id]
  const own = (sumber: string) =>
    direct(testDb, rina, [say(rina), say(rina, { urutan: 2, sumber }), prove(rina, sumber)])
  const check = 'kematian_terbukti'
  await assertGuard(testDb, () => own('desa'), unfit(check), await constraint(testDb, 'kematian', check))
  const unsaid = () => direct(testDb, rina, [say(rina), prove(asep)])
  const word = 'kematian_sumber_dua'
  await assertGuard(testDb, unsaid, missingKey(word), await constraint(testDb, 'kematian', word))
  const unproved = () => direct(testDb, rina, [kill])
  const key = 'individu_kematian'
  await assertGuard(testDb, unproved, missingKey(key), await constraint(testDb, 'individu', key))
  await direct(testDb, rina, [say(rina)], { keep: true })
  await direct(testDb, asep, [say(asep, { urutan: 2, sumber: 'desa' }), prove(asep), kill])
})

import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { createTestDatabase } from '../support/database.ts'
import { createPasangan, modelOf } from '../support/records/pasangan.ts'
import { act, actor, createRegency, createCitizen } from '../support/regency.ts'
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
const [budi, sri, rina] = [actor('budi'), actor('sri'), actor('rina')]
for (const nama of ['budi', 'sri', 'rina'] as const)
  await act(regency, nama, async (a) => requireDuty(a, '3201'))
const people = await Promise.all(['Sariyem', 'Sariyem T', 'Made'].map((nama) => createCitizen(regency, nama)))
const [a, b, c] = people.map((warga) => warga.individu_id).sort() as [string, string, string]
const satu = await createPasangan(regency, a, b)

/** A judgement by direct SQL. Each column can be forged. */
function judge(who: Actor, urutan: number, change: Readonly<Record<string, unknown>> = {}): Sql {
  const row = {
    ...{ pasangan_id: satu, urutan, telaah_id: randomUUID(), lintas: false, putusan: 'sama' },
    ...{ petugas_id: who.petugas_id, peran: who.peran, tugas: who.tugas[0], kode_kabkota: '3201', ...change },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into telaah (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}
const move = (urutan: number | null, status: string): Sql => [
  'update pasangan set urutan = $1, status = $2 where pasangan_id = $3',
  ...[urutan, status, satu],
]
const penggabungan_id = randomUUID()
function merge(urutan: number, change: Partial<Record<'dari' | 'ke' | 'penggabungan_id', string>> = {}): Sql {
  return [
    `insert into penggabungan (penggabungan_id, pasangan_id, individu_id, individu_id_tujuan, urutan, kode_kabkota)
     values ($1, $2, $3, $4, $5, '3201')`,
    ...[change.penggabungan_id ?? penggabungan_id, satu, change.dari ?? b, change.ke ?? a, urutan],
  ]
}
const confirms = { petugas_pertama: budi.petugas_id }
const as = (who: Actor, ...statements: Sql[]) => direct(testDb, who, statements)
const held = (table: string, name: string) => constraint(testDb, table, name)
await direct(testDb, budi, [judge(budi, 1), move(1, 'terbuka')], { keep: true })

test('"the same" must be confirmed by another officer, and only an officer who said it first can be named', async () => {
  await as(sri, judge(sri, 2, confirms), move(2, 'sama'))
  const own = () => as(budi, judge(budi, 2, confirms))
  await assertGuard(testDb, own, unfit('telaah_dua_orang'), await held('telaah', 'telaah_dua_orang'))
  const invented = () => as(sri, judge(sri, 2, { petugas_pertama: rina.petugas_id }))
  await assertGuard(testDb, invented, missingKey('telaah_kedua'), await held('telaah', 'telaah_kedua'))
  const confirmed = () =>
    as(sri, judge(sri, 2, confirms), judge(sri, 3, { petugas_pertama: rina.petugas_id }))
  await assert.rejects(confirmed, missingKey('telaah_kedua'))
})

test('only the latest judgement of a pair can be confirmed', async () => {
  const between = () => as(sri, judge(sri, 2, { putusan: 'beda' }), judge(sri, 3, confirms))
  await assertGuard(testDb, between, missingKey('telaah_kedua'), await held('telaah', 'telaah_kedua'))
  const gap = () => as(sri, judge(sri, 7, { putusan: 'ragu' }))
  await assertGuard(testDb, gap, missingKey('telaah_rantai'), await held('telaah', 'telaah_rantai'))
  const doubt = () => as(sri, judge(sri, 2, { putusan: 'beda', ...confirms }))
  const menunjuk = together(await held('telaah', 'telaah_menunjuk'), await held('telaah', 'telaah_kedua'))
  await assertGuard(testDb, doubt, unfit('telaah_menunjuk'), menunjuk)
})

test('a judgement is in the session’s own name, by a role that may judge, on duty in the regency', async () => {
  const part = (text: string) => policyPart(testDb, 'telaah', 'buat', text)
  const inHisName = () => as(sri, judge(sri, 2, { petugas_id: budi.petugas_id }))
  await assertGuard(testDb, inHisName, DENIED, await part('(petugas_id = petugas_sesi())'))
  const asHead = { ...sri, peran: 'kepala_opd' }
  await assertGuard(testDb, () => as(asHead, judge(sri, 2)), DENIED, await part('(peran = peran_sesi())'))
  const check = 'telaah_peran_check'
  await assertGuard(testDb, () => as(rina, judge(rina, 2)), unfit(check), await held('telaah', check))
  const stranger = { ...sri, petugas_id: rina.petugas_id }
  const key = 'telaah_bertugas'
  await assertGuard(
    testDb,
    () => as(stranger, judge(stranger, 2)),
    missingKey(key),
    await held('telaah', key),
  )
})

test('a judgement can be neither changed nor deleted', async () => {
  const free = (hak: string) =>
    together(grant(hak, 'telaah', 'setara_petugas'), {
      remove: [`create policy uji on telaah for ${hak} using (true)`],
      restore: ['drop policy uji on telaah'],
    })
  const change = () => as(sri, [`update telaah set catatan_enc = '\\x00'`])
  await assertGuard(testDb, change, DENIED, free('update'))
  const remove = () => as(sri, move(null, 'terbuka'), ['delete from telaah'])
  await assertGuard(testDb, remove, DENIED, free('delete'))
})

test('a pair’s status must match its judgements, and officers cannot create pairs', async () => {
  const ahead = () => as(sri, move(1, 'sama'))
  await assertGuard(testDb, ahead, missingKey('pasangan_ujung'), await held('pasangan', 'pasangan_ujung'))
  const unsaid = () => as(sri, move(null, 'sama'))
  await assertGuard(testDb, unsaid, unfit('pasangan_belum'), await held('pasangan', 'pasangan_belum'))
  const heavier = () => as(sri, ['update pasangan set bobot = 30'])
  await assertGuard(testDb, heavier, DENIED, grant('update (bobot)', 'pasangan', 'setara_petugas'))
  const made: Sql = [
    `insert into pasangan (pasangan_id, individu_id, individu_id_lain, asal, bobot, model, taraf, kode_kabkota)
     values ($1, $2, $3, 'ganda', 40, $4, '{}', '3201')`,
    ...[randomUUID(), a, c, modelOf('uji')],
  ]
  await assertGuard(testDb, () => as(sri, made), DENIED, grant('insert', 'pasangan', 'setara_petugas'))
})

const agree = [judge(sri, 2, confirms), move(2, 'sama')]

test('a merge needs two officers who agree, have not changed their judgement, and mean these two records', async () => {
  await as(sri, ...agree, merge(2))
  const key = 'penggabungan_disepakati'
  const alone = () => as(sri, merge(1))
  await assertGuard(testDb, alone, missingKey(key), await held('penggabungan', key))
  const doubted = () => as(sri, ...agree, judge(sri, 3, { putusan: 'beda' }), move(3, 'beda'), merge(2))
  await assertGuard(testDb, doubted, missingKey(key), await held('penggabungan', key))
  const another = 'penggabungan_pasangan'
  const others = () => as(sri, ...agree, merge(2, { dari: c }))
  await assertGuard(testDb, others, missingKey(another), await held('penggabungan', another))
})

const point = (to: string | null, id: string | null = penggabungan_id): Sql => [
  'update individu set digabung_ke = $1, penggabungan_id = $2 where individu_id = $3',
  ...[to, id, b],
]

test('a record can point only to the record that a valid merge names', async () => {
  await direct(testDb, sri, [...agree, merge(2), point(a)], { keep: true })
  const key = 'individu_penggabungan'
  await assertGuard(testDb, () => as(sri, point(c)), missingKey(key), await held('individu', key))
  const twice = () => as(sri, merge(2, { penggabungan_id: randomUUID() }))
  const one = 'penggabungan_satu'
  await assertGuard(testDb, twice, taken(one), await uniqueIndex(testDb, one))
  // while the merge is valid, the pair can't get another judgement
  const otherwise = () => as(sri, judge(sri, 3, { putusan: 'beda' }), move(3, 'beda'))
  const agreed = 'penggabungan_disepakati'
  await assert.rejects(otherwise, missingKey(agreed))
})

test('a merge is undone by a judgement, once, after the pointer was removed', async () => {
  const lepas: Sql = ['update penggabungan set urutan_lepas = 3']
  const said = judge(sri, 3, { putusan: 'lepas' })
  const pointing = () => as(sri, said, lepas)
  const key = 'individu_penggabungan'
  await assertGuard(testDb, pointing, missingKey(key), await held('individu', key))
  const unsaid = () => as(sri, point(null, null), lepas)
  const row = 'penggabungan_dilepas'
  await assertGuard(testDb, unsaid, missingKey(row), await held('penggabungan', row))
  await direct(testDb, sri, [point(null, null), said, lepas, move(3, 'terbuka')], { keep: true })
  assert.deepEqual(await as(sri, lepas), [0])
})

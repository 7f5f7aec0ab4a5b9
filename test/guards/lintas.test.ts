import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { requireDuty } from '../../src/platform/audit/act.ts'
import type { Actor } from '../../src/platform/db/transaction.ts'
import { sealIndividu, unsealIndividu } from '../../src/core/penduduk/change-individu.ts'
import { createPenugasan, createPetugas, findActor } from '../../src/core/petugas/petugas-store.ts'
import { createTestDatabase } from '../support/database.ts'
import { modelOf, putModel } from '../support/records/pasangan.ts'
import { act, actor, createRegency, createCitizen } from '../support/regency.ts'
import {
  assertGuard,
  constraint,
  DENIED,
  direct,
  functionPart,
  grant,
  missingKey,
  policyPart,
  type Sql,
  together,
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const CILACAP = '3301012001'
const [x, y] = [await createCitizen(regency, 'Sariyem'), await createCitizen(regency, 'Sarijem', CILACAP)]
await putModel(regency, modelOf('uji'))
// the pair is stored in the regency of the lower id
const [first, second] = x.individu_id < y.individu_id ? [x, y] : [y, x]
const [here, there] = [first, second].map(({ kode_desa }) => kode_desa.slice(0, 4)) as [string, string]
const sistem = actor('sistem')
const ratna = await findActor(testDb.db, regency.petugas.ratna)
const [judge, teller] = [await appoint('verifikator', here), await appoint('operator_desa', second.kode_desa)]
const stranger = await appoint('operator_desa', `${there}012009`)

async function appoint(peran: string, kode_wilayah: string): Promise<Actor> {
  const petugas_id = randomUUID()
  await act(regency, 'sistem', async (a) => {
    await createPetugas(a, { petugas_id, nama: `${peran} ${kode_wilayah}` })
    const since = { mulai: '2022-01-01', sampai: null, dasar: 'SK 1' }
    await createPenugasan(a, { petugas_id, peran, kode_wilayah, ...since })
  })
  return findActor(testDb.db, petugas_id)
}

const as = (who: Actor, ...statements: Sql[]) => direct(testDb, who, statements)
const satu = randomUUID()
const pair: Sql = [
  `insert into pasangan (pasangan_id, individu_id, individu_id_lain, asal, bobot, model, taraf, kode_kabkota,
     kode_kabkota_lain) values ($1, $2, $3, 'ganda', 9.5, $4, '{}', $5, $6)`,
  ...[satu, first.individu_id, second.individu_id, modelOf('uji'), here, there],
]
const task: Sql = [
  `insert into tugas_lintas (pasangan_id, individu_id, individu_id_lain, kode_kabkota_lain, asal, kolom_sama, batas,
     kode_kabkota) values ($1, $2, $3, $4, 'ganda', '{tanggal_lahir}', '2026-12-10', $5)`,
  ...[satu, second.individu_id, first.individu_id, here, there],
]
await direct(testDb, sistem, [pair, task], { keep: true })
const telaah = (who: Actor): Sql => [
  `insert into telaah (telaah_id, pasangan_id, urutan, lintas, putusan, petugas_id, peran, tugas, kode_kabkota)
   values ($1, $2, 1, true, 'ragu', $3, $4, $5, $6)`,
  ...[randomUUID(), satu, who.petugas_id, who.peran, who.tugas[0], here],
]
for (const who of [ratna, judge]) await act(regency, who, async (a) => requireDuty(a, here))
await direct(testDb, ratna, [telaah(ratna)], { keep: true })

/** Counts the rows that a session sees; none is treated as a refusal. */
const see = (who: Actor, text: string) => async () => {
  const [count] = await as(who, [text])
  if (count === 0) throw Object.assign(new Error('nothing is seen'), DENIED)
}

test('only Pusdatin, which is responsible for both regencies, sees a pair across them and its judgements', async () => {
  await see(ratna, 'select from pasangan')()
  await see(ratna, 'select from telaah')()
  const both = { ...judge, kabkota: `${here},${there}` }
  const role = /\(peran_sesi\(\) = ANY \(ARRAY\['pusdatin'::text, 'sistem'::text\]\)\)/
  await assertGuard(
    testDb,
    see(both, 'select from pasangan'),
    DENIED,
    await policyPart(testDb, 'pasangan', 'lingkup', role),
  )
  const ofOne = { ...ratna, kabkota: here }
  const scope = /dalam_lingkup\(kode_kabkota_lain, NULL::text\)/
  await assertGuard(
    testDb,
    see(ofOne, 'select from pasangan'),
    DENIED,
    await policyPart(testDb, 'pasangan', 'lingkup', scope),
  )
  await assertGuard(
    testDb,
    see(judge, 'select from telaah'),
    DENIED,
    await policyPart(testDb, 'telaah', 'baca', role),
  )
})

test('only Pusdatin can judge such a pair, and a judgement cannot hide that the pair is across two regencies', async () => {
  const [text, ...values] = telaah(judge)
  const next: Sql = [text.replace(', 1, true', ', 2, true'), ...values]
  const check = 'telaah_lintas'
  await assertGuard(testDb, () => as(judge, next), unfit(check), await constraint(testDb, 'telaah', check))
  const local: Sql = [text.replace(', 1, true', ', 2, false'), ...values]
  const key = 'telaah_pasangan'
  await assertGuard(testDb, () => as(judge, local), missingKey(key), await constraint(testDb, 'telaah', key))
})

test('officers can read tasks only through the function, and cannot create any', async () => {
  for (const who of [judge, teller, ratna]) {
    const made = () => as(who, ["update tugas_lintas set kolom_sama = '{}'"])
    await assert.rejects(made, DENIED)
  }
  const read = () => as(teller, ['select kode_kabkota_lain from tugas_lintas'])
  await assert.rejects(read, DENIED)
  // even with the grant, the policy shows no rows
  await testDb.owner.query('grant select on tugas_lintas to setara_petugas')
  try {
    assert.deepEqual(await as(teller, ['select from tugas_lintas']), [0])
  } finally {
    await testDb.owner.query('revoke select on tugas_lintas from setara_petugas')
  }
  await assert.rejects(testDb.db.publik.query('select from tugas_lintas_wilayah()'), DENIED)
})

/** Removes a condition from the function that returns tasks. */
const unasked = (part: string | RegExp) => functionPart(testDb, 'tugas_lintas_wilayah(uuid)', part, 'true')
const TUGAS = 'select from tugas_lintas_wilayah()'

test('the function returns tasks of the session’s regency and villages, only to the roles that may answer', async () => {
  await see(teller, TUGAS)()
  const scope = /public\.dalam_lingkup\(t\.kode_kabkota, i\.kode_desa\)/g
  for (const who of [judge, stranger])
    await assertGuard(testDb, see(who, TUGAS), DENIED, await unasked(scope))
  const asked = { ...teller, peran: 'camat' }
  const role = `public.peran_sesi() in ('operator_desa', 'verifikator')`
  await assertGuard(testDb, see(asked, TUGAS), DENIED, await unasked(role))
  const nation = { ...teller, kabkota: '*', desa: '' }
  await assertGuard(
    testDb,
    see(nation, TUGAS),
    DENIED,
    await unasked(`current_setting('app.kabkota', true) <> '*'`),
  )
})

const tell = (who: Actor, change: Readonly<Record<string, unknown>> = {}): Sql => {
  const row = {
    ...{ keterangan_id: randomUUID(), pasangan_id: satu, kabar: 'belum_tahu', petugas_id: who.petugas_id },
    ...{ peran: who.peran, tugas: who.tugas[0], kode_kabkota: there, ...change },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into lintas_keterangan (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}

test('an answer is written in the session’s own name, about a task of its regency, and is never changed', async () => {
  await act(regency, teller, async (a) => requireDuty(a, there))
  await as(teller, tell(teller))
  const table = 'lintas_keterangan'
  const part = (text: string) => policyPart(testDb, table, 'buat', text)
  const inHerName = () => as(teller, tell(teller, { petugas_id: judge.petugas_id }))
  const own = together(
    await part('(petugas_id = petugas_sesi())'),
    await constraint(testDb, table, 'lintas_keterangan_bertugas'),
  )
  await assertGuard(testDb, inHerName, DENIED, own)
  const offDuty = 'lintas_keterangan_bertugas'
  const byStranger = () => as(stranger, tell(stranger))
  await assertGuard(testDb, byStranger, missingKey(offDuty), await constraint(testDb, table, offDuty))
  const unknown = () => as(teller, tell(teller, { kabar: 'meninggal' }))
  const check = 'lintas_keterangan_kabar_check'
  await assertGuard(testDb, unknown, unfit(check), await constraint(testDb, table, check))
  const key = 'lintas_keterangan_tugas'
  const ofNothing = () => as(teller, tell(teller, { pasangan_id: randomUUID() }))
  await assertGuard(testDb, ofNothing, missingKey(key), await constraint(testDb, table, key))
  await direct(testDb, teller, [tell(teller)], { keep: true })
  const change = () => as(teller, ["update lintas_keterangan set kabar = 'orang_lain'"])
  await assertGuard(testDb, change, DENIED, grant('update', table, 'setara_petugas'))
  const remove = () => as(teller, ['delete from lintas_keterangan'])
  await assertGuard(testDb, remove, DENIED, grant('delete', table, 'setara_petugas'))
})

test('a pair with a sealed person is in nobody’s tasks, and a sealed person has no key across regencies', async () => {
  await see(teller, TUGAS)()
  const said = { sumber: 'petugas', tanggal_sumber: '2026-11-10' }
  const { individu_id } = second
  await act(regency, 'sistem', (a) => sealIndividu(a, { ...said, individu_id }))
  await assertGuard(testDb, see(teller, TUGAS), DENIED, await unasked(`i.protection_level = 'biasa'`))
  await act(regency, 'sistem', (a) => unsealIndividu(a, { ...said, individu_id }))
  await act(regency, 'sistem', (a) => sealIndividu(a, { ...said, individu_id: first.individu_id }))
  await assertGuard(testDb, see(teller, TUGAS), DENIED, await unasked(`l.protection_level = 'biasa'`))
  const keyed = () =>
    as({ ...judge, desa: '' }, [
      `update individu set lahir_nama_bi = '\\x00' where individu_id = $1`,
      first.individu_id,
    ])
  const check = 'individu_tersegel'
  await assertGuard(testDb, keyed, unfit(check), await constraint(testDb, 'individu', check))
})

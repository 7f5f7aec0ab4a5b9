import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sql } from 'kysely'
import pg from 'pg'
import { KABKOTA, writeOrang } from '../../bench/orang-massal.ts'
import { StatusCheck } from '../../src/channels/citizen/check/check-store.ts'
import { FIGURES } from '../../src/measures/indikator/indikator.ts'
import { removalCandidates, reviewCandidates } from '../../src/measures/indikator/rows/place-rows.ts'
import { openCase } from '../support/browser.ts'
import { createCase } from '../support/cases.ts'
import { countTrips } from '../support/operation/count-work.ts'
import { createTestDatabase } from '../support/database.ts'
import { createHotPaths } from '../support/operation/hot-paths.ts'
import { createKeystoreForTest } from '../support/keystore.ts'
import { openOffice } from '../support/operation/outage-office.ts'
import { openPublicLog } from '../support/aid/public-log.ts'
import { act, createRegency, DESA } from '../support/regency.ts'
import { readSpread, readStatements } from '../support/repository/schema.ts'
import { createWholeApp } from '../support/whole-app.ts'

const NODES = (process.env['SETARA_CITUS_URL'] ?? '').split(/\s+/).filter(Boolean)
const skip = NODES.length > 1 ? false : 'needs a Citus cluster with workers: SETARA_CITUS_URL'

test('sign-in, an act, a case page and the public log write no table that needs every worker', async (t) => {
  const testDb = await createTestDatabase()
  const regency = await createRegency(testDb)
  const { app } = createWholeApp(regency)
  const log = await openPublicLog(regency)
  t.after(async () => {
    await Promise.all([app.close(), log.close()])
    await testDb.close()
  })
  const office = await openOffice(regency.setara, app, '3201')
  const kasus = await createCase(regency, 'Bu Sariyem', 'diajukan', 'langsung')
  const { mock } = t.mock.method(pg.Client.prototype, 'query')
  await office.signIn()
  assert.equal(await office.visit(kasus.perkara_id), 200)
  assert.equal((await openCase(app, kasus)).statusCode, 200)
  await log.sequence()
  const sent = mock.calls
    .flatMap(({ arguments: [query] }) => Object(query).statements ?? query)
    .map((one) => one.text ?? one)
    .join('\n')
  const written = [...sent.matchAll(/\b(?:insert into|update|delete from) "?(\w+)/g)].map(
    ([, table = '']) => table,
  )
  for (const table of ['petugas_sesi', 'peristiwa', 'log_tile']) assert.ok(written.includes(table), table)
  const spread = readSpread(readStatements())
  assert.deepEqual(
    written.filter((table) => spread.has(table) && spread.get(table) !== 'kode_kabkota'),
    [],
  )
})

test("a regency's work stays on one worker", { skip }, async (t) => {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const paths = await createHotPaths(await createRegency(testDb), { forms: 2, cases: 30 })
  t.after(paths.close)
  const all = [
    { nama: 'check', run: () => paths.check(DESA, 'Tidak Ada', '1961-08-17', /<h1/), most: 1, twoPhase: 0 },
    { nama: 'proposal', run: paths.propose, most: 30, twoPhase: 0 },
    { nama: 'queue', run: paths.openQueue, most: 17, twoPhase: 0 },
    { nama: 'act', run: paths.decide, most: 19, twoPhase: 0 },
    // a batch claims its NIKs on the coordinator, and both must be stored or neither
    { nama: 'import', run: () => paths.importRows(200), most: 170, twoPhase: 1 },
  ]
  for (const { nama, run, most, twoPhase } of all) {
    const trips = await countTrips(run)
    assert.deepEqual([nama, trips.multiShard, trips.twoPhase], [nama, 0, twoPhase])
    assert.ok(trips.toWorkers > 0 && trips.toWorkers <= most, `${nama}: ${JSON.stringify(trips)}`)
  }
  const everywhere = await countTrips(() => testDb.owner.query('select count(*) from perkara'))
  assert.equal(everywhere.multiShard, 1, 'a statement for all workers is counted')
})

test("the nation's job reads each regency's indicators on one worker", { skip }, async (t) => {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const regency = await createRegency(testDb)
  const month = { kode_kabkota: '3201', periode: '2026-10', dihitung: new Date(), dihitung_lalu: null }
  const sources = new Set(FIGURES.flatMap(({ query }) => query?.rows ?? []))
  const spread: string[] = []
  for (const rows of [...sources, removalCandidates, reviewCandidates]) {
    const read = () => act(regency, 'sistem', async (a) => sql`${await rows(a, month)}`.execute(a.tx))
    if ((await countTrips(read)).multiShard > 0) spread.push(rows.name)
  }
  assert.deepEqual(spread, [])
})

/** Unlisted and sealed people, longer names, and chains of merged records among them. */
const VARY = `
  alter table individu drop constraint individu_penggabungan;
  alter table individu drop constraint individu_digabung;
  update individu set lahir_nama_bi = uuid_send(individu_id),
    terdaftar_sejak = case when get_byte(uuid_send(individu_id), 0) % 3 > 0 then terdaftar_sejak end,
    nama_norm = nama_norm || case when get_byte(uuid_send(individu_id), 1) % 3 = 0 then ' sari' else '' end;
  update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
    lahir_nama_bi = null where get_byte(uuid_send(individu_id), 2) % 8 = 0;
  update individu i set digabung_ke = md5(i.kode_kabkota || 'i' || (n + 1)::text)::uuid from generate_series(0, 28) n
    where i.individu_id = md5(i.kode_kabkota || 'i' || n::text)::uuid and n % 4 < 2`

/** Each person by their name, by its first word, by its sound, and on another day. */
const QUESTIONS = `
  select kode_desa as desa, nama, lahir::text, bunyi, depan from individu, lateral (values
    (nama_norm, tanggal_lahir, null, false),
    (split_part(nama_norm, ' ', 1), tanggal_lahir, null, true),
    (split_part(nama_norm, ' ', 1), tanggal_lahir, null, false),
    ('h' || nama_norm, tanggal_lahir, lahir_nama_bi, false),
    ('ho' || nama_norm, tanggal_lahir, lahir_nama_bi, false),
    (nama_norm, tanggal_lahir + 1, null, false)) as t (nama, lahir, bunyi, depan)
  where nama_norm is not null order by individu_id`

test('the check on a worker answers as on one machine, also for regencies elsewhere', { skip }, async (t) => {
  const testDb = await createTestDatabase()
  t.after(() => testDb.close())
  const { owner, db } = testDb
  await createRegency(testDb)
  await writeOrang(owner, 30 * KABKOTA.length)
  for (const statement of VARY.split(';')) await owner.query(statement)
  const { rows } = await owner.query(QUESTIONS)
  const columns = ['desa', 'nama', 'lahir', 'bunyi', 'depan'].map((name) => rows.map((row) => row[name]))
  const { rows: one } = await db.publik.query(
    `select cek_status(desa, nama, lahir, bunyi, depan) as ada
     from unnest($1::text[], $2::text[], $3::date[], $4::bytea[], $5::boolean[]) as t (desa, nama, lahir, bunyi, depan)`,
    columns,
  )
  const expected = one.map(({ ada }) => ada)
  assert.ok(expected.filter(Boolean).length > 100 && expected.includes(false))
  for (const kode of KABKOTA) {
    const asked = await db.publik.query('select cek_status_di($6, $1, $2, $3, $4, $5) as ada', [
      ...columns,
      kode,
    ])
    assert.deepEqual(asked.rows[0]?.ada, expected)
  }
  const status = new StatusCheck(db.publik, createKeystoreForTest())
  const spelled = rows.filter(({ bunyi }) => bunyi === null)
  const answers = spelled.map(({ desa, nama, lahir, depan }) =>
    status.ask({ kode_desa: desa, nama_norm: nama, tanggal_lahir: lahir }, depan),
  )
  assert.deepEqual(
    await Promise.all(answers),
    expected.filter((_, at) => rows[at]?.bunyi === null),
  )
})

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { randomUUID } from 'node:crypto'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { createTestDatabase } from '../support/database.ts'
import { decideMonth, playMonth, prepareMonth, send } from '../support/aid/ministry.ts'
import { actor, createRegency, createCitizen } from '../support/regency.ts'
import { determineMonth } from '../../src/benefits/penetapan/month/determine-month.ts'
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
  unfit,
} from './guard.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const menteri = actor('lestari')
const pusdatin = actor('ratna')
const PLACES = 5
const NOVEMBER = { periode: '2026-11', benih: 'padi menguning', dasar: 'Kepmensos 1/2026', kuota: PLACES }
await createCitizen(regency, 'Siti Aminah')
await playMonth(regency, NOVEMBER)

/** A minister's session in which the list of a regency can be written. */
const tetap = (kode = '3201'): Sql => [`set local app.tetap = '${kode}'`]
const one = async <T>(text: string) => (await testDb.owner.query<{ value: T }>(text)).rows[0]?.value
const kuota_id = await one<string>('select kuota_id as value from kuota')

/** The number of places in a programme for December. */
function count(change: Readonly<Record<string, unknown>>): Sql {
  const row = {
    ...{ periode: '2026-12', program: 'BPNT', kuota_id, kuota: PLACES, dipegang: 0, penerima: PLACES },
    ...{ periode_lalu: '2026-11', penerima_lalu: 0, kode_kabkota: '3201', ...change },
  }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into penetapan_program (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}
const write =
  (...statements: readonly Sql[]) =>
  () =>
    direct(testDb, menteri, [tetap(), ...statements])

test('gives as many places as the decree allows, and not one more', async () => {
  await write(count({}))()
  const guard = await constraint(testDb, 'penetapan_program', 'penetapan_kuota')
  await assertGuard(testDb, write(count({ penerima: PLACES + 1 })), unfit('penetapan_kuota'), guard)
})

test('the quota must be that of the decree for this programme and regency', async () => {
  const name = 'penetapan_program_kuota'
  const guard = await constraint(testDb, 'penetapan_program', name)
  await assertGuard(testDb, write(count({ kuota: 6, penerima: 6 })), missingKey(name), guard)
  await assertGuard(testDb, write(count({ kuota_id: randomUUID() })), missingKey(name), guard)
})

test('above the quota only people with a place last month can stay, and not more than had one', async () => {
  const held = count({ dipegang: 9, penerima: 9 })
  const guard = await constraint(testDb, 'penetapan_program', 'penetapan_dipegang')
  await assertGuard(testDb, write(held), unfit('penetapan_dipegang'), guard)
  const name = 'penetapan_program_lalu'
  const claimed = count({ dipegang: 9, penerima: 9, penerima_lalu: 9 })
  await assertGuard(
    testDb,
    write(claimed),
    missingKey(name),
    await constraint(testDb, 'penetapan_program', name),
  )
})

const line = (kode_kabkota = '3201'): Sql => [
  `insert into penetapan_butir (keluarga_id, individu_id, nomor, baru, periode, sejak, program, alasan, kode_desa, kode_kabkota)
   values ($1, $1, 1, true, '2026-12', '2026-12', 'BPNT', 'program.masuk_kuota', $2, $3)`,
  ...[randomUUID(), `${kode_kabkota}011001`, kode_kabkota],
]

test('only the minister writes lines, in the regency whose list is being written', async () => {
  await write(line())()
  const open = await policyPart(
    testDb,
    'penetapan_butir',
    'buat',
    /\(kode_kabkota = current_setting\(.*?\)\)/,
  )
  await assertGuard(testDb, () => direct(testDb, menteri, [line()]), DENIED, open)
  await assertGuard(testDb, write(line('3202')), DENIED, open)
  const role = await policyPart(testDb, 'penetapan_butir', 'buat', /\(peran_sesi\(\) = 'menteri'::text\)/)
  await assertGuard(testDb, () => direct(testDb, pusdatin, [tetap(), line()]), DENIED, role)
  const insert = grant('insert', 'penetapan_butir', 'setara_petugas')
  const forged = { ...actor('hendra'), peran: 'menteri' }
  const attempt = () => direct(testDb, forged, [tetap(), line()], { role: 'setara_petugas' })
  await assertGuard(testDb, attempt, DENIED, insert)
})

test('no role can change or empty a decision', async () => {
  const statements = [
    `update penetapan set dasar = 'x'`,
    'delete from penetapan',
    `update penetapan_kabkota set akar = sha256('x')`,
    'delete from penetapan_kabkota',
    `update penetapan_butir set nomor = 1`,
    'delete from penetapan_butir',
    'truncate penetapan_butir',
    `update penetapan_program set penerima = 1`,
    'update penetapan_butir_2026 set nomor = null',
    'select from penetapan_butir_2026',
    `update penetapan_fakta set isi_enc = ''`,
    'delete from penetapan_fakta',
    'delete from penetapan_ulang',
    `update kuota set jumlah = 1000`,
  ]
  for (const statement of statements)
    for (const pool of Object.values(testDb.db.pools))
      await assert.rejects(pool.query(statement), /permission denied/, statement)
})

test('only the system reads the facts of a list, and says what computing it again gave', async () => {
  await testDb.owner.query(
    "insert into penetapan_fakta (periode, urutan, isi_enc, kode_kabkota) values ('2026-01', 0, '', '3201')",
  )
  const read = async () =>
    (await direct(testDb, pusdatin, [['select from penetapan_fakta']], { role: 'setara_pekerja' }))[0]
  const alone = await policyPart(testDb, 'penetapan_fakta', 'baca', /\(peran_sesi\(\) = 'sistem'::text\)/)
  assert.equal(await read(), 0)
  for (const text of alone.remove) await testDb.owner.query(text)
  assert.notEqual(await read(), 0)
  for (const text of alone.restore) await testDb.owner.query(text)
  const say: Sql = ["insert into penetapan_ulang (periode, kode_kabkota) values ('2026-01', '3201')"]
  const attempt = () => direct(testDb, pusdatin, [say], { role: 'setara_pekerja' })
  const system = await policyPart(testDb, 'penetapan_ulang', 'buat', /\(peran_sesi\(\) = 'sistem'::text\)/)
  await assertGuard(testDb, attempt, DENIED, system)
})

const DECISION = {
  ...{
    penetapan_id: uuidFrom('langsung'),
    periode: '2026-12',
    dasar: 'SK 1/2026',
    benih: 'jagung muda',
    tugas: '',
  },
  ...{ petugas_id: menteri.petugas_id, petugas_kedua_id: pusdatin.petugas_id, tugas_kedua: '' },
  penugasan_id: await one<string>(`select penugasan_id as value from penugasan where peran = 'menteri'`),
  penugasan_kedua_id: await one<string>(
    `select penugasan_id as value from penugasan where petugas_id = '${pusdatin.petugas_id}'`,
  ),
}
function decision(change: Readonly<Record<string, unknown>> = {}): Sql {
  const row = { ...DECISION, ...change }
  const marks = Object.keys(row).map((_, at) => `$${at + 1}`)
  return [`insert into penetapan (${Object.keys(row)}) values (${marks})`, ...Object.values(row)]
}

test('a month is decided with a seed that was promised and published, by two officers with these roles', async () => {
  const sign =
    (change = {}) =>
    () =>
      direct(testDb, menteri, [decision(change)])
  const benih = await constraint(testDb, 'penetapan', 'penetapan_benih')
  await assertGuard(testDb, sign(), missingKey('penetapan_benih'), benih)
  await prepareMonth(regency, { ...NOVEMBER, periode: '2026-12', benih: 'jagung muda', kuota: null })
  await sign()()
  const guard = (name: string) => constraint(testDb, 'penetapan', name)
  const hendra = { petugas_kedua_id: regency.petugas.hendra }
  await assertGuard(testDb, sign(hendra), missingKey('penetapan_kedua'), await guard('penetapan_kedua'))
  const alone = { petugas_kedua_id: menteri.petugas_id, penugasan_kedua_id: DECISION.penugasan_id }
  await assert.rejects(sign(alone), unfit('penetapan_dua_orang'))
  await assert.rejects(sign({ petugas_kedua_id: null }), unfit('penetapan_berdua'))
  const own = await policyPart(testDb, 'penetapan', 'buat', /\(petugas_id = petugas_sesi\(\)\)/)
  const other = () => direct(testDb, { ...menteri, petugas_id: regency.petugas.hendra }, [decision()])
  await assertGuard(testDb, other, DENIED, own)
})

test('a list needs a decision, and is written by the minister who made it', async () => {
  const row = { penetapan_id: await one<string>('select penetapan_id as value from penetapan') }
  const close = (penetapan_id: unknown): Sql => [
    `insert into penetapan_kabkota (periode, penetapan_id, akar, jumlah, manifes, petugas_id, tugas, kode_kabkota)
     values ('2026-11', $1, sha256('x'), 0, '{}', $2, '', '3202')`,
    ...[penetapan_id, menteri.petugas_id],
  ]
  const name = 'penetapan_kabkota_dari'
  await testDb.owner.query(
    `insert into penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
     values ($1, 'menteri', '', (jam() at time zone 'Asia/Jakarta')::date, '3202')`,
    [menteri.petugas_id],
  )
  await write(close(row.penetapan_id))()
  await assertGuard(
    testDb,
    write(close(randomUUID())),
    missingKey(name),
    await constraint(testDb, 'penetapan_kabkota', name),
  )
})

const FIRST = { periode: '2026-11.1', kode_wilayah: '3201', sebab: 'Desil sebuah desa belum masuk' }

/** The decision of a correction, and its list, which goes on from `lalu`, the one of November. */
function correct(
  lalu: { penetapan_id: string; akar: Buffer; petugas_id: string; tugas: string },
  periode: string,
  { forged = {}, ...list }: Readonly<Record<string, unknown>> = {},
): Sql[] {
  const penetapan_id = uuidFrom(periode)
  const said = { ...FIRST, benih: NOVEMBER.benih, periode, penetapan_id, ...(forged as object) }
  const row = { periode_lalu: '2026-11', akar_lalu: lalu.akar, kode_kabkota: '3201', ...list }
  const [penetapan_lalu, akar_lalu] = row.periode_lalu === null ? [] : [lalu.penetapan_id, row.akar_lalu]
  return [
    decision(said),
    [
      `insert into penetapan_kabkota (periode, penetapan_id, akar, jumlah, manifes, periode_lalu, penetapan_lalu, akar_lalu,
         petugas_id, tugas, kode_kabkota)
       values ($1, $2, sha256('x'), 0, '{}', $3, $4, $5, $6, $7, $8)`,
      ...[periode, penetapan_id, row.periode_lalu, penetapan_lalu ?? null, akar_lalu ?? null],
      ...[lalu.petugas_id, lalu.tugas, row.kode_kabkota],
    ],
  ]
}

test('a correction is for one regency, says why, and replaces its newest list, which it names', async () => {
  await testDb.owner.query(
    `insert into penugasan_hari (petugas_id, peran, kode_wilayah, hari, kode_kabkota)
     select $1, 'menteri', '', (jam() at time zone 'Asia/Jakarta')::date, kode from unnest(array['3201', '3202']) kode
     on conflict do nothing`,
    [menteri.petugas_id],
  )
  const { rows } = await testDb.owner.query<Parameters<typeof correct>[0]>(
    `select penetapan_id, akar, petugas_id, tugas from penetapan_kabkota where periode = '2026-11' and kode_kabkota = '3201'`,
  )
  const [lalu = assert.fail('no list of November')] = rows
  await write(...correct(lalu, '2026-11.1'))()
  const guard = (name: string, table = 'penetapan_kabkota') => constraint(testDb, table, name)
  const refuse = async (name: string, attempt: readonly Sql[], refusal = unfit(name)) =>
    assertGuard(testDb, write(...attempt), refusal, await guard(name))
  await refuse('penetapan_kabkota_perbaikan', correct(lalu, '2026-11.1', { periode_lalu: null }))
  const akar_lalu = createHash('sha256').update('another list').digest()
  const unknown = missingKey('penetapan_kabkota_lalu')
  await refuse('penetapan_kabkota_lalu', correct(lalu, '2026-11.1', { akar_lalu }), unknown)
  const twice = [...correct(lalu, '2026-11.1'), ...correct(lalu, '2026-11.2')]
  await refuse('penetapan_kabkota_terbaru', twice, taken('penetapan_kabkota_terbaru'))
  const foreign = correct(lalu, '2026-11.1', { kode_kabkota: '3202', periode_lalu: '2026-11' })
  await assert.rejects(write(...foreign)(), { code: '23503' })
  for (const forged of [{ sebab: null }, { kode_wilayah: '' }])
    await assert.rejects(write(...correct(lalu, '2026-11.1', { forged }))(), unfit('penetapan_perbaikan'))
})

test('the ministry promises a seed before publishing it, and only once', async () => {
  const promise: Sql = [
    `insert into benih (periode, tujuan, komitmen) values ('2027-01', 'penetapan', sha256('padi'))`,
  ]
  const show = (benih: string): Sql => [
    `update benih set benih = $1, dibuka_pada = jam() + interval '1 second' where periode = '2027-01'`,
    benih,
  ]
  assert.deepEqual(await direct(testDb, pusdatin, [promise, show('padi'), show('padi')]), [1, 1, 0])
  const guard = await constraint(testDb, 'benih', 'benih_terbuka')
  await assertGuard(
    testDb,
    () => direct(testDb, pusdatin, [promise, show('sagu')]),
    unfit('benih_terbuka'),
    guard,
  )
  await assert.rejects(direct(testDb, menteri, [promise]), DENIED)
  await assert.rejects(direct(testDb, actor('hendra'), [promise]), DENIED)
})

test('pusdatin sets a quota, on a day of duty', async () => {
  const give = (petugas_id: string | null): Sql => [
    `insert into kuota (kuota_id, program, periode, jumlah, dasar, petugas_id, tugas, kode_kabkota)
     values (gen_random_uuid(), 'BPNT', '2027-01', 5, 'SK', $1, '', '3201')`,
    petugas_id,
  ]
  const today = () => direct(testDb, pusdatin, [give(pusdatin.petugas_id)])
  const name = 'kuota_bertugas'
  await assertGuard(testDb, today, missingKey(name), await constraint(testDb, 'kuota', name))
  await direct(testDb, pusdatin, [['select bertugas($1)', '3201']], { keep: true })
  await today()
  const role = await policyPart(testDb, 'kuota', 'buat', /\(peran = peran_sesi\(\)\)/)
  const other = { ...pusdatin, peran: 'menteri' }
  await assertGuard(testDb, () => direct(testDb, other, [give(pusdatin.petugas_id)]), DENIED, role)
  await assert.rejects(direct(testDb, actor('hendra'), [give(regency.petugas.hendra)]), DENIED)
})

test('24 decisions for one month at the same time: one succeeds, the others get an error', async () => {
  const decide = (nomor: number) => ({ periode: '2026-12', dasar: `SK ${nomor}/2026` })
  for (let nomor = 0; nomor < 24; nomor += 1) await send(regency, 'ratna', determineMonth, decide(nomor))
  const said = await Promise.all(
    Array.from({ length: 24 }, (_, nomor) =>
      decideMonth(regency, decide(nomor)).then(
        () => 'ditetapkan',
        (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
      ),
    ),
  )
  assert.equal(said.filter((each) => each === 'ditetapkan').length, 1)
  assert.equal(said.filter((each) => each === 'penetapan.sudah_ada').length, 23)
})

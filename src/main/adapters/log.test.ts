import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import pg from 'pg'
import { clusterHome, root } from '../../../test/support/cluster.ts'
import { createTestDatabase, type TestDatabase } from '../../../test/support/database.ts'
import { createLog } from './log.ts'

// A NIK that nobody can have, because the day 99 does not exist. Built from parts, so that a stack trace of this file
// does not contain it.
const CANARY = ['3201', '9999', '9900', '0001'].join('')
const NAMA = 'Kenari Uji Coba'

let testDb: TestDatabase
before(async () => {
  testDb = await createTestDatabase()
})
after(() => testDb.close())

function capture(write: (log: ReturnType<typeof createLog>) => void): string {
  let text = ''
  write(createLog('debug', { write: (line) => void (text += line) }))
  return text
}

async function failure(statement: string, values: unknown[] = []): Promise<Error> {
  try {
    await testDb.owner.query(statement, values)
  } catch (error) {
    if (error instanceof Error) return error
  }
  throw new Error('expected a failure')
}

function assertClean(text: string): void {
  assert.ok(!text.includes(CANARY), 'a NIK stands in the log')
  assert.ok(!text.includes('9999 9900'), 'a spaced NIK stands in the log')
  assert.ok(!text.includes('Kenari'), 'a name stands in the log')
}

test('only declared codes and counts are written to the log', () => {
  const line = capture((log) => {
    log.info(
      {
        ...{ rute: 'POST /usulan/:usulan_id', status: 201, lama_ms: 12, kode_kabkota: '3201' },
        petugas: 'K7Q2M9XA',
      },
      'permintaan',
    )
  })
  const { rute, status, lama_ms, kode_kabkota, petugas, msg } = JSON.parse(line)
  assert.deepEqual(
    { rute, status, lama_ms, kode_kabkota, petugas, msg },
    {
      rute: 'POST /usulan/:usulan_id',
      status: 201,
      lama_ms: 12,
      kode_kabkota: '3201',
      petugas: 'K7Q2M9XA',
      msg: 'permintaan',
    },
  )
  assert.ok(!('nik' in JSON.parse(capture((log) => log.info({ nik: CANARY }, 'permintaan')))))
})

test('a NIK or name in a request, a body, a message, a child logger or a nested cause is not written', () => {
  const text = capture((log) => {
    log.info(
      { req: { url: `/cek?nik=${CANARY}`, body: { nama: NAMA } }, nik: CANARY, isi: { a: { b: CANARY } } },
      'x',
    )
    log.info(`diterima ${CANARY} dari ${NAMA}`)
    log.info({ rute: `GET /cek/${CANARY}`, kode: CANARY, tempat: `at ${NAMA}` }, `pesan ${NAMA}`)
    log.child({ kode: CANARY, nama: NAMA }).warn('x')
    log.error(
      new Error(`tidak sah: ${CANARY}\n    at ${NAMA}`, { cause: new TypeError(`${NAMA} ${CANARY}`) }),
    )
    log.error({ err: Object.assign(new Error(NAMA), { detail: CANARY, code: NAMA }) }, NAMA)
    log.info({ kode: '3201-9999-9900-0001' }, '3201 9999 9900 0001')
  })
  assertClean(text)
  assert.ok(text.split('\n').length > 6, 'the lines themselves are written')
})

test('after a unique violation or an invalid value, neither our log nor PostgreSQL’s contains the data', async () => {
  await testDb.owner.query(
    'create table uji_kenari (nik text constraint uji_kenari_unik unique, nama text, n int)',
  )
  const insert = 'insert into uji_kenari (nik, nama) values ($1, $2)'
  await testDb.owner.query(insert, [CANARY, NAMA])
  const errors = [
    await failure(insert, [CANARY, NAMA]),
    await failure(`insert into uji_kenari (nik, nama) values ('${CANARY}', '${NAMA}')`),
    await failure(`select '${CANARY}'::uuid`),
    await failure('insert into uji_kenari (n) values ($1)', [CANARY]),
    await failure(`selekt '${NAMA} ${CANARY}'`),
  ]
  assert.ok(
    errors.some((error) => JSON.stringify(error).includes(CANARY)),
    'the driver does carry the value',
  )
  const ours = capture((log) => {
    for (const err of errors) log.error({ err }, 'basis_data.gagal')
  })
  assertClean(ours)
  assert.match(ours, /"kode":"23505","kendala":"uji_kenari_unik"/)

  const theirs = readFileSync(join(clusterHome(), 'pg.log'), 'utf8')
  assertClean(theirs)
  assert.match(theirs, /ready to accept connections/, 'this is the log that the server writes')
})

test('PostgreSQL logs a terminated session, but without its statement', async () => {
  const victim = new pg.Client({ connectionString: testDb.url('setara_petugas') })
  victim.on('error', () => {})
  await victim.connect()
  const { rows } = await victim.query<{ pid: number }>('select pg_backend_pid() as pid')
  const running = victim.query(`select pg_sleep(20), '${CANARY}', $1::text`, [NAMA]).catch(() => {})
  await testDb.owner.query('select pg_sleep(0.1)')
  const killer = new pg.Client({ connectionString: testDb.url('setara_petugas') })
  await killer.connect()
  await killer.query('select pg_terminate_backend($1)', [rows[0]?.pid])
  await running
  await killer.end()
  const theirs = readFileSync(join(clusterHome(), 'pg.log'), 'utf8')
  assert.match(theirs, /terminating connection due to administrator command/)
  assertClean(theirs)
})

test('each event that is logged as a problem is explained to the operator', () => {
  const text = readFileSync(join(root, 'docs', 'operasi', 'gangguan.md'), 'utf8')
  const files = globSync('src/**/*.ts', { cwd: root }).filter((name) => !name.endsWith('.test.ts'))
  const events = files.flatMap((name) =>
    [
      ...readFileSync(join(root, name), 'utf8').matchAll(/\.(?:warn|error)\([^()]*'([a-z_]+\.[a-z_]+)'\)/g),
    ].map(([, event]) => event ?? ''),
  )
  assert.ok(events.length > 5)
  assert.deepEqual(
    events.filter((event) => !text.includes(`\`${event}\``) && !event.startsWith('contoh.')),
    [],
  )
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { sql } from 'kysely'
import { assertDerivedTrue, fillDerived } from '../../../../test/support/bnba/derived.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { createFive } from '../../../../test/support/records/family-of-five.ts'
import { act, actor, createCitizen, createRegency, DESA } from '../../../../test/support/regency.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { withClient } from '../../../platform/db/prepare-database.ts'
import { SOURCES } from '../../../platform/db/stale/sources.ts'
import { changeIndividu, sealIndividu } from '../../../core/penduduk/change-individu.ts'
import { eraseIndividu } from '../../../records/individu/erasure/erase-individu.ts'
import { readConfig } from '../../../main/settings/config.ts'
import { readRecords } from '../../../main/status/read-records.ts'
import { distrustDerived } from '../../../main/worker/distrust-derived.ts'
import { readFilter } from '../filter.ts'
import { countBnba } from '../totals.ts'
import { createDerivedJobs } from './derived-jobs.ts'
import { rebuild } from './fill-derived.ts'
import { refillMarked } from './refresh.ts'

const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const config = readConfig({})
const jobs = createDerivedJobs(regency.setara, actor('sistem'))
const SAID = { sumber: 'warga', tanggal_sumber: '2026-11-10' } as const

async function run(nama: string): Promise<void> {
  await (jobs[nama] ?? assert.fail(nama)).run({}, '1')
}

async function read(text: string, ...values: unknown[]): Promise<unknown[]> {
  return (await testDb.owner.query({ text, values, rowMode: 'array' })).rows.flat()
}

async function pass(interval: string): Promise<void> {
  const [later] = await read('select (jam() + $1::interval)::text', interval)
  await testDb.setJam(new Date(String(later)).toISOString())
}

const readMarks = (): Promise<unknown[]> => read('select tentang from ringkas_basi')

/** In her own row and in her family's. */
function readNames(individu_id: string): Promise<unknown[]> {
  return read(
    `select nama_norm from ringkas_orang where individu_id = $1
     union all select nama_norm from ringkas_keluarga where individu_id = $1`,
    individu_id,
  )
}

async function createFilled(nama: string): Promise<string> {
  const { individu_id } = await createCitizen(regency, nama)
  await fillDerived(regency)
  return individu_id
}

function rename(individu_id: string, nama_lengkap: string): Promise<unknown> {
  return act(regency, 'budi', (own) => changeIndividu(own, { ...SAID, individu_id, fakta: { nama_lengkap } }))
}

function seal(individu_id: string): Promise<unknown> {
  return act(regency, 'budi', (own) => sealIndividu(own, { ...SAID, individu_id }))
}

function asJob<T>(fn: (own: Act) => Promise<T>): Promise<T> {
  return act(regency, { ...actor('sistem'), kabkota: '3201' }, fn)
}

test('an act marks its person, which no officer reads, and the next minute fills her rows again', async () => {
  const id = await createFilled('Sarinem')
  await rename(id, 'Tuminem')
  assert.deepEqual(await readMarks(), [[id]])
  const seen = await act(regency, 'hendra', ({ tx }) => sql`select * from ringkas_basi`.execute(tx))
  assert.deepEqual(seen.rows, [])
  await run('bnba.ringkas')
  assert.deepEqual(await readNames(id), ['tuminem', 'tuminem'])
  assert.deepEqual(await readMarks(), [])
  const filled = await read('select versi from ringkas_kabkota')
  await run('bnba.ringkas')
  assert.deepEqual(await read('select versi from ringkas_kabkota'), filled, 'nothing is new')
})

test('sealing takes her family’s rows away at once, and only the others come back', async () => {
  const { keluarga_id } = await createFive(regency, 'Wiryo', { desil: 1 })
  await fillDerived(regency)
  const [head] = await read('select individu_id from ringkas_keluarga where keluarga_id = $1', keluarga_id)
  const readSizes = (): Promise<unknown[]> =>
    read('select jumlah_anggota from ringkas_orang where keluarga_id = $1', keluarga_id)
  await seal(String(head))
  assert.deepEqual([await readNames(String(head)), await readSizes()], [[], []])
  await assertDerivedTrue(regency, 'sealing')
  assert.deepEqual([await readNames(String(head)), await readSizes()], [[], [4, 4, 4, 4]])
})

test('whom an earlier release seals without a mark, no list counts, and the next minute deletes her rows', async () => {
  const count = async (): Promise<number[]> => {
    const totals: number[] = []
    for (const who of ['rina', 'hendra', 'ratna'] as const)
      for (const unit of ['individu', 'keluarga'])
        totals.push(
          (await act(regency, who, (own) => countBnba(own, readFilter({ unit, wilayah: DESA }, own.actor))))
            .total,
        )
    return totals
  }
  const id = await createFilled('Darmi')
  const before = await count()
  await read(
    `update individu set protection_level = 'tersegel', nama_lengkap = null, nama_norm = null, kunci_cari = null,
       lahir_nama_bi = null where individu_id = $1`,
    id,
  )
  assert.deepEqual(
    await count(),
    before.map((total) => total - 1),
  )
  await run('bnba.ringkas')
  assert.deepEqual(await readNames(id), [])
})

test('sealing does not wait for a fill that is writing her row, and her mark outlasts that fill', async () => {
  const id = await createFilled('Painem')
  await rename(id, 'Paini')
  await asJob(async (own) => {
    await refillMarked(own, '3201')
    await seal(id)
  })
  assert.ok((await readMarks()).flat().includes(id))
  await run('bnba.ringkas')
  assert.deepEqual(await readNames(id), [])
})

test('erasure waits for such a fill, and leaves no row', async () => {
  const id = await createFilled('Lasmi')
  await rename(id, 'Lasmini')
  const waiting = `select pid from pg_locks
    where not granted and database = (select oid from pg_database where datname = current_database())`
  const { erased } = await asJob(async (own) => {
    await refillMarked(own, '3201')
    const begun = act(regency, 'sistem', (other) => eraseIndividu(other, id))
    while (!(await Promise.race([begun, sleep(10)])) && (await read(waiting)).length === 0);
    return { erased: begun }
  })
  await erased
  assert.deepEqual(await readNames(id), [])
})

test('an officer deletes no derived row', async () => {
  const id = await createFilled('Kasmi')
  await act(regency, 'hendra', ({ tx }) =>
    sql`delete from ringkas_orang; delete from ringkas_keluarga`.execute(tx),
  )
  assert.deepEqual(await readNames(id), ['kasmi', 'kasmi'])
})

test('after a standstill no row is trusted, and the rebuild waits for a quiet minute', async () => {
  const id = await createFilled('Warsini')
  await read(`update individu set nama_norm = 'warni' where individu_id = $1`, id)
  await distrustDerived({ ...regency.setara, config })
  await pass('59 seconds')
  await run('bnba.ringkas')
  assert.deepEqual(await readMarks(), [null])
  await pass('1 second')
  await run('bnba.ringkas')
  assert.deepEqual([await readMarks(), await readNames(id)], [[], ['warni', 'warni']])
})

test('nor while an earlier release is connected', async () => {
  await createFilled('Rukmini')
  // this client has the name that all connections had then
  await withClient(testDb.url('setara_pekerja'), async () => {
    await run('bnba.ringkas')
    await run('bnba.banding')
  })
  assert.deepEqual(await readMarks(), [null])
})

test('a new month is built without any mark', async () => {
  await createFilled('Sukarni')
  await pass('1 month')
  await run('bnba.ringkas')
  assert.deepEqual(
    await read('select periode from ringkas_kabkota'),
    await read(`select to_char(jam(), 'YYYY-MM')`),
  )
})

test('the night mends a change that left no mark, and the status says so for a week', async () => {
  const readMended = async (): Promise<string[]> =>
    (await readRecords(testDb.db.pools.pekerja, config)).mended
  const id = await createFilled('Marni')
  await rename(id, 'Marsini')
  await run('bnba.banding')
  assert.deepEqual(await readMended(), [])
  await read(`update individu set nama_norm = 'martini' where individu_id = $1`, id)
  await run('bnba.banding')
  assert.deepEqual([await readMended(), await readNames(id)], [['3201'], ['martini', 'martini']])
  await pass('7 days')
  assert.deepEqual(await readMended(), [])
})

test('a fill reads no table whose writes leave no mark', async () => {
  await createFilled('Tarmi')
  const locked = sql<{ nama: string }>`
    select relname as nama from pg_locks join pg_class c on c.oid = relation
    where pid = pg_backend_pid() and relkind in ('r', 'p') and not relispartition and relnamespace = 'public'::regnamespace`
  const tables = await asJob(async (own) => {
    const list = async (): Promise<Set<string>> =>
      new Set((await locked.execute(own.tx)).rows.map(({ nama }) => nama))
    const before = await list()
    await rebuild(own, '3201')
    return [...(await list()).difference(before)]
  })
  assert.ok(tables.includes('kepesertaan'))
  assert.deepEqual(
    tables.filter((nama) => !(nama in SOURCES) && !nama.startsWith('ringkas_')),
    [],
  )
})

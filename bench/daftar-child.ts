// Holds the register of `bench daftar`, and does a task when asked. A copy runs in the other commit, so it imports only what that
// has too.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { on } from 'node:events'
import { join } from 'node:path'
import { nextPeriode } from '../src/core/periode/wib.ts'
import { addPetugas, tokenPetugas } from '../src/core/petugas/petugas-command.ts'
import { startSession } from '../src/core/petugas/session-store.ts'
import { createJobs } from '../src/main/assembly/job-list.ts'
import { startEmbedded } from '../src/platform/db/embedded/embedded.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { remove, root } from '../test/support/cluster.ts'
import { writeRegister } from '../test/support/files/register-file.ts'
import { appoint, decideMonth } from './bulan-massal.ts'
import { ACT, DECISION, IMPORT, type Task } from './daftar-tasks.ts'
import { closeSite, createSite, fillSite, PERIODE, REGENCY } from './halaman-register.ts'
import { openProcessorClock } from './processor-time.ts'
import { importRegister } from './register.ts'

const PEOPLE_PER_FAMILY = 3.2
const LARGE_VILLAGE = 8_000
/** The clock counts hundredths of a second, so a short task is repeated. */
const LEAST_SECONDS = 1
/** Fewer than an officer may open in an hour. */
const MOST_PAGES = 8
const ACTS = 30

const people = Number(process.argv[2])
// a server of its own, because the other commit has another schema
const home = join(root, '.setara', `uji-${process.pid}`)
const cluster = await startEmbedded({ home })
process.env['SETARA_UJI'] = home
process.env['SETARA_UJI_URL'] = cluster.adminUrl
const site = await createSite()
const { app, testDb, whole } = site
const readClock = await openProcessorClock(testDb.owner)
let village = ''
let person = ''
let periode = PERIODE
try {
  await fillSite(site, people)
  village = await joinVillages()
  person = await findResident()
  await appoint(testDb, 'pusdatin')
  await appoint(testDb, 'menteri')
  // its time would count toward the task that happens to run
  await withClient(cluster.adminUrl, async (admin) => {
    await admin.query('alter system set autovacuum = off')
    await admin.query('select pg_reload_conf()')
    await admin.query('checkpoint')
  })
  process.send?.(0)
  for await (const [task] of on(process, 'message', { close: ['disconnect'] }))
    process.send?.(await run(task))
} finally {
  await closeSite(site)
  await cluster.close()
  await remove(home)
}

/** Moves the families of the first villages into one, and returns its code. */
async function joinVillages(): Promise<string> {
  const { rows } = await testDb.owner.query<{ kode_desa: string }>(
    `with moved as (select keluarga_id, min(kode_desa) over () as kode_desa from keluarga order by keluarga.kode_desa limit $1),
       members as (update individu i set kode_desa = m.kode_desa from moved m join anggota_keluarga a using (keluarga_id)
         where a.individu_id = i.individu_id)
     update keluarga k set kode_desa = m.kode_desa from moved m where m.keluarga_id = k.keluarga_id returning k.kode_desa`,
    [LARGE_VILLAGE],
  )
  await createJobs(whole)['bnba.banding']?.run({}, randomUUID())
  await testDb.owner.query('vacuum analyze')
  for (const name of ['bnba.hitung', 'perbaikan.terhalang'])
    await createJobs(whole)[name]?.run({ kode_kabkota: REGENCY }, randomUUID())
  return rows[0]?.kode_desa ?? ''
}

async function findResident(): Promise<string> {
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    `select individu_id from individu where kode_desa = $1 and status_hidup = 'hidup' order by nama_norm, tanggal_lahir limit 1`,
    [village],
  )
  return rows[0]?.individu_id ?? ''
}

/** Seconds of processor time for doing it once. */
function run({ name, address }: Task): Promise<number> {
  if (address) return timePage(address.replace(':desa', village).replace(':orang', person))
  const timer = { [ACT]: timeAct, [IMPORT]: timeImport, [DECISION]: timeDecision }[name]
  assert.ok(timer, name)
  return timer()
}

async function time(work: () => Promise<unknown>): Promise<number> {
  const before = readClock()
  await work()
  return readClock() - before
}

async function timePage(url: string): Promise<number> {
  const begun = await startSession(whole.db, await issueToken('kepala_opd'))
  const cookies = { petugas: begun?.session ?? '' }
  const before = readClock()
  let pages = 0
  for (; pages < MOST_PAGES && readClock() - before < LEAST_SECONDS; pages += 1) {
    const { statusCode } = await app.inject({ url, cookies, headers: { accept: 'text/html' } })
    assert.equal(statusCode, 200, url)
  }
  return (readClock() - before) / pages
}

async function timeAct(): Promise<number> {
  const headers = { authorization: `Bearer ${await issueToken('verifikator')}` }
  const { rows } = await testDb.owner.query<{ individu_id: string }>(
    `select individu_id from individu where individu_id > $1 and tanggal_lahir < '2000-01-01' order by 1 limit $2`,
    [`0${randomUUID().slice(1)}`, ACTS],
  )
  const said = { menurut: 'warga', bukti: 'Datang ke loket.', mulai: '2027-01-08', pekerjaan: 88 }
  const seconds = await time(async () => {
    for (const { individu_id } of rows) {
      const payload = { ...said, individu_id, peristiwa_id: randomUUID() }
      const answer = await app.inject({
        method: 'POST',
        url: '/api/v1/individu/correctIndividu',
        headers,
        payload,
      })
      assert.equal(answer.statusCode, 200, answer.body)
    }
  })
  return seconds / rows.length
}

async function timeImport(): Promise<number> {
  const empty = await createSite()
  try {
    const path = join(empty.dir, 'register.csv')
    await writeRegister(path, Math.round(people / 10 / PEOPLE_PER_FAMILY))
    return await time(() => importRegister(empty.testDb, empty.dir, path, true))
  } finally {
    await closeSite(empty)
  }
}

async function timeDecision(): Promise<number> {
  periode = nextPeriode(periode)
  await testDb.owner.query('vacuum analyze')
  return time(() => decideMonth({ setara: whole, testDb, kabkota: [REGENCY] }, periode, null))
}

/** Of a new officer, whose hourly budget of opened records is unspent. */
async function issueToken(peran: string): Promise<string> {
  const nama = `Ukur ${randomUUID()}`
  await addPetugas(whole, { nama, peran, wilayah: REGENCY, dasar: 'SK Ukur 3/2026', mulai: `${PERIODE}-01` })
  return tokenPetugas(whole, nama, 1)
}

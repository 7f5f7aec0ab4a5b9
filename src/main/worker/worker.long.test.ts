import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { root } from '../../../test/support/cluster.ts'
import { createTestDatabase } from '../../../test/support/database.ts'
import { IS_FULL } from '../../../test/support/pairwise.ts'
import { openDatabase } from '../../platform/db/pool.ts'
import { roleUrls, withClient } from '../../platform/db/prepare-database.ts'
import { enqueueImpor } from '../../intake/impor/impor-jobs.ts'
import { receiveImpor } from '../../intake/impor/run-impor.ts'
import { runAct } from '../../platform/audit/act.ts'
import { openKeystore } from '../../platform/keys/keys.ts'
import { readChunks } from '../../platform/lib/formats/csv/csv-file.ts'
import { addPetugas } from '../../core/petugas/petugas-command.ts'
import { findActor } from '../../core/petugas/petugas-store.ts'
import { readConfig } from '../settings/config.ts'
import { createImporDeps } from '../assembly/impor-deps.ts'
import { createLog } from '../adapters/log.ts'
import { startWorker, untilBack } from './worker.ts'
import { Presence } from './worker-presence.ts'

/** Of three people each: five batches, or two. */
const FAMILIES = IS_FULL ? 3_000 : 700
const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
const testDb = await createTestDatabase()
const lines: string[] = []
const setara = {
  config: readConfig({ SETARA_DATA: home }),
  db: testDb.db,
  keystore: openKeystore(home),
  log: createLog('info', { write: (line) => void lines.push(line) }),
  urls: roleUrls(testDb.url),
}
after(async () => {
  await testDb.close()
  rmSync(home, { recursive: true })
})

const deps = createImporDeps(setara)
const petugas_id = await addPetugas(setara, {
  nama: 'Rina',
  peran: 'operator_desa',
  wilayah: '3204',
  dasar: 'SK 1/2026',
  mulai: '2020-01-01',
})
const rina = await findActor(testDb.db, petugas_id)

async function begin(name: string, text: string, hasJob = true): Promise<string> {
  const path = join(home, name)
  writeFileSync(path, text)
  const input = { chunks: readChunks(path), nama_berkas: name, tanggal: '2026-11-21' }
  // so many proposals for one village are asked about
  const { impor } = await receiveImpor(deps, rina, {
    ...input,
    said: { jawaban: { 'periksa.desa': 'lewati' } },
  })
  if (hasJob) await runAct(setara, rina, (act) => enqueueImpor(act, impor))
  rmSync(path)
  return impor.impor_id
}

const read = async <T extends object>(statement: string, ...values: string[]) =>
  (await testDb.owner.query<T>(statement, values)).rows[0]
const findState = (impor_id: string) =>
  read<{ tahap: string; kursor: number; jumlah_tersimpan: number }>(
    'select tahap, kursor, jumlah_tersimpan from impor where impor_id = $1',
    impor_id,
  )
const countOf = async (table: string) =>
  (await read<{ n: number }>(`select count(*)::int as n from ${table}`))?.n ?? 0

async function until(isSo: () => Promise<boolean>): Promise<void> {
  while (!(await isSo())) await sleep(50)
}

// only the import's: which scheduled jobs come meanwhile depends on the time of day
const jobs = `graphile_worker._private_jobs j join graphile_worker._private_tasks t on t.id = j.task_id
  where t.identifier like 'impor.%'`

const HEADER = 'no_kk,nama_lengkap,nama_ibu_kandung,hubungan_keluarga,kode_desa\n'
// With a NIK: otherwise a scheduled job that happens to come refers each of them to the civil registry.
const family = (i: number) => {
  const serial = String(i + 1).padStart(4, '0')
  return ['kepala keluarga', 'istri', 'anak']
    .map((hubungan, at) => {
      const nik = `320409${['010170', '410172', '010199'][at]}${serial}`
      return `${nik},320401010110${serial},Orang Contoh,Sari,${hubungan},3204092005\n`
    })
    .join('')
}

test('a worker is killed in the middle of an import: the next one continues, nothing is lost or done twice', async () => {
  const text = `nik,${HEADER}${Array.from({ length: FAMILIES }, (_, i) => family(i)).join('')}`
  const impor_id = await begin('besar.csv', text)
  // the second batch cannot end before the kill
  await testDb.owner.query(`select pg_advisory_lock(1);
    create function uji() returns trigger language plpgsql as 'begin perform pg_advisory_xact_lock(1); return new; end';
    create trigger uji before update of kursor on impor for each row when (old.kursor > 0) execute function uji()`)
  const script = join(root, 'test', 'support', 'operation', 'worker-child.ts')
  const child = spawn(
    process.execPath,
    [script, home, setara.urls.setara_petugas, setara.urls.setara_pekerja],
    { stdio: ['ignore', 'ignore', 'inherit'] },
  )
  await until(async () => ((await findState(impor_id))?.kursor ?? 0) > 0)
  child.kill('SIGKILL')
  await once(child, 'exit')
  const cut = await findState(impor_id)
  assert.equal(cut?.tahap, 'disimpan', 'killed in the middle')
  assert.equal(await countOf(`${jobs} and j.locked_by is not null`), 1)
  await testDb.owner.query('select pg_advisory_unlock(1); drop function uji cascade')

  const worker = await startWorker(setara)
  try {
    await until(async () => (await findState(impor_id))?.tahap === 'selesai')
    await until(async () => (await countOf(jobs)) === 0)
  } finally {
    await worker.stop()
  }
  assert.equal((await findState(impor_id))?.jumlah_tersimpan, FAMILIES * 3)
  assert.equal(await countOf('usulan'), FAMILIES * 3)
  assert.equal(await countOf('keluarga'), FAMILIES)
})

test('all connections break: the job of a worker that lives on stays its own, that of a dead one is released', async () => {
  const { owner } = testDb
  for (const name of ['hidup', 'mati']) {
    await owner.query(`select graphile_worker.add_job('uji', job_key => $1)`, [name])
    await owner.query(
      'update graphile_worker._private_jobs set locked_by = $1, locked_at = now() where key = $1',
      [name],
    )
  }
  const isHeld = async (name: string) =>
    (await countOf(`graphile_worker._private_jobs where locked_by = '${name}'`)) === 1
  const url = setara.urls.setara_pekerja
  const alive = new Presence(url, 'hidup')
  const connections = `pg_stat_activity where application_name = 'setara-pekerja' and datname = current_database()`
  await until(async () => (await countOf(connections)) === 1)
  await withClient(url, (client) => client.query(`select pg_terminate_backend(pid) from ${connections}`))
  const other = new Presence(url, 'baru')
  try {
    await until(async () => !(await isHeld('mati')))
    assert.ok(await isHeld('hidup'))
  } finally {
    await alive.stop()
    await other.stop()
    await owner.query('delete from graphile_worker._private_jobs')
  }
})

test('a job that has run for hours stays with its living worker, before the queue would start it again', async () => {
  const { owner } = testDb
  for (const name of ['lama', 'lain']) {
    await owner.query(`select graphile_worker.add_job('uji', job_key => $1)`, [name])
    await owner.query(
      `update graphile_worker._private_jobs set locked_by = $1, locked_at = now() - interval '3 hours' where key = $1`,
      [name],
    )
  }
  try {
    // stopping waits for its first round
    await new Presence(setara.urls.setara_pekerja, 'lama').stop()
    const { rows } = await owner.query(
      `select locked_by from graphile_worker._private_jobs where locked_at > now() - interval '2 hours'`,
    )
    assert.deepEqual(rows, [{ locked_by: 'lama' }])
  } finally {
    await owner.query('delete from graphile_worker._private_jobs')
  }
})

test('nobody waits for a database that is gone for good when the program has to stop', async () => {
  const url = 'postgres://setara_pekerja@127.0.0.1:1/setara'
  const gone = openDatabase(
    roleUrls(() => url),
    { petugas: 1, pekerja: 1, publik: 1 },
  )
  const end = new AbortController()
  const waiting = untilBack(gone, end.signal)
  end.abort()
  await waiting
  await gone.close()
})

test('an import interrupted on the command line, without a job, continues when a worker starts', async () => {
  const impor_id = await begin('yusuf.csv', `${HEADER},Yusuf Contoh,Nur,,3204092005\n`, false)
  const worker = await startWorker(setara)
  try {
    await until(async () => (await findState(impor_id))?.tahap === 'selesai')
    await until(async () => (await countOf(jobs)) === 0)
  } finally {
    await worker.stop()
  }
  const row = await read<{ petugas_id: string; peran: string }>(
    'select p.petugas_id, p.peran from usulan u join peristiwa p using (perkara_id) where u.impor_id = $1',
    impor_id,
  )
  assert.deepEqual(row, { petugas_id, peran: 'operator_desa' })
})

test('what fails in the background is kept with the job and in the log, without personal data', async () => {
  const impor_id = await begin('siti.csv', `${HEADER},Siti Kenari,Nur,,3204092005\n`)
  // the server's own message shows the whole row
  await testDb.owner.query("alter table individu add constraint uji check (nama_lengkap <> 'Siti Kenari')")
  const worker = await startWorker(setara)
  try {
    await until(
      async () => (await countOf('graphile_worker._private_jobs where last_error is not null')) === 1,
    )
  } finally {
    await worker.stop()
  }
  assert.equal((await findState(impor_id))?.jumlah_tersimpan, 0)
  const kept = await read<{ last_error: string }>(
    'select last_error from graphile_worker._private_jobs where last_error is not null',
  )
  assert.match(kept?.last_error ?? '', /^impor\.lanjut /)
  const failed = lines.filter((line) => line.includes('tugas.gagal')).join()
  assert.match(failed, /"tugas":"impor\.lanjut"/)
  assert.doesNotMatch(lines.join() + kept?.last_error, /Kenari/)
})

test('after a day on which the clock was years ahead, scheduled jobs and backups run again', async () => {
  const wait = async () => {
    const worker = await startWorker(setara)
    await worker.stop()
  }
  await wait()
  await testDb.owner.query(
    `update graphile_worker._private_known_crontabs set last_execution = now() + interval '2 years'`,
  )
  await wait()
  assert.equal(await countOf('graphile_worker._private_known_crontabs where last_execution > now()'), 0)
})

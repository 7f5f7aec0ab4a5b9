import assert from 'node:assert/strict'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createTestDatabase } from '../../../test/support/database.ts'
import { createMailServer } from '../../../test/support/outside/mail-server.ts'
import { createNotices } from '../../../test/support/citizen/notices.ts'
import { openPublicLog } from '../../../test/support/aid/public-log.ts'
import { act, createRegency, DESA } from '../../../test/support/regency.ts'
import { createSmsc } from '../../../test/support/outside/smsc.ts'
import { createWholeApp } from '../../../test/support/whole-app.ts'
import { nameCadangan } from '../../platform/cadangan/create-cadangan.ts'
import { recordFailure } from '../../platform/cadangan/record-outcome.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { HOUR_MS } from '../../platform/lib/duration.ts'
import { tokenPetugas } from '../../core/petugas/petugas-command.ts'
import { changeSurel } from '../../core/petugas/surel.ts'
import { startDukcapil } from '../../demo/simulasi/dukcapil/dukcapil-server.ts'
import { createPadanDeps } from '../../records/padan/dukcapil/padan-deps.ts'
import { judgeStatus } from './judge-status.ts'
import { readFolders } from './read-folders.ts'
import { readRecords } from './read-records.ts'
import { StatusWatch } from './status-watch.ts'

// The command is tried beside a running server, in server.long.test.ts.
const testDb = await createTestDatabase()
const { owner } = testDb
const regency = await createRegency(testDb)
const [mail, smsc, log] = await Promise.all([createMailServer(), createSmsc(), openPublicLog(regency)])
await log.sequence()
const witness = await log.startWitness()
const SETTINGS = {
  SETARA_SUREL: mail.url,
  SETARA_SMPP_ALAMAT: smsc.options.alamat,
  SETARA_SMPP_SANDI: 'rahasia',
  SETARA_SAKSI: `${witness.verifier.vkey}@${witness.url}`,
}
const { app, whole } = createWholeApp(regency, 'nyata', SETTINGS)
const notices = createNotices(regency, SETTINGS)
after(async () => {
  mail.close()
  await Promise.all([app.close(), smsc.close(), log.close(), notices.close()])
  await testDb.close()
})

async function readHome(nama = 'agus', url = '/petugas'): Promise<string> {
  const headers = { authorization: `Bearer ${await tokenPetugas(whole, nama, 1)}` }
  const { statusCode, body } = await app.inject({ url, headers })
  assert.equal(statusCode, 200)
  return body.replace(/<[^>]*>/g, ' ').replace(/\s+/g, ' ')
}

/** Makes this the only backup or trial. Returns its moment. */
async function recordOnly(jenis: string, age: string, satu_disk = false): Promise<string> {
  await owner.query('delete from cadangan where jenis = $1', [jenis])
  const { rows } = await owner.query(
    `insert into cadangan (cadangan_id, jenis, per, waktu, satu_disk)
     values (gen_random_uuid(), $1, now() - $2::interval, now() - $2::interval, $3) returning per`,
    [jenis, age, satu_disk],
  )
  return rows[0].per.toISOString()
}

async function backUp(age: string, satu_disk = false): Promise<void> {
  const per = await recordOnly('dibuat', age, satu_disk)
  for (const [isi, folder] of [
    ['data', 'cadangan'],
    ['kunci', 'cadangan-kunci'],
  ] as const) {
    mkdirSync(join(whole.config.data, folder), { recursive: true })
    writeFileSync(join(whole.config.data, folder, nameCadangan(per, isi)), 'sealed')
  }
}

test('a new register tells its administrator, and no other role, what is missing', async () => {
  const home = await readHome()
  assert.match(home, /Pekerjaan latar gangguan Berhenti/)
  assert.match(home, /Cadangan gangguan Belum ada cadangan/)
  assert.match(home, /Surel periksa .*belum punya penerima/)
  assert.match(home, /WhatsApp tidak dipakai/)
  assert.doesNotMatch(await readHome('budi'), /Keadaan mesin/)
})

test('only a real register promises reminders, news of faults and a code by SMS', async (t) => {
  const practice = createWholeApp(regency, 'latihan', SETTINGS).app
  t.after(() => practice.close())
  const headers = { authorization: `Bearer ${await tokenPetugas(whole, 'agus', 1)}` }
  const asked = { kode_desa: DESA, nama_lengkap: 'Sariyem', hari: '17', bulan: '8', tahun: '1961' }
  const payload = { tanya: Buffer.from(JSON.stringify(asked)).toString('base64url') }
  for (const [request, promise, limit] of [
    [{ url: '/petugas/akun', headers }, /Anda diberi tahu bila/, /tidak mengirim pengingat/],
    [{ url: '/petugas', headers }, /belum punya penerima/, /tidak mengirim pengingat/],
    [{ method: 'POST', url: '/kasus/kode', payload }, /kode datang lewat SMS/, /pernah mengirim pesan/],
  ] as const) {
    assert.match((await app.inject(request)).body, promise)
    const { body } = await practice.inject(request)
    assert.doesNotMatch(body, promise)
    assert.match(body, limit)
  }
})

test('a backup is good while it is recent, on another disk, and still there', async () => {
  await backUp('51 hours')
  assert.match(await readHome(), /Cadangan gangguan Tidak ada cadangan dari dua malam/)
  await backUp('-30 years')
  assert.match(await readHome(), /Cadangan gangguan/, 'the clock was ahead')
  await backUp('49 hours', true)
  assert.match(await readHome(), /Cadangan periksa .*disk yang sama dengan registernya/)
  await backUp('49 hours')
  assert.match(await readHome(), /Cadangan baik Terakhir berhasil .* Data di \S+cadangan \(disk /)
  rmSync(join(whole.config.data, 'cadangan-kunci'), { recursive: true })
  assert.match(await readHome(), /Cadangan periksa .*Z\.kunci tidak terlihat/)
})

test('an administrator has a task until a copy has left the machine', async () => {
  const task = /belum pernah menyalin cadangan ke luar/
  await backUp('1 hour', true)
  assert.match(await readHome('agus', '/petugas/kantor'), task)
  await recordOnly('disalin', '1 hour')
  assert.doesNotMatch(await readHome('agus', '/petugas/kantor'), task)
  await owner.query(`delete from cadangan where jenis = 'disalin'`)
})

test('a laptop that was off for a month is at fault only when it has had time to catch up', async () => {
  await backUp('30 days')
  const [records, folders] = [
    await readRecords(testDb.db.pools.pekerja, whole.config),
    await readFolders(whole.config),
  ]
  assert.equal(records.laptop, null)
  const queue = { ...records.queue, workers: 1, oldest_s: 30 * 86_400 }
  const judge = (awake_s: number, hasJumped = false) =>
    judgeStatus(whole, { ...records, queue, laptop: { awake_s, hasJumped } }, folders)
      .filter(({ id }) => ['worker', 'backup'].includes(id))
      .map(({ level }) => level)
  assert.deepEqual(judge(1_800), ['good', 'good'])
  assert.deepEqual(judge(1_801), ['bad', 'bad'])
  assert.deepEqual(judge(0, true), ['warn', 'good'])
})

test('a data file that has shrunk or gone is a fault', async () => {
  await backUp('1 hour')
  await owner.query(`update cadangan set ukuran = length('sealed')`)
  assert.match(await readHome(), /Cadangan baik/)
  await owner.query('update cadangan set ukuran = ukuran + 1')
  assert.match(await readHome(), /Cadangan gangguan .*Z\.data di \S+ tidak lagi sebesar/)
  rmSync(join(whole.config.data, 'cadangan'), { recursive: true })
  assert.match(await readHome(), /Cadangan gangguan .*Z\.data tidak terlihat/)
  await backUp('1 hour')
})

test('a trial restore counts for five weeks, and its failure is told without what a tool said', async () => {
  await recordOnly('dicoba', '36 days')
  assert.match(await readHome(), /Uji pemulihan gangguan/)
  await recordOnly('dicoba', '34 days')
  assert.match(await readHome(), /Uji pemulihan baik/)
  await recordFailure(
    whole.urls.setara_migrasi,
    'dicoba',
    new LaunchProblem('pg_restore berhenti: Sariyem', ''),
  )
  await owner.query('update cadangan set waktu = now() where galat is not null')
  assert.match(
    await readHome(),
    /Uji pemulihan gangguan Terakhir gagal [^:]+: pg_restore berhenti\. Terakhir berhasil/,
  )
})

test('a disk for data needs 5 GB, and one for the keys alone 1 GB', () => {
  const folder = (mount: string, free_bytes: number) => ({
    path: mount,
    disk: { mount, free_bytes, files: new Map() },
  })
  const judge = (home: number, data: number, kunci: number) =>
    judgeStatus(
      whole,
      { kode: '' },
      { home: folder('/a', home), data: folder('/b', data), kunci: folder('/c', kunci) },
    ).find(({ id }) => id === 'space')?.level
  assert.deepEqual(
    [judge(5e9, 5e9, 1e9), judge(5e9 - 1, 5e9, 1e9), judge(5e9, 5e9 - 1, 1e9), judge(5e9, 5e9, 1e9 - 1)],
    ['good', 'bad', 'bad', 'bad'],
  )
})

test('an operator that keeps refusing for an hour is a fault, and its last error outlives a success', async () => {
  const sariyem = await notices.person('Bu Sariyem', '628140000021')
  const send = async (...next: 'tolak'[]) => {
    smsc.next.push(...next)
    await notices.tell(sariyem)
    await notices.send()
    return readHome()
  }
  assert.match(await readHome(), /SMS periksa Belum tercatat berhasil\. Administrator .* Uji layanan/)
  await send('tolak')
  assert.match(await send('tolak'), /SMS periksa Belum tercatat berhasil\. Terakhir gagal [^:]+: smpp\.69/)
  await owner.query(`update sambungan set gagal_sejak = gagal_sejak - interval '1 hour'`)
  assert.match(await send('tolak'), /SMS gangguan/)
  const home = await send()
  assert.match(home, /SMS baik Terakhir berhasil [^:]+ Terakhir gagal [^:]+: smpp\.69/)
  assert.doesNotMatch(home, /Sariyem|8140000021/)
})

test('a witness has its last success and error', async () => {
  await log.sequence(witness)
  assert.match(await readHome(), /Saksi \S+ baik Terakhir berhasil/)
  await log.sequence({ ...witness, url: `${witness.url}/salah` })
  assert.match(await readHome(), /Saksi \S+ periksa Terakhir berhasil [^:]+: saksi\.40\d/)
})

test('an ordinary answer of the civil registry is its last success', async (t) => {
  const file = join(whole.config.data, 'dukcapil.jsonl')
  writeFileSync(file, '')
  const registry = await startDukcapil(file, 0)
  t.after(() => registry.close())
  const deps = createPadanDeps({ ...whole, config: { ...whole.config, dukcapil_url: registry.url } })
  await deps?.findDukcapil([
    {
      nik: '3201014703610001',
      no_kk: null,
      nama_lengkap: 'Sariyem',
      nama_ibu_kandung: null,
      tanggal_lahir: null,
      presisi_tanggal: 'hari',
      jenis_kelamin: null,
    },
  ])
  // the client does not wait for its note
  let noted: { berhasil: Date | null } | undefined
  while (!noted) noted = (await owner.query(`select berhasil from sambungan where nama = 'dukcapil'`)).rows[0]
  assert.ok(noted.berhasil)
})

/** Some rounds of these processes. Returns the e-mails, without their soft line breaks. */
async function look(rounds: number, ...watches: StatusWatch[]): Promise<string[]> {
  for (let round = 0; round < rounds; round++) await Promise.all(watches.map((watch) => watch.look()))
  return mail.taken.splice(0).map((message) => message.replaceAll('=\n', ''))
}

test('a fault is mailed once to operator and administrator, also with two processes and after a restart', async () => {
  await owner.query(`update installation set kontak = 'deni@example.go.id', kode_wilayah = '3201'`)
  for (const nama of ['agus', 'budi'] as const)
    await act(regency, nama, (a) => changeSurel(a, `${nama}@example.go.id`))
  const both = [new StatusWatch(whole), new StatusWatch(whole)]
  assert.deepEqual(await look(1, ...both), [], 'it may be a restart')
  const told = await look(3, ...both)
  assert.deepEqual(told.map((one) => /^To: (\w+)/m.exec(one)?.[1] ?? '').sort(), ['agus', 'deni'])
  assert.match(told[0] ?? '', /^Subject: Setara terganggu: Pekerjaan latar/m)
  assert.doesNotMatch(told.join(), /Sariyem|rahasia|8140000021/)
  assert.deepEqual(await look(2, new StatusWatch(whole)), [])
})

test('a further fault is mailed when the mail server is back, and again only after an hour of rest', async () => {
  const watch = new StatusWatch(whole)
  await owner.query(`select graphile_worker.add_job('impor.lanjut', job_key => 'rusak')`)
  const setTries = (attempts: number) =>
    owner.query(
      `update graphile_worker._private_jobs set attempts = $1, last_error = 'x' where key = 'rusak'`,
      [attempts],
    )
  await setTries(3)
  mail.isDown = true
  await look(2, watch)
  mail.isDown = false
  assert.match(
    (await look(1, watch))[0] ?? '',
    /\[gangguan\] Pekerjaan gagal\s+1 di seluruh mesin: impor\.lanjut/,
  )
  for (const [rest, mails] of [
    ['0', 0],
    ['61 minutes', 2],
  ] as const) {
    await setTries(2)
    await look(1, watch)
    await owner.query(`update gangguan set terlihat = terlihat - $1::interval where nama = 'jobs'`, [rest])
    await setTries(3)
    assert.equal((await look(2, watch)).length, mails)
  }
})

test('a database that has gone is mailed once, without it', async () => {
  const urls = { ...whole.urls }
  const watch = new StatusWatch({ ...whole, urls })
  await look(1, watch)
  const gone = new URL(urls.setara_pekerja)
  gone.pathname += '_hilang'
  urls.setara_pekerja = gone.href
  const told = await look(4, watch)
  assert.equal(told.length, 2)
  assert.match(told[0] ?? '', /\[gangguan\] Basis data\s+Tidak bisa dibaca \(3D000\)/)
  urls.setara_pekerja = whole.urls.setara_pekerja
  assert.deepEqual(await look(2, watch), [], 'the other faults are no news')
})

test('a lasting fault is mailed again each day, by one process', async (t) => {
  const both = [new StatusWatch(whole), new StatusWatch(whole)]
  t.mock.timers.enable({ apis: ['Date'], now: Date.now() + 23 * HOUR_MS })
  assert.deepEqual(await look(2, ...both), [])
  t.mock.timers.tick(HOUR_MS)
  assert.equal((await look(3, ...both)).length, 2)
})

test('what ends soon is mailed with its next step, although it is only a warning', async () => {
  const watch = new StatusWatch(whole)
  await owner.query('update gangguan set dikabarkan = now()')
  assert.deepEqual(await look(2, watch), [])
  await owner.query(`update penugasan set sampai = '2026-12-01' where peran = 'camat'`)
  const told = await look(3, watch)
  assert.equal(told.length, 2)
  assert.match(told[0] ?? '', /\[periksa\] Masa berlaku\s+1 peran petugas .*Angkat lagi/)
  assert.doesNotMatch(told.join(), /darma/)
})

test('/log is a page, beside the log’s own files', async () => {
  for (const url of ['/log', '/en/log', '/log/checkpoint'])
    assert.equal((await app.inject(url)).statusCode, 200, url)
})

import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from 'node:fs'
import { basename, join, relative } from 'node:path'
import { after, before, test, type TestContext } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { createCadangan, type Cadangan, nameCadangan } from '../src/platform/cadangan/create-cadangan.ts'
import { createRecoveryKey, readRecipient, readRecoveryKey } from '../src/platform/cadangan/recovery-key.ts'
import { openPair, restoreCadangan } from '../src/platform/cadangan/restore-cadangan.ts'
import { writeRecipient } from '../src/platform/cadangan/run-cadangan.ts'
import { isTrialDue, tryCadangan } from '../src/platform/cadangan/try-cadangan.ts'
import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { prepareEmpty, roleUrls, withClient } from '../src/platform/db/prepare-database.ts'
import { recordOutcome } from '../src/platform/cadangan/record-outcome.ts'
import { DAY_MS } from '../src/platform/lib/duration.ts'
import { openKeystore } from '../src/platform/keys/keys.ts'
import { ownPrograms } from '../src/core/aturan/file/own-programs.ts'
import { countRows } from '../src/platform/cadangan/count-rows.ts'
import { hasKeyFiles } from '../src/platform/keys/key-file.ts'
import { readOwnMigrations } from '../src/main/assembly/setara.ts'
import { createLog } from '../src/main/adapters/log.ts'
import { CADANGAN_JOB, COPY_JOB, createBackupJobs } from '../src/main/assembly/backup-jobs.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { runNight } from './support/operation/backup-jobs.ts'
import { NO_RCLONE } from './support/operation/sftp.ts'
import { fetchCadangan } from '../src/platform/cadangan/fetch-cadangan.ts'
import { refuseTrashingDestination } from '../src/platform/cadangan/refuse-trash.ts'
import { judgeCopy } from '../src/main/status/judge-backups.ts'
import { readRecords } from '../src/main/status/read-records.ts'
import { createCase } from './support/cases.ts'
import { remove } from './support/cluster.ts'
import { createTestDatabase, type TestDatabase } from './support/database.ts'
import { freshHome } from './support/operation/launch.ts'
import { IS_FULL } from './support/pairwise.ts'
import { createRegency } from './support/regency.ts'
import { dropDatabase, openServer } from './support/server.ts'

// A whole register is backed up and restored on another machine in install.long.test.ts.
const paper = createRecoveryKey()
const recipient = readRecipient(paper.publik)
const identity = readRecoveryKey(paper.rahasia)
assert.ok(recipient && identity)

const old = freshHome()
const homes = [old]
const within = (home: string) => ({ keyDir: join(home, 'kunci'), program: ownPrograms(home) })
const folders = { data: join(old, 'cadangan'), kunci: join(old, 'cadangan-kunci') }
let testDb: TestDatabase
let backup: Cadangan
const backUp = () =>
  createCadangan({ ownerUrl: testDb.url('setara_migrasi'), ...within(old) }, folders, recipient)

before(async () => {
  testDb = await createTestDatabase()
  const made = await createRegency(testDb)
  const keystore = openKeystore(within(old).keyDir)
  const regency = { ...made, setara: { ...made.setara, keystore } }
  await createCase(regency, 'Siti Aminah')
  // people go on working while it is made; the trial below compares each table
  ;[backup] = await Promise.all([backUp(), createCase(regency, 'Wayan Sudana')])
})
after(async () => {
  await testDb.close()
  for (const home of homes) await remove(home)
})

test('older keys, keys of another register, and two files of one kind are refused', async () => {
  const later = await backUp()
  const refuse = (paths: readonly [string, string], why: RegExp) =>
    assert.rejects(
      openPair(paths, identity),
      (error) => error instanceof LaunchProblem && why.test(error.message),
    )
  await refuse([later.data.path, backup.kunci.path], /lebih lama daripada berkas datanya/)
  await refuse([later.data.path, backup.data.path], /satu berkas data dan satu berkas kunci/)
  assert.ok(await openPair([backup.data.path, later.kunci.path], identity), 'newer keys open older data')
  const other = freshHome()
  homes.push(other)
  openKeystore(within(other).keyDir)
  const foreign = await createCadangan(
    { ownerUrl: testDb.url('setara_migrasi'), ...within(other) },
    { data: join(other, 'data'), kunci: join(other, 'kunci-cadangan') },
    recipient,
  )
  await refuse([backup.data.path, foreign.kunci.path], /dua register yang berbeda/)
})

test('another recovery key opens nothing, and a changed byte is noticed', async () => {
  const wrong = readRecoveryKey(createRecoveryKey().rahasia)
  assert.ok(wrong)
  await assert.rejects(
    openPair([backup.data.path, backup.kunci.path], wrong),
    /tidak terbuka dengan kunci pemulihan ini/,
  )
  const bytes = readFileSync(backup.kunci.path)
  bytes[bytes.length - 100] = (bytes.at(-100) ?? 0) ^ 1
  const damaged = join(old, 'rusak.kunci')
  writeFileSync(damaged, bytes)
  await assert.rejects(openPair([backup.data.path, damaged], identity))
})

test('a trial restores a backup beside the register, says so, and leaves nothing behind', async () => {
  const server = await openServer()
  const ownerUrl = testDb.url('setara_migrasi')
  const database = new URL(ownerUrl).pathname.slice(1)
  assert.equal(await isTrialDue(ownerUrl), true)
  await tryCadangan(backup, ownerUrl, {
    ...{ adminUrl: server.nodes[0], database, keyDir: server.keyDir, prefix: 'setara' },
  })
  assert.equal(await isTrialDue(ownerUrl), false)
  const { rowCount } = await testDb.owner.query('select from pg_database where datname = $1', [
    `${database}_coba`,
  ])
  assert.equal(rowCount, 0)
  await server.close()
})

test('the nightly run keeps the earlier backup of its day, and logs the name of what it deletes', async () => {
  const stale = ['2020-01-01T020000Z', '2020-01-01T030000Z'].map((at) => `setara-${at}.kunci`)
  for (const name of stale) writeFileSync(join(folders.kunci, name), '')
  writeRecipient(old, paper.publik)
  const lines: string[] = []
  const log = createLog('info', { write: (line) => void lines.push(line) })
  const config = readConfig({ SETARA_DATA: old, DATABASE_URL: testDb.url('setara_migrasi') })
  const urls = roleUrls(testDb.url)
  await createBackupJobs({ config, urls, log })[CADANGAN_JOB].run({}, '')
  assert.ok(existsSync(backup.data.path) && existsSync(backup.kunci.path))
  assert.deepEqual(
    lines.map((line) => JSON.parse(line)).map(({ msg, berkas }) => [msg, berkas]),
    [['cadangan.dihapus', stale[0]]],
  )
  assert.deepEqual(
    stale.map((name) => existsSync(join(folders.kunci, name))),
    [false, true],
  )
})

function night(env: Record<string, string>, isi?: object): Promise<string[]> {
  const config = readConfig({ SETARA_DATA: old, DATABASE_URL: testDb.url('setara_migrasi'), ...env })
  return runNight({ config, urls: roleUrls(testDb.url) }, isi)
}

/** For the rest of this test, the latest upgrade began to serve at that moment. */
async function upgradeAt(t: TestContext, moment: string) {
  await testDb.owner.query(
    `insert into rilis (versi, migrasi, mulai, menit_sehat) values ('99.0.0', '0001', $1, 60)`,
    [moment],
  )
  t.after(() => testDb.owner.query('delete from rilis'))
}

test('a backup that a newer release has served is refused, and leaves its place empty', async (t) => {
  await upgradeAt(t, '2026-01-01')
  const home = freshHome()
  homes.push(home)
  const own = { data: join(home, 'data'), kunci: join(home, 'data-kunci') }
  const made = await createCadangan(
    { ownerUrl: testDb.url('setara_migrasi'), ...within(old) },
    own,
    recipient,
  )
  const server = await openServer()
  const database = `baru_${process.pid}`
  t.after(() => dropDatabase(server, database).then(() => server.close()))
  const urls = await prepareEmpty({
    adminUrl: server.nodes[0],
    database,
    keyDir: server.keyDir,
    prefix: 'setara',
  })
  const target = { ownerUrl: urls.setara_migrasi, ...within(home), migrations: readOwnMigrations() }
  const pair = await openPair([made.data.path, made.kunci.path], identity)
  await assert.rejects(restoreCadangan(pair, target), /sudah berjalan dengan Setara 99\.0\.0/)
  assert.deepEqual(await withClient(target.ownerUrl, (owner) => countRows(owner, 'public')), {})
  assert.ok(!hasKeyFiles(target.keyDir))
})

test('the night deletes what a killed backup has left, and its retry writes no second copy', async () => {
  const dir = join(old, 'ulang')
  mkdirSync(dir)
  const left = [
    join(dir, 'setara-2020-01-01T020000Z.data.sebagian'),
    join(folders.kunci, 'setara-2020-01-01T020000Z.kunci.sebagian'),
    join(dir, 'surat.sebagian'),
  ]
  for (const path of left) writeFileSync(path, 'x')
  const isi = { _cron: { ts: new Date(Date.now() - 60_000).toISOString() } }
  await testDb.owner.query('alter table cadangan add constraint uji check (per is null) not valid')
  await assert.rejects(night({ SETARA_CADANGAN: dir }, isi), /uji/)
  await testDb.owner.query('alter table cadangan drop constraint uji')
  assert.deepEqual(left.map(existsSync), [false, false, true])
  assert.deepEqual(await night({ SETARA_CADANGAN: dir }, isi), ['dibuat'])
  assert.equal(readdirSync(dir).filter((name) => name.endsWith('.data')).length, 1)
})

test('a full disk gives up its oldest backups, never a good or recent one or an upgrade’s, and none in vain', async (t) => {
  const home = freshHome()
  homes.push(home)
  const { ukuran } = backup
  if (spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${ukuran * 11}`, 'tmpfs', home]).status !== 0)
    return t.skip('this user may not mount a small disk')
  t.after(() => spawnSync('umount', [home]))
  cpSync(within(old).keyDir, within(home).keyDir, { recursive: true })
  writeRecipient(home, paper.publik)
  const [dir, keys] = [join(home, 'cadangan'), join(old, 'kunci-penuh')]
  mkdirSync(dir)
  const ownerUrl = testDb.url('setara_migrasi')
  const now = Date.now()
  const ago = (days: number) => new Date(now - days * DAY_MS).toISOString()
  const pathOf = (days: number) => join(dir, nameCadangan(ago(days), 'data'))
  const store = (...ages: number[]) => {
    rmSync(join(home, 'lain'), { force: true })
    for (const days of ages) cpSync(backup.data.path, pathOf(days))
    const { bavail, bsize } = statfsSync(home)
    writeFileSync(join(home, 'lain'), Buffer.alloc(bavail * bsize))
  }
  const listKept = () => [300, 280, 250, 200, 150, 100, 3, 2].filter((days) => existsSync(pathOf(days)))
  const env = { SETARA_DATA: home, SETARA_CADANGAN_KUNCI: keys }
  await recordOutcome(ownerUrl, { jenis: 'dicoba', per: ago(300) })
  await recordOutcome(ownerUrl, { jenis: 'dibuat', per: ago(250), ukuran })
  await upgradeAt(t, ago(270))

  store(300, 280, 250, 200, 3, 2)
  assert.match((await night(env)).join(), /^dibuat Cadangan tidak bisa ditulis \(ENOSPC\)/)
  assert.deepEqual(listKept(), [300, 280, 250, 200, 3, 2])
  assert.deepEqual([readdirSync(dir).length, readdirSync(keys)], [6, []], 'nothing of the failed one stays')

  store(150, 100)
  assert.deepEqual(await night(env), ['dibuat'])
  assert.deepEqual(listKept(), [300, 280, 250, 100, 3, 2])
  const { bavail, blocks } = statfsSync(home)
  assert.ok(bavail >= blocks * 0.05, 'the register keeps room')

  const server = { adminUrl: ownerUrl, database: 'penuh', keyDir: within(home).keyDir, home }
  await assert.rejects(tryCadangan(backup, ownerUrl, server), /Ruang untuk mencoba pemulihan kurang \d+ MB/)
})

/** Another home of the same register, with its first backup. */
function copyOldHome(): string {
  const home = freshHome()
  homes.push(home)
  for (const path of [within(old).keyDir, backup.data.path, backup.kunci.path])
    cpSync(path, join(home, relative(old, path)), { recursive: true })
  return home
}

/**
 * A register's home, with new keys unless it has some, and what makes a backup and copies it to `to`. Without
 * `needsNew` it copies the newest one that is there.
 */
function openCopier(home: string, recoveryKey = paper) {
  openKeystore(within(home).keyDir)
  writeRecipient(home, recoveryKey.publik)
  const ownerUrl = testDb.url('setara_migrasi')
  return async (to: { data: string; kunci: string }, { needsNew = true } = {}) => {
    const config = readConfig({
      SETARA_DATA: home,
      DATABASE_URL: ownerUrl,
      SETARA_CADANGAN_JAUH: to.data,
      SETARA_CADANGAN_KUNCI_JAUH: to.kunci,
    })
    // under a stopped clock, a success and a failure would be equally new
    await testDb.setJam(null)
    const jobs = createBackupJobs({ config, urls: roleUrls(testDb.url), log: createLog('silent') })
    if (needsNew || IS_FULL) await jobs[CADANGAN_JOB].run({}, '')
    else await testDb.owner.query(`delete from cadangan where jenis = 'disalin'`)
    await jobs[COPY_JOB].run({}, '')
    return judgeCopy(await readRecords(testDb.owner, config))
  }
}

test('copies delete only this register’s old keys, and each paper finds its own', {
  skip: NO_RCLONE,
}, async () => {
  const [remote, neighbour, fresh] = [freshHome(), freshHome(), freshHome()]
  homes.push(remote, neighbour, fresh)
  const to = { data: `:local:${remote}/data`, kunci: `:local:${remote}/kunci` }
  const copy = openCopier(old)
  assert.deepEqual(
    (await copy(to)).map(([grade]) => grade),
    ['good'],
  )
  const [own = ''] = readdirSync(join(remote, 'kunci'))
  const ago = (days: number) => new Date(Date.now() - days * DAY_MS).toISOString()
  const stored = {
    oldKeys: join(remote, 'kunci', own, nameCadangan(ago(8), 'kunci')),
    interrupted: join(remote, 'data', own, `${nameCadangan(ago(1), 'data')}.sebagian`),
    recentKeys: join(remote, 'kunci', own, nameCadangan(ago(6), 'kunci')),
    oldData: join(remote, 'data', own, nameCadangan(ago(40), 'data')),
    notOurs: join(remote, 'kunci', own, 'catatan.txt'),
  }
  for (const path of Object.values(stored)) writeFileSync(path, '')
  const listLeft = () => Object.entries(stored).flatMap(([name, path]) => (existsSync(path) ? name : []))

  const otherPaper = createRecoveryKey()
  await openCopier(neighbour, otherPaper)(to)
  assert.deepEqual(listLeft(), Object.keys(stored))
  const fetchWith = ({ rahasia }: typeof paper) =>
    fetchCadangan(fresh, [to.kunci, to.data], readRecoveryKey(rahasia) ?? assert.fail(), fresh)
  assert.ok(await openPair(await fetchWith(paper), identity), 'although the neighbour’s is newer')
  assert.ok(existsSync(join(neighbour, 'cadangan', basename((await fetchWith(otherPaper))[0]))))

  await copy(to, { needsNew: false })
  assert.deepEqual(listLeft(), ['recentKeys', 'oldData', 'notOurs'])
})

/** Kills rclone while it writes a file. Returns the name under which this version of rclone leaves it. */
async function interruptCopy(dir: string, name: string): Promise<string> {
  const source = join(old, 'besar')
  const known = readdirSync(dir)
  writeFileSync(source, Buffer.alloc(2 ** 20))
  const child = spawn('rclone', ['copyto', '--bwlimit=1k', source, join(dir, name)], { stdio: 'ignore' })
  const closed = once(child, 'close')
  const findLeft = () => readdirSync(dir).find((one) => !known.includes(one))
  while (!findLeft() && child.exitCode === null) await sleep(20)
  child.kill('SIGKILL')
  await closed
  return findLeft() ?? assert.fail('rclone wrote nothing')
}

test('what a killed rclone has left is never restored, and the next copy deletes it', {
  skip: NO_RCLONE,
}, async () => {
  const [home, remote, fresh] = [copyOldHome(), freshHome(), freshHome()]
  homes.push(remote, fresh)
  const to = { data: `:local:${remote}/data`, kunci: `:local:${remote}/kunci` }
  await openCopier(home)(to, { needsNew: false })
  const [own = ''] = readdirSync(join(remote, 'kunci'))
  const now = new Date().toISOString()
  const left: string[] = []
  const notOurs: string[] = []
  for (const isi of ['data', 'kunci'] as const) {
    const [dir, name] = [join(remote, isi, own), nameCadangan(now, isi)]
    left.push(join(dir, await interruptCopy(dir, `${name}.sebagian`)))
    // as rclone 1.63 and 1.73 name them, and as a move that has to copy would
    for (const end of ['.sebagian.zimajub5.partial', '.sebagian.e3b7ca8b.partial', '.e3b7ca8b.partial'])
      left.push(join(dir, name + end))
    notOurs.push(join(dir, 'catatan.txt.e3b7ca8b.partial'), join(dir, `${name}.salinan`))
  }
  for (const path of [...left, ...notOurs]) writeFileSync(path, '', { flag: 'a' })
  assert.ok(await openPair(await fetchCadangan(fresh, [to.kunci, to.data], identity, fresh), identity))
  await openCopier(home)(to, { needsNew: false })
  assert.deepEqual([...left, ...notOurs].filter(existsSync), notOurs)
})

test('keys may go only where rclone deletes them past the trash', { skip: NO_RCLONE }, async () => {
  const home = freshHome()
  homes.push(home)
  const remotes = { 'awan desa': 'pcloud', awan: 'drive', satu: 'onedrive', pcloud: 'sftp' }
  const sections = Object.entries(remotes).map(([name, type]) => `[${name}]\ntype = ${type}\n`)
  writeFileSync(join(home, 'rclone.conf'), sections.join(''))
  const check = (destination: string) => refuseTrashingDestination(home, destination)
  for (const refused of ['awan desa:kunci', 'awan desa,root_folder_id=1:', ':pcloud,password=rahasia:kunci'])
    await assert.rejects(check(refused), /Tujuan kunci ini \(pcloud\) menyimpan kunci lama di tempat sampah/)
  for (const taken of ['awan:kunci', 'pcloud:kunci', 'tiada:kunci', '/media/pcloud', '']) await check(taken)
  const { stdout } = spawnSync('rclone', ['help', 'backend', 'onedrive'], { encoding: 'utf8' })
  if (stdout.includes('--onedrive-hard-delete')) await check('satu:kunci')
  else await assert.rejects(check('satu:kunci'), /\(onedrive\)/)
})

test('the backup before an upgrade stays here and off the machine, while others of its day go', {
  skip: NO_RCLONE,
}, async (t) => {
  const [home, remote] = [copyOldHome(), freshHome()]
  homes.push(remote)
  const to = { data: `:local:${remote}/data`, kunci: `:local:${remote}/kunci` }
  await openCopier(home)(to, { needsNew: false })
  const day = new Date(Date.now() - 60 * DAY_MS).toISOString().slice(0, 10)
  const names = ['01', '02', '04', '05'].map((hour) => nameCadangan(`${day}T${hour}:00:00.000Z`, 'data'))
  const places = [join(home, 'cadangan'), join(remote, 'data', readdirSync(join(remote, 'data')).join())]
  for (const dir of places) for (const name of names) writeFileSync(join(dir, name), '')
  await upgradeAt(t, `${day}T03:00:00Z`)
  await openCopier(home)(to)
  for (const dir of places)
    assert.deepEqual(
      names.map((name) => existsSync(join(dir, name))),
      [false, true, false, true],
      dir,
    )
})

test('a copy that fails costs no backup, and the status says why', { skip: NO_RCLONE }, async () => {
  const unplugged = join(old, 'diska-lepas')
  const failing = [
    [{ data: 'tiada:data', kunci: 'tiada:kunci' }, /tidak bisa dipakai/],
    [{ data: ':tiada,pass=rahasia:data', kunci: ':tiada,pass=rahasia:kunci' }, /tidak bisa dipakai/],
    [{ data: join(unplugged, 'data'), kunci: join(unplugged, 'kunci') }, /tidak ada, atau ada di disk/],
    [{ data: 'jauh:setara', kunci: 'jauh:setara/kunci' }, /dua tujuan yang berbeda/],
    [{ data: 'jauh:setara', kunci: '' }, /dua tujuan yang berbeda/],
  ] as const
  for (const [n, [to, why]] of failing.entries()) {
    const needsNew = IS_FULL || n === 0
    const count = readdirSync(folders.data).length
    const [[grade, said] = []] = await openCopier(old)(to, { needsNew })
    assert.equal(grade, 'bad')
    assert.match(String(said), why)
    assert.doesNotMatch(String(said), /rahasia/)
    assert.equal(readdirSync(folders.data).length, count + Number(needsNew))
  }
  assert.ok(!existsSync(unplugged))
})

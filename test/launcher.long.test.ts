import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmdirSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:net'
import { hostname } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { findRunUser } from '../src/platform/db/embedded/embedded-user.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { remove, root } from './support/cluster.ts'
import { freshHome, killLeftovers, type Launched, launch, type User } from './support/operation/launch.ts'

const homes: string[] = []
const isRoot = process.getuid?.() === 0
// Somebody who is not the one that the server runs as, so that the two cases differ.
const ordinary: User = { uid: 65534, gid: 65534 }

after(async () => {
  killLeftovers()
  for (const home of homes.toReversed()) await remove(home)
})

function newHome(user?: User): string {
  const home = freshHome(user)
  homes.push(home)
  return home
}

/** For tests that need some register, not a new one: making it takes longer than what they do with it. */
const usual = newHome()

/** Each mark is another one, so that no test finds that of an earlier test. */
let mark = 0
function write(launched: Launched) {
  mark += 1
  const query = `create table if not exists tanda (n int); insert into tanda values (${mark})`
  return withClient(launched.adminUrl, (client) => client.query(query))
}
const read = (launched: Launched) =>
  withClient(
    launched.adminUrl,
    async (client) => (await client.query('select from tanda where n = $1', [mark])).rowCount,
  )
const isAlive = (pid: number) => spawnSync('kill', ['-0', String(pid)]).status === 0

test('two starts at once: one makes the server, the second joins, the last to leave stops it', async () => {
  const home = newHome()
  const [a, b] = await Promise.all([launch(home), launch(home)])
  assert.deepEqual([a.how, b.how].sort(), ['baru', 'bergabung'])
  assert.equal(a.pid, b.pid)
  const [first, second] = a.how === 'baru' ? [a, b] : [b, a]
  await write(first)
  await first.end()
  assert.equal(await read(second), 1, 'the server outlives the one that made it')
  await second.end()
  assert.ok(!existsSync(join(second.dataDir, 'postmaster.pid')), 'and ends with the last')
})

test('a full restart keeps the data', async () => {
  const before = await launch(usual)
  await write(before)
  await before.end()
  const again = await launch(usual)
  assert.equal(again.how, 'mulai')
  assert.equal(await read(again), 1)
  await again.end()
})

test('kill -9 of the program: the next start finds the server running and uses it', async () => {
  const killed = await launch(usual)
  await write(killed)
  await killed.kill()
  assert.ok(isAlive(killed.pid), 'the server is left behind')
  const next = await launch(usual)
  assert.deepEqual([next.how, next.pid], ['bergabung', killed.pid])
  assert.equal(await read(next), 1)
  await next.end()
  assert.ok(!existsSync(join(next.dataDir, 'postmaster.pid')))
})

test('kill -9 of the server while two programs use it: it comes back on the same port, once, and ends with the last', async () => {
  const first = await launch(usual)
  const second = await launch(usual)
  await write(first)
  process.kill(first.pid, 'SIGKILL')
  for (let tries = 300; (await read(second).catch(() => null)) !== 1; tries--) {
    assert.ok(tries > 0, 'it never came back')
    await sleep(100)
  }
  const pidOf = () => Number(readFileSync(join(first.dataDir, 'postmaster.pid'), 'utf8').split('\n')[0])
  assert.notEqual(pidOf(), first.pid)
  await untilHeld(second, 2)
  await first.end()
  assert.equal(await read(second), 1, 'the second still uses it')
  await second.end()
  assert.ok(!existsSync(join(second.dataDir, 'postmaster.pid')))
})

/** Waits until so many programs hold the server. */
async function untilHeld({ adminUrl }: Launched, count: number): Promise<void> {
  for (let found = 0; found !== count; await sleep(50))
    found = await withClient(adminUrl, async (client) => {
      const { rows } = await client.query<{ n: number }>(
        `select count(*)::int as n from pg_locks where locktype = 'advisory' and mode = 'ShareLock'`,
      )
      return rows[0]?.n ?? 0
    })
}

test('kill -9 of the server and the program: the next start recovers what was committed', async () => {
  const launched = await launch(usual)
  await write(launched)
  // the program first, otherwise it would start the server again
  await launched.kill()
  process.kill(launched.pid, 'SIGKILL')
  while (isAlive(launched.pid)) await sleep(10)
  const next = await launch(usual)
  assert.equal(next.how, 'mulai')
  assert.equal(await read(next), 1)
  await next.end()
})

test('a pid file whose number now belongs to another program is not taken for our server', async () => {
  const before = await launch(usual)
  await before.end()
  writeFileSync(
    join(before.dataDir, 'postmaster.pid'),
    `${process.pid}\n${before.dataDir}\n0\n5432\n\n127.0.0.1\n1\nready\n`,
  )
  const next = await launch(usual)
  assert.equal(next.how, 'mulai')
  await next.end()
})

test('the wished port is taken: another is found', async () => {
  const taken = createServer()
  await new Promise<void>((resolve) => taken.listen(0, '127.0.0.1', resolve))
  const address = taken.address()
  const port = typeof address === 'object' && address ? address.port : 0
  const launched = await launch(usual, port)
  assert.notEqual(launched.port, port)
  await write(launched)
  await launched.end()
  taken.close()
  const free = await launch(usual, port)
  assert.equal(free.port, port, 'and it is used when it is free')
  await free.end()
})

test('a data folder of another major version is refused and left alone', async (t) => {
  const before = await launch(usual)
  await before.end()
  const path = join(before.dataDir, 'PG_VERSION')
  const version = readFileSync(path)
  t.after(() => writeFileSync(path, version))
  writeFileSync(path, '17\n')
  const files = readdirSync(before.dataDir).sort()
  const refused = await launch(usual)
  assert.match(refused.salah ?? '', /PostgreSQL 17/)
  assert.match(refused.salah ?? '', /Data tidak diubah/)
  await refused.end()
  assert.deepEqual(readdirSync(before.dataDir).sort(), files)
})

test('a first start that was killed half-way is begun anew', async () => {
  const home = newHome()
  const pg = join(home, 'pg')
  cpSync(join(root, 'migrations'), join(pg, 'data.baru'), { recursive: true })
  const user = findRunUser()
  if (user) spawnSync('chown', ['-R', `${user.uid}:${user.gid}`, pg])
  const launched = await launch(home)
  assert.equal(launched.how, 'baru')
  await launched.end()
})

test('a lock left by a start that was killed is passed at once, one that is held is waited for', async () => {
  const killed = spawnSync(process.execPath, ['-p', 'process.pid'], { encoding: 'utf8' })
  writeFileSync(join(usual, 'pg.kunci'), `${hostname()} ${killed.stdout.trim()} tanda`)
  // touched in the future, it never goes stale: only its dead owner lets the launch pass
  utimesSync(join(usual, 'pg.kunci'), new Date('2099-01-01'), new Date('2099-01-01'))
  const launched = await launch(usual)
  await launched.end()

  writeFileSync(join(usual, 'pg.kunci'), `${hostname()} ${process.pid} tanda`)
  const waiting = launch(usual)
  const first = await Promise.race([
    waiting,
    new Promise<string>((resolve) => setTimeout(resolve, 1_000, 'menunggu')),
  ])
  assert.equal(first, 'menunggu')
  rmSync(join(usual, 'pg.kunci'))
  await (await waiting).end()
})

test('a password file that is lost is replaced at the next start, and never under a running server', async () => {
  const before = await launch(usual)
  rmSync(join(usual, 'kunci', 'pg-inti'))
  const refused = await launch(usual)
  assert.match(refused.salah ?? '', /menolak sandi/)
  await refused.end()
  assert.equal(await withClient(before.adminUrl, async () => 'serves'), 'serves')
  await before.end()
  const again = await launch(usual)
  assert.deepEqual([again.how, again.dataDir], ['mulai', before.dataDir])
  await again.end()
})

test('the server listens on loopback only, and no password can be read by others', async () => {
  const launched = await launch(usual)
  const shown = await withClient(launched.adminUrl, async (client) => {
    const { rows } = await client.query<{ alamat: string; jala: string }>(
      `select current_setting('listen_addresses') as alamat, current_setting('password_encryption') as jala`,
    )
    return rows[0]
  })
  assert.deepEqual(shown, { alamat: '127.0.0.1', jala: 'scram-sha-256' })
  for (const name of readdirSync(join(usual, 'kunci'))) {
    assert.equal(statSync(join(usual, 'kunci', name)).mode & 0o077, 0, name)
  }
  const guessed = launched.adminUrl.replace(/:[^:@]+@/, ':salah@')
  await assert.rejects(
    withClient(guessed, async () => {}),
    { code: '28P01' },
  )
  await launched.end()
})

test('where there can be no socket, its place is taken or its path too long, the network address serves', async () => {
  const first = await launch(usual)
  assert.equal(new URL(first.adminUrl).hostname, encodeURIComponent(dirname(first.dataDir)))
  await first.end()
  const taken = join(dirname(first.dataDir), `.s.PGSQL.${first.port}`)
  mkdirSync(taken)
  const again = await launch(usual, first.port)
  assert.deepEqual([new URL(again.adminUrl).hostname, again.port], ['127.0.0.1', first.port])
  await read(again)
  await again.end()
  rmdirSync(taken)
  const deep = join(newHome(), 'register-sosial'.repeat(6))
  mkdirSync(deep)
  homes.push(deep)
  const far = await launch(deep)
  assert.equal(new URL(far.adminUrl).hostname, '127.0.0.1')
  await write(far)
  await far.end()
})

test('as root below a home closed to others: the data stand where the server can reach them', {
  skip: isRoot ? false : 'only root drops to another user',
}, async () => {
  const closed = newHome()
  const home = join(closed, 'data')
  mkdirSync(home)
  chmodSync(closed, 0o700)
  homes.push(home)
  const launched = await launch(home)
  assert.ok(!launched.dataDir.startsWith(closed))
  await write(launched)
  await launched.end()
  const again = await launch(home)
  assert.equal(await read(again), 1, 'the next start finds the same place')
  await again.end()
})

test('as root the server runs as somebody else', { skip: isRoot ? false : 'not root' }, async () => {
  const launched = await launch(usual)
  const uid = statSync(launched.dataDir).uid
  assert.notEqual(uid, 0)
  assert.match(readFileSync(`/proc/${launched.pid}/status`, 'utf8'), new RegExp(`^Uid:\\s+${uid}\\s`, 'm'))
  await launched.end()
})

const canRun = isRoot && spawnSync(process.execPath, ['--version'], { cwd: '/', ...ordinary }).status === 0
test('an ordinary user starts, is killed, and joins again', {
  skip: canRun ? false : isRoot ? 'the clone lies below a closed home' : 'the other tests run as one',
}, async () => {
  const home = newHome(ordinary)
  const first = await launch(home, 0, ordinary)
  assert.equal(first.how, 'baru')
  await write(first)
  assert.equal(statSync(first.dataDir).uid, ordinary.uid)
  await first.kill()
  const second = await launch(home, 0, ordinary)
  assert.deepEqual([second.how, second.pid], ['bergabung', first.pid])
  await second.end()
  const third = await launch(home, 0, ordinary)
  assert.equal(third.how, 'mulai')
  assert.equal(await read(third), 1)
  await third.end()
})

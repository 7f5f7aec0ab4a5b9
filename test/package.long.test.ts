import assert from 'node:assert/strict'
import {
  type ChildProcess,
  execFileSync,
  type SpawnOptionsWithoutStdio,
  spawn,
  spawnSync,
} from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer } from 'node:http'
import { dirname, join } from 'node:path'
import { after, before, test } from 'node:test'
import { adviseInstall } from '../src/platform/db/embedded/install-advice.mjs'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { VERSI } from '../src/platform/lib/installation/version.ts'
import { remove, root } from './support/cluster.ts'
import { freshHome } from './support/operation/launch.ts'

const place = realpathSync(freshHome())
const installed = join(place, 'lib', 'node_modules', 'setara')
const user = join(place, 'user')
const data = join(user, '.local', 'share', 'setara')
// Root may write anywhere, so it leaves the work to somebody who may not.
const ordinary = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {}
const PATH = `${join(place, 'bin')}:${dirname(process.execPath)}:${process.env['PATH']}`
const ENV = { PATH, HOME: user, SETARA_PORT: '0', SETARA_LOG: 'error' }
const children: ChildProcess[] = []
let packed: string[] = []

before(() => {
  const listed = execFileSync('npm', ['pack', '--json', '--pack-destination', place], { cwd: root })
  const [{ filename, files }] = JSON.parse(listed.toString())
  packed = files.map(({ path }: { path: string }) => path)
  const flags = [
    '--global',
    '--prefix',
    place,
    '--ignore-scripts',
    '--prefer-offline',
    '--no-audit',
    '--no-fund',
  ]
  execFileSync('npm', ['install', ...flags, `./${filename}`], { cwd: place, stdio: 'pipe' })
  mkdirSync(user)
  execFileSync('chmod', ['-R', 'a-w', place])
  execFileSync('chmod', ['777', user])
})

after(async () => {
  for (const child of children) if (child.kill()) await once(child, 'exit')
  execFileSync('chmod', ['-R', 'u+w', place])
  await remove(data)
  await remove(place)
})

function start([command = '', ...argv]: readonly string[], options: SpawnOptionsWithoutStdio = {}) {
  const child = spawn(command, argv, { cwd: place, env: ENV, ...ordinary, ...options })
  children.push(child)
  let screen = ''
  const ended = once(child, 'close')
  const streams = [child.stdout, child.stderr]
  for (const stream of streams) stream.on('data', (text) => (screen += text))
  const until = async (pattern: RegExp) => {
    while (!pattern.test(screen)) {
      assert.equal(child.exitCode, null, screen)
      await Promise.race([ended, once(child.stdout, 'data')])
    }
    return pattern.exec(screen)?.[0] ?? ''
  }
  return { child, ended, until, screen: () => screen }
}

test('the package holds no tests and no bench data', () => {
  const unwanted = packed.filter((path) => /^(test|bench)\/|\.test\.|-for-test|\.set\.json|\.gz$/.test(path))
  assert.deepEqual(unwanted, [])
  for (const path of ['bin/setara.mjs', 'CHANGELOG.md', 'deploy/Caddyfile', 'deploy/nginx.conf'])
    assert.ok(packed.includes(path), path)
})

test('its help names the command as it is typed there', async () => {
  const help = start(['setara', '--help'])
  assert.equal((await help.ended)[0], 0)
  assert.match(help.screen(), /Cara pakai: setara PERINTAH/)
  assert.ok(help.screen().includes(` ${installed}/docs/operasi/konfigurasi.md`))
  const launcher = join(installed, 'bin', 'setara.mjs')
  const unlisted = start([launcher, '--help'], { env: { ...ENV, PATH: dirname(process.execPath) } })
  await unlisted.ended
  assert.ok(unlisted.screen().includes(`Cara pakai: node ${launcher} PERINTAH`), unlisted.screen())
})

test('from a read-only folder the demo starts, and Ctrl+C during its months leaves no server and no error', async () => {
  const demo = start(['setara', 'mulai'], { detached: true, env: { ...ENV, SETARA_LOG: undefined } })
  const address = await demo.until(/http:\/\/127\.0\.0\.1:\d+/)
  assert.match(await (await fetch(`${address}/cek`)).text(), /<form/)
  await demo.until(/(^ {2}\d{4}-\d\d-\d\d .*\n){3}/m)
  assert.match(demo.screen(), /Tur sudah dibuka: http\S+\/coba\n[^]* \(3\/\d+\)\n/)
  assert.ok(existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
  // A terminal signals the whole process group.
  process.kill(-Number(demo.child.pid), 'SIGINT')
  assert.equal((await demo.ended)[0], 0, demo.screen())
  assert.ok(!existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
  assert.doesNotMatch(demo.screen(), /kesalahan program|terputus/)
  const logged = demo.screen().match(/\{"level".*/g) ?? []
  assert.deepEqual(
    logged.map((line) => JSON.parse(line).msg),
    ['server.siap', 'server.berhenti'],
  )
  await remove(data)
})

test('pasang opens a register, and SIGTERM there leaves no server either', async () => {
  const pasang = start(['setara', 'pasang'])
  await pasang.until(/Benar\? \[ya\] $/)
  pasang.child.stdin.write('ya\n')
  await pasang.until(/\[ya\] [^]*\S $/)
  assert.ok(existsSync(join(data, 'pg', 'data', 'postmaster.pid')), pasang.screen())
  pasang.child.kill('SIGTERM')
  await pasang.ended
  assert.ok(!existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
})

const link = join(user, 'setara')
const OFFLINE = { npm_config_offline: 'true', npm_config_update_notifier: 'false' }
const NEXT = `${Number.parseInt(VERSI, 10) + 1}.0.0`

/** A command as with sudo, from a home that is closed to the owner of the register. */
function startAsOperator(argv: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const cwd = join(user, 'operator')
  mkdirSync(cwd, { recursive: true, mode: 0o700 })
  return start(argv, {
    cwd,
    env: { ...ENV, ...OFFLINE, SETARA_DATA: data, ...env },
    uid: undefined,
    gid: undefined,
  })
}

async function finish({ ended, screen }: ReturnType<typeof start>, code = 0): Promise<string> {
  assert.equal((await ended)[0], code, screen())
  return screen()
}

/** Runs what the packed unit runs. `restart` is a shell command in the place of systemctl's. */
async function startService(SETARA_PORT: string) {
  const launch = async () => {
    const unit = readFileSync(join(link, 'deploy', 'setara.service'), 'utf8')
    const env = { ...ENV, NODE_ENV: 'production', SETARA_DATA: data, SETARA_PORT }
    const started = start(/^ExecStart=(.*)/m.exec(unit)?.[1]?.split(' ') ?? [], { cwd: link, env })
    await started.until(/orang sungguhan/)
    return started
  }
  let site = await launch()
  const relaunch = async (): Promise<void> => {
    site.child.kill()
    await site.ended
    site = await launch()
  }
  const manager = createServer((_, response) => void relaunch().finally(() => response.end()))
  await once(manager.listen(0, '127.0.0.1'), 'listening')
  return { manager, restart: `node -e "fetch('http://127.0.0.1:${Object(manager.address()).port}')"` }
}

/** The same package as a later version, with one more migration. It borrows its dependencies: installing them is slow. */
function packNext(): string {
  execFileSync('tar', ['-xzf', join(place, `setara-${VERSI}.tgz`)], { cwd: user })
  const manifest = join(user, 'package', 'package.json')
  const next: unknown = { ...JSON.parse(readFileSync(manifest, 'utf8')), version: NEXT, dependencies: {} }
  writeFileSync(manifest, JSON.stringify(next))
  symlinkSync(join(installed, 'node_modules'), join(user, 'node_modules'))
  writeFileSync(
    join(user, 'package', 'migrations', '9999-uji.sql'),
    'alter table usulan add column uji text;\n',
  )
  execFileSync('tar', ['-czf', 'unduhan.tgz', 'package'], { cwd: user })
  return join(user, 'unduhan.tgz')
}

/** Answers `pasang`, and returns the path of the administrator's invitation. */
async function installRegister(): Promise<string> {
  const pasang = startAsOperator(['setara', 'pasang'])
  pasang.child.stdin.write('ya\n3201\nDeni\n0812 3456 7890\n\n\nLilis Suryani\nSK 821/1/2026\n')
  const key = await pasang.until(/AGE-SECRET-KEY-1 .*\n/)
  pasang.child.stdin.end(key.split(' ').at(-1))
  assert.match(await finish(pasang), /Jalankan: SETARA_DATA=\S+ setara server --pekerja/)
  return pasang.until(/\/petugas\/undangan\/\S+/)
}

test('a service is upgraded to a second package and taken back; its data and the command follow', async (t) => {
  const invitation = await installRegister()
  execFileSync('chmod', ['u+w', join(place, 'bin')])
  symlinkSync(installed, link)
  const SETARA_PORT = String(await findPort(0))
  const { manager, restart } = await startService(SETARA_PORT)
  t.after(() => manager.close())
  const upgrade = (argv: readonly string[], env: NodeJS.ProcessEnv = {}) =>
    startAsOperator([...argv, '--tautan', link, '--mulai-ulang', restart], { SETARA_PORT, ...env })
  const assertRuns = async (versi: string): Promise<void> => {
    const address = `http://127.0.0.1:${SETARA_PORT}`
    assert.equal((await (await fetch(`${address}/sehat`)).json()).versi, versi)
    assert.match(await (await fetch(address + invitation)).text(), /Lilis Suryani/)
    assert.equal(await finish(start(['setara', '--version'])), `${versi}\n`)
  }

  const command = ['setara', 'perbarui', packNext()]
  assert.match(await finish(upgrade(command, { SETARA_DATA: '' }), 1), /belum disebut/)
  assert.match(await finish(upgrade(['setara', 'perbarui', 'salah.tgz']), 1), /tidak bisa disiapkan/)
  await finish(upgrade(command))
  await assertRuns(NEXT)
  assert.ok(readdirSync(join(data, 'cadangan')).some((name) => name.endsWith('.data')))
  assert.match(
    await finish(upgrade(command)),
    /^Yang berjalan sudah versi/,
    'it is not installed over itself',
  )

  await finish(upgrade(['node', join(installed, 'bin', 'setara.mjs'), 'perbarui']))
  await assertRuns(VERSI)
})

/** A fresh clone on a machine whose Node is 18, and that has neither PostgreSQL nor conda. */
function runBare(...argv: string[]) {
  const clone = join(user, 'clone')
  if (!existsSync(clone)) {
    cpSync(installed, clone, { recursive: true, filter: (path) => !path.includes('setara/node_modules') })
    mkdirSync(join(user, 'path'))
    symlinkSync(process.execPath, join(user, 'path', 'node'))
  }
  const hide = `import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module'
    Object.defineProperty(process.versions, 'node', { value: '18.19.0' })
    process.execPath = '/nowhere/node'
    const { existsSync } = fs
    fs.existsSync = (path) => !/postgresql/.test(path) && existsSync(path)
    syncBuiltinESMExports()`
  const args = ['--import', `data:text/javascript,${encodeURIComponent(hide)}`, 'bin/setara.mjs', ...argv]
  const env = { PATH: join(user, 'path'), HOME: user }
  const done = spawnSync(process.execPath, args, { cwd: clone, env, encoding: 'utf8' })
  assert.ok(!readdirSync(clone).includes('node_modules'), 'nothing is installed')
  return done
}

test('a machine that lacks Node and PostgreSQL is told so in two languages, and --help works on it', () => {
  const { status, stderr } = runBare('mulai')
  assert.equal(status, 1)
  assert.match(stderr, /memerlukan Node 24 dan PostgreSQL 15\+[^]*needs Node 24 and PostgreSQL 15\+/)
  assert.ok(stderr.includes(adviseInstall({ node: true, postgres: true })))
  for (const system of ['ID=debian', 'ID=ubuntu ID_LIKE=debian'])
    assert.match(adviseInstall({ node: false, postgres: true }, system), /apt install postgresql$/)
  const help = runBare('--help')
  assert.equal(help.status, 0)
  assert.match(help.stdout, /^ {2}pasang$/m)
  assert.doesNotMatch(runBare('pasang', '--help').stdout, /^ {2}latihan$/m)
})

// Shared by setara.mjs and test.mjs. It must work before anything is installed, so it is plain JavaScript for Node
// 20.19 and imports no packages.
import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, symlinkSync, utimesSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findPostgres, OLDEST } from '../src/platform/db/find-postgres.mjs'

export const root = dirname(dirname(fileURLToPath(import.meta.url)))

/**
 * Node 24 and PostgreSQL 18 from conda-forge, for machines that lack one of them. All clones on a machine share them.
 * Root keeps them where other users can run them, because neither PostgreSQL nor a service runs as root.
 */
const SHARED = '/var/lib/setara/alat'
const TOOLS =
  process.getuid?.() === 0
    ? SHARED
    : join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'setara', 'alat')
const WANTED = ['nodejs=24', 'postgresql=18']
const NAME = WANTED.join('-').replaceAll('=', '')
const READY = join(TOOLS, NAME)
const INSTALLERS = ['micromamba', 'mamba', 'conda']

const STOPPING = ['SIGINT', 'SIGTERM', 'SIGHUP']

/** A service installs nothing by itself. */
export const IS_SERVICE = process.env.NODE_ENV === 'production'

/** Installs packages when node_modules is missing or older than the lock file. Install scripts are not needed. */
export function install() {
  const mark = join(root, 'node_modules', '.package-lock.json')
  const lock = join(root, 'package-lock.json')
  if (existsSync(mark) && statSync(mark).mtimeMs >= statSync(lock).mtimeMs) return
  if (IS_SERVICE) stop('Paket program belum terpasang.', 'Jalankan: npm ci --omit=dev --ignore-scripts')
  console.log('Memasang paket (sekali saja, beberapa menit) ...')
  const done = spawnSync(
    'npm',
    ['install', '--no-audit', '--no-fund', '--ignore-scripts', '--loglevel=error'],
    {
      cwd: root,
      stdio: ['ignore', 'inherit', 'inherit'],
      shell: process.platform === 'win32',
    },
  )
  if (done.status !== 0 || !existsSync(mark)) {
    stop(
      'Paket belum terpasang.',
      'Periksa sambungan internet dan hak tulis pada folder ini, lalu ulangi perintah yang sama.',
    )
  }
  utimesSync(mark, new Date(), new Date())
}

/**
 * Path of Node 24 or newer: the running one, if PostgreSQL is on this machine too or DATABASE_URL names a server;
 * otherwise the one that comes with PostgreSQL from conda-forge, which is installed the first time.
 */
export function findNode() {
  const isNew = Number(process.versions.node.split('.')[0]) >= 24
  if (isNew && (hasServer() || findPostgres())) return process.execPath
  const within = process.platform === 'win32' ? 'node.exe' : join('bin', 'node')
  const made = [READY, join(SHARED, NAME)].map((folder) => join(folder, within)).find(existsSync)
  if (made) return made
  if (!IS_SERVICE && installTools()) return join(READY, within)
  return stop(
    `Program ini memerlukan Node 24 (ada: ${process.versions.node}) dan PostgreSQL ${OLDEST} atau yang lebih baru (${findPostgres() ? 'ada' : 'tidak ada'}).`,
    [
      'Pilih satu cara, lalu ulangi perintah yang sama:',
      '- pasang micromamba; keduanya lalu dipasang sendiri dari conda-forge;',
      '- pasang keduanya dari paket sistem Anda (Debian 13: apt install postgresql; macOS: brew install node@24 postgresql@18);',
      '- pakai server PostgreSQL yang sudah ada: pasang Node 24 dan isi DATABASE_URL.',
    ].join('\n'),
  )
}

/** Does the register use a database server of its own: now, or since `setara pasang` stored it? */
function hasServer() {
  const settings = join(process.env.SETARA_DATA?.trim() || '.setara', 'pengaturan.env')
  return Boolean(
    process.env.DATABASE_URL ||
      (existsSync(settings) && /^DATABASE_URL='?\w/m.test(readFileSync(settings, 'utf8'))),
  )
}

/**
 * Creates the environment with micromamba, mamba or conda, whichever is there. It can't be moved afterwards, so each
 * try has a folder of its own, and a link to it appears when it is complete: two first starts don't disturb each other.
 */
function installTools() {
  const shell = process.platform === 'win32'
  const installer = INSTALLERS.find((name) => spawnSync(name, ['--version'], { shell }).status === 0)
  if (installer === undefined) return false
  console.log('Memasang Node 24 dan PostgreSQL 18 dari conda-forge (sekali saja) ...')
  mkdirSync(TOOLS, { recursive: true })
  const folder = join(TOOLS, `${process.pid}-${Date.now()}`)
  const args = [
    'create',
    '--yes',
    '--quiet',
    '-p',
    folder,
    '--override-channels',
    '-c',
    'conda-forge',
    ...WANTED,
  ]
  if (spawnSync(installer, args, { stdio: ['ignore', 'ignore', 'inherit'], shell }).status !== 0) return false
  try {
    symlinkSync(folder, READY, 'junction')
  } catch {
    // Another start was faster. Its environment is the same.
    rmSync(folder, { recursive: true, force: true })
  }
  return existsSync(READY)
}

/**
 * Root works on a register as the user who owns it. Otherwise a command with `sudo` could not read the data there, and
 * would make a second, empty register. Only `perbarui` stays root: it replaces the program, and leaves data to others.
 */
export function findOwner(command) {
  if (process.getuid?.() !== 0 || command === 'perbarui') return {}
  const home = statSync(process.env.SETARA_DATA?.trim() || '.setara', { throwIfNoEntry: false })
  return home && home.uid !== 0 ? { uid: home.uid, gid: home.gid } : {}
}

/** Path of a command that an npm package provides, so that it runs with our Node and not with the host's. */
export function script(packageName, command) {
  const folder = join(root, 'node_modules', packageName)
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  return join(folder, typeof bin === 'string' ? bin : bin[command])
}

/** Node keeps compiled code here, which halves the start of a process. Without write access there is no cache. */
process.env.NODE_COMPILE_CACHE ??= join(root, 'node_modules', '.cache', 'node')

/** Runs a program in the project folder, forwards signals, and returns its exit code. */
export function run(command, args, options = {}) {
  return new Promise((resolve) => {
    const child = spawn(command, args, { cwd: root, stdio: 'inherit', ...options })
    const undo = passSignals((signal) => child.kill(signal))
    child.on('error', (error) => {
      console.error(error.message)
      resolve(1)
    })
    child.on('exit', (code, signal) => {
      undo()
      resolve(code ?? (signal === 'SIGINT' ? 130 : 143))
    })
  })
}

/** Calls `pass` for each signal to stop, until the returned function is called. */
export function passSignals(pass) {
  for (const signal of STOPPING) process.on(signal, pass)
  // npm starts us through a shell, which ends on a signal without passing it on.
  const parent = process.ppid
  const watch = setInterval(() => process.ppid !== parent && pass('SIGTERM'), 500).unref()
  if (!process.env.npm_lifecycle_event) clearInterval(watch)
  return () => {
    clearInterval(watch)
    for (const signal of STOPPING) process.off(signal, pass)
  }
}

function stop(what, next) {
  console.error(`${what}\n${next}`)
  process.exit(1)
}

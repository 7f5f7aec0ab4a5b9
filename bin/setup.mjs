// Shared by setara.mjs and test.mjs. It must work before anything is installed, so it is plain JavaScript for Node
// 18 and imports no packages.
import { spawn, spawnSync } from 'node:child_process'
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
} from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join, resolve as resolvePath, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findPostgres, OLDEST, readDataVersion } from '../src/platform/db/embedded/find-postgres.mjs'
import { adviseInstall } from '../src/platform/db/embedded/install-advice.mjs'
import { userDataFolder } from '../src/main/settings/remembered-register.mjs'
import { findBahasa } from '../src/main/settings/terminal-language.mjs'

const WORDS = `../src/platform/lib/words/${findBahasa(process.env)}.json`
/** @type {Record<string, string> | undefined} */
let words

/**
 * A text of the catalogue in the terminal's language. No formatter is installed yet, so it cannot have values.
 * @param {string} key
 */
export function say(key) {
  words ??= JSON.parse(readFileSync(new URL(WORDS, import.meta.url), 'utf8'))
  return words?.[key]
}

export const root = dirname(dirname(fileURLToPath(import.meta.url)))

/** Installed by npm, which has brought the packages too. Nothing is written into such a folder. */
const IS_PACKAGE = root.split(sep).includes('node_modules')
const CACHE = join(process.env.XDG_CACHE_HOME ?? join(homedir(), '.cache'), 'setara')
export const HAS_NEW_NODE = Number(process.versions.node.split('.')[0]) >= 26

/**
 * Node 26 and PostgreSQL 18 from conda-forge, for machines that lack one of them. All clones on a machine share them.
 * Root keeps them where other users can run them, because neither PostgreSQL nor a service runs as root.
 */
const SHARED = '/var/lib/setara/alat'
const TOOLS = process.getuid?.() === 0 ? SHARED : join(CACHE, 'alat')
const WANTED = ['nodejs=26', 'postgresql=18']
const NAME = WANTED.join('-').replaceAll('=', '')
const READY = join(TOOLS, NAME)
/** The last is where micromamba's install script puts it, which only a new terminal has on its search path. */
const INSTALLERS = ['micromamba', 'mamba', 'conda', join(homedir(), '.local', 'bin', 'micromamba')]

const USE_WSL = [
  'Setara tidak diuji di Windows. Pakai WSL: jalankan `wsl --install`, lalu pasang Setara di terminal Ubuntu-nya.',
  'Setara is not tested on Windows. Use WSL: run `wsl --install`, then install Setara in its Ubuntu terminal.',
].join('\n')

const STOPPING = ['SIGINT', 'SIGTERM', 'SIGHUP']

/** A service installs nothing by itself. */
export const IS_SERVICE = process.env.NODE_ENV === 'production'

const MARK = join(root, 'node_modules', '.package-lock.json')

/** Is node_modules there, and not older than the lock file? */
export function hasPackages() {
  const lock = statSync(join(root, 'package-lock.json'), { throwIfNoEntry: false })
  return IS_PACKAGE || (existsSync(MARK) && statSync(MARK).mtimeMs >= (lock?.mtimeMs ?? 0))
}

/**
 * Installs packages when they are missing. Install scripts are not needed.
 * @param {NodeJS.WriteStream} output
 */
export function install(output = process.stdout) {
  if (hasPackages()) return
  if (IS_SERVICE) stop(say('terminal.pasang.tanpaPaket'), say('terminal.pasang.tanpaPaketLangkah'))
  output.write(`${say('terminal.pasang.paket')}\n`)
  const done = spawnSync(
    'npm',
    ['install', '--no-audit', '--no-fund', '--ignore-scripts', '--loglevel=error'],
    {
      cwd: root,
      stdio: ['ignore', output, 'inherit'],
      shell: process.platform === 'win32',
    },
  )
  if (done.status !== 0 || !existsSync(MARK)) {
    stop(say('terminal.pasang.paketBelum'), say('terminal.pasang.paketBelumLangkah'))
  }
  utimesSync(MARK, new Date(), new Date())
}

/**
 * Path of Node 26 or newer: the running one, if PostgreSQL is on this machine too or DATABASE_URL names a server;
 * otherwise the one that comes with PostgreSQL from conda-forge, which is installed the first time. Unless
 * `needsPostgres`, a machine without it may go on: a command that opens a register then says what is missing.
 */
export function findNode(needsPostgres = true) {
  if (needsPostgres && process.platform === 'win32') console.error(USE_WSL)
  const hasOwn = hasServer()
  const wanted = readDataVersion(join(dataFolder(), 'pg', 'data'))
  const postgres = hasOwn ? null : findPostgres(wanted)
  const made = findTools()
  // Data of an unknown version may have been made by conda-forge's server, on a machine whose own is older.
  const fits = wanted === undefined ? Number(postgres?.major) >= 17 : wanted === postgres?.major
  if (HAS_NEW_NODE && (hasOwn || fits)) return process.execPath
  if (made) return made
  if (HAS_NEW_NODE && (postgres || (!needsPostgres && !findInstaller()))) return process.execPath
  if (!IS_SERVICE && installTools()) return findTools()
  return stopForMissing({ node: !HAS_NEW_NODE, postgres: needsPostgres && !hasOwn && !postgres })
}

/** The Node from conda-forge, if it has been installed. */
export function findTools() {
  const within = process.platform === 'win32' ? 'node.exe' : join('bin', 'node')
  return [READY, join(SHARED, NAME)].map((folder) => join(folder, within)).find(existsSync)
}

function stopForMissing(missing) {
  const names = [missing.node && 'Node 26', missing.postgres && `PostgreSQL ${OLDEST}+`].filter(Boolean)
  return stop(
    `Setara memerlukan ${names.join(' dan ')}. Belum ada yang dipasang. Jalankan perintah di bawah, lalu ulangi.`,
    [
      `Setara needs ${names.join(' and ')}. Nothing was installed. Run this command, then try again.`,
      '',
      // a service installs nothing by itself, so micromamba would not help it
      `  ${adviseInstall(missing, IS_SERVICE ? { isAdmin: true } : {})}`,
      '',
      'Dengan micromamba atau conda, Setara memasangnya sendiri. Server PostgreSQL yang sudah ada: isi DATABASE_URL.',
      'With micromamba or conda, Setara installs it by itself. To use a PostgreSQL server that exists, set DATABASE_URL.',
    ].join('\n'),
  )
}

export function dataFolder() {
  return process.env.SETARA_DATA?.trim() || '.setara'
}

/** A register can't be made in a read-only folder. It then has one place for each user, and true is returned. */
export function leaveReadOnlyFolder() {
  if (process.env.SETARA_DATA?.trim() || existsSync('.setara')) return false
  try {
    accessSync('.', constants.W_OK)
    return false
  } catch {
    process.env.SETARA_DATA = userDataFolder(process.env)
    return true
  }
}

/** Does the register use a database server of its own: now, or since `setara pasang` stored it? */
function hasServer() {
  const settings = join(dataFolder(), 'pengaturan.env')
  return Boolean(
    process.env.DATABASE_URL ||
      (existsSync(settings) && /^DATABASE_URL='?\w/m.test(readFileSync(settings, 'utf8'))),
  )
}

function findInstaller() {
  const shell = process.platform === 'win32'
  return INSTALLERS.find((name) => spawnSync(name, ['--version'], { shell }).status === 0)
}

/**
 * Creates the environment with micromamba, mamba or conda, whichever is there. It can't be moved afterwards, so each
 * try has a folder of its own, and a link to it appears when it is complete: two first starts don't disturb each other.
 */
function installTools() {
  const shell = process.platform === 'win32'
  const installer = findInstaller()
  if (installer === undefined) return false
  console.log(say('terminal.pasang.alat'))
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
 * Returns options for `spawn`.
 */
export function findOwner(command) {
  if (process.getuid?.() !== 0 || command === 'perbarui') return {}
  const home = statSync(dataFolder(), { throwIfNoEntry: false })
  if (!home || home.uid === 0) return {}
  const owner = { uid: home.uid, gid: home.gid }
  const probe = spawnSync('/bin/sh', ['-c', 'cd -- "$1"', 'sh', process.cwd()], { ...owner, cwd: '/' })
  if (probe.status === 0) return owner
  // Libraries fail in a folder that is closed to that user, as the operator's home usually is.
  return { ...owner, cwd: '/', env: { ...process.env, SETARA_DATA: resolvePath(dataFolder()) } }
}

/** Path of a command that an npm package provides, so that it runs with our Node and not with the host's. */
export function script(packageName, command) {
  const folder = join(root, 'node_modules', packageName)
  const { bin } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'))
  return join(folder, typeof bin === 'string' ? bin : bin[command])
}

/** Node keeps compiled code here, which halves the start of a process. Without write access there is no cache. */
process.env.NODE_COMPILE_CACHE ??= join(IS_PACKAGE ? CACHE : join(root, 'node_modules', '.cache'), 'node')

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

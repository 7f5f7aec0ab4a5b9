// @ts-check
// A laptop has one register, whichever folder a command is typed in. bin/ must know it before anything is installed,
// so this is plain JavaScript for Node 18.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, join } from 'node:path'

/** @typedef {Readonly<Record<string, string | undefined>>} Env */

/** Commands about the register that is there. The others make one of their own, or need none. */
const ON_OWN_REGISTER =
  /^(pasang|server|worker|status|migrasi|cadangkan|impor|cetak|kunci|orang|berkas|petugas|batas|lembaga|pendamping|mitra|daftar|program|log (susul|baru|kunci)|pemadanan (jalan|laporan|impor-lama))( |$)/

/** Any one of them, so that a register which has lost its keys is not taken for an empty folder. */
const SIGNS = [join('kunci', 'induk'), 'kunci-cadangan.pub', 'pengaturan.env']

/** @param {string} home */
export function holdsRegister(home) {
  return SIGNS.some((name) => existsSync(join(home, name)))
}

/**
 * The remembered folder, if this command is to use it: the settings name no register, and `.setara` here holds none.
 * Without one, the first start gets the user's own folder, because a clerk's terminal may stand in Downloads.
 * @param {readonly string[]} argv
 * @param {Env} env
 * @returns {string | undefined}
 */
export function chooseRemembered(argv, env) {
  if (!ON_OWN_REGISTER.test(argv.join(' ')) || isRegisterNamed(env) || holdsRegister('.setara'))
    return undefined
  const found = [readRemembered(env), userDataFolder(env)].find((home) => home && holdsRegister(home))
  return found ?? (argv[0] === 'server' && !existsSync('.setara') ? userDataFolder(env) : undefined)
}

/**
 * Do the settings say where the register is?
 * @param {Env} env
 */
export function isRegisterNamed(env) {
  const home = env['SETARA_DATA']?.trim()
  return Boolean(env['DATABASE_URL']?.trim() || (home && home !== userDataFolder(env)))
}

/**
 * Where the first start makes a register, and other commands do if the current folder is read-only.
 * @param {Env} env
 */
export function userDataFolder(env) {
  return join(env['XDG_DATA_HOME'] ?? join(homedir(), '.local', 'share'), 'setara')
}

/**
 * What somebody must know before she makes a register or a recovery key in `home`; '' if she had no other register.
 * @param {string} home
 * @param {Env} env
 */
export function formatOwnRegister(home, env) {
  const own = readRemembered(env)
  if (!own || isRegisterNamed(env)) return ''
  if (!holdsRegister(own))
    return `Register yang dahulu ada di ${own} tidak ditemukan. Bila foldernya dipindah, kembalikan ke sana. Bila hilang, pulihkan dari cadangan.`
  return own === home
    ? ''
    : `Register Anda ada di ${own}, sedangkan ${home} berisi register lain. Untuk memakai milik Anda, jalankan Setara dari folder lain.`
}

/**
 * The folder may be gone.
 * @param {Env} env
 * @returns {string | undefined}
 */
function readRemembered(env) {
  return existsSync(memoryFile(env)) ? readFileSync(memoryFile(env), 'utf8').trim() : undefined
}

/**
 * A register that the settings name is not remembered: that is how a second one is run.
 * @param {string} home
 * @param {Env} env
 */
export function rememberRegister(home, env) {
  if (isRegisterNamed(env)) return
  try {
    mkdirSync(dirname(memoryFile(env)), { recursive: true })
    writeFileSync(memoryFile(env), `${home}\n`)
  } catch {
    // a user without a home folder, or with a full disk, still has the register in this folder
  }
}

/** @param {Env} env */
function memoryFile(env) {
  return join(env['XDG_CONFIG_HOME'] ?? join(homedir(), '.config'), 'setara', 'register')
}

// @ts-check
// The language of --help and of the start messages. bin/ needs it before anything is installed, so it is plain
// JavaScript for Node 18.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'

/** @typedef {Readonly<Record<string, string | undefined>>} Env */

/**
 * SETARA_BAHASA, or else the locale: as in POSIX, the first of LC_ALL, LC_MESSAGES and LANG that is set. Only an English
 * locale chooses English; C, POSIX and all others leave Indonesian.
 * @param {Env} env
 * @returns {'id' | 'en'}
 */
export function chooseBahasa(env) {
  const setting = env.SETARA_BAHASA?.trim()
  if (setting === 'id' || setting === 'en') return setting
  const locale = env.LC_ALL || env.LC_MESSAGES || env.LANG || ''
  return /^en($|[_.@-])/i.test(locale) ? 'en' : 'id'
}

/**
 * `chooseBahasa` before the settings are read: SETARA_BAHASA may also stand in the register's file of settings.
 * @param {Env} env
 * @returns {'id' | 'en'}
 */
export function findBahasa(env) {
  return chooseBahasa({ SETARA_BAHASA: readStored(env.SETARA_DATA?.trim() || '.setara'), ...env })
}

/** @param {string} home */
function readStored(home) {
  try {
    return /^SETARA_BAHASA=['"]?(\w+)/m.exec(readFileSync(join(home, 'pengaturan.env'), 'utf8'))?.[1]
  } catch {
    // help is also for who has no register, or may not read its settings
    return undefined
  }
}

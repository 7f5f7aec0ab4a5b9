// @ts-check
// A village's register runs in little memory. bin/ and PostgreSQL must know that before the database can be asked, so
// a file says it.
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const MARK = 'register-desa'

/** @param {string} home SETARA_DATA */
export function isSmallRegister(home) {
  return existsSync(join(home, MARK))
}

/**
 * It takes effect at the next start.
 * @param {string} home
 */
export function markSmallRegister(home) {
  if (!isSmallRegister(home))
    writeFileSync(join(home, MARK), 'Register satu desa: dijalankan dengan sedikit memori.\n')
}

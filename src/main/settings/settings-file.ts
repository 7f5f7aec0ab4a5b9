import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseEnv } from 'node:util'
import { SETTINGS_FILE } from '../../platform/cadangan/keterangan.ts'
import { dataFolder } from '../../platform/lib/installation/data-folder.ts'

type Env = Readonly<Record<string, string | undefined>>

export const settingsIn = (home: string) => join(home, SETTINGS_FILE)

/** The environment, completed by what `setara pasang` has stored in SETARA_DATA. The environment wins. */
export function readSettings(env: Env): Env {
  const file = settingsIn(dataFolder(env))
  return existsSync(file) ? { ...parseEnv(readFileSync(file, 'utf8')), ...env } : env
}

/** Stores these settings, and keeps the others that are there. Only the current system user can read the file. */
export function writeSettings(home: string, settings: Readonly<Record<string, string>>): void {
  const file = settingsIn(home)
  const known = existsSync(file) ? parseEnv(readFileSync(file, 'utf8')) : {}
  mkdirSync(home, { recursive: true, mode: 0o755 })
  writeFileSync(`${file}.baru`, formatSettings({ ...known, ...settings }), { mode: 0o600, flush: true })
  renameSync(`${file}.baru`, file)
}

export function formatSettings(settings: Env): string {
  const lines = Object.entries(settings).map(([name, value]) => `${name}='${value ?? ''}'\n`)
  return lines.join('')
}

/** Settings that belong to a machine, not to its register. */
const OF_MACHINE = [
  ...['SETARA_DATA', 'DATABASE_URL', 'SETARA_HOST', 'SETARA_PORT', 'SETARA_PG_PORT'],
  ...['SETARA_CADANGAN', 'SETARA_CADANGAN_KUNCI'],
]

/**
 * Takes over the settings of a register that came from another machine; what is set here wins. Returns the site's
 * address, if it had one.
 */
export function adoptSettings(home: string, databaseUrl: string, text: string): string | undefined {
  const file = settingsIn(home)
  const here = existsSync(file) ? parseEnv(readFileSync(file, 'utf8')) : {}
  const brought = Object.entries(parseEnv(text)).filter(([name]) => !OF_MACHINE.includes(name))
  const settings: Record<string, string> = {}
  for (const [name, value = ''] of [...brought, ...Object.entries(here)]) settings[name] = value
  if (databaseUrl !== '') settings['DATABASE_URL'] = databaseUrl
  // an address that only the other machine had
  if (settings['SETARA_ALAMAT']?.startsWith('http://127.0.0.1')) delete settings['SETARA_ALAMAT']
  writeSettings(home, settings)
  return settings['SETARA_ALAMAT']
}

import { spawnSync } from 'node:child_process'
import { accessSync, constants, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** Where Chromium is looked for, and who would install it. */
export interface Machine {
  env: NodeJS.ProcessEnv
  isRoot: boolean
  /** Places that are usually not on PATH. */
  places: readonly string[]
}

export const THIS_MACHINE: Machine = {
  env: process.env,
  isRoot: process.getuid?.() === 0,
  places: [
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  ],
}

/** Debian's package and its command. It needs a third of the full browser's time, so it is the first choice. */
const PACKAGE = 'chromium-headless-shell'
const COMMANDS = [PACKAGE, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable']

export const HOW_TO_GET = `Install Chromium or Chrome (Debian: sudo apt install ${PACKAGE}), or set SETARA_CHROMIUM to its path.`

/** The path of Chromium or Chrome. A wrong setting is an error: another browser would hide the mistake. */
export function findChromium({ env, places }: Machine): string | undefined {
  const chosen = env['SETARA_CHROMIUM']?.trim()
  if (!chosen) return [...COMMANDS.flatMap((name) => onPath(name, env)), ...places].find(isProgram)
  if (isProgram(chosen)) return chosen
  throw new Error(`SETARA_CHROMIUM is ${chosen}, which is not a program. Correct the path, or unset it.`)
}

/** Finds Chromium, and installs Debian's package first where there is none and root runs the tests. */
export function provideChromium(machine: Machine, say: (line: string) => void): string | undefined {
  const found = findChromium(machine)
  const apt = onPath('apt-get', machine.env).find(isProgram)
  if (found !== undefined || apt === undefined || !machine.isRoot) return found
  say(`Installing ${PACKAGE} for the browser tests (once) ...`)
  const env = { ...machine.env, DEBIAN_FRONTEND: 'noninteractive' }
  // one broken source fails the update, while the package may still be had from another
  for (const args of [['update'], ['install', '-y', '--no-install-recommends', PACKAGE]])
    spawnSync(apt, ['-qq', ...args], { env, stdio: ['ignore', 'ignore', 'inherit'] })
  return findChromium(machine)
}

function onPath(name: string, env: NodeJS.ProcessEnv): string[] {
  const folders = (env['PATH'] ?? '').split(delimiter).filter(Boolean)
  return folders.map((folder) => join(folder, name))
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK)
    return statSync(path).isFile()
  } catch {
    return false
  }
}

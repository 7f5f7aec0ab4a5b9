import { spawn, spawnSync } from 'node:child_process'
import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { giveTo, type RunUser, spawnAs } from './embedded-user.ts'
import { readDataVersion } from './find-postgres.mjs'
import { LaunchProblem } from '../launch-problem.ts'

/**
 * The cluster's superuser. Its password stays in SETARA_DATA/kunci, and no part of the program serves requests as
 * this user.
 */
export const SUPERUSER = 'setara_inti'

/** The folder of `postgres` and `initdb` (empty: on the search path), and their version. */
export interface PostgresBinary {
  bin: string
  major: string
}

/**
 * Creates the data folder if there is none. It is built in a temporary folder and renamed when complete, so a killed
 * process leaves no partial data folder. Refuses a folder of another major version: that needs pg_upgrade or a dump,
 * and a new empty folder would look like lost data.
 */
export async function initData(
  binary: PostgresBinary,
  data: string,
  user: RunUser,
  password: string,
): Promise<boolean> {
  const found = readDataVersion(data)
  if (found !== undefined) {
    if (found === binary.major) return false
    throw new LaunchProblem(
      `Data di ${data} dibuat oleh PostgreSQL ${found}, sedangkan yang ditemukan di mesin ini PostgreSQL ${binary.major}. Data tidak diubah.`,
      `Jalankan dengan PostgreSQL ${found} lewat DATABASE_URL, pindahkan data dengan pg_dump, atau pilih SETARA_DATA lain.`,
    )
  }
  const draft = `${data}.baru`
  rmSync(draft, { recursive: true, force: true })
  const passwordFile = join(dirname(data), 'sandi-awal')
  writeFileSync(passwordFile, password, { mode: 0o600 })
  giveTo(user, passwordFile)
  try {
    mkdirSync(draft, { mode: 0o700 })
    giveTo(user, draft)
    await runInitdb(binary, draft, user, passwordFile)
    renameSync(draft, data)
  } finally {
    rmSync(passwordFile, { force: true })
  }
  return true
}

/** Sorts text the same way on every machine, whatever its locale. Before version 17 the system must know the letters. */
function chooseLocale({ major }: PostgresBinary): string[] {
  if (Number(major) >= 17) return ['--locale=C', '--locale-provider=builtin', '--builtin-locale=C.UTF-8']
  return process.platform === 'linux' ? ['--locale=C', '--lc-ctype=C.UTF-8'] : ['--locale=C']
}

function runInitdb(
  binary: PostgresBinary,
  draft: string,
  user: RunUser,
  passwordFile: string,
): Promise<void> {
  const args = [
    ...['-D', draft, '-U', SUPERUSER, '--pwfile', passwordFile, '--auth', 'scram-sha-256', '-E', 'UTF8'],
    ...chooseLocale(binary),
    ...['--no-instructions'],
  ]
  return new Promise((resolve, reject) => {
    const child = spawn(join(binary.bin, 'initdb'), args, {
      cwd: dirname(draft),
      stdio: ['ignore', 'ignore', 'pipe'],
      ...spawnAs(user),
    })
    let said = ''
    child.stderr.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
    child.on('error', reject)
    child.on('exit', (code) => {
      if (code === 0) return resolve()
      const last = said.trim().split('\n').at(-1) ?? ''
      reject(
        new LaunchProblem(
          ['terminal.galat.folderData', { sebab: last }],
          ['terminal.galat.folderDataLangkah'],
        ),
      )
    })
  })
}

/** Gives the superuser of a server that does not run another password: the folder with the old one was lost. */
export function setPassword(binary: PostgresBinary, data: string, user: RunUser, password: string): void {
  spawnSync(join(binary.bin, 'postgres'), ['--single', '-D', data, 'postgres'], {
    cwd: data,
    input: `alter role ${SUPERUSER} password '${password}'\n`,
    stdio: ['pipe', 'ignore', 'ignore'],
    ...spawnAs(user),
  })
}

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { SUPERUSER } from '../embedded/embedded-init.ts'
import { findPlace } from '../embedded/embedded-place.ts'
import {
  clearStalePid,
  findPort,
  findPostmaster,
  startPostmaster,
  stopPostmaster,
  waitReady,
} from '../embedded/embedded-process.ts'
import { serverSettings } from '../embedded/embedded-settings.ts'
import { findRunUser, giveTo, type RunUser, spawnAs } from '../embedded/embedded-user.ts'
import { findPostgres, readDataVersion } from '../embedded/find-postgres.mjs'
import { LaunchProblem } from '../launch-problem.ts'
import { withClient } from '../prepare-database.ts'
import { readOrCreateSecret } from '../embedded/secret-file.ts'

/** By this name the main server knows its standby. */
const NAME = 'setara_siaga'
const READY_LIMIT_MS = 60_000
const EVERY_MS = 1_000

/** A copy of another machine's embedded server. */
interface Standby {
  data: string
  user: RunUser
  password: string
  logFile: string
}

function openStandby(home: string): Standby {
  if (!existsSync(join(home, 'kunci', 'pg-inti')))
    throw new LaunchProblem(
      `Folder kunci di ${home} belum ada.`,
      'Salin folder kunci dari mesin utama ke sini dulu: tanpa itu mesin ini tidak bisa mengambil alih.',
    )
  const user = findRunUser()
  const password = readOrCreateSecret(join(home, 'kunci'), 'pg-inti')
  return { data: findPlace(home, user).data, user, password, logFile: join(home, 'pg.log') }
}

/** Does this data folder follow another server? */
export function isStandby(data: string): boolean {
  return existsSync(join(data, 'standby.signal'))
}

const urlOf = ({ password }: Standby, host: string, port: number) =>
  `postgres://${SUPERUSER}:${password}@${host}:${port}/postgres`

/**
 * Copies the main server, and follows it until `isOver`: from `onReady` on, every commit there waits until it is on this
 * machine's disk too. Throws LaunchProblem.
 */
export async function followServer(
  given: string,
  main: { host: string; port: number },
  on: { ready: () => void; isOver: () => boolean },
): Promise<void> {
  const home = resolve(given)
  const standby = openStandby(home)
  const mainUrl = urlOf(standby, main.host, main.port)
  if (!existsSync(join(standby.data, 'PG_VERSION'))) copyServer(standby, main)
  if (!isStandby(standby.data))
    throw new LaunchProblem(
      `Di ${home} sudah ada register yang berdiri sendiri.`,
      'Pakai SETARA_DATA yang baru untuk mesin siaga. Belum ada yang diubah.',
    )
  await startStandby(standby)
  await demandCopies(mainUrl)
  on.ready()
  while (!on.isOver() && isStandby(standby.data)) {
    if (!findPostmaster(standby.data)) await startStandby(standby)
    await sleep(EVERY_MS)
  }
  if (!isStandby(standby.data)) return
  // Who ends the standby on purpose must not stop the site.
  await releaseServer(mainUrl).catch(() => {})
  await stopPostmaster(standby.data)
}

function copyServer({ data, user, password }: Standby, { host, port }: { host: string; port: number }): void {
  const draft = `${data}.baru`
  rmSync(draft, { recursive: true, force: true })
  mkdirSync(draft, { recursive: true, mode: 0o700 })
  giveTo(user, draft)
  const bin = findPostgres()?.bin ?? ''
  // It stays, because the copy connects with it from now on.
  const passfile = join(dirname(data), 'sandi-utama')
  writeFileSync(passfile, `*:*:*:*:${password}\n`, { mode: 0o600 })
  giveTo(user, passfile)
  const where = `host=${host} port=${port} user=${SUPERUSER} application_name=${NAME} passfile='${passfile}'`
  const { status, stderr } = spawnSync(
    join(bin, 'pg_basebackup'),
    ['-D', draft, '-d', where, '--write-recovery-conf', '--wal-method=stream', '--checkpoint=fast'],
    {
      ...{ cwd: dirname(data), encoding: 'utf8', stdio: ['ignore', 'ignore', 'pipe'] },
      ...spawnAs(user),
    },
  )
  if (status === 0) return renameSync(draft, data)
  rmSync(draft, { recursive: true, force: true })
  throw new LaunchProblem(
    `Basis data di ${host}:${port} tidak bisa disalin: ${stderr?.trim().split('\n').at(-1) ?? ''}`,
    'Periksa sambungan ke mesin utama, dan apakah folder kunci di sini miliknya. Mesin utama tetap melayani.',
  )
}

async function startStandby({ data, user, logFile }: Standby): Promise<void> {
  if (findPostmaster(data)) return
  clearStalePid(data)
  const settings = [...serverSettings(await findPort(0), true, ''), `cluster_name=${NAME}`]
  const child = startPostmaster(findPostgres(readDataVersion(data))?.bin ?? '', data, logFile, user, settings)
  let ended = false
  child.on('exit', () => {
    ended = true
  })
  if (await waitReady(data, READY_LIMIT_MS, () => ended)) return
  throw new LaunchProblem(
    'Salinan di mesin ini tidak mau menyala.',
    `Baca ${logFile}. Terlalu lama tertinggal? Hapus folder pg di sini, lalu ulangi: disalin lagi dari awal.`,
  )
}

/** Every commit waits for the standby from now on. Resolves when it has caught up. */
async function demandCopies(mainUrl: string): Promise<void> {
  await withClient(mainUrl, async (admin) => {
    await admin.query(`alter system set synchronous_standby_names = '${NAME}'`)
    await admin.query('alter system set wal_keep_size = 2048')
    await admin.query('select pg_reload_conf()')
    for (const end = Date.now() + READY_LIMIT_MS; Date.now() < end; await sleep(100)) {
      const { rowCount } = await admin.query(
        `select from pg_stat_replication where application_name = $1 and sync_state = 'sync'`,
        [NAME],
      )
      if (rowCount) return
    }
    await admin.query('alter system reset synchronous_standby_names')
    await admin.query('select pg_reload_conf()')
    throw new LaunchProblem(
      'Salinan di mesin ini belum mengejar mesin utama.',
      'Periksa sambungannya, lalu ulangi. Mesin utama tetap melayani, tanpa menunggu mesin ini.',
    )
  })
}

/** The main server no longer waits for a standby: after one was lost for good. */
export async function releaseServer(adminUrl: string): Promise<void> {
  await withClient(adminUrl, async (admin) => {
    await admin.query('alter system reset synchronous_standby_names')
    await admin.query('select pg_reload_conf()')
  })
}

/** The standby becomes a server of its own. The main one must never come back. */
export async function takeOver(given: string): Promise<void> {
  const standby = openStandby(resolve(given))
  if (!isStandby(standby.data))
    throw new LaunchProblem(
      'Mesin ini bukan mesin siaga, atau sudah mengambil alih.',
      'Jalankan situsnya: npm run setara -- server --pekerja',
    )
  await startStandby(standby)
  const url = urlOf(standby, '127.0.0.1', findPostmaster(standby.data)?.port ?? 0)
  await withClient(url, (admin) => admin.query('select pg_promote(true, 60)'))
  await releaseServer(url)
  await stopPostmaster(standby.data)
}

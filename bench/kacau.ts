import { spawnSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { setClock } from '../src/platform/db/schema/clock.ts'
import { startEmbedded } from '../src/platform/db/embedded/embedded.ts'
import { findPlace } from '../src/platform/db/embedded/embedded-place.ts'
import { findPort, findPostmaster } from '../src/platform/db/embedded/embedded-process.ts'
import { findRunUser } from '../src/platform/db/embedded/embedded-user.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { remove } from '../test/support/cluster.ts'
import { type Busy, CALM_MS, freshHome, type Outcome, PROPOSALS, underLoad } from './beban.ts'
import { Layanan } from './layanan.ts'
import type { BenchRow } from './row.ts'
import { Sambungan } from './sambungan.ts'

const LASTS_MS = 10_000
const LIMIT_MS = 90_000
const DISK_MB = 3_000

/** What can be broken. */
interface Place extends Busy {
  web: Layanan
  worker: Layanan
  sambungan: Sambungan | null
}

/** What goes wrong, until the promise resolves: from then on the time to recover counts. */
type Fault = readonly [nama: string, run: (place: Place) => void | Promise<void>]

const ONE_MACHINE: readonly Fault[] = [
  ['program killed', ({ web }) => web.kill()],
  ['program and its spare killed', ({ web }) => web.killAll()],
  ['database killed', killDatabase],
  [
    'program and database killed',
    (place) => {
      place.web.killAll()
      killDatabase(place)
    },
  ],
  ['database frozen for 10 s', freezeDatabase],
  ['clock an hour back, then a day ahead', shiftClocks],
  ['disk full for 10 s', fillDisk],
]

const SEVERAL_MACHINES: readonly Fault[] = [
  ['worker killed', ({ worker }) => worker.kill()],
  ['connection to the database cut', ({ sambungan }) => sambungan?.cut()],
  ['connection silent for 10 s', silence],
  [
    'connection silent for 10 s and worker killed',
    (place) => {
      place.worker.kill()
      return silence(place)
    },
  ],
]

/**
 * Breaks one thing after the other while people send proposals. One process has site and worker, and starts its own
 * database; on a small disk, where that is allowed.
 */
export async function breakOneMachine(jumlah = PROPOSALS): Promise<BenchRow[]> {
  const home = freshHome()
  const disk = spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${DISK_MB}m,mode=755`, 'setara-kacau', home])
  const isSmall = disk.status === 0
  const faults = isSmall ? ONE_MACHINE : ONE_MACHINE.filter(([, run]) => run !== fillDisk)
  if (!isSmall) console.log('disk full: skipped, because only root on Linux can make a small disk')
  try {
    return await breakAll(
      home,
      { SETARA_PG_PORT: String(await findPort(0)) },
      { faults, sambungan: null, jumlah },
    )
  } finally {
    if (isSmall) spawnSync('umount', ['--lazy', home])
    await remove(home)
  }
}

/** The same with site and worker apart, and a database server elsewhere. */
export async function breakSeveralMachines(jumlah = PROPOSALS): Promise<BenchRow[]> {
  const [home, far] = [freshHome(), freshHome()]
  const server = await startEmbedded({ home: far })
  const sambungan = new Sambungan(server.port)
  const url = new URL(server.adminUrl)
  url.hostname = '127.0.0.1'
  url.port = String(await sambungan.listen())
  url.pathname = '/setara'
  try {
    return await breakAll(home, { DATABASE_URL: url.href }, { faults: SEVERAL_MACHINES, sambungan, jumlah })
  } finally {
    sambungan.close()
    await server.close()
    await remove(far)
    rmSync(home, { recursive: true, force: true })
  }
}

function breakAll(
  home: string,
  settings: Readonly<Record<string, string>>,
  { faults, sambungan, jumlah }: { faults: readonly Fault[]; sambungan: Sambungan | null; jumlah: number },
): Promise<BenchRow[]> {
  const services: Layanan[] = []
  const commands = sambungan ? [['server'], ['worker']] : [['server', '--pekerja']]
  return underLoad(
    home,
    settings,
    (env) => services.push(...commands.map((command) => new Layanan(command, env))),
    async (busy) => {
      const [web, worker = web] = services
      if (!web || !worker) throw new Error('nothing was started')
      const outcomes: Outcome[] = []
      for (const [nama, run] of faults) {
        await sleep(CALM_MS)
        await run({ ...busy, web, worker, sambungan })
        const waited_ms = await busy.warga.untilAllServed(performance.now(), LIMIT_MS)
        console.log(`${nama}: ${(waited_ms / 1000).toFixed(1)} s`)
        outcomes.push({ nama, waited_ms })
      }
      const stop = async () => {
        for (const service of services) await service.stop()
      }
      return { outcomes, home, stop }
    },
    { title: sambungan ? 'Faults: network and worker' : 'Faults: one machine', jumlah },
  )
}

export function killDatabase({ home }: Pick<Busy, 'home'>): void {
  process.kill(findDatabase(home), 'SIGKILL')
}

function findDatabase(home: string): number {
  const server = findPostmaster(findPlace(home, findRunUser()).data)
  if (!server) throw new Error('the database does not run')
  return server.pid
}

async function freezeDatabase({ home }: Place): Promise<void> {
  const main = findDatabase(home)
  process.kill(main, 'SIGSTOP')
  const { stdout } = spawnSync('pgrep', ['-P', String(main)], { encoding: 'utf8' })
  const all = [main, ...stdout.split('\n').filter(Boolean).map(Number)]
  for (const pid of all) process.kill(pid, 'SIGSTOP')
  await sleep(LASTS_MS)
  for (const pid of all.toReversed()) process.kill(pid, 'SIGCONT')
}

async function shiftClocks({ ownerUrl, web }: Place): Promise<void> {
  for (const hours of [-1, 24, 0]) {
    web.shiftClock(hours * 3_600_000)
    await withClient(ownerUrl, (owner) => setClock(owner, `now() + interval '${hours} hours'`))
    if (hours !== 0) await sleep(LASTS_MS / 2)
  }
}

async function fillDisk({ home }: Place): Promise<void> {
  const path = join(home, 'penuh')
  const file = await open(path, 'w')
  const ends = performance.now() + LASTS_MS
  const piece = Buffer.alloc(4_000_000)
  // Also takes what is freed meanwhile.
  while (performance.now() < ends) await file.write(piece).catch(() => sleep(50))
  await file.close()
  rmSync(path)
}

async function silence({ sambungan }: Place): Promise<void> {
  sambungan?.silence(true)
  await sleep(LASTS_MS)
  sambungan?.silence(false)
}

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import type { Readable } from 'node:stream'
import { promisify } from 'node:util'
import { remove, root } from '../test/support/cluster.ts'
import { freshHome } from '../test/support/operation/launch.ts'
import { writeRegister } from '../test/support/files/register-file.ts'

const PEOPLE_PER_FAMILY = 3.2

export interface RealServer<Prepared> {
  pid: number
  address: string
  prepared: Prepared
}

/**
 * Runs `server --pekerja` of the program in `cwd` on a real register. `child` is a script of this folder that fills the
 * register first: it gets a file of so many people, and the path at which it leaves `prepared` as JSON.
 */
export async function withRealServer<Prepared, T>(
  { cwd, child, people }: { cwd: string; child: string; people: number },
  work: (server: RealServer<Prepared>) => Promise<T>,
): Promise<T> {
  const script = join('bench', child)
  if (cwd !== root) copyFileSync(join(root, script), join(cwd, script))
  const home = freshHome()
  const env = { PATH: process.env['PATH'], SETARA_DATA: home, SETARA_PORT: '0', SETARA_PROXY: 'ya' }
  const peopleFile = join(home, 'people.csv')
  const preparedFile = join(home, 'prepared.json')
  try {
    await writeRegister(peopleFile, Math.ceil(people / PEOPLE_PER_FAMILY))
    const argv = ['--import', './bin/tsx-hook.mjs', script, peopleFile, preparedFile]
    await promisify(execFile)(process.execPath, argv, { cwd, env })
    const prepared: Prepared = JSON.parse(readFileSync(preparedFile, 'utf8'))
    // both versions start without compiled code, as after an installation or an upgrade
    const cold = { ...env, NODE_COMPILE_CACHE: join(home, 'node') }
    return await withServer({ cwd, env: cold }, (pid, address) => work({ pid, address, prepared }))
  } finally {
    await remove(home)
  }
}

async function withServer<T>(
  options: { cwd: string; env: NodeJS.ProcessEnv },
  work: (pid: number, address: string) => Promise<T>,
): Promise<T> {
  const argv = ['bin/setara.mjs', 'server', '--pekerja']
  const launcher = spawn(process.execPath, argv, { ...options, stdio: ['ignore', 'pipe', 'inherit'] })
  const ended = once(launcher, 'exit')
  try {
    const address = await readAddress(launcher.stdout)
    launcher.stdout.resume()
    return await work(launcher.pid ?? 0, address)
  } finally {
    launcher.kill()
    await ended
  }
}

async function readAddress(input: Readable): Promise<string> {
  for await (const line of createInterface({ input })) {
    const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line)?.[0]
    if (address) return address
  }
  throw new Error('the server did not start')
}

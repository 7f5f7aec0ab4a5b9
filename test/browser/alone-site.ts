import assert from 'node:assert/strict'
import { type ChildProcess, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ownPrograms } from '../../src/core/aturan/file/own-programs.ts'
import { findPort } from '../support/outside/authenticator.ts'
import { openChromium } from '../support/chromium.ts'
import { remove, root } from '../support/cluster.ts'
import { runCommand } from '../support/command.ts'
import { freshHome } from '../support/operation/launch.ts'
import { IS_FULL } from '../support/pairwise.ts'
import type { Order } from './alone-worker.ts'
import { Clerk } from './clerk.ts'

type Env = Readonly<Record<string, string>>

/** In the order of the questions: the clock, the regency, who runs the machine, the address, services, the administrator. */
const ANSWERS = ['', '3201', 'Deni, Diskominfo', '0812 3456 7890', '', '', 'Lilis Suryani', 'SK 821/1/2026']

/** As in the tests' own databases, a statement keeps its first plan: few rows need no better one. */
const PLANS: Env = IS_FULL ? {} : { PGOPTIONS: '-c plan_cache_mode=force_generic_plan' }

/** Runs `setara pasang` for an office on its own, or with a village's answers. Returns what it wrote. */
async function install(env: Env, village?: readonly string[]): Promise<string> {
  const flags = village ? [] : ['--pihak', 'sendiri']
  const child = spawn(process.execPath, [join(root, 'bin', 'setara.mjs'), 'pasang', ...flags], {
    env: { ...process.env, ...env },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const left = [...(village ?? ANSWERS)]
  let screen = ''
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    screen += text
    if (!/[?:.\]] $/.test(screen)) return
    const answer = left.shift() ?? /^ {2}AGE-SECRET-KEY-1 .* (\S+)$/m.exec(screen)?.[1]
    if (answer === undefined) child.stdin.end()
    else child.stdin.write(`${answer}\n`)
  })
  const [code] = await once(child, 'close')
  assert.equal(code, 0, screen)
  return screen
}

/** The next message of a process; it fails when the process ends first. */
function hear(child: ChildProcess): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const fail = () => reject(new Error(`${child.spawnargs.join(' ')} has ended`))
    child.once('exit', fail).once('message', (message) => {
      child.off('exit', fail)
      resolve(message)
    })
  })
}

async function start(file: string, argv: readonly string[], env: Env): Promise<ChildProcess> {
  const child = fork(join(root, file), argv, {
    env: { ...process.env, ...env },
    execArgv: ['--import', pathToFileURL(join(root, 'bin', 'tsx-hook.mjs')).href],
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  await hear(child)
  return child
}

/** A real register on its own PostgreSQL, installed on `firstDay` and served, perhaps with the file of a local programme. */
export async function openSite(firstDay: string, program?: string, village?: readonly string[]) {
  const home = freshHome()
  const port = await findPort()
  const env = { SETARA_DATA: home, SETARA_PORT: String(port), SETARA_LOG: 'silent' }
  mkdirSync(ownPrograms(home))
  if (program) writeFileSync(join(ownPrograms(home), 'daerah.yaml'), program)
  // The empty database comes first, so that `pasang` already works by the test's calendar.
  let worker = await start('test/browser/alone-worker.ts', [], env)
  async function tell(order: Order): Promise<void> {
    worker.send(order)
    assert.equal(await hear(worker), '')
  }
  await tell({ day: firstDay })
  const earlier: ChildProcess[] = []
  const screen = await install(env, village)
  if (village) {
    // a process takes a village's words when it starts
    const first = worker
    worker = await start('test/browser/alone-worker.ts', [], env)
    earlier.push(first)
  }
  const [server, browser] = await Promise.all([
    start('src/main/cli.ts', ['server'], { ...env, ...PLANS }),
    openChromium(),
  ])
  const people = new Map<string, Clerk>()

  return {
    screen,
    /** Everybody has a browser of their own. */
    async browserOf(nama: string): Promise<Clerk> {
      const clerk = people.get(nama) ?? (await Clerk.sitDown(browser, `http://localhost:${port}`))
      people.set(nama, clerk)
      return clerk
    },
    work: () => tell({ jobs: 'asked' }),
    turnTo: (day: string) => tell({ day, jobs: 'all' }),
    setMinute: (day: string, minute: number) => tell({ day, minute }),
    reinstall: (answers: readonly string[]) => install(env, answers),
    /** What whoever runs the machine types. */
    async command(...argv: readonly string[]): Promise<void> {
      const { code, stderr } = await runCommand(home, ...argv)
      assert.equal(code, 0, stderr)
    },
    async close(): Promise<void> {
      await browser.close()
      if (server.kill()) await once(server, 'exit')
      for (const one of [worker, ...earlier]) {
        one.disconnect()
        await once(one, 'exit')
      }
      await remove(home)
    },
  }
}

export type Site = Awaited<ReturnType<typeof openSite>>

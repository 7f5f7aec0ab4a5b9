import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

export const QUIET = { SETARA_PORT: '0', SETARA_LOG: 'silent', DATABASE_URL: '' }

/** A register that a release's own code has filled. */
export interface OldRegister {
  env: { SETARA_DATA: string; DATABASE_URL: string }
  tokens: Readonly<Record<string, string>>
  /** What was printed or noted while it was filled, such as tickets; for format 1 as JSON. */
  screen: string
}

/** Lets the release that is unpacked in `folder` play a month. */
export async function fillRegister(folder: string, env: OldRegister['env']): Promise<OldRegister> {
  const played = await finish(
    folder,
    ['bin/setara.mjs', 'bulan', '--periode', '2026-11', '--keluarga', '40'],
    env,
  )
  const notes = readFileSync(join(env.SETARA_DATA, 'contoh', '3201-2026-11', 'bulan.json'), 'utf8')
  return { env, screen: played, tokens: JSON.parse(notes).tokens }
}

export async function finish(...args: Parameters<typeof start>): Promise<string> {
  const { code, stdout, stderr } = await start(...args).ended
  assert.equal(code, 0, stdout + stderr)
  return stdout
}

/** Starts Node in a folder. It ends with this process at the latest. */
export function start(
  cwd: string,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  channel: 'ipc' | 'ignore' = 'ignore',
) {
  const child = spawn(process.execPath, argv, {
    cwd,
    env: { ...process.env, ...QUIET, ...env },
    stdio: ['pipe', 'pipe', 'pipe', channel],
  })
  const stop = () => void child.kill()
  process.on('exit', stop)
  const printed = { stdout: '', stderr: '' }
  for (const name of ['stdout', 'stderr'] as const)
    child[name]?.setEncoding('utf8').on('data', (text: string) => {
      printed[name] += text
    })
  const ended = once(child, 'close').then(([code]) => {
    process.off('exit', stop)
    return { code: Number(code ?? -1), ...printed }
  })
  const screen = () => printed.stdout + printed.stderr
  const waitFor = async (pattern: RegExp) => {
    while (!pattern.test(screen())) {
      assert.equal(child.exitCode, null, screen())
      await sleep(20)
    }
    return pattern.exec(screen())?.[0] ?? ''
  }
  return { child, ended, waitFor }
}

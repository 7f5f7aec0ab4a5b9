import { type ChildProcess, spawn } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { findPostgres } from '../db/embedded/find-postgres.mjs'
import { LaunchProblem } from '../db/launch-problem.ts'
import { withClient } from '../db/prepare-database.ts'

type Tool = 'pg_dump' | 'pg_restore' | 'psql'

/**
 * Starts a tool of PostgreSQL, connected with `url` unless it is null. `ended` rejects with a LaunchProblem when it
 * fails.
 */
export async function startTool(tool: Tool, url: string | null, args: readonly string[]) {
  // A newer tool writes settings that an older server refuses. psql must know what the newest pg_restore prints.
  const major = url === null || tool === 'psql' ? undefined : await readMajor(url)
  const secret = url === null ? null : hidePassword(url)
  const target = secret ? [`--dbname=${secret.url}`] : []
  const child = spawn(join(findPostgres(major)?.bin ?? '', tool), [...target, ...args])
  // When the tool ends early, its exit code says so; a broken pipe says nothing more.
  child.stdin.on('error', () => {})
  const ended = waitFor(tool, child).finally(() => secret?.forget())
  return { child, ended }
}

async function readMajor(url: string): Promise<string | undefined> {
  const { rows } = await withClient(url, (client) =>
    client.query<{ major: string }>(
      `select (current_setting('server_version_num')::int / 10000)::text as major`,
    ),
  )
  return rows[0]?.major
}

/** Everybody on the machine can read a program's arguments, so the password goes into a file that only we can read. */
function hidePassword(text: string) {
  const dir = mkdtempSync(join(tmpdir(), 'setara-'))
  const passfile = join(dir, 'sandi')
  const url = new URL(text)
  const password = decodeURIComponent(url.password).replace(/[\\:]/g, '\\$&')
  writeFileSync(passfile, `*:*:*:*:${password}\n`, { mode: 0o600 })
  url.password = ''
  // Not by searchParams: that writes each space as +, which PostgreSQL's tools take literally.
  url.search += `${url.search ? '&' : ''}passfile=${encodeURIComponent(passfile)}`
  return { url: url.href, forget: () => rmSync(dir, { recursive: true, force: true }) }
}

function waitFor(tool: Tool, child: ChildProcess): Promise<void> {
  let said = ''
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    said = (said + text).slice(0, 10_000)
  })
  return new Promise((resolve, reject) => {
    child.on('error', (error) =>
      reject(
        new LaunchProblem(
          `Program ${tool} dari PostgreSQL tidak ada di mesin ini.`,
          'Pasang paket klien PostgreSQL dengan versi servernya (Debian: apt install postgresql-client), lalu ulangi.',
          error,
        ),
      ),
    )
    child.on('close', (code) => (code === 0 ? resolve() : reject(explainTool(tool, said))))
  })
}

function explainTool(tool: Tool, said: string): LaunchProblem {
  if (said.includes('server version mismatch'))
    return new LaunchProblem(
      `Program ${tool} di mesin ini lebih tua daripada server basis datanya.`,
      'Pasang paket klien PostgreSQL dengan versi server itu, lalu ulangi. Data tidak diubah.',
    )
  if (said.includes('"transaction_timeout"'))
    return new LaunchProblem(
      `Program ${tool} di mesin ini lebih baru daripada server basis datanya.`,
      'Pulihkan ke server yang sama barunya, atau tanpa DATABASE_URL. Untuk cadangan berikutnya, pasang paket klien dengan versi server.',
    )
  // Only the first line, without what it quotes: the rest may contain rows.
  const line = said.split('\n')[0]?.replace(/"[^"]*"|\([^)]*\)/g, '…') ?? ''
  return new LaunchProblem(
    `${tool} berhenti: ${line.slice(0, 300)}`,
    'Periksa sisa ruang dan apakah basis datanya menyala, lalu ulangi. Data tidak diubah.',
  )
}

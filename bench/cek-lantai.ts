import { spawn, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import type { CheckQuestion } from '../src/channels/citizen/check/check.ts'
import { findPostgres } from '../src/platform/db/find-postgres.mjs'

/** The same SQL statement without our program: the tool that ran it, and statements per second. */
export interface Floor {
  oleh: string
  perSecond: number
}

const CLIENTS = 8
const PER_SCRIPT = 20
const MAX_SCRIPTS = 100

/** Uses pgbench with prepared statements if it is installed, else our own driver with named statements. */
export async function measureFloor(
  url: string,
  asked: readonly CheckQuestion[],
  seconds: number,
): Promise<Floor> {
  const pgbench = findPgbench()
  if (pgbench) return { oleh: 'pgbench', perSecond: await runPgbench(pgbench, url, asked, seconds) }
  return { oleh: 'our own driver (no pgbench)', perSecond: await runOwn(url, asked, seconds) }
}

function findPgbench(): string | null {
  const path = join(findPostgres()?.bin ?? '', 'pgbench')
  return spawnSync(path, ['--version']).status === 0 ? path : null
}

// Many people per script, because pgbench accepts at most 128 scripts and can't read people from a file.
async function runPgbench(
  pgbench: string,
  url: string,
  asked: readonly CheckQuestion[],
  seconds: number,
): Promise<number> {
  const dir = mkdtempSync(join(tmpdir(), 'setara-cek-'))
  try {
    const scripts = Array.from(
      { length: Math.min(MAX_SCRIPTS, Math.floor(asked.length / PER_SCRIPT)) },
      (_, n) => {
        const path = join(dir, `${n}.sql`)
        writeFileSync(
          path,
          asked
            .slice(n * PER_SCRIPT, (n + 1) * PER_SCRIPT)
            .map(statement)
            .join(''),
        )
        return ['-f', path]
      },
    )
    const options = ['-n', '-M', 'prepared', '-c', String(CLIENTS), '-j', '2', '-T', String(seconds)]
    const said = await readOutput(pgbench, [...options, ...scripts.flat(), url])
    const tps = /tps = ([\d.]+)/.exec(said)?.[1]
    if (tps === undefined) throw new Error('pgbench gave no tps')
    return Number(tps) * PER_SCRIPT
  } finally {
    rmSync(dir, { recursive: true })
  }
}

function statement({ kode_desa, nama_norm, tanggal_lahir }: CheckQuestion): string {
  const [desa, nama, lahir] = [kode_desa, nama_norm, tanggal_lahir].map((text) => pg.escapeLiteral(text))
  return `select cek_status(${desa}, ${nama}, ${lahir}) as terdaftar;\n`
}

function readOutput(command: string, args: readonly string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    let said = ''
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
    child.once('error', reject)
    child.once('close', () => resolve(said))
  })
}

async function runOwn(url: string, asked: readonly CheckQuestion[], seconds: number): Promise<number> {
  const until = performance.now() + seconds * 1000
  let done = 0
  const clients = Array.from({ length: CLIENTS }, async (_, i) => {
    const client = new pg.Client({ connectionString: url })
    await client.connect()
    for (let n = i; performance.now() < until; n += 1) {
      const tanya = asked[n % asked.length]
      if (!tanya) break
      const values = [tanya.kode_desa, tanya.nama_norm, tanya.tanggal_lahir]
      await client.query({ name: 'cek', text: 'select cek_status($1, $2, $3) as terdaftar', values })
      done += 1
    }
    await client.end()
  })
  await Promise.all(clients)
  return done / seconds
}

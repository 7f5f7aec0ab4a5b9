import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { normalizeNama } from '../src/platform/lib/text/name.ts'
import type { TestDatabase } from '../test/support/database.ts'
import { measureFloor } from './cek-lantai.ts'
import { type LoadResult, loadHttp } from './http-load.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'
import type { CheckQuestion } from '../src/core/penduduk/search/check-question.ts'

const SECONDS = 5
const WARM_UP_S = 4
const CONNECTIONS = 64
const ASKED = 2_000
const LEAST_RATIO = 0.1
const HOOK = pathToFileURL(join(import.meta.dirname, '..', 'bin', 'tsx-hook.mjs')).href

/** The public check; for comparison, pgbench's read by primary key. */
export async function measureCheck(testDb: TestDatabase, jumlah: number): Promise<BenchRow> {
  const lantai = await measureFloor(testDb.url('setara_migrasi'), jumlah, SECONDS)
  const { perSecond, p95, p99 } = await loadCheck(testDb)
  const measured = {
    nama: `Public check, ${printCount(jumlah)} people`,
    hasil: `${printCount(perSecond)}/s; p95 ${p95.toFixed(0)} ms, p99 ${p99.toFixed(0)} ms`,
  }
  if (lantai === null) return { ...measured, lantai: 'none: pgbench is not installed' }
  const ratio = perSecond / lantai
  const isMet = ratio >= LEAST_RATIO && p95 <= 150 && p99 <= 300
  return {
    ...measured,
    lantai: `pgbench, read by primary key: ${printCount(lantai)}/s`,
    ratio,
    allowance: printTarget(`ratio ≥ ${LEAST_RATIO}, p95 ≤ 150 ms, p99 ≤ 300 ms`, isMet),
  }
}

/** Asks for the whole HTML page, on as many server processes as cores. */
export async function loadCheck(testDb: TestDatabase): Promise<LoadResult> {
  const servers: ChildProcess[] = []
  try {
    const asked = await pickAsked(testDb)
    const url = testDb.url('setara_publik')
    const ports = await Promise.all(
      Array.from({ length: availableParallelism() }, () => startServer(url, servers)),
    )
    let n = 0
    const next = () => requestOf(asked[n++ % asked.length])
    return await loadHttp(ports, { connections: CONNECTIONS, warmUpS: WARM_UP_S, seconds: SECONDS }, next)
  } finally {
    for (const server of servers) server.disconnect()
  }
}

// People spread over the whole register. Skips names that the form would normalise differently.
async function pickAsked({ owner }: TestDatabase): Promise<CheckQuestion[]> {
  const { rows } = await owner.query<CheckQuestion>(
    `select kode_desa, nama_norm, to_char(tanggal_lahir, 'YYYY-MM-DD') as tanggal_lahir
     from individu order by md5(individu_id::text) limit $1`,
    [ASKED * 2],
  )
  return rows.filter((row) => normalizeNama(row.nama_norm).norm === row.nama_norm).slice(0, ASKED)
}

async function startServer(publicUrl: string, servers: ChildProcess[]): Promise<number> {
  const child = fork(join(import.meta.dirname, 'cek-server.ts'), { execArgv: ['--import', HOOK] })
  servers.push(child)
  child.send(publicUrl)
  const [address] = await once(child, 'message')
  return Number(new URL(String(address)).port)
}

function requestOf(tanya: CheckQuestion | undefined): string {
  const { kode_desa = '', nama_norm = '', tanggal_lahir = '' } = tanya ?? {}
  const [tahun = '', bulan = '', hari = ''] = tanggal_lahir.split('-')
  const body = new URLSearchParams({ kode_desa, nama_lengkap: nama_norm, hari, bulan, tahun }).toString()
  return [
    'POST /cek HTTP/1.1',
    'host: 127.0.0.1',
    'accept: text/html',
    'accept-encoding: gzip',
    'content-type: application/x-www-form-urlencoded',
    `content-length: ${body.length}`,
    '',
    body,
  ].join('\r\n')
}

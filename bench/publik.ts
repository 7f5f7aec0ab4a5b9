import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { availableParallelism, tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import type { FastifyInstance } from 'fastify'
import sharp from 'sharp'
import { type Keystore, openKeystore } from '../src/platform/keys/keys.ts'
import { createSampleApp } from '../test/support/citizen/citizen-app.ts'
import { SAMPLE_PIN, REFUSED_TICKET } from '../test/support/citizen/sample-cases.ts'
import { createTestDatabase, type TestDatabase } from '../test/support/database.ts'
import { measureCheck } from './cek.ts'
import { type LoadResult, loadHttp } from './http-load.ts'
import { writeForms } from './isian.ts'
import { writeOrang } from './orang-massal.ts'
import type { Pesan } from './publik-server.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const SECONDS = 6
const WARM_UP_S = 2
const CONNECTIONS = 32
const FORMS = 20_000
const HOOK = pathToFileURL(join(import.meta.dirname, '..', 'bin', 'tsx-hook.mjs')).href

/** The public pages with `jumlah` people in the register: the check, sending a proposal, and the size of each page. */
export async function bench(jumlah = 300_000): Promise<BenchRow[]> {
  const testDb = await createTestDatabase()
  try {
    await writeOrang(testDb.owner, jumlah)
    await testDb.owner.query('vacuum analyze individu')
    return [
      await measureCheck(testDb, jumlah),
      ...(await measureKirim(testDb, jumlah)),
      ...(await weighPages(testDb)),
    ]
  } finally {
    await testDb.close()
  }
}

/**
 * Sending a proposal, which is committed before the answer; and the same while the processes convert photos at full
 * speed.
 */
async function measureKirim(testDb: TestDatabase, jumlah: number): Promise<BenchRow[]> {
  const home = mkdtempSync(join(tmpdir(), 'setara-ukur-'))
  const servers: ChildProcess[] = []
  try {
    const measure = await prepareKirim(testDb, { keyDir: home, forms: FORMS, seconds: SECONDS }, servers)
    const alone = await measure()
    const fotoPerSecond = await countFoto(servers)
    const busy = await measure()
    const nama = `Sending a proposal, ${printCount(jumlah)} people`
    const isMet = alone.perSecond >= 500 && alone.p95 <= 300
    return [
      {
        nama,
        hasil: `${printCount(alone.perSecond)}/s; p95 ${alone.p95.toFixed(0)} ms`,
        allowance: printTarget('≥ 500/s, p95 ≤ 300 ms', isMet),
      },
      {
        nama: `${nama}, while photos are converted`,
        hasil: `${printCount(busy.perSecond)}/s and ${fotoPerSecond().toFixed(1)} photos/s; p95 ${busy.p95.toFixed(0)} ms`,
        allowance: printTarget('p95 ≤ 300 ms', busy.p95 <= 300),
      },
    ]
  } finally {
    for (const server of servers) server.disconnect()
    rmSync(home, { recursive: true })
  }
}

/** Writes forms and starts a server process for each core. Returns a function that sends forms for some seconds. */
export async function prepareKirim(
  testDb: TestDatabase,
  { keyDir, forms, seconds }: { keyDir: string; forms: number; seconds: number },
  servers: ChildProcess[],
): Promise<() => Promise<LoadResult>> {
  const setara = { db: testDb.db, keystore: openKeystore(keyDir) }
  const kodeList = (await writeForms(setara, forms)).map(({ kode }) => kode)
  const ports = await Promise.all(
    Array.from({ length: availableParallelism() }, () => startServer(testDb, keyDir, servers)),
  )
  let n = 0
  const load = { connections: CONNECTIONS, warmUpS: WARM_UP_S, seconds, status: 303 }
  return async () => {
    const measured = await loadHttp(ports, load, () => requestOf(kodeList[n++ % forms] ?? ''))
    if (n >= forms) throw new Error('more was sent than there were forms: the figure would be of repeats')
    return measured
  }
}

/**
 * Makes every process convert photos without a pause, in the size of a good telephone camera. Returns a function that
 * gives the number per second so far.
 */
async function countFoto(servers: readonly ChildProcess[]): Promise<() => number> {
  const noise = Buffer.from(Uint8Array.from({ length: 3 * 400 * 300 }, (_, i) => (i * 2_654_435_761) >>> 24))
  const small = sharp(noise, { raw: { width: 400, height: 300, channels: 3 } })
  const jpeg = await small.resize(4_000, 3_000).jpeg({ quality: 85 }).toBuffer()
  let made = 0
  for (const server of servers) {
    server.on('message', () => (made += 1))
    server.send({ foto: jpeg.toString('base64') } satisfies Pesan)
  }
  const began = performance.now()
  return () => (made * 1000) / (performance.now() - began)
}

async function startServer(testDb: TestDatabase, keystore: string, servers: ChildProcess[]): Promise<number> {
  const child = fork(join(import.meta.dirname, 'publik-server.ts'), { execArgv: ['--import', HOOK] })
  servers.push(child)
  const roles = [
    'setara_migrasi',
    'setara_petugas',
    'setara_nasional',
    'setara_pekerja',
    'setara_publik',
  ] as const
  child.send({ urls: Object.fromEntries(roles.map((role) => [role, testDb.url(role)])), keystore })
  const [address] = await once(child, 'message')
  return Number(new URL(String(address)).port)
}

function requestOf(kode: string): string {
  return [
    'POST /usul/kirim HTTP/1.1',
    'Host: 127.0.0.1',
    'Content-Type: application/x-www-form-urlencoded',
    'Content-Length: 0',
    `Cookie: isian_usul=${kode}`,
    '',
    '',
  ].join('\r\n')
}

const PAGES = [
  '/',
  '/cek',
  '/usul',
  '/sanggah',
  '/kasus',
  '/bantuan',
  '/bantuan/cara-kerja',
  '/bulan/2026-11',
]

/** Size of each page in bytes as sent: as the first page, which includes the style sheet, and as a later page. */
async function weighPages(testDb: TestDatabase): Promise<BenchRow[]> {
  const app = createSampleApp({
    publik: testDb.db.publik,
    setara: { db: testDb.db, keystore: openKunciOnce() },
  })
  try {
    const weights: Weight[] = []
    for (const path of PAGES) weights.push(await weigh(app, path))
    const heaviest = weights.reduce((most, one) => (one.first > most.first ? one : most))
    return [
      ...weights.map((weight) => weightRow('Public page', weight)),
      weightRow('Heaviest public page', heaviest),
      await weighCase(app),
    ]
  } finally {
    await app.close()
  }
}

function openKunciOnce(): Keystore {
  const dir = mkdtempSync(join(tmpdir(), 'setara-ukur-'))
  process.on('exit', () => rmSync(dir, { recursive: true, force: true }))
  return openKeystore(dir)
}

interface Weight {
  path: string
  first: number
  later: number
}

async function weigh(app: FastifyInstance, path: string): Promise<Weight> {
  const first = await app.inject({ url: path, headers: { 'sec-fetch-site': 'none' } })
  const later = await app.inject({ url: path, headers: { 'sec-fetch-site': 'same-origin' } })
  const bytes = (body: string) => gzipSync(body).length
  return { path, first: bytes(first.body), later: bytes(later.body) }
}

function weightRow(nama: string, { path, first, later }: Weight): BenchRow {
  return {
    nama,
    hasil: `${path}: ${printCount(first)} B as the first page, ${printCount(later)} B later`,
    allowance: printTarget('≤ 14,336 B', first <= 14_336),
  }
}

async function weighCase(app: FastifyInstance): Promise<BenchRow> {
  const answer = await app.inject({
    method: 'POST',
    url: '/kasus',
    headers: {
      'content-type': 'application/x-www-form-urlencoded',
      accept: 'text/html',
    },
    payload: `tiket=${REFUSED_TICKET}&pin=${SAMPLE_PIN}`,
  })
  return { nama: 'Page of a proposal', hasil: `${printCount(gzipSync(answer.body).length)} B` }
}

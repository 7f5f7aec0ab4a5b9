import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer as createHttpServer } from 'node:http'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { createRecoveryKey } from '../../platform/cadangan/recovery-key.ts'
import { writeRecipient } from '../../platform/cadangan/run-cadangan.ts'
import { PIHAK, recordPihakLuar } from '../../platform/db/installation/pihak.ts'
import { withClient } from '../../platform/db/prepare-database.ts'
import { VERSI } from '../../platform/lib/installation/version.ts'
import { remove, root } from '../../../test/support/cluster.ts'
import { runCommand, runCommandIn } from '../../../test/support/command.ts'
import { copyMigratedServer } from '../../../test/support/operation/migrated-home.ts'
import { STYLE } from '../../platform/web/css/stylesheet.ts'
import { OFFLINE } from '../../platform/web/client/offline.ts'
import { readConfig } from '../settings/config.ts'
import { openSetara } from '../assembly/setara.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
const NIK = ['3201', '9999', '9900', '0001'].join('')
let door: ChildProcess
let address = ''
let said = ''

/** What an OpenTelemetry collector has heard. */
const traces: string[] = []
const collector = createHttpServer((request, response) => {
  void text(request).then((said) => {
    traces.push(said)
    response.setHeader('content-type', 'application/json').end('{}')
  })
})

// Starts the real program, as `npm run setara -- server` does.
function start(port: string, more: Readonly<Record<string, string>> = {}, words = ['server']): ChildProcess {
  const argv = [...words, ...(more['SETARA_OTLP'] ? ['--pekerja'] : [])]
  return spawn(process.execPath, [join(root, 'bin', 'setara.mjs'), ...argv], {
    cwd: root,
    env: { ...process.env, SETARA_DATA: home, SETARA_PORT: port, SETARA_LOG: 'info', ...more },
    stdio: ['ignore', 'pipe', 'pipe'],
  })
}

/** Runs a command while the server is running, and returns its standard output. */
async function command(...argv: string[]): Promise<string> {
  const { code, stdout, stderr } = await runCommand(home, ...argv)
  assert.equal(code, 0, stderr)
  return stdout
}

function listenTo(child: ChildProcess): {
  exited: Promise<number | null>
  says(pattern: RegExp): Promise<string>
} {
  let text = ''
  const hear = (chunk: unknown) => {
    text += String(chunk)
    said += String(chunk)
  }
  child.stdout?.on('data', hear)
  child.stderr?.on('data', hear)
  const exited = new Promise<number | null>((resolve) => child.once('exit', resolve))
  const says = async (pattern: RegExp) => {
    while (true) {
      const found = pattern.exec(text)
      if (found) return found[0]
      if (child.exitCode !== null) break
      await new Promise((resolve) => setTimeout(resolve, 50))
    }
    throw new Error(`never said ${pattern.source}`)
  }
  return { exited, says }
}

before(async () => {
  await new Promise<void>((resolve) => collector.listen(0, '127.0.0.1', resolve))
  const place = collector.address()
  const port = typeof place === 'object' && place ? place.port : 0
  await copyMigratedServer(home)
  door = start('0', { SETARA_OTLP: `http://127.0.0.1:${port}` })
  address = await listenTo(door).says(/http:\/\/127\.0\.0\.1:\d+/)
})
after(async () => {
  door.kill('SIGKILL')
  collector.close()
  await remove(home)
})

test('the server starts, and its health check answers', async () => {
  const response = await fetch(`${address}/sehat`)
  assert.equal(response.status, 200)
  assert.deepEqual(await response.json(), { versi: VERSI, basis_data: true, migrasi: true, ruang: true })
})

test('a program on this machine reads the numbers for alerts; nobody who comes through the proxy does', async () => {
  const here = await (await fetch(`${address}/metrics`)).text()
  assert.match(here, /^setara_database_up 1$/m)
  assert.match(here, /^setara_jobs_failed 0$/m)
  assert.match(here, /^setara_status\{check="backup"\} 2$/m)
  assert.match(here, /^setara_answers_total\{status="2xx"\} [1-9]/m)
  const names = new Set(here.match(/^setara_\w+/gm))
  const rules = readFileSync(join(root, 'deploy', 'alerts.yml'), 'utf8').match(/setara_[a-z_]+/g) ?? []
  // there is no cluster and no backup, no service outside was called, and a site on this machine has no certificate
  assert.deepEqual(
    [...new Set(rules)].filter((name) => !names.has(name)),
    [
      'setara_cluster_workers_down',
      'setara_dukcapil_up',
      'setara_sms_up',
      'setara_surel_up',
      'setara_whatsapp_up',
      'setara_backup_age_seconds',
      'setara_certificate_seconds',
    ],
  )
  const headers = { 'x-forwarded-for': '203.0.113.7' }
  assert.equal((await fetch(`${address}/metrics`, { headers })).status, 404)
})

const askStatus = () => runCommandIn({ SETARA_DATA: home, SETARA_PORT: new URL(address).port }, ['status'])

test('status exits with 2 until there is a backup, then warns of its disk, and with 3 without a register', async () => {
  const first = await askStatus()
  assert.equal(first.code, 2, first.stderr)
  assert.match(first.stdout, /^Setara terganggu: Cadangan/)
  assert.match(first.stdout, /^\[baik\] Pekerjaan latar$/m)
  writeRecipient(home, createRecoveryKey().publik)
  await command('cadangkan', '--coba')
  const { code, stdout } = await askStatus()
  assert.match(stdout, /^\[baik\] Uji pemulihan$[^]*^\[baik\] Situs$/m)
  assert.equal(code, stdout.includes('[gangguan] Sisa ruang') ? 2 : 1, stdout)
  assert.match(stdout, /\[periksa\] Cadangan\n.*berhasil.*\n.*disk yang sama.*\n +Data di .*\n +Kunci di /)
  assert.equal((await runCommand(join(home, 'salah-ketik'), 'status')).code, 3)
})

test('a register of real people refuses generated people and the demo’s month', async () => {
  for (const argv of [
    ['generate', '--keluarga', '1'],
    ['bulan', '--periode', '2026-11'],
  ]) {
    const { code, stderr } = await runCommand(home, ...argv)
    assert.equal(code, 1, argv[0])
    assert.match(stderr, /dibuat untuk orang sungguhan/)
  }
})

test('a practice register has the parties of the real one, unless it is told others', async () => {
  await copyMigratedServer(join(home, 'latihan'))
  const real = await openSetara(readConfig({ SETARA_DATA: home }))
  await withClient(real.urls.setara_migrasi, (owner) => recordPihakLuar(owner, PIHAK))
  try {
    assert.doesNotMatch(await readPracticeDoor(/Kementerian tidak bekerja di sini/), /value="menteri"/)
    assert.match(await readPracticeDoor(/Pusdatin berlatih/, '--pihak', 'semua'), /value="menteri"/)
  } finally {
    await withClient(real.urls.setara_migrasi, (owner) => recordPihakLuar(owner, []))
    await real.close()
  }
})

async function readPracticeDoor(expected: RegExp, ...flags: string[]): Promise<string> {
  const child = start('0', {}, ['latihan', '--keluarga', '5', ...flags])
  const heard = listenTo(child)
  try {
    assert.match(await heard.says(/.*Pusdatin.*/), expected)
    return await (await fetch(await heard.says(/http:\/\/localhost:\d+/))).text()
  } finally {
    child.kill()
    await heard.exited
  }
}

test('a command about a register does not quietly make another one where there is none', async () => {
  const elsewhere = join(home, 'salah-ketik')
  const { code, stderr } = await runCommand(elsewhere, 'petugas', 'undang', 'Rina')
  assert.equal(code, 1)
  assert.match(stderr, /tidak ada register\.\n.*SETARA_DATA/)
  assert.equal(existsSync(elsewhere), false)
})

test('files with a hash in their name are cached for a year; pages about people are never cached', async () => {
  const cacheOf = async (path: string) => (await fetch(address + path)).headers.get('cache-control')
  assert.equal(await cacheOf(STYLE.path), 'public, max-age=31536000, immutable')
  assert.equal(await cacheOf(OFFLINE.path), 'public, max-age=31536000, immutable')
  assert.equal(await cacheOf('/cek'), 'no-store')
  assert.equal(await cacheOf('/api/v1/sanggahan'), 'no-store')
})

test('the query string of a request is not in the log', async () => {
  await fetch(`${address}/cek?nama=Kenari&nik=${NIK}`)
  await fetch(`${address}/tidak-ada/${NIK}`)
  assert.match(said, /permintaan/)
  assert.ok(!said.includes(NIK) && !said.includes('Kenari'))
})

test('a token created on the command line works as an officer’s session until it is revoked', async () => {
  const knock = async (token: string) => {
    const response = await fetch(`${address}/sehat`, { headers: { authorization: `Bearer ${token}` } })
    return response.status
  }
  const tugas = ['--peran', 'operator_desa', '--wilayah', '32.01.01.1001', '--dasar', 'SK 1/2026']
  assert.match(await command('petugas', 'tambah', 'Rina Uji', ...tugas), /tercatat sebagai operator_desa/)
  const token = await command('petugas', 'token', 'rina uji', '--hari', '2')
  assert.equal(await knock(token), 200)
  assert.equal(await knock(`${token.slice(0, -1)}x`), 401)
  assert.match(await command('petugas', 'token', 'Rina Uji', '--cabut'), /^1 token dicabut/)
  assert.equal(await knock(token), 401)
  assert.ok(!said.includes(token))
})

test('a role that no person may have, and an unknown region, are refused', async () => {
  for (const [peran, wilayah] of [
    ['sistem', '3201'],
    ['verifikator', '3299'],
  ] as const) {
    const tugas = ['--peran', peran, '--wilayah', wilayah, '--dasar', 'SK 1/2026']
    const { code, stderr } = await runCommand(home, 'petugas', 'tambah', 'Joko', ...tugas)
    assert.equal(code, 1)
    assert.match(stderr, /^Isi --(peran|wilayah) tidak bisa dibaca/)
  }
})

test('the same file imported by command and over HTTP is one import, limited to the officer’s village', async () => {
  const path = join(home, 'usulan.csv')
  writeFileSync(
    path,
    'nik,nama_lengkap,kode_desa,nama_ibu_kandung\n,Siti Contoh,3201011001,Nur\n,Umar Contoh,7371101007,Sari\n',
  )
  const told = await command(
    'impor',
    'usulan',
    path,
    '--petugas',
    'Rina Uji',
    '--hasil',
    join(home, 'hasil.csv'),
  )
  assert.match(told, /^2 baris dibaca, 1 usulan disimpan/)
  assert.match(readFileSync(join(home, 'hasil.csv'), 'utf8'), /LUAR_WILAYAH/)
  const token = await command('petugas', 'token', 'Rina Uji')
  const send = async (body: string) => {
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'text/csv' }
    const response = await fetch(`${address}/impor/usulan`, { method: 'POST', headers, body })
    assert.equal(response.status, 202)
    return response.json()
  }
  const { tahap, jumlah_tersimpan } = await send(readFileSync(path, 'utf8'))
  assert.deepEqual([tahap, jumlah_tersimpan], ['selesai', 1])
  const other = await send('nama_lengkap,kode_desa\nWagiman Contoh,3201011001\n')
  assert.equal(other.tahap, 'diperiksa', 'a new file waits for the worker')
})

test('the officers’ pages and API need a token', async () => {
  const id = '018f3a5c-0000-7000-8000-000000000001'
  for (const path of [`/impor/${id}`, `/impor/${id}/hasil.csv`, `/petugas/pengesahan/${id}/surat.pdf`])
    assert.equal((await fetch(`${address}${path}`)).status, 401, path)
})

test('a port in use gives an error with what to do', async () => {
  const taken = createServer()
  await new Promise<void>((resolve) => taken.listen(0, '127.0.0.1', resolve))
  const place = taken.address()
  const port = typeof place === 'object' && place ? place.port : 0
  const second = start(String(port))
  const { exited, says } = listenTo(second)
  await says(/sedang dipakai program lain/)
  assert.equal(await exited, 1)
  taken.close()
})

test('a start that fails after the port is open says why, and exits', async (t) => {
  const second = start('0', {
    SETARA_SMPP_ALAMAT: address.replace('http', 'smpp'),
    SETARA_SMPP_SYSTEM_TYPE: 'x'.repeat(13),
  })
  t.after(() => second.kill('SIGKILL'))
  const { exited, says } = listenTo(second)
  await says(/SETARA_SMPP_SYSTEM_TYPE/)
  assert.equal(await exited, 1)
})

test('a server records its release, and none opens a register that a newer one has served for an hour', async (t) => {
  const setara = await openSetara(readConfig({ SETARA_DATA: home, SETARA_LOG: 'silent' }))
  const ask = (query: string) => withClient(setara.urls.setara_migrasi, (owner) => owner.query(query))
  t.after(async () => {
    await ask(`delete from rilis where versi = '99.0.0'`)
    await setara.close()
  })
  assert.deepEqual((await ask('select versi from rilis')).rows, [{ versi: VERSI }])
  await ask(`insert into rilis (versi, migrasi, menit_sehat) select '99.0.0', migrasi, 59 from rilis`)
  await command('migrasi')
  await ask(`update rilis set menit_sehat = 60 where versi = '99.0.0'`)
  for (const name of ['migrasi', 'server', 'worker']) {
    const { code, stderr } = await runCommand(home, name)
    assert.equal(code, 1, name)
    assert.match(stderr, /sudah berjalan dengan Setara 99\.0\.0[^]*memulihkan cadangan/)
  }
})

test('a start tells of a clock earlier than the register’s records; after kill -9 of the launcher, the server stops and frees its port', async () => {
  const setara = await openSetara(readConfig({ SETARA_DATA: home, SETARA_LOG: 'silent' }))
  await withClient(setara.urls.setara_migrasi, (owner) =>
    owner.query(`update migrasi set diterapkan_at = now() + interval '1 hour'`),
  )
  await setara.close()
  const other = start('0')
  const { says, exited } = listenTo(other)
  const place = await says(/http:\/\/127\.0\.0\.1:\d+/)
  await says(/Jam mesin ini lebih awal/)
  assert.equal((await fetch(`${place}/sehat`)).status, 200)
  other.kill('SIGKILL')
  await exited
  const isUp = () => fetch(`${place}/sehat`).then(Boolean, () => false)
  for (let i = 0; i < 2_400 && (await isUp()); i++) await new Promise((resolve) => setTimeout(resolve, 50))
  assert.equal(await isUp(), false)
  assert.equal((await fetch(`${address}/sehat`)).status, 200, 'the database stays for those who still use it')
})

test('when asked to stop, it closes everything and exits', async () => {
  const exited = new Promise((resolve) => door.once('exit', resolve))
  door.kill('SIGTERM')
  assert.equal(await exited, 0)
  assert.match(said, /server\.berhenti/)
  await assert.rejects(fetch(`${address}/sehat`))
})

test('status says that the database has stopped, and does not start it', async () => {
  const { code, stdout } = await askStatus()
  assert.equal(code, 2)
  assert.match(stdout, /^Setara terganggu: Basis data.*Situs/)
})

interface Span {
  name: string
  spanId: string
  parentSpanId?: string
}

test('a collector was told of requests, acts, jobs and transactions, each inside its cause, and nothing about people', () => {
  const spans = traces.flatMap((one): Span[] =>
    JSON.parse(one).resourceSpans.flatMap(({ scopeSpans }: { scopeSpans: { spans: Span[] }[] }) =>
      scopeSpans.flatMap((scope) => scope.spans),
    ),
  )
  const byId = new Map(spans.map((span) => [span.spanId, span]))
  const causesOf = ({ name, parentSpanId = '' }: Span): string[] => {
    const cause = byId.get(parentSpanId)
    return [name, ...(cause ? causesOf(cause) : [])]
  }
  const causes = spans.map((span) => causesOf(span).join(' < '))
  assert.ok(causes.includes('transaksi operator_desa < POST /impor/usulan'), causes.join('\n'))
  assert.ok(causes.includes('usulan/submitUsulan < transaksi operator_desa < pekerjaan impor.lanjut'))
  for (const secret of [NIK, 'Kenari', 'Contoh', 'Rina', 'usulan.csv', 'select', '127.0.0.1'])
    assert.ok(!traces.join().includes(secret), secret)
})

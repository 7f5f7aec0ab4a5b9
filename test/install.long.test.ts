import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { createHash, generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { Readable } from 'node:stream'
import { text as readText } from 'node:stream/consumers'
import { after, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { runCadangan } from '../src/platform/cadangan/run-cadangan.ts'
import { setClock } from '../src/platform/db/schema/clock.ts'
import { findPlace } from '../src/platform/db/embedded/embedded-place.ts'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { findRunUser } from '../src/platform/db/embedded/embedded-user.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import type { Role } from '../src/platform/db/schema/roles.ts'
import { runImpor } from '../src/intake/impor/run-impor.ts'
import { openFileStore } from '../src/platform/keys/file-store.ts'
import { withCheck } from '../src/platform/lib/codes/crockford.ts'
import { formatPukul } from '../src/platform/lib/words/format.ts'
import { VERSI } from '../src/platform/lib/installation/version.ts'
import { planCadangan, readConfig } from '../src/main/settings/config.ts'
import { createImporDeps } from '../src/main/assembly/impor-deps.ts'
import { planLastMonths } from '../src/main/demo/demo.ts'
import { dateOf } from '../src/core/periode/wib.ts'
import { sistemOf } from '../src/main/assembly/job-list.ts'
import { createSigner, WITNESS_KEY } from '../src/benefits/log/note.ts'
import { runSequencer } from '../src/benefits/log/sequence.ts'
import { createSetaraApp } from '../src/main/server/public-app.ts'
import { openSetara, type Setara } from '../src/main/assembly/setara.ts'
import { readSettings, writeSettings } from '../src/main/settings/settings-file.ts'
import { issuePin } from '../src/core/perkara/citizen/tiket.ts'
import { ownPrograms } from '../src/core/aturan/file/own-programs.ts'
import { usulan } from '../src/intake/usulan/steps.ts'
import { openCase } from './support/browser.ts'
import { createCase } from './support/cases.ts'
import { remove, root } from './support/cluster.ts'
import { runCommand } from './support/command.ts'
import { freshHome } from './support/operation/launch.ts'
import { NO_RCLONE, serveSftp } from './support/operation/sftp.ts'
import { IS_FULL } from './support/pairwise.ts'
import { playMonth } from './support/aid/ministry.ts'
import { act, actor, createRegency, DESA } from './support/regency.ts'
import { dropDatabase, openServer, within } from './support/server.ts'

const home = freshHome()
const elsewhere = freshHome()
const [remote, farAway, machines] = [freshHome(), freshHome(), freshHome()]
after(async () => {
  for (const folder of [home, elsewhere, remote, farAway, machines]) await remove(folder)
})
/** What the operator wrote on paper. */
let recoveryKey = ''

const readPaper = (screen: string) => /AGE-SECRET-KEY-1 .*/.exec(screen)?.[0] ?? ''

/** Answers a command's questions as somebody at a terminal: each answer may depend on what is on the screen. */
async function talk(
  command: readonly string[],
  answers: readonly [question: RegExp, answer: string][],
  place: Readonly<Record<string, string>> = { SETARA_DATA: home },
) {
  const child = spawn(process.execPath, [join(root, 'bin', 'setara.mjs'), ...command], {
    env: { ...process.env, ...place, SETARA_LOG: 'silent' },
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const left = [...answers]
  let screen = ''
  let seen = 0
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    screen += text
    const [next] = left
    if (!next?.[0].test(screen.slice(seen))) return
    left.shift()
    seen = screen.length
    const groups = /^ {2}AGE-SECRET-KEY-1 (.*)$/m.exec(screen)?.[1]?.split(' ') ?? []
    child.stdin.write(`${next[1].replace('KUNCI', groups.at(-1) ?? '')}\n`)
  })
  const [code] = await once(child, 'close')
  assert.deepEqual(left, [], screen)
  return { code, screen }
}

/** A package whose micromamba makes an environment with an empty `node`, and says how it was called. */
function packMicromamba(): Buffer {
  const dir = mkdtempSync(join(machines, 'paket-'))
  mkdirSync(join(dir, 'bin'))
  const script = '#!/bin/sh\necho "micromamba $*"\nmkdir -p "$5/bin" && install /dev/null "$5/bin/node"\n'
  writeFileSync(join(dir, 'bin', 'micromamba'), script, { mode: 0o755 })
  return spawnSync('tar', ['-cjf', '-', '-C', dir, 'bin']).stdout
}

/**
 * Runs only the installer's step that fetches Node and PostgreSQL, twice, in a folder that stands for a machine without
 * micromamba. Its `curl` is a function that delivers `download`. `pins` replaces the installer's digests.
 */
function installTools(machine: { processor: string; download: Buffer; curlCode?: number; pins?: string }) {
  const dir = mkdtempSync(join(machines, 'mesin-'))
  mkdirSync(join(dir, 'work'))
  writeFileSync(join(dir, 'download'), machine.download)
  const installer = readFileSync(join(root, 'deploy', 'install.sh'), 'utf8')
  const [steps, rest] = installer.split(/^main "\$@"$/m)
  assert.equal(rest, '\n', 'or the whole installer would run')
  const script = `${steps}
    TOOLS=$PWD/alat work=$PWD/work ${machine.pins ?? ''}
    has() { false; }
    uname() { echo ${machine.processor}; }
    curl() { echo "curl $2"; cp download "$4"; return ${machine.curlCode ?? 0}; }
    install_tools
    install_tools`
  const { status, stdout, stderr } = spawnSync('sh', ['-c', script], { cwd: dir, encoding: 'utf8' })
  return {
    status,
    stderr,
    calls: stdout.replaceAll(dir, '').match(/^(curl|micromamba) .*/gm) ?? [],
    isUnpacked: existsSync(join(dir, 'work', 'bin')),
    made: readdirSync(dir).filter((name) => name.startsWith('alat')),
  }
}

const sha256Of = (bytes: Buffer) => createHash('sha256').update(bytes).digest('hex')

test('the installer runs the pinned micromamba of each processor, and only once', () => {
  const download = packMicromamba()
  for (const [processor, platform] of Object.entries({ x86_64: 'linux-64', aarch64: 'linux-aarch64' })) {
    const pins = `MAMBA_SHA256_${processor.toUpperCase()}=${sha256Of(download)}`
    const { status, stderr, calls, made } = installTools({ processor, download, pins })
    assert.deepEqual([status, calls.length, made], [0, 2, ['alat', 'alat.isi']], stderr)
    assert.match(calls[0] ?? '', RegExp(`^curl https://\\S+/${platform}/[\\d.]+$`))
    assert.match(calls[1] ?? '', /^micromamba create .* --override-channels -c conda-forge nodejs=/)
  }
})

test('the installer neither unpacks nor runs a micromamba that is another one, cut off, or not pinned', () => {
  const download = packMicromamba()
  const pinned = { processor: 'x86_64', download, pins: `MAMBA_SHA256_X86_64=${sha256Of(download)}` }
  const mismatch = /^Unduhan micromamba .* tidak cocok dengan SHA-256/
  const refused = [
    [{ ...pinned, pins: '' }, mismatch],
    [{ ...pinned, processor: 'aarch64' }, mismatch],
    [{ ...pinned, download: download.subarray(0, -1) }, mismatch],
    [{ ...pinned, download: Buffer.from('<h1>Masuk ke wifi desa</h1>') }, mismatch],
    [{ ...pinned, download: Buffer.alloc(0) }, mismatch],
    [{ ...pinned, curlCode: 18 }, /^micromamba tidak bisa diunduh/],
    [{ ...pinned, processor: 'armv7l' }, /^Pemasang tidak mengenal micromamba untuk prosesor armv7l/],
  ] as const
  for (const [machine, why] of refused) {
    const { status, stderr, calls, isUnpacked, made } = installTools(machine)
    assert.match(stderr, why)
    assert.match(stderr, /pasang micromamba sendiri/)
    assert.deepEqual([status, isUnpacked, made], [1, false, []])
    assert.doesNotMatch(calls.join('\n'), /^micromamba/m)
  }
})

test('a real register is set up by answering questions; wrong answers are asked again', async () => {
  const { code, screen } = await talk(
    ['pasang'],
    [
      [/Benar\? \[ya\]/, ''],
      [/mana\?/, 'bogor'],
      [/3201 Kabupaten Bogor[^]*mana\?/, '3201'],
      [/mengelola mesin ini\?/, 'Deni, Diskominfo'],
      [/surelnya\?/, '12'],
      [/Contoh[^]*surelnya\?/, '0812 3456 7890'],
      [/Alamat situs/, 'http://setara.example.go.id'],
      [/tidak bisa dipakai[^]*Alamat situs/, ''],
      [/sekarang\? \[nanti\]/, 'ya'],
      [/Dukcapil, misalnya/, ''],
      [/Server surel/, 'smtp://127.0.0.1:1'],
      [/Belum terhubung \(ESOCKET\)[^]*Server surel/, ''],
      [/dikirimi SMS/, ''],
      [/pertama\?/, 'Lilis Suryani'],
      [/mengangkatnya\?/, 'SK 821/1/2026'],
      [/terakhirnya:/, 'KUNCI'],
    ],
  )
  assert.equal(code, 0, screen)
  assert.match(screen, /Cadangan pertama sudah dibuat/)
  assert.match(screen, /Terpasang\. Alamatnya: http:\/\/127\.0\.0\.1:8080/)
  assert.match(screen, /http:\/\/localhost:8080\/petugas\/undangan\/\S+/)
  assert.match(screen, /Jalankan: \S*SETARA_DATA=\S+ npm run setara -- server --pekerja/)
  recoveryKey = readPaper(screen)
})

/** Runs npm until the screen names the address of the site. */
async function serve(argv: readonly string[], more: Readonly<Record<string, string>>, named: RegExp) {
  const env = { ...process.env, SETARA_PORT: '0', ...more }
  const child = spawn('npm', argv, { cwd: root, env })
  let screen = ''
  const address = await new Promise<string>((resolve) => {
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      screen += text
      const [, found] = named.exec(screen) ?? []
      if (found) resolve(found)
    })
  })
  return { child, address, screen }
}

async function untilWell(address: string): Promise<unknown> {
  for (;;) {
    const answer = await fetch(`${address}/sehat`).catch(() => null)
    if (answer?.ok) return answer.json()
    await sleep(100)
  }
}

/** The processes of the program that `pid` has started, directly or not: their number and their command. */
function findPrograms(pid: number | undefined): { pid: number; command: string }[] {
  const { stdout } = spawnSync('ps', ['-A', '-o', 'pid=,ppid=,args='], { encoding: 'utf8' })
  const below = [...stdout.matchAll(/^ *(\d+) +(\d+) (.*)$/gm)]
    .filter(([, , parent]) => Number(parent) === pid)
    .map(([, own, , command = '']) => ({ pid: Number(own), command }))
  return below.flatMap((one) => (one.command.includes('cli.ts') ? one : findPrograms(one.pid)))
}

test('a service says its version, goes on after kill -9 of the program, and ends with npm, with its database', async () => {
  const argv = ['run', '-s', 'setara', '--', 'server', '--pekerja']
  const settings = { SETARA_DATA: home, SETARA_PORT: String(await findPort(0)), NODE_ENV: 'production' }
  const { child, address } = await serve(argv, settings, /orang sungguhan.*(http:\S+\d)/)
  assert.deepEqual(await untilWell(address), { versi: VERSI, basis_data: true, migrasi: true, ruang: true })
  let programs = findPrograms(child.pid)
  for (; programs.length < 2; programs = findPrograms(child.pid)) await sleep(100)
  process.kill(programs.find(({ command }) => !command.includes('--pengganti'))?.pid ?? Number.NaN, 'SIGKILL')
  await untilWell(address)
  const { data } = findPlace(home, findRunUser())
  child.kill()
  while (existsSync(join(data, 'postmaster.pid'))) await sleep(100)
})

test('run again, it offers the old answers, and asks for no second administrator or key', async () => {
  const { code, screen } = await talk(
    ['pasang', '--melayani', 'Kota Bogor'],
    [
      [/Benar\?/, ''],
      [/mana\? \[Kabupaten Bogor\]/, ''],
      [/\[Deni, Diskominfo\]/, ''],
      [/\[0812 3456 7890\]/, '0812 3456 7891'],
      [/Alamat situs/, ''],
      [/sekarang\? \[nanti\]/, ''],
    ],
  )
  assert.equal(code, 0, screen)
  assert.match(screen, /Terpasang[^]*Melayani: Kabupaten Bogor, Kota Bogor\./)
  assert.match(screen, /petugas\/undangan\/\S+/, 'she has not used the first link, which may be lost')
})

test('npm start answers with its first page before any of its months is played, and exits when its worker cannot start', async () => {
  const server = await openServer()
  const database = `mulai_${process.pid}`
  const data = freshHome()
  const more = { SETARA_DATA: data, SETARA_LOG: 'silent', DATABASE_URL: within(server.nodes[0], database) }
  const { child, address, screen } = await serve(['start'], more, /berjalan di (http:\S+\d)/)
  assert.doesNotMatch(screen, /dimainkan/)
  assert.equal((await fetch(address)).status, 200)
  child.kill()
  await once(child, 'close')

  // With the notes of a begun demo, the worker starts without waiting for 2,000 families to be stored.
  if (!IS_FULL) {
    const { kode_kabkota, periode, today } = planLastMonths({ data }, dateOf(new Date()))
    const dir = join(data, 'contoh', `${kode_kabkota}-${periode}`)
    mkdirSync(dir, { recursive: true })
    writeFileSync(join(dir, 'bulan.json'), JSON.stringify({ today, done: 0 }))
  }
  // Only a worker uses this table.
  await withClient(more.DATABASE_URL, (admin) =>
    admin.query('alter table graphile_worker._private_known_crontabs rename last_execution to hilang'),
  )
  const failing = await serve(['start'], more, /berjalan di (http:\S+\d)/)
  const ended = once(failing.child, 'close')
  assert.match(await readText(failing.child.stderr), /kesalahan program[^]*forgetFuture/)
  assert.equal((await ended)[0], 1)
  await dropDatabase(server, database)
  await server.close()
  await remove(data)
})

test('a village file and a decided month survive the loss of the machine', () =>
  outlive({ home, elsewhere, recoveryKey, destroy: () => remove(home) }))

test('the same with a server of their own: set up, worked with, lost, and restored there', async () => {
  const server = await openServer()
  const database = `pasang_${process.pid}`
  const DATABASE_URL = within(server.nodes[0], database)
  const [near, far] = [freshHome(), freshHome()]
  const { code, screen } = await talk(
    ['pasang'],
    [
      [/Benar\?/, ''],
      [/mana\?/, '3201'],
      [/mesin ini\?/, 'Deni, Diskominfo'],
      [/surelnya\?/, '0812 3456 7890'],
      [/Alamat situs/, ''],
      [/sekarang\?/, ''],
      [/pertama\?/, 'Lilis Suryani'],
      [/mengangkatnya\?/, 'SK 821/1/2026'],
      [/terakhirnya:/, 'KUNCI'],
    ],
    { SETARA_DATA: near, DATABASE_URL },
  )
  assert.equal(code, 0, screen)
  writeSettings(far, { DATABASE_URL })
  const destroy = async () => {
    await dropDatabase(server, database)
    await remove(near)
  }
  const { vkey } = createSigner('saksi.example.org', WITNESS_KEY, generateKeyPairSync('ed25519').privateKey)
  const saksi = `${vkey}@http://127.0.0.1:1`
  await outlive({ home: near, elsewhere: far, recoveryKey: readPaper(screen), destroy, saksi })
  await dropDatabase(server, database)
  await remove(far)
  await server.close()
})

const open = (folder: string) =>
  openSetara(readConfig(readSettings({ SETARA_DATA: folder, SETARA_LOG: 'silent' })))

/** A programme that the office wrote itself, by copying another file. Returns its text. */
function writeOwnProgram(folder: string): string {
  const text = readFileSync(join(root, 'program', 'blt-desa.yaml'), 'utf8').replace('BLT_DESA', 'BLT_KAMPUNG')
  mkdirSync(ownPrograms(folder))
  writeFileSync(join(ownPrograms(folder), 'blt-kampung.yaml'), text)
  return text
}

/**
 * A register that was just installed works for a month, is watched and backed up. Its machine is destroyed, and another
 * one goes on with the two files and the paper.
 */
async function outlive(place: {
  home: string
  elsewhere: string
  recoveryKey: string
  destroy: () => Promise<void>
  saksi?: string
}) {
  const { home: first, elsewhere: second } = place
  const before = await open(first)
  const ticket = await workForAMonth(before)
  const letter = await openFileStore(before.db, before.keystore).put(
    Buffer.from('Surat pengesahan'),
    'nobody',
  )
  await runSequencer(before, sistemOf(before.config), {
    alamat: before.config.alamat,
    witnesses: [],
    step: 1,
  })
  if (place.saksi) writeSettings(first, { SETARA_SAKSI: place.saksi })
  const own = writeOwnProgram(first)
  const kept = await readRegister(before)
  assert.deepEqual([kept.people.length, kept.lists.length], [3, 1])
  const made = await runCadangan(planCadangan(before.config, before.urls.setara_migrasi))
  const stale = join(dirname(made.kunci.path), 'setara-2020-01-01T020000Z.kunci')
  for (const path of [stale, stale.replace('T02', 'T03')]) writeFileSync(path, '')
  const again = await runCommand(first, 'cadangkan')
  assert.deepEqual(/^Dihapus.*\n((?: {2}.*\n)+)/m.exec(again.stdout)?.[1]?.trim(), stale, again.stderr)
  const copies = place.saksi || NO_RCLONE ? null : await copyOverSftp(first)
  const site = createSetaraApp(before)
  const lost = { ...ticket, tiket: withCheck('00000000001') }
  assert.doesNotMatch((await openCase(site, lost)).body, /tetap tersimpan|perlu dikirim lagi/)
  assert.equal((await site.inject('/log')).statusCode, 200)
  const numbersFor = async (remoteAddress: string) =>
    (await site.inject({ url: '/metrics', remoteAddress })).body
  const numbers = await numbersFor('172.18.0.5')
  assert.match(numbers, /^setara_backup_age_seconds \d+$/m)
  assert.match(numbers, /^setara_window_cases\{window="pengesahan"\} 0$/m)
  assert.doesNotMatch(await numbersFor('203.0.113.7'), /setara_/)
  await site.close()
  await before.close()
  const files = [made.data.path, made.kunci.path].map((path) => {
    copyFileSync(path, join(second, basename(path)))
    return join(second, basename(path))
  })
  await place.destroy()

  writeFileSync(join(second, 'kertas'), place.recoveryKey)
  const restore = () => runCommand(second, 'pulihkan', ...files, '--kunci', join(second, 'kertas'))
  for (const [n, file] of files.entries()) {
    const whole = readFileSync(file)
    const sizes = [300, Math.floor(whole.length / 2), whole.length - 1]
    // the two registers share the cuts
    for (const size of sizes.filter((_, at) => IS_FULL || (n + at) % 2 === (place.saksi ? 0 : 1))) {
      writeFileSync(file, whole.subarray(0, size))
      const { code, stderr } = await restore()
      assert.deepEqual([code, stderr.startsWith(`Berkas cadangan ${file} tidak utuh`)], [1, true], stderr)
    }
    writeFileSync(file, whole)
  }
  const restored = await restore()
  assert.equal(restored.code, 0, restored.stderr)
  assert.match(
    restored.stdout,
    place.saksi ? /Log publik ditahan[^]*log susul[^]*log baru/ : /Log publik dimulai lagi/,
  )
  assert.match((await restore()).stderr, /sudah ada register/, 'only into an empty one')
  await loseKeys(second, files[1] ?? '')
  assert.equal(readFileSync(join(ownPrograms(second), 'blt-kampung.yaml'), 'utf8'), own)
  const setara = await open(second)
  assert.deepEqual(await readRegister(setara), kept)
  const stored = await openFileStore(setara.db, setara.keystore).get(letter)
  assert.equal(stored?.toString(), 'Surat pengesahan')
  const app = createSetaraApp(setara)
  assert.match((await openCase(app, ticket)).body, /Disetujui Kementerian Sosial/)
  const { body } = await openCase(app, lost)
  assert.ok(body.includes(`Kiriman antara ${formatPukul('id', new Date(made.per))} dan `))
  assert.doesNotMatch(body, /tetap tersimpan/)
  await app.close()
  await setara.close()
  if (!copies) return
  const fetched = await copies.restore(join(second, 'kertas'))
  assert.deepEqual(await readRegister(fetched), kept)
  const third = createSetaraApp(fetched)
  assert.match((await openCase(third, ticket)).body, /Disetujui Kementerian Sosial/)
  await third.close()
  await fetched.close()
}

/** Copies a backup off the machine. `restore` opens it on a machine that has only the remote's login and the paper. */
async function copyOverSftp(first: string) {
  const sftp = await serveSftp(remote)
  after(sftp.close)
  const copyTo = (data: string) =>
    runCommand(first, 'cadangkan', '--jauh', data, '--kunci-jauh', 'jauh:kunci')
  writeFileSync(join(first, 'rclone.conf'), `${sftp.config}[awan]\ntype = pcloud\n`)
  const trashing = await runCommand(first, 'cadangkan', '--jauh', 'jauh:data', '--kunci-jauh', 'awan:kunci')
  assert.match(trashing.stderr, /kunci lama di tempat sampah/)
  assert.match((await copyTo('salah:data')).stderr, /Tujuan cadangan tidak bisa dipakai/)
  assert.equal(readSettings({ SETARA_DATA: first })['SETARA_CADANGAN_JAUH'], undefined)
  assert.match((await copyTo('jauh:data')).stdout, /Tersalin, dan sudah dibaca ulang/)
  assert.match((await runCommand(first, 'status')).stdout, /Salinan terbaru memuat keadaan/)
  return {
    async restore(paper: string) {
      writeFileSync(join(farAway, 'rclone.conf'), sftp.config)
      const done = await runCommand(farAway, 'pulihkan', 'jauh:kunci', 'jauh:data', '--kunci', paper)
      assert.equal(done.code, 0, done.stderr)
      assert.ok(!existsSync(join(farAway, 'unduhan-cadangan')))
      const kept = readSettings({ SETARA_DATA: farAway })
      assert.deepEqual(
        [kept.SETARA_CADANGAN_JAUH, kept.SETARA_CADANGAN_KUNCI_JAUH],
        ['jauh:data', 'jauh:kunci'],
      )
      return open(farAway)
    },
  }
}

/** Everybody's work in November, on the register that was just installed. Returns the ticket of somebody on the list. */
async function workForAMonth(setara: Setara): Promise<{ tiket: string; pin: string }> {
  const { db, keystore, urls } = setara
  return withClient(urls.setara_migrasi, async (owner) => {
    const setJam = (iso: string | null) => setClock(owner, iso === null ? 'now()' : `timestamptz '${iso}'`)
    const testDb = { db, owner, setJam, url: (role: Role) => urls[role], close: async () => {} }
    const made = await createRegency(testDb)
    const regency = { ...made, setara: { ...made.setara, keystore } }
    const rows = `nama_lengkap,kode_desa\nSlamet Riyadi,${DESA}\nWagiman,${DESA}\n`
    const file = { chunks: Readable.from([Buffer.from(rows)]), nama_berkas: 'desa.csv' }
    await runImpor(createImporDeps(setara), actor('rina'), file)
    const { perkara_id, warga } = await createCase(regency, 'Siti Aminah', 'lolos')
    const ticket = await act(regency, 'sistem', (a) =>
      issuePin(a, usulan, { perkara_id, individu_id: warga.individu_id, kode_kabkota: '3201' }),
    )
    // The passkeys of the ministry are tested in test/browser/passkey.long.test.ts.
    await owner.query(`update installation set jenis = 'contoh'`)
    await playMonth(regency, { periode: '2026-11', benih: 'padi menguning', dasar: 'SK 210/2026', kuota: 2 })
    await owner.query(`update installation set jenis = 'nyata'`)
    await setJam(null)
    return ticket
  })
}

/** The key folder is lost while the database is there: nothing but that folder has to come from the backup. */
async function loseKeys(folder: string, file: string): Promise<void> {
  await remove(join(folder, 'kunci'))
  assert.match((await runCommand(folder, 'cadangkan')).stderr, /kosong[^]*kunci pulihkan BERKAS/)
  const paper = join(folder, 'kertas')
  const done = await runCommand(folder, 'kunci', 'pulihkan', file, '--kunci', paper)
  assert.match(done.stdout, /Folder kunci pulih/, done.stderr)
}

function readRegister({ urls }: Setara) {
  return withClient(urls.setara_migrasi, async (owner) => {
    const { rows: people } = await owner.query('select individu_id, nama_lengkap from individu order by 1')
    const { rows: lists } = await owner.query('select akar, jumlah from penetapan_kabkota')
    return { people, lists }
  })
}

import assert from 'node:assert/strict'
import {
  type ChildProcess,
  execFileSync,
  type SpawnOptionsWithoutStdio,
  spawn,
  spawnSync,
} from 'node:child_process'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import {
  chmodSync,
  chownSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { createServer, type Server } from 'node:http'
import { dirname, join } from 'node:path'
import { after, before, test } from 'node:test'
import * as SheetJS from '@e965/xlsx'
import { tokenPetugas } from '../src/core/petugas/petugas-command.ts'
import { drawFoto } from '../src/demo/simulasi/draw-foto.ts'
import { Officer } from '../src/demo/simulasi/month/client.ts'
import { adviseInstall } from '../src/platform/db/embedded/install-advice.mjs'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { VERSI } from '../src/platform/lib/installation/version.ts'
import type { Account } from './support/accounts.ts'
import { termsOf } from './support/aid/anggaran.ts'
import { advanceCase } from './support/cases.ts'
import { remove, root } from './support/cluster.ts'
import { readText } from './support/files/pdf-text.ts'
import { joinSite } from './support/operation/installed-site.ts'
import { freshHome } from './support/operation/launch.ts'
import { openOffice, wordsOf } from './support/pages/small-office.ts'
import { IS_FULL } from './support/pairwise.ts'
import { writeSparseSet } from './support/records/linkage-sets.ts'
import { DESA, type OfficerName, runWithout } from './support/regency.ts'

const place = realpathSync(freshHome())
const installed = join(place, 'lib', 'node_modules', 'setara')
const user = join(place, 'user')
const data = join(user, '.local', 'share', 'setara')
const register = join(user, 'register')
// Root may write anywhere, so it leaves the work to somebody who may not.
const ordinary = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : {}
const PATH = `${join(place, 'bin')}:${dirname(process.execPath)}:${process.env['PATH']}`
const ENV = { PATH, HOME: user, SETARA_PORT: '0', SETARA_LOG: 'error' }
const children: ChildProcess[] = []
const managers: Server[] = []
let packed: string[] = []

before(() => {
  const listed = execFileSync('npm', ['pack', '--json', '--pack-destination', place], {
    cwd: root,
    maxBuffer: Infinity,
  })
  const [{ filename, files }] = JSON.parse(listed.toString())
  packed = files.map(({ path }: { path: string }) => path)
  const flags = [
    '--global',
    '--prefix',
    place,
    '--ignore-scripts',
    '--prefer-offline',
    '--no-audit',
    '--no-fund',
  ]
  execFileSync('npm', ['install', ...flags, `./${filename}`], { cwd: place, stdio: 'pipe' })
  mkdirSync(user)
  execFileSync('chmod', ['-R', 'a-w', place])
  execFileSync('chmod', ['777', user])
})

after(async () => {
  for (const manager of managers) manager.close()
  for (const child of children) if (child.kill()) await once(child, 'exit')
  execFileSync('chmod', ['-R', 'u+w', place])
  await remove(data)
  await remove(register)
  await remove(place)
})

function start([command = '', ...argv]: readonly string[], options: SpawnOptionsWithoutStdio = {}) {
  const child = spawn(command, argv, { cwd: place, env: ENV, ...ordinary, ...options })
  children.push(child)
  let screen = ''
  const ended = once(child, 'close')
  const streams = [child.stdout, child.stderr]
  for (const stream of streams) stream.on('data', (text) => (screen += text))
  const until = async (pattern: RegExp) => {
    while (!pattern.test(screen)) {
      assert.equal(child.exitCode, null, screen)
      await Promise.race([ended, once(child.stdout, 'data')])
    }
    return pattern.exec(screen)?.[0] ?? ''
  }
  return { child, ended, until, screen: () => screen }
}

test('the package holds no tests and no bench data', () => {
  const own = packed.filter((path) => !path.startsWith('node_modules/'))
  const unwanted = own.filter((path) => /^(test|bench)\/|\.test\.|-for-test|\.set\.json|\.gz$/.test(path))
  assert.deepEqual(unwanted, [])
  for (const path of ['bin/setara.mjs', 'CHANGELOG.md', 'deploy/Caddyfile', 'deploy/nginx.conf'])
    assert.ok(packed.includes(path), path)
})

/** Each package below this folder's node_modules, as its name and version. */
function listInstalled(folder: string): string[] {
  return globSync('node_modules/{[!@]*,@*/*}/package.json', { cwd: folder }).flatMap((path) => {
    const { name, version } = JSON.parse(readFileSync(join(folder, path), 'utf8'))
    return [`${name}@${version}`, ...listInstalled(join(folder, dirname(path)))]
  })
}

test('what is installed has the versions of the lock file, and the installing machine chose the native code', () => {
  const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8'))
  const locked = Object.entries<Record<string, unknown>>(packages)
    .filter(([path, { dev }]) => path !== '' && !dev)
    .map(([path, one]) => ({ ...one, path, id: `${path.split('node_modules/').at(-1)}@${one['version']}` }))
  const ids = (isMeant: (one: object) => boolean) => locked.filter(isMeant).map(({ id }) => id)
  const found = new Set(listInstalled(installed))
  const hint = 'list the dependency that brings it under bundleDependencies'
  assert.deepEqual([...found.difference(new Set(ids(() => true)))], [], hint)
  const needed = ids((one) => !('optional' in one || 'devOptional' in one))
  assert.deepEqual([...new Set(needed).difference(found)], [])
  const native = locked.filter((one) => 'os' in one).map(({ path }) => `${path}/package.json`)
  assert.deepEqual([...new Set(native).intersection(new Set(packed))], [])
})

test('no library brings a source map, and the fonts keep their licence', () => {
  const files = readdirSync(join(installed, 'node_modules'), { recursive: true, encoding: 'utf8' })
  assert.deepEqual(
    files.filter((path) => path.endsWith('.map')),
    [],
  )
  assert.ok(files.includes('@expo-google-fonts/noto-emoji/LICENSE_FONT'))
})

/** Runs a script in the installed package, as the program's own modules are run. */
function startScript(script: string) {
  return start(['node', '--import', './bin/tsx-hook.mjs', '-e', script], { cwd: installed })
}

test('the trimmed libraries load, also those that no other test here needs', async () => {
  const { dependencies } = JSON.parse(readFileSync(join(installed, 'package.json'), 'utf8'))
  const code = readFileSync(join(installed, 'compiled', 'modules.txt'), 'utf8')
  const loads = code
    .matchAll(/(from |import\(|require\(|resolve\()['"](((?:@[\w-]+\/)?[\w-]+)[^'"]*)['"]/g)
    .filter(([, , , name = '']) => name in dependencies)
    .map(([, how, path]) => {
      if (how === 'resolve(') return `fs.statSync(new URL(import.meta.resolve('${path}')))`
      return how === 'require('
        ? `module.createRequire(import.meta.url)('${path}')`
        : `await import('${path}')`
    })
  const script = [...new Set(loads)].join('\n')
  assert.match(script, /nodemailer/)
  await finish(startScript(`import fs from 'node:fs'\nimport module from 'node:module'\n${script}`))
})

test('a stack trace names the line of the source', async () => {
  const path = join(installed, 'src', 'platform', 'lib', 'codes', 'jcs.ts')
  const lines = readFileSync(path, 'utf8').split('\n')
  const line = 1 + lines.findIndex((text) => text.includes('throw new'))
  const screen = await finish(startScript(`(await import('${path}')).canonicalJson()`), 1)
  assert.ok(screen.includes(`at Module.canonicalJson (file://${path}:${line}:`), screen)
})

test('its help names the command as it is typed there', async () => {
  const help = start(['setara', '--help'])
  assert.equal((await help.ended)[0], 0)
  assert.match(help.screen(), /Cara pakai: setara PERINTAH/)
  assert.ok(help.screen().includes(` ${installed}/docs/operasi/konfigurasi.md`))
  const launcher = join(installed, 'bin', 'setara.mjs')
  const unlisted = start([launcher, '--help'], { env: { ...ENV, PATH: dirname(process.execPath) } })
  await unlisted.ended
  assert.ok(unlisted.screen().includes(`Cara pakai: node ${launcher} PERINTAH`), unlisted.screen())
})

test('from a read-only folder the demo starts, and Ctrl+C during its months leaves no server and no error', async () => {
  const demo = start(['setara', 'mulai'], { detached: true, env: { ...ENV, SETARA_LOG: undefined } })
  const address = await demo.until(/http:\/\/127\.0\.0\.1:\d+/)
  assert.match(await (await fetch(`${address}/cek`)).text(), /<form/)
  // in the second scene all villages send their files, which takes long
  const scenes = IS_FULL ? 3 : 2
  await demo.until(RegExp(String.raw`(^ {2}\d{4}-\d\d-\d\d .*\n){${scenes}}`, 'm'))
  assert.match(demo.screen(), RegExp(String.raw`Tur sudah dibuka: http\S+/coba\n[^]* \(${scenes}/\d+\)\n`))
  assert.ok(existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
  // A terminal signals the whole process group.
  process.kill(-Number(demo.child.pid), 'SIGINT')
  assert.equal((await demo.ended)[0], 0, demo.screen())
  assert.ok(!existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
  assert.doesNotMatch(demo.screen(), /kesalahan program|terputus/)
  const logged = demo.screen().match(/\{"level".*/g) ?? []
  assert.deepEqual(
    logged.map((line) => JSON.parse(line).msg),
    ['server.siap', 'server.berhenti'],
  )
  await remove(data)
})

test('pasang opens a register, and SIGTERM there leaves no server either', async () => {
  const pasang = start(['setara', 'pasang'])
  await pasang.until(/Benar\? \[ya\] $/)
  pasang.child.stdin.write('ya\n')
  await pasang.until(/\[ya\] [^]*\S $/)
  assert.ok(existsSync(join(data, 'pg', 'data', 'postmaster.pid')), pasang.screen())
  pasang.child.kill('SIGTERM')
  await pasang.ended
  assert.ok(!existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
})

const link = join(user, 'setara')
const OFFLINE = { npm_config_offline: 'true', npm_config_update_notifier: 'false' }
const NEXT = `${Number.parseInt(VERSI, 10) + 1}.0.0`

/** A command as with sudo, from a home that is closed to the owner of the register. */
function startAsOperator(argv: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const cwd = join(user, 'operator')
  mkdirSync(cwd, { recursive: true, mode: 0o700 })
  return start(argv, {
    cwd,
    env: { ...ENV, ...OFFLINE, SETARA_DATA: register, ...env },
    uid: undefined,
    gid: undefined,
  })
}

async function finish({ ended, screen }: ReturnType<typeof start>, code = 0): Promise<string> {
  assert.equal((await ended)[0], code, screen())
  return screen()
}

/** Runs what the packed unit runs. `restart` is a shell command in the place of systemctl's. */
async function startService(SETARA_PORT: string) {
  const launch = async () => {
    const unit = readFileSync(join(link, 'deploy', 'setara.service'), 'utf8')
    const env = { ...ENV, NODE_ENV: 'production', SETARA_DATA: register, SETARA_PORT }
    const started = start(/^ExecStart=(.*)/m.exec(unit)?.[1]?.split(' ') ?? [], { cwd: link, env })
    await started.until(/orang sungguhan/)
    return started
  }
  let site = await launch()
  const relaunch = async (): Promise<void> => {
    site.child.kill()
    await site.ended
    site = await launch()
  }
  const manager = createServer((_, response) => void relaunch().finally(() => response.end()))
  await once(manager.listen(0, '127.0.0.1'), 'listening')
  managers.push(manager)
  const restart = `node -e "fetch('http://127.0.0.1:${Object(manager.address()).port}')"`
  return { restart, untilLogged: (pattern: RegExp) => site.until(pattern) }
}

/** The same package as a later version, with one more migration. It borrows its dependencies: installing them is slow. */
function packNext(): string {
  execFileSync('tar', ['-xzf', join(place, `setara-${VERSI}.tgz`), '--exclude=node_modules'], { cwd: user })
  const manifest = join(user, 'package', 'package.json')
  const alone = { version: NEXT, dependencies: {}, bundleDependencies: [] }
  const next: unknown = { ...JSON.parse(readFileSync(manifest, 'utf8')), ...alone }
  writeFileSync(manifest, JSON.stringify(next))
  symlinkSync(join(installed, 'node_modules'), join(user, 'node_modules'))
  writeFileSync(
    join(user, 'package', 'migrations', '9999-uji.sql'),
    'alter table usulan add column uji text;\n',
  )
  execFileSync('tar', ['-czf', 'unduhan.tgz', 'package'], { cwd: user })
  return join(user, 'unduhan.tgz')
}

/** Answers `pasang`, and returns the path of the administrator's invitation. */
async function installRegister(): Promise<string> {
  mkdirSync(register)
  if (ordinary.uid) chownSync(register, ordinary.uid, ordinary.gid)
  const pasang = startAsOperator(['setara', 'pasang'])
  pasang.child.stdin.write('ya\n3201\nDeni\n0812 3456 7890\n\n\nLilis Suryani\nSK 821/1/2026\n')
  const key = await pasang.until(/AGE-SECRET-KEY-1 .*\n/)
  pasang.child.stdin.end(key.split(' ').at(-1))
  assert.match(await finish(pasang), /Jalankan: SETARA_DATA=\S+ setara server --pekerja/)
  return pasang.until(/\/petugas\/undangan\/\S+/)
}

let service: ReturnType<typeof installService> | undefined
/** The one real register of this file, served as the manual says. */
const getService = () => (service ??= installService())

async function installService() {
  const invitation = await installRegister()
  symlinkSync(installed, link)
  const SETARA_PORT = String(await findPort(0))
  const address = `http://127.0.0.1:${SETARA_PORT}`
  return { invitation, SETARA_PORT, address, ...(await startService(SETARA_PORT)) }
}

const DAY = '2026-11-10'
/** The most that one upload adds, or just enough for a PDF that is set in a process of its own. */
const NAMES = IS_FULL ? 1_000 : 210
const HEAD = [
  'nik',
  'no_kk',
  'nama_lengkap',
  'tanggal_lahir',
  'jenis_kelamin',
  'hubungan_keluarga',
  'alamat',
  'kode_desa',
]

/** A widow who lives alone. Her birthday makes her numbers differ from all others'. */
function rowOf(n: number): string[] {
  const born = new Date(Date.UTC(1950, 0, 1 + 7 * n)).toISOString().slice(0, 10)
  const nik = `320101${40 + Number(born.slice(8))}${born.slice(5, 7)}${born.slice(2, 4)}0001`
  const nama = [...String(1_000 + n)].map(
    (digit) => 'ba ci de fo gu ha ji ke lo mu'.split(' ')[Number(digit)],
  )
  const no_kk = `320101010120${String(n + 1).padStart(4, '0')}`
  return [nik, no_kk, `Siti ${nama.join('')}`, born, 'P', 'Kepala Keluarga', `Kp. Bojong ${n}`, DESA]
}

function workbookOf(rows: readonly string[][], bookType: 'biff8' | 'xlsx'): Buffer {
  const book = SheetJS.utils.book_new(SheetJS.utils.aoa_to_sheet([HEAD, ...rows]), 'Data')
  return SheetJS.write(book, { type: 'buffer', bookType })
}

/** The test's officers at the service, on a day on which the month's windows are open. */
async function openSite() {
  const { address, untilLogged } = await getService()
  const { regency, app, close } = await joinSite(register, address)
  await runWithout(regency)
  const office = await openOffice(regency, DAY, app)
  // a token ends with a passkey that is not older than it
  await regency.testDb.setJam(`${DAY}T09:01:00+07:00`)
  const byToken = async (nama: OfficerName) =>
    new Officer(address, await tokenPetugas(regency.setara, regency.petugas[nama], 1))
  const select = async (query: string) => (await regency.testDb.owner.query(query)).rows
  return { ...office, regency, byToken, select, untilLogged, close }
}

type Site = Awaited<ReturnType<typeof openSite>>

function assertDone(answer: { statusCode: number; body: string }): void {
  assert.equal(answer.statusCode, 200, wordsOf(answer))
}

/** A file that the officer signs for. */
function download({ send }: Account, path: string) {
  return send(path, { isi_tanda: '', tanda: '' })
}

test('an office works with the service, from an empty real register', async (t) => {
  const site = await openSite()
  t.after(site.close)
  await t.test('a village sends an .xls and a photo, and the month is handed over', () => handOver(site))
  await t.test(`an .xlsx brings ${NAMES} names, whose programme is printed and paid`, () => payProgram(site))
  await t.test('the scripts are built, and the handbook is printed', async () => {
    for (const path of ['/petugas/lapangan/app.js', '/bukti', '/petugas/panduan/desa/cetak.pdf'])
      assertDone(await site.budi.browser.get(path))
  })
})

async function handOver({ regency, hendra, byToken, select, endorse, record }: Site): Promise<void> {
  const rows = [rowOf(NAMES), rowOf(NAMES + 1)]
  await (await byToken('rina')).importFile('usulan.xls', workbookOf(rows, 'biff8'))
  const cases = await select(`select perkara_id from perkara where jenis = 'usulan'`)
  await (await byToken('budi')).addFoto(cases[0].perkara_id, await drawFoto('rumah'))
  for (const { perkara_id } of cases) await advanceCase(regency, perkara_id, 'layak')
  await endorse('usulan')
  const penyerahan_id = randomUUID()
  const about = { kode_kabkota: '3201', kegiatan: 'usulan', peristiwa_id: penyerahan_id }
  assertDone(await hendra.send('/petugas/penyerahan/preparePenyerahan', about))
  const files = `/petugas/penyerahan/${penyerahan_id}/berkas`
  const { body } = await download(hendra, `${files}/daftar.csv`)
  for (const [nik = ''] of rows) assert.ok(body.includes(nik), body)
  assert.match((await download(hendra, `${files}/berkas.zip`)).body, /lampiran\.pdf[^]*\.jpg/)
  assertDone(await record('/petugas/penyerahan/recordPenyerahan', { penyerahan_id }))
  const statuses = await select(`select status from perkara where jenis = 'usulan'`)
  assert.deepEqual(statuses, [{ status: 'dikirim' }, { status: 'dikirim' }])
}

async function payProgram(site: Site): Promise<void> {
  const { budi, sendByTwo, select } = site
  const rows = Array.from({ length: NAMES }, (_, n) => rowOf(n))
  const nikList = rows.map(([nik = '']) => nik).toSorted()
  const purpose = { tujuan: 'register', asal: 'DTSEN', tanggal: '2026-11-01' }
  await (await site.byToken('agus')).importFile('register.xlsx', workbookOf(rows, 'xlsx'), purpose)

  const [anggaran_id, sk_id, program] = [randomUUID(), randomUUID(), 'D3201_2026_1']
  const verifier = await site.byToken('budi')
  const take = <R>(tindakan: string, input: object) => verifier.act<R>('anggaran', tindakan, '', input)
  const terms = { ...termsOf(2026), bulan_pertama: 11, jumlah_tahap: 1, pagu_program: NAMES * 300_000 }
  await take('createAnggaran', { ...terms, peristiwa_id: anggaran_id })
  await take('uploadPenerima', { anggaran_id, tabel: ['nik', ...nikList].join('\n') })
  const { draf_id } = await take<{ draf_id: string }>('freezeKeputusan', { anggaran_id, peristiwa_id: sk_id })
  const print = async (path: string): Promise<string> => {
    const pdf = await download(budi, `/petugas/program/${program}/${path}`)
    assertDone(pdf)
    const text = readText(pdf.rawPayload).join(' ')
    assert.deepEqual(text.match(/(?<!KK\s+)\b\d{16}\b/g)?.toSorted(), nikList)
    assert.equal(text.match(/KK\s+\d{16}/g)?.length, NAMES)
    return text
  }
  await print(`sk/${sk_id}`)
  const paper = { anggaran_id, draf_id, nomor_sk: 'SK 1/uji', tanggal_sk: DAY }
  assertDone(await sendByTwo('/petugas/anggaran/recordKeputusan', { ...paper, dilihat: 'ya' }))
  assertDone(await sendByTwo('/petugas/anggaran/openTahap', { anggaran_id, nomor_tahap: '1', dilihat: 'ya' }))

  const sheet = 'tahap/2026-11/tanda-terima.pdf'
  await failPrinting(site, `/petugas/program/${program}/${sheet}`)
  assert.doesNotMatch(await print(sheet), /salinan/i)
  const sent = await select('select individu_id from anggaran_keluar join anggaran_nama using (nama_id)')
  const penerima_tunai = sent.map((one) => ({ tercantum_id: one.individu_id, hasil_tunai: 'diserahkan' }))
  await take('recordTunai', { anggaran_id, periode: '2026-11', tanggal_serah: DAY, penerima_tunai })
  assert.deepEqual(await select('select keadaan, count(*)::int from pembayaran group by 1'), [
    { keadaan: 'dibayar', count: NAMES },
  ])
}

/** While the child that sets long documents cannot be read, nothing goes out, and the log says why. */
async function failPrinting({ budi, select, untilLogged }: Site, path: string): Promise<void> {
  const child = join(installed, 'src', 'core', 'export', 'render-pdf-child.ts')
  chmodSync(child, 0)
  const { statusCode } = await download(budi, path).finally(() => chmodSync(child, 0o444))
  assert.equal(statusCode, 503)
  assert.deepEqual(await select('select holder_id from anggaran_keluar'), [])
  const { kode, sebab } = JSON.parse(await untilLogged(/\{.*"ChildFailure".*\n/))
  assert.deepEqual([kode, sebab.kode], ['EXIT_1', 'EACCES'])
}

test('a village is set up, and its service runs in little memory, without a spare process', async () => {
  // in the register that the interrupted `pasang` has left
  const env = { ...ENV, NODE_ENV: 'production', SETARA_DATA: data, SETARA_PORT: String(await findPort(0)) }
  const pasang = start(['setara', 'pasang'], { env })
  pasang.child.stdin.write('ya\nDesa Pasiraman Kidul\nSri Lestari\nSugeng Riyadi\n')
  pasang.child.stdin.end((await pasang.until(/AGE-SECRET-KEY-1 .*\n/)).split(' ').at(-1))
  assert.match(await finish(pasang), /Register Desa Pasiraman Kidul terpasang/)
  const server = start(['setara', 'server', '--pekerja'], { env })
  await server.until(/orang sungguhan/)
  const token = /setara_\S+/.exec(await finish(start(['setara', 'petugas', 'token', 'Sri Lestari'], { env })))
  const guide = await fetch(`http://127.0.0.1:${env.SETARA_PORT}/petugas/panduan/register-desa/cetak.pdf`, {
    headers: { authorization: `Bearer ${token?.[0]}`, 'setara-peran': 'operator_desa' },
  })
  assert.match(readText(Buffer.from(await guide.arrayBuffer())).join(' '), /Register untuk satu desa/)
  assert.match(readFileSync(join(data, 'pg', 'data', 'postmaster.opts'), 'utf8'), /shared_buffers=16MB/)
  const listed = execFileSync('ps', ['-eo', 'pid=,ppid=,args='], { encoding: 'utf8' }).split('\n')
  const programs = listed.filter(
    (line) => line.includes(installed) && line.trim().split(/ +/, 2).includes(String(server.child.pid)),
  )
  assert.equal(programs.length, 1, programs.join('\n'))
  assert.match(programs.join(), /cli\.ts server/)
  server.child.kill()
  await finish(server)
  assert.ok(!existsSync(join(data, 'pg', 'data', 'postmaster.pid')))
})

test('the threads of the linkage engine run', async () => {
  const measure = start(['setara', 'pemadanan', 'ukur', '--json', '--set', writeSparseSet(user, 200)])
  assert.equal(JSON.parse(await finish(measure)).records, 200)
})

test('a service is upgraded to a second package, and with --full taken back; its data and the command follow', async () => {
  const { invitation, SETARA_PORT, address, restart } = await getService()
  execFileSync('chmod', ['u+w', join(place, 'bin')])
  const upgrade = (argv: readonly string[], env: NodeJS.ProcessEnv = {}) =>
    startAsOperator([...argv, '--tautan', link, '--mulai-ulang', restart], { SETARA_PORT, ...env })
  const assertRuns = async (versi: string): Promise<void> => {
    assert.equal((await (await fetch(`${address}/sehat`)).json()).versi, versi)
    assert.match(await (await fetch(address + invitation)).text(), /Lilis Suryani/)
    assert.equal(await finish(start(['setara', '--version'])), `${versi}\n`)
  }

  const command = ['setara', 'perbarui', packNext()]
  assert.match(await finish(upgrade(command, { SETARA_DATA: '' }), 1), /belum disebut/)
  assert.match(await finish(upgrade(['setara', 'perbarui', 'salah.tgz']), 1), /tidak bisa disiapkan/)
  await finish(upgrade(command))
  await assertRuns(NEXT)
  assert.ok(readdirSync(join(register, 'cadangan')).some((name) => name.endsWith('.data')))
  assert.match(
    await finish(upgrade(command)),
    /^Yang berjalan sudah versi/,
    'it is not installed over itself',
  )

  // the way back is the same backup, switch and restart again
  if (!IS_FULL) return
  await finish(upgrade(['node', join(installed, 'bin', 'setara.mjs'), 'perbarui']))
  await assertRuns(VERSI)
})

/** A fresh clone on a machine whose Node is 18, and that has neither PostgreSQL nor conda. */
function runBare(argv: readonly string[], platform = process.platform) {
  const clone = join(user, 'clone')
  if (!existsSync(clone)) {
    cpSync(installed, clone, { recursive: true, filter: (path) => !path.includes('setara/node_modules') })
    mkdirSync(join(user, 'path'))
    symlinkSync(process.execPath, join(user, 'path', 'node'))
  }
  const hide = `import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module'
    Object.defineProperty(process.versions, 'node', { value: '18.19.0' })
    Object.defineProperty(process, 'platform', { value: '${platform}' })
    process.execPath = '/nowhere/node'
    const { existsSync } = fs
    fs.existsSync = (path) => !/postgresql/.test(path) && (process.platform === 'linux' || path !== '/etc/os-release') && existsSync(path)
    syncBuiltinESMExports()`
  const args = ['--import', `data:text/javascript,${encodeURIComponent(hide)}`, 'bin/setara.mjs', ...argv]
  const env = { PATH: join(user, 'path'), HOME: user }
  const done = spawnSync(process.execPath, args, { cwd: clone, env, encoding: 'utf8', ...ordinary })
  assert.ok(!readdirSync(clone).includes('node_modules'), 'nothing is installed')
  return done
}

test('a machine that lacks Node and PostgreSQL is told so in two languages, and --help works on it', () => {
  const { status, stderr } = runBare(['mulai'])
  assert.equal(status, 1)
  assert.match(stderr, /memerlukan Node 26 dan PostgreSQL 15\+[^]*needs Node 26 and PostgreSQL 15\+/)
  assert.ok(stderr.includes(adviseInstall({ node: true, postgres: true }, { isAdmin: false })))
  assert.doesNotMatch(stderr, /sudo|apt |dnf |WSL/, 'this user has no root')
  assert.match(runBare(['mulai'], 'win32').stderr, /Pakai WSL[^]*Use WSL[^]*^ {2}wsl --install$/m)
  for (const system of ['ID=debian', 'ID=ubuntu ID_LIKE=debian'])
    assert.match(
      adviseInstall({ node: false, postgres: true }, { system, isAdmin: true }),
      /apt install postgresql$/,
    )
  const help = runBare(['--help'])
  assert.equal(help.status, 0)
  assert.match(help.stdout, /^ {2}pasang$/m)
  assert.doesNotMatch(runBare(['pasang', '--help']).stdout, /^ {2}latihan$/m)
})

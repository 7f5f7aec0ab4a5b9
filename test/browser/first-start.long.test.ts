import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, afterEach, beforeEach, test } from 'node:test'
import type pg from 'pg'
import { openServer } from '../../src/main/assembly/setara.ts'
import { readConfig } from '../../src/main/settings/config.ts'
import { readSettings, writeSettings } from '../../src/main/settings/settings-file.ts'
import { createRecoveryKey } from '../../src/platform/cadangan/recovery-key.ts'
import { prepareEmpty, withClient } from '../../src/platform/db/prepare-database.ts'
import { setClock } from '../../src/platform/db/schema/clock.ts'
import { assertFit } from '../support/axe.ts'
import { openChromium } from '../support/chromium.ts'
import { remove, root } from '../support/cluster.ts'
import { inventOpenSidRows } from '../support/files/opensid-export.ts'
import { freshHome } from '../support/operation/launch.ts'
import { findPort } from '../support/outside/authenticator.ts'
import { Clerk } from './clerk.ts'

// A village's laptop, on which only the guide's command is typed. The steps follow each other.
const user = freshHome()
const [first, other] = [join(user, 'kerja'), join(user, 'lain')]
for (const folder of [first, other]) mkdirSync(folder)
const register = join(user, '.local', 'share', 'setara')
const port = await findPort()
const env = { PATH: process.env.PATH, HOME: user, SETARA_PORT: String(port), SETARA_LOG: 'silent' }
const browser = await openChromium()
const sri = await Clerk.sitDown(browser, `http://localhost:${port}`)
// a page answers only once the database has been made
sri.page.setDefaultTimeout(300_000)
let server = type(first, 'server', '--pekerja')
let paper = ''
let file: Buffer = Buffer.alloc(0)
after(async () => {
  await browser.close()
  await server.stop()
  for (const folder of [register, user]) await remove(folder)
})

// a step after a failed one would wait for a site that never comes
let hasFailed = false
afterEach((t) => {
  hasFailed ||= 'passed' in t && !t.passed
})
beforeEach(() => assert.ok(!hasFailed, 'an earlier step has failed'))

function type(cwd: string, ...argv: string[]) {
  const child = spawn(process.execPath, [join(root, 'bin', 'setara.mjs'), ...argv], { cwd, env })
  const ended = once(child, 'close')
  let screen = ''
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (screen += text))
  return {
    async until(pattern: RegExp) {
      while (!pattern.test(screen))
        await Promise.race([once(child.stdout, 'data'), ended.then(() => assert.match(screen, pattern))])
      return pattern.exec(screen)?.at(-1) ?? ''
    },
    async answer(input = '') {
      child.stdin.end(input)
      await ended
      return screen
    },
    async stop() {
      child.kill()
      await ended
    },
  }
}

async function pressButton() {
  await sri.press(sri.page.locator('main form button'))
}

async function asOwner<T>(ask: (owner: pg.Client) => Promise<T>) {
  // not openSetara, which would give this process a village's words for all later files
  const database = await openServer(readConfig({ SETARA_DATA: register }))
  const urls = await prepareEmpty({ ...database, keyDir: join(register, 'kunci') })
  return withClient(urls.setara_migrasi, ask).finally(() => database.close())
}

async function importFamilies(count: number) {
  const rows = inventOpenSidRows(count)
  await sri.page.goto('/petugas/impor?isi=penduduk')
  const lines = [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].map((row) => row.join())
  await sri.attach('berkas', 'penduduk.csv', lines.join('\n'))
  for (const name of ['Kirim berkas', 'Lihat perubahannya', 'Simpan ke register']) {
    // the page loads itself again while the worker reads
    await sri.press(sri.page.locator('main :is(a, button):visible', { hasText: name }).first())
  }
  await untilHome((text) => text.includes(`${rows.length} orang`))
  return rows
}

async function untilHome(isReached: (text: string) => boolean) {
  let text = await readHome()
  while (!isReached(text)) text = await readHome()
}

async function comeBackAfter(days: number) {
  await asOwner((owner) => setClock(owner, `now() + interval '${days} days'`))
  await sri.page.goto('/petugas/masuk')
  await sri.go('Masuk dengan kunci sandi')
  return readHome()
}

async function readHome() {
  await sri.page.goto('/petugas')
  return sri.read()
}

test('without a register there is nothing to back up, and the server only asks', async () => {
  assert.match(await type(other, 'cadangkan').answer(), /belum ada register[^]*server --pekerja/)
  await server.until(/ketik kode ini/)
  await sri.page.goto('/petugas')
  await sri.sees('Memasang register', 'Pulihkan dari cadangan')
  assert.doesNotMatch(await sri.read(), /tidak ditemukan/)
  await assertFit(sri.page, 'the first start')
  assert.ok(!existsSync(register))
})

test('a village answers the questions of pasang, writes its key down, and gets two links', async () => {
  await sri.go('Register satu desa')
  const answers = { jam: 'ya', desa: 'Pekuncen', operator: 'Sri Lestari', head: 'sri lestari' }
  await sri.enter({ ...answers, kode: '0000-0000' })
  await pressButton()
  await sri.sees('Kode itu salah')
  await sri.enter({ kode: await server.until(/ketik kode ini: (\S+)/) })
  await pressButton()
  await assertFit(sri.page, 'a refused answer')
  await sri.tick('Pekuncen, Pekuncen, Kabupaten Banyumas')
  await pressButton()
  await sri.sees('Keduanya harus orang yang berbeda')
  await sri.enter({ head: 'Sugeng Riyadi' })
  await pressButton()
  await sri.sees('Pekuncen, Pekuncen, Kabupaten Banyumas')
  paper = await sri.page.innerText('code')
  await sri.enter({ kelompok: 'salah' })
  await pressButton()
  await sri.sees('Belum sama', paper)
  assert.ok(!existsSync(register))
  await sri.enter({ kelompok: paper.split(' ').at(-1)?.toLowerCase() ?? '' })
  await pressButton()
  await sri.sees(
    'Register Desa Pekuncen terpasang',
    'Sugeng Riyadi, kepala desa',
    'Cadangan pertama sudah dibuat',
  )
  const link = await sri.page.locator('main a').first().innerText()
  assert.equal(await server.until(/operator desa:\n +(\S+)/), link)
  await server.until(/orang sungguhan/)
  await sri.page.goto(link)
  await sri.go('Buat kunci')
  await sri.sees('Desa Pekuncen', 'Belum pernah diunduh')
  assert.equal((await fetch(`http://localhost:${port}/pasang`)).status, 404)
})

test('in another folder a command finds that register, and makes no second one and no new key', async () => {
  const screen = await type(other, 'cadangkan').answer()
  assert.ok(screen.includes(`Mencadangkan ${register};`), screen)
  assert.doesNotMatch(screen, /KUNCI PEMULIHAN/)
  assert.deepEqual(readdirSync(other), [])
})

test('a demo or an unused register in a third folder gets no recovery key', async () => {
  const third = join(user, 'contoh')
  mkdirSync(join(third, '.setara', 'kunci'), { recursive: true })
  writeFileSync(join(third, '.setara', 'kunci', 'induk'), '')
  const screen = await type(third, 'cadangkan').answer()
  assert.ok(screen.startsWith(`Register Anda ada di ${register}, sedangkan`), screen)
})

test('a download is signed, logged and unreadable', async () => {
  const rows = await importFamilies(4)
  writeSettings(register, { SETARA_CADANGAN_JAUH: 'kantor:data', SETARA_CADANGAN_KUNCI_JAUH: 'rumah:kunci' })
  writeFileSync(join(register, 'rclone.conf'), '[kantor]\ntype = memory\n[rumah]\ntype = memory\n')
  file = await sri.download('Unduh cadangan')
  assert.ok(!file.includes(rows[0]?.nama ?? '') && !file.includes('type = memory'))
  await untilHome((text) => !text.includes('Belum pernah diunduh'))
  const logged = await asOwner((owner) => owner.query(`select isi from audit where jenis = 'berkas.export'`))
  assert.equal(logged.rowCount, 1)
  assert.match(logged.rows[0].isi, /cadangan-desa-pekuncen-[\d-]+\.setara/)
})

test('an erasure says what the download still holds, and the home page asks until it is replaced', async () => {
  const screen = await type(other, 'berkas', 'hapus', '--dasar', 'SK 7').answer('\nWarsini\n1950-01-02\n')
  assert.match(screen, /masih ada di cadangan yang diunduh sebelumnya/)
  assert.match(await readHome(), /hapus semua berkas yang lama/)
  file = await sri.download('Unduh cadangan')
  await untilHome((text) => !text.includes('hapus semua berkas'))
})

test('after the folder is lost, nothing is made until the code, the paper and the whole file fit', async () => {
  await server.stop()
  await remove(register)
  server = type(other, 'server', '--pekerja')
  const kode = await server.until(/ketik kode ini: (\S+)/)
  await sri.page.goto('/')
  await sri.sees(`Register yang dahulu ada di ${register} tidak ditemukan`)
  await sri.go('Pulihkan dari cadangan')
  const send = async (typed: object, content: Buffer) => {
    await sri.enter({ kode, kunci: paper.toLowerCase(), ...typed })
    await sri.attach('berkas', 'cadangan (1).setara', content)
    await pressButton()
  }
  for (const [typed, content, refusal] of [
    [{ kode: '0000-0000' }, file, 'Kode itu salah'],
    [{ kunci: paper.slice(0, -1) }, file, 'Ada huruf yang salah atau kurang'],
    [{ kunci: createRecoveryKey().rahasia }, file, 'tidak terbuka dengan kunci pemulihan ini'],
    [{}, Buffer.from('nik,nama\n'), 'bukan cadangan Setara'],
    [{}, file.subarray(0, -100), 'Berkas cadangan ini tidak utuh'],
  ] as const) {
    await send(typed, content)
    await sri.sees(refusal)
    assert.ok(!existsSync(register))
  }
  await send({}, file)
  await sri.sees('Pulih: 12 orang')
})

test('the restored register serves at once, with its officers, its destinations and the same paper', async () => {
  await server.until(/orang sungguhan/)
  assert.match(await readHome(), /diunduh atau disalin memuat keadaan[^]*12 orang/)
  assert.doesNotMatch(await readHome(), /tidak terlihat di|hapus semua berkas/)
  assert.equal(readSettings({ SETARA_DATA: register }).SETARA_CADANGAN_JAUH, 'kantor:data')
  assert.match(readFileSync(join(register, 'rclone.conf'), 'utf8'), /kantor/)
  writeFileSync(join(user, 'unduhan.setara'), await sri.download('Unduh cadangan'))
  assert.deepEqual([readdirSync(first), readdirSync(other)], [[], []])
})

test('the command restores the same file, and its register is remembered only once it has served', async () => {
  const screen = await type(other, 'pulihkan', join(user, 'unduhan.setara')).answer(`${paper}\n`)
  assert.match(screen, /Pulih: 12 orang/)
  assert.ok((await type(first, 'status').answer()).includes(register))
  await remove(join(other, '.setara'))
})

test('the home page asks for a download when work is a week old, and not for a week without work', async () => {
  assert.doesNotMatch(await comeBackAfter(8), /hanya ada di komputer ini/)
  await importFamilies(5)
  assert.doesNotMatch(await comeBackAfter(14), /hanya ada di komputer ini/)
  assert.match(await comeBackAfter(16), /hanya ada di komputer ini[^]*Penduduk/)
})

import assert from 'node:assert/strict'
import { hash, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { chmodSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { readStatus } from '../src/channels/citizen/sms/read/read-sms.ts'
import { openSetara, type Setara } from '../src/main/assembly/setara.ts'
import { createSetaraApp } from '../src/main/server/public-app.ts'
import { readConfig } from '../src/main/settings/config.ts'
import { startEmbedded } from '../src/platform/db/embedded/embedded.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { assertCarriesOn, assertOpens, assertReadable, select } from './released/assert-upgraded.ts'
import { QUIET, start } from './released/old-register.ts'
import type { App } from './released/open-site.ts'
import { FIRST_DAY, setTime } from './released/site.ts'
import { restoreRegister } from './released/stored-register.ts'
import { openCase } from './support/browser.ts'
import { root } from './support/cluster.ts'
import { runCommand } from './support/command.ts'
import { type Release, RELEASES } from './support/repository/release.ts'
import { within } from './support/server.ts'

const place = mkdtempSync(join(tmpdir(), 'setara-rilis-'))
chmodSync(place, 0o755) // the database server runs as another user
after(() => rmSync(place, { recursive: true }))

interface Held {
  tokens: Readonly<Record<string, string>>
  cases: Readonly<Record<string, { tiket: string; pin: string; usulan_id: string }>>
  keberatan_id: string
  dead: { individu_id: string }
}

/** The register of format 1, in a database where its own server would have had it. */
async function restoreFormat1(release: Release, home: string): Promise<Held> {
  const cluster = await startEmbedded({ home, durable: false })
  try {
    const env = { SETARA_DATA: home, DATABASE_URL: within(cluster.adminUrl, 'setara') }
    return JSON.parse((await restoreRegister(release, env)).screen)
  } finally {
    await cluster.close()
  }
}

function hashFolder(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => {
    const path = join(folder, name)
    return statSync(path).isFile() ? `${name} ${hash('sha1', readFileSync(path))}` : name
  })
}

/** Starts the converter, and kills it in the middle of its work. */
async function killConversion(old: string, home: string): Promise<void> {
  const run = start(root, ['--import', './bin/tsx-hook.mjs', 'src/main/cli.ts', 'konversi', home], {
    SETARA_DATA: old,
  })
  await run.waitFor(/\.\.\. keluarga/)
  run.child.kill('SIGKILL')
  await once(run.child, 'exit')
}

function officerOf(app: App, { tokens }: Held) {
  return (who: string, url: string, payload?: object) =>
    app.inject({
      url,
      method: payload ? 'POST' : 'GET',
      headers: { authorization: `Bearer ${tokens[who]}`, ...(!payload && { accept: 'text/html' }) },
      ...(payload && { payload }),
    })
}

/** Each ticket opens its case, also for an officer; each letter is there; the lists say who receives. */
async function assertArrived(setara: Setara, app: App, held: Held): Promise<void> {
  const ask = officerOf(app, held)
  for (const one of Object.values(held.cases)) {
    assert.equal(one.tiket.length, 11)
    assert.deepEqual(readStatus(`${one.tiket} ${one.pin}`), { tiket: one.tiket, pin: one.pin })
    await assertOpens(app, one)
    assert.doesNotMatch((await openCase(app, { ...one, pin: '000001' })).body, /name="sesi"/)
  }
  const read = (name: string) => assertOpens(app, held.cases[name] ?? assert.fail(name))
  assert.match(await read('didampingi'), /Ningsih/)
  assert.match(await read('ditetapkan'), /Sembako/)
  const pages = await select<{ url: string }>(
    setara,
    `(select distinct on (jenis, status) '/petugas/kasus/' || perkara_id as url from perkara)
     union all select '/petugas/pengesahan/' || pengesahan_id || unnest(array['', '/surat.pdf', '/bertanda-tangan']) from pengesahan`,
  )
  for (const { url } of pages) assert.equal((await ask('verifikator', url)).statusCode, 200, url)
  assert.match(
    (await ask('verifikator', `/petugas/kasus/${held.keberatan_id}`)).body,
    /Motor itu milik majikan/,
  )
  for (const [who, url] of Object.entries({
    menteri: '/petugas/penetapan',
    kepala: '/petugas',
    operator: '/petugas',
  }))
    assert.equal((await ask(who, url)).statusCode, 200, url)
  const people = await select(
    setara,
    `select (select status_hidup from individu where individu_id = '${held.dead.individu_id}') as dead,
       count(digabung_ke)::int as merged from individu`,
  )
  assert.deepEqual(people, [{ dead: 'meninggal', merged: 1 }])
}

/** Of hundreds of notices for the counter, those become letters whose case still waits for its person. */
async function assertFewLetters(setara: Setara, report: string): Promise<void> {
  const letters = await select<{ told: string }>(
    setara,
    `select concat_ws(' ', k.kode, p.status) as told from kabar k left join perkara p using (perkara_id)
     where k.kanal = 'surat' order by told`,
  )
  assert.deepEqual(
    [...new Set(letters.map(({ told }) => told))],
    [
      'sanggahan.jawab menunggu_jawaban',
      'usulan.perlu_dilengkapi perlu_dilengkapi',
      'usulan.perlu_perbaikan perlu_perbaikan',
    ],
  )
  assert.match(
    report,
    new RegExp(` ${letters.length} {2}kabar yang masih meminta.*\\n +\\d{3} {2}kabar lama lainnya`),
  )
}

/** An old import's result has each row's ticket, and the import knows that its proposals have moved on. */
async function assertImportKnown(setara: Setara, app: App, held: Held): Promise<void> {
  const ask = officerOf(app, held)
  const rows = await select<{ impor_id: string; baris: number; tiket: string }>(
    setara,
    'select impor_id, baris, tiket from usulan join tiket using (perkara_id) where impor_id is not null',
  )
  const { impor_id } = rows[0] ?? assert.fail('nothing was imported')
  const { body } = await ask('operator', `/impor/${impor_id}/hasil.csv`)
  for (const { baris, tiket } of rows) assert.match(body, new RegExp(`^"?${baris}\\b.*${tiket}`, 'm'))
  const undone = await ask('operator', '/api/v1/impor/takeBackImpor', {
    peristiwa_id: randomUUID(),
    impor_id,
  })
  assert.equal(undone.json().code, 'impor.sudah_berjalan')
}

/** A citizen and an officer take today's next step. */
async function assertGoesOn(setara: Setara, app: App, held: Held): Promise<void> {
  const waiting = held.cases['perlu_dilengkapi'] ?? assert.fail('nobody was asked for more')
  const { press } = await openCase(app, waiting)
  assert.equal((await press('withdrawUsulan')).statusCode, 200)
  // the appeal was reviewed in the old register, and a new head grants it
  const { data } = setara.config
  await runCommand(
    data,
    'petugas',
    'tambah',
    'Euis',
    '--peran',
    'kepala_opd',
    '--wilayah',
    '3201',
    '--dasar',
    'SK 9/2026',
  )
  const tokens = { ...held.tokens, euis: (await runCommand(data, 'petugas', 'token', 'Euis')).stdout.trim() }
  const ask = officerOf(app, { ...held, tokens })
  const decision = { peristiwa_id: randomUUID(), ke: 'dikabulkan', kata: 'Motor itu bukan milik Ibu.' }
  const url = `/api/v1/perkara/${held.keberatan_id}/decideKeberatan`
  assert.ok(
    (await ask('kepala', url, decision)).statusCode >= 400,
    'who refused the proposal decides no appeal',
  )
  const granted = await ask('euis', url, decision)
  assert.ok(granted.statusCode < 300, granted.body)
  const visited = held.cases['didampingi']?.usulan_id
  const asked = { peristiwa_id: randomUUID(), ke: 'perlu_dilengkapi', kata: 'Di mana Ibu tinggal?' }
  const answer = await ask('verifikator', `/api/v1/perkara/${visited}/requestCompletion`, asked)
  assert.ok(answer.statusCode < 300, answer.body)
  const moved = await select<{ status: string }>(
    setara,
    `select status from perkara where perkara_id in ('${waiting.usulan_id}', '${visited}',
       '${held.cases['tidak_layak']?.usulan_id}') order by status`,
  )
  assert.deepEqual(moved, [{ status: 'ditarik' }, { status: 'layak' }, { status: 'perlu_dilengkapi' }])
}

for (const release of RELEASES.filter(({ format }) => format === 1))
  test(`a register of ${release.name} is recognised, converted and carried on`, async (t) => {
    const [old, home] = [join(place, 'lama'), join(place, 'baru')]
    const held = await restoreFormat1(release, old)
    const started = await runCommand(old, 'migrasi')
    assert.match(started.stderr, /dibuat oleh Setara 0\.1\.0[^]*konversi FOLDER_BARU/)

    const untouched = hashFolder(old)
    await killConversion(old, home)
    renameSync(join(old, 'berkas'), join(place, 'berkas'))
    assert.match((await runCommand(old, 'konversi', home)).stderr, /berkas \S+ tidak ada/)
    renameSync(join(place, 'berkas'), join(old, 'berkas'))
    const { code, stdout, stderr } = await runCommand(old, 'konversi', home)
    assert.equal(code, 0, stderr)
    assert.match(stdout, / 2 {2}penggabungan\n[^]* 1 {2}foto\n[^]*Tidak punya tempat[^]*\d {2}benih: /)
    assert.equal((await runCommand(old, 'konversi', home)).stdout, stdout)
    assert.deepEqual(hashFolder(old).toSorted(), untouched.toSorted())
    assert.match(
      (await runCommand(home, 'konversi', join(place, 'lagi'))).stderr,
      /bukan buatan versi 0\.1\.0/,
    )

    const setara = await openSetara(readConfig({ ...QUIET, SETARA_DATA: home }))
    const app = createSetaraApp(setara)
    try {
      // by the real clock the stored tokens and consents would run out
      await withClient(setara.urls.setara_migrasi, (owner) => setTime(owner, FIRST_DAY, '10:00'))
      await assertReadable(setara)
      await assertFewLetters(setara, stdout)
      await assertArrived(setara, app, held)
      await assertImportKnown(setara, app, held)
      await assertGoesOn(setara, app, held)
      await assertCarriesOn(t, release, setara, app, held.tokens)
    } finally {
      await app.close()
      await setara.close()
    }
  })

import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { createCase } from '../../../../test/support/cases.ts'
import { runCommand } from '../../../../test/support/command.ts'
import { playList } from '../../../../test/support/aid/daerah.ts'
import { createTestDatabase } from '../../../../test/support/database.ts'
import { playMonth } from '../../../../test/support/aid/ministry.ts'
import { openPublicLog } from '../../../../test/support/aid/public-log.ts'
import { createRegency } from '../../../../test/support/regency.ts'
import { openSalinanDoors } from '../../../../test/support/acts/salinan.ts'
import type { Entry } from '../../../platform/cadangan/bundle.ts'
import { readRecipient, readRecoveryKey } from '../../../platform/cadangan/recovery-key.ts'
import { openSealed, readSealed, writeSealed } from '../../../platform/cadangan/sealed-file.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'

const testDb = await createTestDatabase()
const { owner } = testDb
const regency = await createRegency(testDb)
const log = await openPublicLog(regency)
const folder = mkdtempSync(join(tmpdir(), 'setara-salinan-'))
after(async () => {
  await log.close()
  await testDb.close()
  rmSync(folder, { recursive: true })
})

// Eight families that are alike, so the seed decides who gets the three places.
const NAMES = [
  'Siti Aminah',
  'Wayan Sudana',
  'Maria Goreti',
  'Ujang',
  'Rosmawati',
  'Yohanes',
  'Halimah',
  'Sariyem',
]
for (const nama of NAMES) await createCase(regency, nama, 'lolos')
await owner.query(`update individu set nik_bi = sha256(individu_id::text::bytea)`)
await owner.query(
  `insert into desil (keluarga_id, sumber, versi, tanggal, desil, kode_kabkota)
   select unnest($1::uuid[]), 'DTSEN', '2026-1', '2026-10-01', 2, '3201'`,
  [NAMES.map((nama) => uuidFrom('keluarga', nama))],
)
await playMonth(regency, {
  periode: '2026-11',
  benih: 'padi menguning',
  dasar: 'Kepmensos 210/2026',
  kuota: 3,
})
await testDb.setJam('2026-12-05T09:00:00+07:00')
await playList(regency, { kode_program: 'BLT_DESA', periode: '2026-12' })
await log.sequence()
await playMonth(regency, { periode: '2026-12', benih: 'jagung muda', dasar: 'Kepmensos 230/2026', kuota: 4 })

// The auditor's machine: no register, and none of its keys.
const home = join(folder, 'tanpa-register')
mkdirSync(home)
const key = join(folder, 'kunci.txt')
const publik = /^age1\w+$/m.exec((await runCommand(home, 'auditor', 'kunci', key)).stdout)?.[0] ?? ''
const compute = (file: string, secret = key) =>
  runCommand(home, 'auditor', 'hitung', file, '--rahasia', secret, '--situs', log.address)
const hashIn = (stdout: string) => /^Sidik daftar: (\w{64})$/m.exec(stdout)?.[1]

async function take(list: string): Promise<string> {
  const { request, release, download } = openSalinanDoors(regency)
  const id = uuidFrom('salinan', list)
  await request('melati', id, list, publik)
  await release('budi', id)
  await release('hendra', id)
  writeFileSync(join(folder, list), (await download('melati', id)).rawPayload)
  return join(folder, list)
}

async function rootOf(table: string, periode: string): Promise<string> {
  const { rows } = await owner.query(`select encode(akar, 'hex') as akar from ${table} where periode = $1`, [
    periode,
  ])
  return rows[0].akar
}

async function readCopy(file: string): Promise<Entry[]> {
  const identity = readRecoveryKey(readFileSync(key, 'utf8').split('\n')[1] ?? '')
  const fileKey = identity && (await openSealed(file, identity))
  assert.ok(fileKey)
  const entries: Entry[] = []
  for await (const entry of readSealed(file, fileKey)) entries.push(entry)
  return entries
}

/** The copy with other content, encrypted to the auditor again: anybody can do that. */
async function change(file: string, from: RegExp, to: string): Promise<string> {
  const entries = await readCopy(file)
  const recipient = readRecipient(publik)
  assert.ok(recipient && entries.some(({ isi }) => isi.toString().search(from) >= 0), `${from}`)
  async function* changed(): AsyncGenerator<Entry> {
    for (const { nama, isi } of entries) yield { nama, isi: Buffer.from(isi.toString().replace(from, to)) }
  }
  const path = join(folder, uuidFrom(file, from.source, to))
  await writeSealed(path, recipient, changed())
  return path
}

const november = await take('3201 2026-11')

test('a month that goes on from the one before gives its hash, and is called the same once the log has it', async () => {
  const december = await take('3201 2026-12')
  const early = await compute(december)
  assert.equal(early.code, 1)
  assert.match(early.stdout, /^TIDAK ADA/m, early.stderr)
  await log.sequence()
  const { code, stdout } = await compute(december)
  assert.equal(hashIn(stdout), await rootOf('penetapan_kabkota', '2026-12'))
  assert.match(stdout, /^SAMA: sidik daftar dengan entri \d+ log publik/m)
  assert.equal(code, 0, stdout)
  assert.deepEqual(readdirSync(home), [])
  for (const { isi } of await readCopy(december)) for (const nama of NAMES) assert.ok(!isi.includes(nama))
})

test('so does a programme that the regency decides itself', async () => {
  const { code, stdout, stderr } = await compute(await take('3201 2026-12 BLT_DESA'))
  assert.equal(hashIn(stdout), await rootOf('daftar_daerah', '2026-12'), stderr)
  assert.equal(code, 0, stdout)
})

test('the copy proves offline that the log has the list, and only this list', async () => {
  const { vkey } = await log.remote.readKey()
  const offline = (file: string) =>
    runCommand(home, 'auditor', 'hitung', file, '--rahasia', key, '--kunci', vkey)
  const { code, stdout } = await offline(november)
  assert.match(`${code} ${stdout}`, /^0 .*SAMA: sidik daftar dan manifes dengan entri \d+/s)
  const other = await offline(await change(november, /\\nindex \d+/, '\\nindex 0'))
  assert.match(`${other.code} ${other.stdout}`, /^1 .*BERBEDA: bukti dalam salinan/s)
})

for (const [what, from, to] of [
  ['fact', /^(fakta_keluarga\n(?:[^\t]+\t){5})2/, '$19'],
  ['rule', /(?<="cel":"[^"]*desil )<=/g, '>'],
  ['seed', /(?<="benih":")padi menguning/, 'padi rebah'],
] as const)
  test(`a changed ${what} gives another hash than the log has`, async () => {
    const { code, stdout, stderr } = await compute(await change(november, from, to))
    assert.ok(hashIn(stdout), stderr)
    assert.notEqual(hashIn(stdout), await rootOf('penetapan_kabkota', '2026-11'))
    assert.match(stdout, /^BERBEDA: data, aturan.*^BERBEDA: sidik daftar dengan entri/ms)
    assert.equal(code, 1)
  })

test('a manifest that names another seed than the one used is noticed, though the lines are the same', async () => {
  const { code, stdout } = await compute(await change(november, /(?<=\\"benih\\":\\")padi/, 'ketan'))
  assert.match(
    stdout,
    /^BERBEDA: data, aturan.*^BERBEDA: manifes dengan entri.*^SAMA: sidik daftar dengan entri/ms,
  )
  assert.equal(code, 1)
})

test('a cut file, a rule that is none and another key each get a clear refusal; no key is overwritten', async () => {
  const cut = join(folder, 'terpotong')
  writeFileSync(cut, readFileSync(november).subarray(0, -1))
  for (const file of [cut, await change(november, /"belum":\d+/, '"belum":"lima"')]) {
    const { code, stdout, stderr } = await compute(file)
    assert.deepEqual([code, stdout], [1, ''])
    assert.match(stderr, /terpotong, berubah, atau bukan salinan/)
  }
  const other = join(folder, 'lain.txt')
  await runCommand(home, 'auditor', 'kunci', other)
  assert.match((await compute(november, other)).stderr, /tidak bisa dibuka dengan kunci ini/)
  assert.match((await runCommand(home, 'auditor', 'kunci', key)).stderr, /sudah ada/)
})

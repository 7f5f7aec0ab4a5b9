import assert from 'node:assert/strict'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { remove } from '../../../../test/support/cluster.ts'
import { runCommand } from '../../../../test/support/command.ts'
import { copyMigratedServer } from '../../../../test/support/operation/migrated-home.ts'
import { periodeOf } from '../../../core/periode/periode.ts'
import { generatePopulation } from '../../../demo/simulasi/population/generate-populasi.ts'
import { spawnDukcapil } from '../../../demo/simulasi/dukcapil/spawn-dukcapil.ts'
import { writePopulation } from '../../../demo/simulasi/population/write-population.ts'

// Tests the commands themselves: with a regency of Papua, its fake registry, and no worker.
const OPTIONS = { kode_kabkota: '9501', keluarga: 40, seed: 7 }
const home = mkdtempSync(join(tmpdir(), 'setara-padan-'))
await copyMigratedServer(home)
await writePopulation(OPTIONS, join(home, 'berkas'))
const dukcapil = await spawnDukcapil(join(home, 'berkas', 'dukcapil.jsonl'))
after(async () => {
  // later files of the lane share this environment
  delete process.env['SETARA_DUKCAPIL_URL']
  await dukcapil.stop()
  await remove(home)
})
const people = [...generatePopulation(OPTIONS)].flatMap(({ anggota }) => anggota)
const jalan = (...more: string[]) => runCommand(home, 'pemadanan', 'jalan', '--kabkota', '9501', ...more)

test('without the registry’s address it says what to do', async () => {
  const { code, stderr } = await jalan()
  assert.equal(code, 1)
  assert.match(stderr, /SETARA_DUKCAPIL_URL/)
})

test('a regency is matched and reported by village; the same command again asks about nobody', async () => {
  process.env['SETARA_DUKCAPIL_URL'] = dukcapil.url
  const made = await runCommand(home, 'generate', '--kabkota', '9501', '--keluarga', '40', '--seed', '7')
  assert.equal(made.code, 0, made.stderr)
  const first = await jalan()
  assert.equal(first.code, 0, first.stderr)
  assert.match(first.stdout, new RegExp(`${people.length} orang ditanyakan`))
  assert.match(first.stderr, /sampai desa 9501/)
  await dukcapil.setControl({ mode: 'hidup' })
  const second = await jalan()
  assert.match(second.stdout, / 0 orang ditanyakan/)
  assert.equal(await dukcapil.countCalls(), 0)

  const periode = periodeOf(new Date())
  const { stdout, code } = await runCommand(home, 'pemadanan', 'laporan', '--periode', periode, '--desa')
  assert.equal(code, 0)
  assert.match(stdout, /Kolom yang berbeda/)
  assert.match(stdout, /operator_desa {2}tidak_padan/)
  const total = /^9501 +(.+)$/m.exec(stdout)?.[1]?.split(/ +/).map(Number) ?? []
  assert.equal(
    total.reduce((sum, jumlah) => sum + jumlah, 0),
    people.length,
  )
  for (const { nama_lengkap, nik } of people) {
    assert.ok(nik === null || !stdout.includes(nik))
    assert.ok(!stdout.includes(nama_lengkap), nama_lengkap)
  }
})

test('the registry is down: exit code 1, and nothing is lost', async () => {
  await dukcapil.setControl({ mode: 'mati' })
  const { code, stdout } = await jalan('--semua')
  assert.equal(code, 1)
  assert.match(stdout, /Tidak dihitung melawan siapa pun/)
  await dukcapil.setControl({ mode: 'hidup' })
  assert.equal((await jalan('--semua')).code, 0)
})

test('codes of 2021 are imported; invalid cells are reported by row and column', async () => {
  const path = join(home, 'lama.csv')
  const nik = people.find((orang) => orang.nik !== null)?.nik
  writeFileSync(path, `nik,kode\n${nik},MK\n${nik},XX\n`)
  const { code, stdout, stderr } = await runCommand(home, 'pemadanan', 'impor-lama', path)
  assert.equal(code, 0)
  assert.match(stdout, /Tersimpan: 1\./)
  assert.match(stderr, /baris 3, kolom kode/)
})

test('invented NIKs go to no other address than that of the stand-in', async () => {
  // the same stand-in under another name, so that a call would be counted
  process.env['SETARA_DUKCAPIL_URL'] = dukcapil.url.replace('127.0.0.1', '[::ffff:127.0.0.1]')
  await dukcapil.setControl({ mode: 'hidup' })
  const { code, stderr } = await jalan('--semua')
  assert.deepEqual([code, await dukcapil.countCalls()], [1, 0])
  assert.match(stderr, /buatan, jadi hanya ditanyakan kepada tiruan/)
})

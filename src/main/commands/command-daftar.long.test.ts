import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { runCommand } from '../../../test/support/command.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
after(() => rmSync(home, { recursive: true }))
const ask = (keadaan: string) =>
  runCommand(home, 'daftar', '--kabkota', '3201', '--keadaan', keadaan, '--dasar', 'Perbup 12/2026')

test('the command opens no list by itself and names the page where two officers do; a closed one stays closed', async () => {
  const opened = await ask('buka')
  assert.equal(opened.code, 1)
  assert.match(opened.stderr, /masih tertutup[^]*\/petugas\/daftar/)
  const closed = await ask('tutup')
  assert.deepEqual(
    [closed.code, closed.stdout.trim()],
    [0, 'Daftar penerima di desa-desa Kabupaten Bogor kini tertutup.'],
  )
  assert.match((await ask('lain')).stderr, /--keadaan/)
})

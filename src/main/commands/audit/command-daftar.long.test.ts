import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { runCommand } from '../../../../test/support/command.ts'
import { copyMigratedServer } from '../../../../test/support/operation/migrated-home.ts'
import { withClient } from '../../../platform/db/prepare-database.ts'
import { addPetugas } from '../../../core/petugas/petugas-command.ts'
import { openSetara } from '../../assembly/setara.ts'
import { readConfig } from '../../settings/config.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
after(() => rmSync(home, { recursive: true }))
await copyMigratedServer(home)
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

test('it closes a list that two officers have opened, on record', async (t) => {
  const setara = await openSetara(readConfig({ SETARA_DATA: home, SETARA_LOG: 'silent' }))
  t.after(() => setara.close())
  const query = (text: string) => withClient(setara.urls.setara_migrasi, (owner) => owner.query(text))
  for (const [nama, peran] of Object.entries({ Lestari: 'menteri', Ratna: 'pusdatin' }))
    await addPetugas(setara, { nama, peran, wilayah: '', dasar: 'SK 1/2026' })
  await query(`insert into daftar_kebijakan (kebijakan_id, urutan, terbuka, dasar, penugasan_id, petugas_id, tugas,
      penugasan_kedua_id, petugas_kedua_id, tugas_kedua, kode_kabkota)
    select gen_random_uuid(), 1, true, 'Perbup 3/2026', a.penugasan_id, a.petugas_id, '', b.penugasan_id, b.petugas_id, '', '3201'
    from penugasan a, penugasan b where a.peran = 'menteri' and b.peran = 'pusdatin'`)
  assert.match((await ask('buka')).stdout, /kini terbuka untuk umum, menurut Perbup 3/)
  const closed = await ask('tutup')
  assert.equal(closed.code, 0, closed.stderr)
  assert.match((await ask('buka')).stderr, /masih tertutup/)
  assert.equal((await query(`select from audit where jenis = 'daftar.decide'`)).rowCount, 1)
})

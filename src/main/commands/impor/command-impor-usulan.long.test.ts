import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { runCommand } from '../../../../test/support/command.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-uji-'))
after(() => rmSync(home, { recursive: true }))
const write = (name: string, text: string) => {
  writeFileSync(join(home, name), text)
  return join(home, name)
}
const check = (path: string, ...more: string[]) =>
  runCommand(join(home, 'data'), 'impor', 'usulan', path, ...more)
const good = write('baik.csv', 'nik,nama_lengkap,kode_desa\n12,Siti Contoh,3201011001\n')

test('a check writes its result, exits with 0 although a row has codes, and starts no database', async () => {
  const hasil = join(home, 'hasil.csv')
  const { code, stdout } = await check(good, '--uji', '--hasil', hasil, '--tanggal', '2026-11-21')
  assert.equal(code, 0)
  assert.match(stdout, /1 baris dibaca/)
  assert.match(readFileSync(hasil, 'utf8'), /^baris,kode,temuan\n2,A01 A15,/)
  assert.ok(!existsSync(join(home, 'data')))
})

test('a file damaged by a spreadsheet is refused with exit code 2, and nothing is written', async () => {
  const damaged = write('rusak.csv', 'nik,nama_lengkap,kode_desa\n"3,20102E+15",Siti Contoh,3201011001\n')
  const before = readdirSync(home)
  const { code, stdout, stderr } = await check(damaged, '--uji', '--hasil', join(home, 'rusak-hasil.csv'))
  assert.equal(code, 2)
  assert.equal(stdout, '')
  assert.match(stderr, /Tidak ada yang disimpan/)
  assert.deepEqual(readdirSync(home), before)
})

test('errors: no officer for storing, a missing file, a wrong date, a result path equal to the input', async () => {
  const said = async (pattern: RegExp, path: string, ...more: string[]) => {
    const { code, stderr } = await check(path, ...more)
    assert.equal(code, 1)
    assert.match(stderr, pattern)
  }
  await said(/--petugas NAMA/, good)
  await said(/tidak bisa dibaca/, join(home, 'tidak-ada.csv'), '--uji')
  await said(/--tanggal/, good, '--uji', '--tanggal', '2026-02-29')
  await said(/--kamus/, good, '--uji', '--kamus', 'lain')
  await said(/tertimpa/, good, '--uji', '--hasil', good)
  await said(/tidak bisa dibaca/, home, '--uji')
  for (const hasil of [join(home, 'tidak-ada', 'hasil.csv'), home, join(good, 'hasil.csv'), '/dev/null'])
    await said(/Hasil tidak bisa ditulis/, good, '--uji', '--hasil', hasil)
})

test('a check names no person outside a terminal, gives its questions as JSON, and takes their answers', async () => {
  const file = write(
    'kode.csv',
    `nama_lengkap,jenis_kelamin,hubungan_keluarga,kode_desa,Status Akhir
Ujang Contoh,L,1,3201011001,meninggal
Siti Contoh,P,2,3201011001,hidup
`,
  )
  const plain = await check(file, '--uji')
  assert.match(plain.stdout, /--jawab "kolom.4=-": Hal lain[\s\S]*--kamus dtks/)
  const json = await check(file, '--uji', '--json', '--jawab', 'kolom.4=-;kamus=dtks')
  assert.doesNotMatch(plain.stdout + json.stdout, /Ujang|Siti/)
  const { pertanyaan, kolom_berkas, laporan } = JSON.parse(json.stdout)
  assert.deepEqual(
    [
      pertanyaan.slice(0, 2).map((one: { parameter: string }) => one.parameter),
      pertanyaan[1].jawaban,
      kolom_berkas[4].sebagai,
      laporan[0],
    ],
    [['daftar', 'kamus'], 'dtks', '', '2 baris dibaca, 0 belum bisa disimpan.'],
  )
  assert.match((await check(file, '--uji', '--jawab', 'kolom=4')).stderr, /--jawab/)
})

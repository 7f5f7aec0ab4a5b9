import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { root } from '../../../test/support/cluster.ts'
import { runCommand } from '../../../test/support/command.ts'

const home = mkdtempSync(join(tmpdir(), 'setara-survei-'))
after(() => rmSync(home, { recursive: true }))
const count = (...argv: string[]) => runCommand(home, 'survei', 'hitung', ...argv)
const sampleOf = (name: string) => join(root, 'data', 'survei', name)

function assertClose(found: unknown, expected: unknown, path: string): void {
  if (typeof found === 'number' && typeof expected === 'number')
    return assert.ok(Math.abs(found - expected) < 1e-6, `${path}: ${found}, not ${expected}`)
  if (!(found instanceof Object && expected instanceof Object)) return assert.equal(found, expected, path)
  assert.deepEqual(Object.keys(found).toSorted(), Object.keys(expected).toSorted(), path)
  for (const [key, value] of Object.entries(expected))
    assertClose(Reflect.get(found, key), value, `${path}.${key}`)
}

for (const name of ['kecil', 'tepi', 'lembar'])
  test(`the estimates of the sample ${name} equal those of R’s survey package`, async () => {
    const expected = JSON.parse(readFileSync(sampleOf(`${name}.json`), 'utf8'))
    const split = expected.menurut === null ? [] : ['--menurut', expected.menurut]
    const { code, stdout, stderr } = await count(sampleOf(`${name}.csv`), '--json', ...split)
    assert.equal(code, 0, stderr)
    assertClose(JSON.parse(stdout), expected, name)
  })

/** n, degrees of freedom, estimate, standard error and interval: `svyciprop` on a subset of the design, in R 4.5.3 with `survey` 4.5. */
const FROM_R = {
  inklusi_tidak_miskin: [189, 26, 0.17267337, 0.02200264, 0.13200032, 0.22266403],
  kepala_perempuan: [39, 21, 0.39662181, 0.0848291, 0.23926375, 0.57873883],
  kepala_laki_laki: [90, 23, 0.55548204, 0.06230575, 0.42576811, 0.67805116],
  kepala_lansia: [55, 19, 0.45443335, 0.06711417, 0.32095952, 0.59479369],
  kepala_bukan_lansia: [73, 24, 0.54335105, 0.05944026, 0.42053178, 0.66111614],
  disabilitas: [28, 16, 0.73429097, 0.0805326, 0.53531415, 0.86892816],
  tanpa_disabilitas: [97, 25, 0.42782297, 0.03986729, 0.34838144, 0.51116902],
}

test('exclusion by group and inclusion among the non-poor equal R’s domain estimates', async () => {
  const { semua } = JSON.parse((await count(sampleOf('golongan.csv'), '--json', '--lengkap')).stdout)
  const found = { ...semua.eksklusi_golongan, inklusi_tidak_miskin: semua.inklusi_tidak_miskin }
  for (const [name, expected] of Object.entries(FROM_R)) {
    const { n, db, nilai, se, bawah, atas } = found[name]
    assertClose([n, db, nilai, se, bawah, atas], expected, name)
  }
})

test('a file without the questions gives each group as not asked', async () => {
  const { semua } = JSON.parse((await count(sampleOf('tepi.csv'), '--json', '--lengkap')).stdout)
  assert.deepEqual(Object.values(semua.eksklusi_golongan), Array(6).fill(null))
  assert.match((await count(sampleOf('tepi.csv'))).stdout, /kepala_perempuan +tidak ditanyakan/)
})

test('too small a sample says so and gives no number', async () => {
  const { stdout } = await count(sampleOf('kecil.csv'))
  assert.match(stdout, /eksklusi +sampel terlalu kecil/)
  assert.doesNotMatch(stdout, /%/)
})

test('a title that names two columns is not the head', async () => {
  const file = join(home, 'judul.csv')
  writeFileSync(file, 'Miskin,Penerima\nstrata,psu,bobot,miskin,penerima\nkota,1,2,1,0\ndesa,2,2,1,1\n')
  assert.equal(JSON.parse((await count(file, '--json')).stdout).strata, 2)
})

test('headings may have capitals, and strata that look alike and weights that may be thousands are named', async () => {
  const file = join(home, 'mirip.csv')
  writeFileSync(file, 'Strata,PSU,Bobot,Miskin,Penerima\nkota,1,2,1,0\nKota.,2,1.200,1,1\n')
  const { stdout, stderr } = await count(file, '--json')
  assert.equal(JSON.parse(stdout).strata, 2)
  assert.match(stderr, /"kota","Kota\."\] dihitung terpisah/)
  assert.match(stderr, /baris 3, kolom bobot: "1\.200" dibaca sebagai pecahan/)
})

const HEAD = 'strata;psu;bobot;miskin;penerima;fpc\n'
const SOUND = `${HEAD}a;1;1e-04;1;0;2\n`
const FAULTS: readonly (readonly [string, RegExp, ...string[]])[] = [
  [`${SOUND}a;2;0;1;0;2`, /baris 3, kolom bobot/],
  [`${SOUND}\na;2;1.200,5;1;0;2`, /baris 4, kolom bobot/],
  [`${SOUND}a;2;0x10;1;0;2`, /baris 3, kolom bobot/],
  [`${SOUND}a;2;1e999;1;0;2`, /baris 3, kolom bobot/],
  [`${SOUND}a; ;1;1;0;2`, /baris 3, kolom psu/],
  [`${SOUND}a;2;1;ya;0;2`, /baris 3, kolom miskin/],
  [`${SOUND}a;2;1;1;2;2`, /baris 3, kolom penerima/],
  [`${SOUND}a;2;1;1;0;3`, /baris 3, kolom fpc/],
  [`${SOUND}a;2;1;1;0;`, /baris 3, kolom fpc/],
  [`${SOUND}a;2;1;1;0;2\na;3;1;1;0;2`, /baris 2, kolom fpc/],
  ['strata,psu,bobot,miskin,penerima\na,1,2,1,1,0\n', /baris 2, kolom ke-6/],
  ['strata,psu,miskin,penerima\na,1,1,0\n', /kolom bobot/],
  ['strata,psu,bobot,miskin,penerima,Umur Kepala\na,1,2,1,1,1961\n', /baris 2, kolom umur_kepala/],
  ['strata,psu,bobot,miskin,penerima,kelamin_kepala\na,1,2,1,1,0\n', /baris 2, kolom kelamin_kepala/],
  [`Sampel 2026\n${SOUND}a;2;0;1;0;2`, /baris 4, kolom bobot/],
  [SOUND, /kolom wilayah/, '--menurut', 'wilayah'],
  [HEAD, /Tidak ada baris data/],
]

test('a faulty file is refused with its row and column, and nothing is printed', async () => {
  const file = join(home, 'sampel.csv')
  for (const [text, told, ...options] of FAULTS) {
    writeFileSync(file, text)
    const { code, stdout, stderr } = await count(file, '--json', ...options)
    assert.deepEqual([code, stdout], [1, ''], text)
    assert.match(stderr, told)
  }
})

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

test('too small a sample says so and gives no number', async () => {
  const { stdout } = await count(sampleOf('kecil.csv'))
  assert.match(stdout, /eksklusi +sampel terlalu kecil/)
  assert.doesNotMatch(stdout, /%/)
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

import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { normalizeNama } from '../../../platform/lib/text/name.ts'
import { kunciCari, kunciOf, readWords } from './search-keys.ts'

const DESA = '3201011001'
const keysOf = (nama: string, tanggal_lahir: string | null = null) =>
  new Set(kunciOf({ nama_norm: normalizeNama(nama).norm, tanggal_lahir, kode_desa: DESA }))

function asked(
  typed: string,
  change: Partial<{ tahun: number[]; desa: string[]; kode_kabkota: string }> = {},
) {
  const kata = normalizeNama(typed).tokens.map((word) => readWords(word))
  const [narrow = [], awal = [], wide = []] = kunciCari({
    kode_kabkota: '3201',
    tahun: [],
    desa: [],
    kata,
    ...change,
  })
  return { narrow: [...narrow, ...awal], wide }
}
const meets = (keys: ReadonlySet<number>, wanted: readonly number[]) => wanted.some((key) => keys.has(key))

test('names as people write them find the person, by keys that few people share', () => {
  for (const [nama, typed] of [
    ['Siti Nurbaya', 'nurbaya siti'],
    ['Siti Nurbaya', 'sitti noerbaja'],
    ['Siti Nurbaya', 'siti n'],
    ['Siti Nurbaya', 's nurbaya'],
    ['Sukarno', 'Soekarno'],
    ['Joko Susilo', 'Djoko Soesilo'],
    ['Nur Hayati Dewi', 'nurhayati dewi'],
    ['Muhamad Rizki Pratama', 'moh. riski'],
    ['Ayu Lestari', 'A. Lestari'],
    ['Joko Purnomo', 'J Purnomo'],
  ] as const)
    assert.ok(meets(keysOf(nama), asked(typed).narrow), `${typed} → ${nama}`)
})

test('the wide keys find a single word and joined words; the narrow keys find a one-word name with a wrong sound', () => {
  assert.ok(meets(keysOf('Siti Nurbaya'), asked('nurbaya').wide))
  assert.ok(meets(keysOf('Nur Hayati'), asked('nurhayati').wide))
  assert.ok(meets(keysOf('Nurhayati'), asked('nur hayati').wide))
  assert.ok(meets(keysOf('Sukinem'), asked('sukirem').narrow))
  assert.ok(!meets(keysOf('Siti Nurbaya'), asked('wagiman').wide))
})

test('a word and the year of birth find a person, also one year earlier or later if asked for', () => {
  const born = keysOf('Wayan Sudarsana', '1961-08-17')
  assert.ok(meets(born, asked('wayan', { tahun: [1960, 1961, 1962] }).narrow))
  assert.ok(!meets(born, asked('wayan', { tahun: [1962, 1963] }).narrow))
  assert.ok(!meets(keysOf('Wayan Sudarsana'), asked('wayan', { tahun: [1961] }).narrow), 'no date, no year')
})

test('keys depend on the place: another regency, or another village if villages are given, has other keys', () => {
  const keys = keysOf('Siti Nurbaya', '1961-08-17')
  const elsewhere = asked('siti nurbaya', { kode_kabkota: '3202', tahun: [1961] })
  assert.ok(!meets(keys, [...elsewhere.narrow, ...elsewhere.wide]))
  assert.ok(meets(keys, asked('nurbaya', { desa: ['3201011002', DESA] }).narrow))
  assert.ok(!meets(keys, asked('nurbaya', { desa: ['3201011002'] }).narrow))
  assert.deepEqual(asked('nurbaya', { desa: [DESA] }).wide, [], 'a village is small: nothing wider is needed')
})

const word = fc.stringMatching(/^[bcdfgklmnprstw][aiueo][a-z]{1,7}$/)

test('any two words of a name find it in any order; keys are unique and fit an integer', async () => {
  await fc.assert(
    fc.property(fc.uniqueArray(word, { minLength: 2, maxLength: 5 }), fc.nat(), fc.nat(), (words, i, j) => {
      const norm = normalizeNama(words.join(' '))
      fc.pre(norm.tokens.length >= 2)
      const one = norm.tokens[i % norm.tokens.length] ?? ''
      const other = norm.tokens[j % norm.tokens.length] ?? ''
      const keys = kunciOf({ nama_norm: norm.norm, tanggal_lahir: null, kode_desa: DESA })
      const typed = asked(`${other} ${one}`)
      assert.ok(meets(new Set(keys), [...typed.narrow, ...typed.wide]))
      assert.equal(new Set(keys).size, keys.length)
      assert.ok(keys.every((key) => Number.isInteger(key) && key >= -(2 ** 31) && key < 2 ** 31))
    }),
  )
})

test('an empty name has no keys', () => {
  assert.deepEqual(kunciOf({ nama_norm: '', tanggal_lahir: '1961-08-17', kode_desa: DESA }), [])
  assert.deepEqual(asked('...'), { narrow: [], wide: [] })
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { strictNama } from '../../../platform/lib/text/strict-name.ts'
import { isLikeNama } from '../../../platform/lib/text/name-similarity.ts'
import { Random } from '../random.ts'
import { createNama, drawClan } from './make-name.ts'
import { blurTanggal, fromOldSpelling, misspell, toOldSpelling } from './typing-errors.ts'
import { CULTURES, type Culture } from './name-cultures.ts'

const YEAR = [1945, 1975, 2005] as const
const culture = Object.keys(CULTURES) as Culture[]

function namesOf(of: Culture, random: Random): string[] {
  return Array.from({ length: 900 }, (_, n) =>
    createNama(random, {
      culture: of,
      jenis_kelamin: n % 2 === 0 ? 'L' : 'P',
      tahun_lahir: YEAR[n % 3] ?? 1975,
      marga: drawClan(random, of),
      urutan: n % 5,
      nama_ayah: 'Hasan',
    }),
  )
}

test('in every ethnic group, misspelt names are recognised, and different people are rarely taken for one', () => {
  const random = new Random(3)
  for (const of of culture) {
    const names = namesOf(of, random)
    const isSame = (a: string, b: string) => strictNama(a) === strictNama(b) || isLikeNama(a, b)
    const known = names.filter((nama) => isSame(nama, misspell(random, nama))).length / names.length
    assert.ok(known > 0.91, `${of}: ${known} of the misspelt names are known again`)
    const strangers = names.filter((nama, at) => at > 0 && isSame(nama, names[at - 1] ?? '')).length
    assert.ok(strangers / names.length < 0.01, `${of}: ${strangers} strangers taken for one another`)
  }
})

test('names consist of words; they are single, or include a clan, where the ethnic group does so', () => {
  const random = new Random(5)
  for (const of of culture) {
    const names = namesOf(of, random)
    for (const nama of names) assert.match(nama, /^[A-Z][A-Za-z.']*([ -][A-Za-z.'-]+)*$/, `${of}: ${nama}`)
    const single = names.filter((nama) => !nama.includes(' ')).length / names.length
    assert.ok('marga' in CULTURES[of] ? single < 0.1 : single < 0.6, `${of}: ${single} single names`)
  }
  assert.ok(namesOf('bali', random).some((nama) => /^(I|Ni) (Wayan|Made|Nyoman|Ketut) /.test(nama)))
  assert.ok(namesOf('banjar', random).some((nama) => / bin(ti)? Hasan$/.test(nama)))
})

test('old spelling and back again, and dates that stay valid dates', () => {
  assert.equal(toOldSpelling('Suparjo Cipto'), 'Soepardjo Tjipto')
  assert.equal(fromOldSpelling('Soepardjo Tjipto'), 'Suparjo Cipto')
  assert.equal(toOldSpelling('Soeharto'), 'Soeharto')
  const random = new Random(9)
  for (let n = 0; n < 2000; n += 1) {
    const tanggal = `${1930 + (n % 90)}-${String(1 + (n % 12)).padStart(2, '0')}-${String(1 + (n % 28)).padStart(2, '0')}`
    const blurred = blurTanggal(random, tanggal)
    assert.equal(new Date(`${blurred}T00:00:00Z`).toISOString().slice(0, 10), blurred)
  }
  assert.match(blurTanggal(new Random(1), '2004-02-29'), /^\d{4}-\d\d-\d\d$/)
})

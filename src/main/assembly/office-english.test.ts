import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { sayValue } from '../../channels/office/frame/words.ts'
import PHRASES from '../../platform/lib/english.json' with { type: 'json' }
import { langOf, phrase, say, showIn } from '../../platform/lib/language.ts'
import { PROBLEMS } from '../../platform/lib/problem.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { ALASAN_SANGGAHAN } from '../../oversight/sanggahan/alasan.ts'
import { TUGAS_PADAN } from '../../records/padan/tasks.ts'
import { OFFICE_SECTIONS } from './features.ts'
import { root } from './setara.ts'

function withoutEnglish(texts: readonly string[]): string[] {
  return [...new Set(texts)].filter((text) =>
    showIn('en', () => langOf(phrase(text)) && phrase(text) === text),
  )
}

test('english.json has every problem, menu entry, reason and task', () => {
  const texts = [
    ...Object.values(PROBLEMS).flatMap(({ pesan, langkah }) => [pesan, langkah]),
    ...OFFICE_SECTIONS.flatMap(({ nama, keterangan }) => [nama, keterangan]),
    ...Object.values(ALASAN_SANGGAHAN).map(({ nama }) => nama),
    ...Object.values(TUGAS_PADAN).flatMap((one) => one?.tugas ?? []),
  ]
  assert.deepEqual(withoutEnglish(texts), [])
})

test('english.json has every text that the code gives to phrase()', () => {
  const cwd = join(root, 'src')
  const texts = globSync('**/*.{ts,tsx}', { cwd, exclude: ['**/*.test.*'] }).flatMap((file) =>
    [...readFileSync(join(cwd, file), 'utf8').matchAll(/\bphrase\(\s*'([^']+)'/g)].map(
      ([, text = '']) => text,
    ),
  )
  assert.ok(texts.length > 100)
  assert.deepEqual(withoutEnglish(texts), [])
})

test('an English text has the placeholders of the Indonesian one', () => {
  const placesOf = (text = '') => [...new Set(text.match(/(?<=\{)\w+/g))].toSorted().join()
  const pairs = Object.entries(PHRASES)
  assert.deepEqual(
    pairs.filter(([indonesian, english]) => !english || placesOf(indonesian) !== placesOf(english)),
    [],
  )
})

test('a text without English stays Indonesian, and is marked so', () => {
  showIn('en', () => {
    for (const text of [say('surel.uji.judul'), phrase('Kalimat yang baru saja ditulis')])
      assert.equal(langOf(text), 'id')
    assert.equal(say('surel.uji.judul'), textOf('id', 'kantor.surel.uji.judul'))
    assert.equal(phrase('Kalimat baru tentang {nama}', { nama: 'Siti' }), 'Kalimat baru tentang Siti')
    assert.equal(langOf(say('keluar')), undefined)
  })
})

test('English counts one and many', () => {
  const late = (hari: number) => say('terlambat', { hari })
  assert.deepEqual(
    showIn('en', () => [1, 2, 11].map(late)),
    ['1 day late', '2 days late', '11 days late'],
  )
  assert.equal(late(1), 'lewat 1 hari')
})

test('what somebody typed is never taken for the name of a text', () => {
  showIn('en', () => {
    for (const typed of ['miskin', 'selesai', 'petunjuk', 'constructor', '{nama}'])
      assert.equal(sayValue('kata', typed), typed)
    assert.deepEqual([sayValue('alasan', 'meninggal'), sayValue('miskin', 'true')], ['Has died', 'Yes'])
    assert.equal(say('pilih', { nama: '{hari|a|b} $& Simpan' }), 'Select {hari|a|b} $& Simpan')
  })
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { BAHASA, formatText, listWordKeys, textOf, type WordKey } from './words.ts'

/** Texts whose value is never the number 1. */
const NOT_COUNTED: readonly WordKey[] = [
  // a ticket's number
  'bukti.hasil.tercatat',
  'bukti.hasil.dijanjikan',
  'bukti.hasil.lewat',
  // a date
  'kasus.foto.dihapus',
  'saya.bayar.jadwal',
  // a name
  'suratKabar.duka',
  // a sum in tens, or words such as "below 10"
  'angka.kajian.jangkauKata',
]

/** Texts that a script fills in the browser, where there is no formatter. */
const FILLED_BY_SCRIPTS = /^(surat\.asli|bukti\.hasil\.|cek\.(cariAda|cariTerlaluBanyak|kodeMati)$)/

test('no English text has a value before a plural noun or a verb, outside a plural', () => {
  const counted = /\{\w+(, number)?\} (new |more |other )?([a-z]+s|people|children|are|were|have)\b|\w\(s\)/
  const found = listWordKeys().filter((key) => counted.test(textOf('en', key)))
  assert.deepEqual(found.toSorted(), NOT_COUNTED.toSorted())
})

test('one is singular in English, and a large count has the digits of its language', () => {
  assert.equal(formatText('en', 'usul.kiraUmur', { umur: 1 }), 'about 1 year old')
  assert.equal(formatText('en', 'usul.kiraUmur', { umur: 2 }), 'about 2 years old')
  assert.deepEqual(
    BAHASA.map((bahasa) => formatText(bahasa, 'angka.hari', { nilai: 1234 }).split(' ')[0]),
    ['1.234', '1,234', '1.234', '1.234'],
  )
})

test('a part that may be missing is a choice inside the whole sentence', () => {
  const values = { jumlah: 'Rp600.000', bulan: 'Mei 2026', lewat: 'bank', tanggal: '3 Mei 2026' }
  assert.deepEqual(
    ['bank', 'tanpa'].map((cara) => formatText('id', 'kasus.pembayaran.untuk', { ...values, cara })),
    ['Rp600.000 untuk Mei 2026, lewat bank, 3 Mei 2026.', 'Rp600.000 untuk Mei 2026, tanggal 3 Mei 2026.'],
  )
})

test('no English text breaks off at a preposition, to be continued by the code', () => {
  const open = /^(?:\S+ ){3,}(?:to|by|on|until|at|of|from|in)$|^[,;] /
  // headings and names of steps, which are whole
  const isHeading = /judul|\.nama$|^bulan\.langkahKata\./i
  assert.deepEqual(
    listWordKeys().filter((key) => !isHeading.test(key) && open.test(textOf('en', key))),
    [],
  )
})

test('a text that a browser’s script fills has only plain placeholders', () => {
  const keys = listWordKeys().filter((key) => FILLED_BY_SCRIPTS.test(key))
  assert.notEqual(keys.length, 0)
  for (const bahasa of BAHASA)
    for (const key of keys) assert.doesNotMatch(textOf(bahasa, key), /\{\w+,|''/, `${bahasa} ${key}`)
})

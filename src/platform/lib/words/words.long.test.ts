import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { IntlMessageFormat } from 'intl-messageformat'
import { formatAngka, formatTanggalOf, formatPeriode, formatRentang, formatTanggal } from './format.ts'
import {
  addressOf,
  BAHASA,
  type Bahasa,
  bahasaOf,
  fill,
  findText,
  formatText,
  wordsIn,
  textOf,
} from './words.ts'

const MAX_WORDS = 15

/** Texts of the API and of emails, which are always Indonesian, and one that only passes another on. */
const INDONESIAN_ONLY = /^kantor\.(api\.|surel\.(undangan|ingat|darurat|uji)|galat\.berkas_ditolak)/

/** A catalogue as it is in its file, which is what a translator works on. */
const read = (bahasa: Bahasa): Readonly<Record<string, string>> =>
  JSON.parse(readFileSync(new URL(`${bahasa}.json`, import.meta.url), 'utf8'))

const ID = read('id')
const JV = read('jv')
const PUBLIC = Object.entries(ID).filter(([key]) => key in JV)
const isOfficersProblem = (key: string) =>
  /^masalah\..+\.(pesan|langkah)(_habis)?$/.test(key) && !(key.replace(/\w+$/, 'pesan') in JV)
const firstPartOf = (key: string) => key.split('.')[0]

type Elements = ReturnType<IntlMessageFormat['getAst']>

/** The arguments of a message, also those inside a plural or select. Throws when it is not ICU. */
function argumentsOf(message: string | Elements): Elements {
  const elements = new IntlMessageFormat(message, 'en', undefined, { ignoreTag: true }).getAst()
  return elements.flatMap((element) => {
    // 0 is plain text, and 7 is the # of a plural
    if ([0, 7].includes(element.type)) return []
    const branches = 'options' in element ? Object.values(element.options) : []
    return [element, ...branches.flatMap(({ value }) => argumentsOf(value))]
  })
}

function namesOf(text = ''): string[] {
  return [...new Set(argumentsOf(text).flatMap((one) => ('value' in one ? one.value : [])))].toSorted()
}

test('each language has only texts that Indonesian has, in the same order, and no empty text', () => {
  for (const bahasa of BAHASA) {
    const catalogue = read(bahasa)
    const expected = Object.keys(ID).filter((key) => key in catalogue)
    assert.deepEqual(Object.keys(catalogue), expected, bahasa)
    for (const [key, text] of Object.entries(catalogue)) assert.ok(text.trim(), `${bahasa} ${key}`)
  }
})

test('a group of texts that the public reads is whole in every language, and English has all others too', () => {
  const groups = new Set(Object.keys(JV).map(firstPartOf))
  for (const bahasa of BAHASA) {
    const catalogue = read(bahasa)
    const isDue = (key: string) =>
      (bahasa === 'en' && !INDONESIAN_ONLY.test(key)) ||
      (groups.has(firstPartOf(key)) && !isOfficersProblem(key))
    const missing = Object.keys(ID).filter((key) => isDue(key) && !(key in catalogue))
    assert.deepEqual(missing, [], bahasa)
  }
  assert.deepEqual(Object.keys(read('su')), Object.keys(JV))
})

test('no name stands twice in a catalogue, where the later text would win unseen', () => {
  for (const file of BAHASA.map((bahasa) => `${bahasa}.json`)) {
    const names = readFileSync(new URL(file, import.meta.url), 'utf8').match(/^ {2}"[^"]+":/gm) ?? []
    const twice = Object.entries(Object.groupBy(names, String)).filter(([, all = []]) => all.length > 1)
    assert.deepEqual(twice, [], file)
  }
})

test('each text is an ICU message with the same arguments as the Indonesian one', () => {
  for (const bahasa of BAHASA)
    for (const [key, text] of Object.entries(read(bahasa)))
      assert.deepEqual(namesOf(text), namesOf(ID[key]), `${bahasa} ${key}`)
  assert.equal(fill('{bulan}: {wilayah}', { bulan: 'Mei', wilayah: 'Bogor' }), 'Mei: Bogor')
  assert.throws(() => fill('{bulan}: {wilayah}', { bulan: 'Mei' }), /wilayah/)
})

test('every English plural has a form for one and for many', () => {
  for (const [key, text] of Object.entries(read('en')))
    for (const element of argumentsOf(text))
      if ('pluralType' in element) assert.ok('one' in element.options && 'other' in element.options, key)
})

test('no apostrophe stands before a brace, where ICU would take it for a quotation and print the braces', () => {
  for (const bahasa of BAHASA)
    for (const [key, text] of Object.entries(read(bahasa)))
      assert.doesNotMatch(text.replaceAll("''", ''), /'\{\w|\w'\}/, `${bahasa} ${key}`)
})

test('a name that no text has finds nothing, even one that every object has', () => {
  for (const key of ['umum', 'constructor', '__proto__']) assert.equal(findText('jv', key), undefined)
})

test('a text is found by its full name and by the parts of its name; numbered texts are a list', () => {
  assert.equal(wordsIn('jv').umum.lewati, textOf('jv', 'umum.lewati'))
  assert.equal(formatText('jv', 'umum.lewati'), textOf('jv', 'umum.lewati'))
  const { keberatanCara } = wordsIn('en').kasus
  assert.deepEqual(keberatanCara.slice(0, 2), [
    textOf('en', 'kasus.keberatanCara.0'),
    textOf('en', 'kasus.keberatanCara.1'),
  ])
})

test('Indonesian sentences have at most fifteen words', () => {
  const long = PUBLIC.filter(([key]) => !/^(alasan|masalah)/.test(key)) // test/readability.test.ts checks the texts of rules
    .filter(([key]) => !/^indikator\.(\w+\.cara|label\.(aturan|tidak_ditanya))/.test(key)) // methods, for researchers
    .flatMap(([key, text]) =>
      text
        .replaceAll(/\{\w+, select, tanpa \{\} other \{(.*?\})\}\}/g, (_, part) => `. ${part}.`) // an optional part counts alone
        .split(/(?<=[.?!:]) /)
        .filter((sentence) => sentence.split(/\s+/).length > MAX_WORDS)
        .map((sentence) => `${key}: ${sentence}`),
    )
  assert.deepEqual(long, [])
})

test('no text blames the reader or sounds final', () => {
  const harsh =
    /\b(salah Anda|kesalahan Anda|Anda salah|Anda gagal|gagal|ditolak sistem|tidak berhak|invalid|error)\b/i
  assert.deepEqual(
    PUBLIC.filter(([, text]) => harsh.test(text)),
    [],
  )
})

test('the path gives the language, and the language gives the path', () => {
  for (const bahasa of BAHASA)
    for (const path of ['/', '/cek', '/bulan/2026-11'])
      assert.equal(bahasaOf(addressOf(bahasa, path)), bahasa)
  for (const path of ['/', '/cek?wilayah=su', '/enam', '/english', '/id/cek', '/jvx'])
    assert.equal(bahasaOf(path), 'id')
  assert.equal(bahasaOf('/su?x=1'), 'su')
})

test('dates and numbers in the format of each language, with the day in WIB', () => {
  assert.equal(formatRentang('id', '2026-11-01', '2026-11-17'), '1–17 November 2026')
  assert.equal(formatTanggal('en', '2026-08-17'), '17 August 2026')
  assert.equal(formatPeriode('jv', '2026-11'), 'November 2026')
  assert.equal(formatTanggalOf('id', new Date('2026-11-20T17:00:00Z')), '21 November 2026')
  assert.equal(formatTanggalOf('id', new Date('2026-11-20T16:59:59Z')), '20 November 2026')
  assert.deepEqual(
    BAHASA.map((bahasa) => formatAngka(bahasa, 1234567)),
    ['1.234.567', '1,234,567', '1.234.567', '1.234.567'],
  )
})

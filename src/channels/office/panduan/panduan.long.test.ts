import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Fragment, h } from 'preact'
import { renderToString } from 'preact-render-to-string'
import { say } from '../../../platform/lib/language.ts'
import { ACTS, OFFICE_SECTIONS } from '../../../main/assembly/features.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { kindsOf, officeActsOf } from '../../../core/perkara/office/declared.ts'
import { findGuide, findLinkedGuide, GUIDES, INDEX, readGuide, readPicture } from '../frame/guides.ts'
import { showGuide } from './guide-page.tsx'
import { printGuide } from './print-guide.ts'

const PATHS = [
  '/petugas',
  ...kindsOf(ACTS).map(({ kind }) => `/petugas/${kind.jenis}`),
  ...officeActsOf(ACTS).map(({ noun }) => `/petugas/${noun}`),
  ...OFFICE_SECTIONS.map(({ path }) => path),
]

test('every page of every officer has a procedure that exists', () => {
  for (const peran of PERAN_PETUGAS)
    for (const path of PATHS) assert.ok(GUIDES.includes(findGuide(path, peran)), `${peran} ${path}`)
  assert.equal(findGuide('/petugas/pengesahan/01a1', 'kepala_opd'), 'pengesahan')
  assert.equal(findGuide('/petugas/kabar', 'operator_desa'), 'desa')
  assert.equal(findGuide('/petugas/usulan', 'petugas_lapangan'), 'kunjungan')
})

test('officers read no file names of the program and no English, and find every picture', () => {
  for (const name of GUIDES) {
    const text = JSON.stringify(readGuide(name))
    assert.doesNotMatch(text, /"(src|test)\/|\(English/, name)
    for (const [, picture = ''] of text.matchAll(/([\w-]+\.png)/g)) assert.ok(readPicture(picture), picture)
  }
})

/** Columns of the tables that officers upload or download. */
// biome-ignore format: a list to read
const COLUMNS = [
  'acuan', 'alamat', 'blok', 'jatah', 'jatuh_tempo', 'jumlah', 'jumlah_bulan', 'jumlah_keluarga', 'keadaan', 'keterangan',
  'kode_desa', 'kode_wilayah', 'lewat', 'nama_kepala', 'nik', 'nomor', 'periode', 'program', 'psu', 'status', 'strata',
  'tanggal', 'sudah_keluar', 'jumlah_sudah_keluar', 'jumlah_tahap',
  'medan', 'kecamatan', 'desa', 'kota', 'datar', 'bukit', 'kepulauan', 'terpencil',
]

/** An officer types addresses, keys, words of an SMS, and a table's columns and cells. Other code is the program's own. */
function findCodeNames(blocks: unknown): string[] {
  const found: string[] = []
  JSON.stringify(blocks, (key, value) => {
    if (key === 'href' || key === 'src' || key === 'kind') return undefined
    if (value?.kind === 'code') {
      const isTyped = COLUMNS.includes(value.text) || /^(\/[a-z/]*(\.pdf)?|[A-Z\d>?][^_]*)$/.test(value.text)
      if (!isTyped || /^(GET|POST) /.test(value.text)) found.push(value.text)
      return undefined
    }
    if (typeof value === 'string')
      found.push(...(value.match(/\b[a-z]+[A-Z]\w+|\w+_\w+|\w+\.(tsx?|md|yaml)\b/g) ?? []))
    return value
  })
  return found
}

test('the handbook has no code names: no acts, statuses, tables, files, commands or settings', () => {
  // a village installs its register itself, and the boundaries are another project's files
  const guides = GUIDES.filter((name) => name !== 'register-desa').map(readGuide)
  const found = findCodeNames([INDEX, ...guides]).filter((name) => !/wilayah_boundaries|^db\//.test(name))
  assert.deepEqual(found, [])
  for (const text of [
    'verifyUsulan',
    'layak',
    'tidak_layak',
    'SETARA_DATA',
    'npm start',
    'src/main',
    'GET /panggilan',
  ])
    assert.deepEqual(findCodeNames({ kind: 'code', text }), [text])
  assert.deepEqual(findCodeNames(['pilih verifyUsulan, lalu tidak_layak']), ['verifyUsulan', 'tidak_layak'])
})

test('the index has every role and every procedure', () => {
  const headings = JSON.stringify(INDEX.filter(({ kind }) => kind === 'heading')).toLowerCase()
  for (const peran of PERAN_PETUGAS) assert.ok(headings.includes(say(`peran.${peran}`).toLowerCase()), peran)
  const listed = JSON.stringify(INDEX).match(/[\w-]+(?=\.md)/g)
  assert.deepEqual(new Set(listed), new Set(GUIDES))
})

test('a link to another procedure opens it, also when it names a heading; other files are not linked', () => {
  assert.equal(findLinkedGuide('penetapan.md#isi-daftar'), 'penetapan')
  assert.equal(findLinkedGuide('../operasi/pasang.md'), null)
  const links = GUIDES.flatMap((name) => [
    ...JSON.stringify(readGuide(name)).matchAll(/"([\w-]+\.md[^"]*)"/g),
  ])
  assert.ok(links.length > 0)
  for (const [, href = ''] of links) assert.ok(findLinkedGuide(href), href)
})

test('a link to a section arrives at its heading', () => {
  const render = (name: string) =>
    renderToString(h(Fragment, null, showGuide(name, readGuide(name) ?? []).body))
  const pages = new Map(GUIDES.map((name) => [name, render(name)]))
  assert.match(pages.get('keberatan') ?? '', /href="\/petugas\/panduan\/pembayaran#bagian-susulan"/)
  for (const [name, page] of pages)
    for (const [link, target = name, id] of page.matchAll(
      /href="(?:\/petugas\/panduan\/([\w-]+))?#([^"]+)"/g,
    ))
      assert.equal(pages.get(target)?.split(` id="${id}"`).length, 2, `${name}: ${link}`)
})

test('a page may have another’s procedure, and only a procedure’s name opens one', () => {
  assert.equal(findGuide('/petugas/lintas', 'verifikator'), 'telaah')
  assert.equal(readGuide('constructor'), null)
})

test('every procedure is printed, with its lists, tables and pictures; other files are out of reach', () => {
  for (const name of GUIDES) {
    const pdf = printGuide(readGuide(name) ?? [])
    assert.equal(pdf.subarray(0, 5).toString(), '%PDF-')
  }
  assert.equal(readGuide('../ARSITEKTUR'), null)
  assert.equal(readPicture('../panduan/desa.md'), null)
})

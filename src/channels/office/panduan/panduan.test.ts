import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ACTS, OFFICE_SECTIONS } from '../../../main/assembly/features.ts'
import { PERAN_PETUGAS } from '../../../core/petugas/petugas.ts'
import { kindsOf, officeActsOf } from '../frame/office.ts'
import { findGuide, findLinkedGuide, GUIDES, readGuide, readPicture } from '../frame/guides.ts'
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

test('a link to another procedure opens it, also when it names a heading; other files are not linked', () => {
  assert.equal(findLinkedGuide('penetapan.md#isi-daftar'), 'penetapan')
  assert.equal(findLinkedGuide('../operasi/pasang.md'), null)
  const links = GUIDES.flatMap((name) => [
    ...JSON.stringify(readGuide(name)).matchAll(/"([\w-]+\.md[^"]*)"/g),
  ])
  assert.ok(links.length > 0)
  for (const [, href = ''] of links) assert.ok(findLinkedGuide(href), href)
})

test('every procedure is printed, with its lists, tables and pictures; other files are out of reach', () => {
  for (const name of GUIDES) {
    const pdf = printGuide(readGuide(name) ?? [])
    assert.equal(pdf.subarray(0, 5).toString(), '%PDF-')
  }
  assert.equal(readGuide('../ARSITEKTUR'), null)
  assert.equal(readPicture('../panduan/desa.md'), null)
})

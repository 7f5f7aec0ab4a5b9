import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type EntryFaults, type TypedSheet, SHEET_FIELDS, readEntry } from './entry.ts'
import { createNomorFormulir, caseOfFormulir } from './form-words.ts'

const nomor = createNomorFormulir()
const EMPTY = Object.fromEntries(SHEET_FIELDS.map((name) => [name, ''])) as TypedSheet
const SARIYEM: TypedSheet = {
  ...EMPTY,
  nomor,
  untuk: 'diri',
  kode_desa: '3201011001',
  nama_lengkap: ' Sariyem ',
  hari: '7',
  bulan: '3',
  tahun: '1961',
  nik: '3201 0147 0361 0001',
  setuju: 'ya',
}
const TAHU = { today: '2026-11-10', isDesa: (kode: string) => kode === '3201011001' }

function readAll(change: Partial<TypedSheet>) {
  const result = readEntry({ ...SARIYEM, ...change }, TAHU)
  if ('galat' in result) throw new assert.AssertionError({ message: JSON.stringify(result.galat) })
  return result
}
const read = (change: Partial<TypedSheet>) => readAll(change).pernyataan
function galat(change: Partial<TypedSheet>): EntryFaults {
  const result = readEntry({ ...SARIYEM, ...change }, TAHU)
  return 'galat' in result ? result.galat : {}
}

test('the paper form as it was typed in', () => {
  const pernyataan = read({})
  assert.equal(pernyataan.perkara_id, caseOfFormulir(nomor))
  assert.equal(pernyataan.nama_lengkap, 'Sariyem')
  assert.equal(pernyataan.nik, '3201014703610001')
  assert.deepEqual([pernyataan.tanggal_lahir, pernyataan.presisi_tanggal], ['1961-03-07', 'hari'])
  assert.equal(pernyataan.jalur, 'langsung')
  assert.equal(pernyataan.kriteria, null)
  assert.equal(pernyataan.pesan, 'Untuk siapa usulan ini? Saya sendiri.')
})

test('a tick means yes, an empty box gives no information', () => {
  const { kriteria } = read({ lantai_tanah: 'ya' })
  assert.equal(kriteria?.lantai_tanah, true)
  assert.equal(kriteria?.tanpa_jamban, null)
})

test('a need hides nobody', () => {
  const { jalur, needs } = read({ perlu_isyarat: 'ya', perlu_sendirian: 'ya' })
  assert.deepEqual([jalur, needs], ['langsung', ['isyarat', 'sendirian']])
})

test('a box that may mean hiding hides while secrecy is unanswered, and keeps its need', () => {
  for (const cara of ['kunjungan', 'isyarat', 'lembaga', 'tulisan', 'tempat_lain'] as const) {
    assert.equal(read({ [cara]: 'ya' }).jalur, 'khusus')
    assert.equal(read({ [cara]: 'ya', tersegel: 'tidak' }).jalur, 'langsung')
  }
  assert.deepEqual(read({ isyarat: 'ya', lembaga: 'ya' }).needs, ['isyarat', 'pendamping'])
})

test('a birth date may be only the year, or unknown when the paper says so', () => {
  const tahun = read({ hari: '', bulan: '', tahun: '1961' })
  assert.deepEqual([tahun.tanggal_lahir, tahun.presisi_tanggal], ['1961-01-01', 'tahun'])
  const none = { hari: '', bulan: '', tahun: '' }
  assert.deepEqual(galat(none), { lahir: true })
  assert.equal(read({ ...none, lahir_tidak_tahu: 'ya' }).tanggal_lahir, null)
  for (const odd of [{ hari: '31', bulan: '2' }, { tahun: '961' }, { tahun: '2027' }, { bulan: '' }])
    assert.deepEqual(galat(odd), { lahir: true })
})

test('NIK: sixteen digits, or the tick that there is none; typed digits are never dropped', () => {
  assert.equal(read({ nik: '', tanpa_nik: 'ya' }).nik, null)
  for (const nik of ['', '320101470361000', '32010147036100011', '1111111111111111', '320101470361000x'])
    assert.deepEqual(galat({ nik }), { nik: true }, nik)
  assert.deepEqual(galat({ nik: '32010147', tanpa_nik: 'ya' }), { nik: true })
})

test('all boxes with errors are reported at once', () => {
  assert.deepEqual(Object.keys(galat(EMPTY)), ['nomor', 'untuk', 'desa', 'nama', 'lahir', 'nik', 'setuju'])
  assert.deepEqual(galat({ telepon: 'besok' }), { telepon: true })
  assert.equal(read({ telepon: '0800-000-0001' }).telepon, '628000000001')
  assert.deepEqual(galat({ kode_desa: '3201011002' }), { desa: true }, 'another officer’s village')
  assert.deepEqual(galat({ setuju: '' }), { setuju: true })
})

test('what is hard to do and the month of a pregnancy are optional; nothing ticked means unknown', () => {
  const { disabilitas, hamil_sampai } = read({ melihat: 'ya', perilaku: 'ya', hamil_bulan: '9' })
  assert.deepEqual([disabilitas, hamil_sampai], [['melihat', 'perilaku'], '2027-01-24'])
  assert.deepEqual([read({}).disabilitas, read({}).hamil_sampai], [null, null])
  for (const hamil_bulan of ['0', '10', 'ya']) assert.deepEqual(galat({ hamil_bulan }), { hamil: true })
})

test('a sheet may only ask for a correction: what is right is on its line, or in the box of the wrong fact', () => {
  assert.equal(readAll({}).koreksi, null)
  const job = readAll({ keliru: 'pekerjaan', salah: 'PNS', benar: 'buruh tani' }).koreksi
  assert.deepEqual([job?.kolom, job?.salah, job?.benar], ['pekerjaan', 'PNS', 'buruh tani'])
  assert.equal(readAll({ keliru: 'tanggal_lahir' }).koreksi?.benar, '1961-03-07')
  assert.deepEqual(galat({ benar: 'buruh tani' }), { keliru: true }, 'of what?')
})

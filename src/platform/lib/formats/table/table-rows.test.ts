import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findHead, headingKey } from './table-head.ts'
import { type RowKind, rowJudge } from './table-rows.ts'

const KNOWN = ['nik', 'nama', 'tempatlahir', 'tanggallahir', 'namaibu', 'desa', 'rt', 'alamat']
const nameOf = (heading: string) => KNOWN.find((key) => key === headingKey(heading)) ?? ''
const recordsOf = (...lines: string[]) => lines.map((line, n) => ({ baris: n + 1, cells: line.split(';') }))

test('a head is found under titles, however it is punctuated, and in two rows', () => {
  const head = findHead(
    recordsOf(
      'Desa;Sukamaju',
      'N.I.K. *;Nama (sesuai KTP);KELAHIRAN;;Nama Orang Tua;;Alamat;',
      ';;Tempat;Tanggal;Ayah;Ibu;Jalan;RT',
      ';Enok;Bandung;;;Desa',
    ),
    nameOf,
  )
  assert.deepEqual([head?.baris, head?.last], [2, 3])
  assert.deepEqual(head?.names, ['nik', 'nama', 'tempatlahir', 'tanggallahir', '', 'namaibu', 'alamat', 'rt'])
})

test('a person is not taken for the second row of a head', () => {
  assert.equal(findHead(recordsOf('nama;desa;catatan', 'Enok;Sukamaju;RT'), nameOf)?.last, 1)
})

test('a later table with more columns does not make titles of the people above it', () => {
  assert.equal(findHead(recordsOf('nik;nama', '3204092511759251;Enok', 'nik;nama;desa'), nameOf)?.baris, 1)
})

test('numbering, repeated heads, totals, signatures and notes are no data; whoever may be a person is', () => {
  const rows: [string, RowKind][] = [
    ['DAFTAR WARGA', 'judul'],
    ['No;NIK;Nama;Desa', 'judul'],
    ['(1);(2);(3);(4)', 'nomor'],
    ['1;3204092511759251;Lurah Santoso;', 'isi'],
    ['2;;Karta;', 'isi'],
    ['3;;Operator Satu;Sukamaju', 'isi'],
    ['4;;;', 'nomor'],
    ['DAFTAR WARGA', 'judul'],
    ['NO.;nik;NAMA;Desa', 'judul'],
    [';;J U M L A H;3 jiwa', 'jumlah'],
    [';;;', 'kosong'],
    [';Mengetahui,;;Sukamaju, 21 Oktober 2026', 'tanda_tangan'],
    [';Camat Cibinong;;Kepala Desa', 'tanda_tangan'],
    [';Asmara, S.Sos;;H. Ujang', 'tanda_tangan'],
    [';NIP. 19700101 199003 1 001', 'tanda_tangan'],
    ['Catatan: data per Oktober', 'catatan'],
    ['5;3204 0925 1175 9252;Total;', 'isi'],
    [';;Iis;', 'isi'],
  ]
  const records = recordsOf(...rows.map(([line]) => line))
  const judge = rowJudge(findHead(records, nameOf) ?? assert.fail('no head'))
  assert.deepEqual(
    records.map((record) => [record.cells.join(';'), judge(record)]),
    rows,
  )
})

test('summed NIKs, those who sign beside an office, and drawn lines are no people', () => {
  const records = recordsOf(
    'no;nik;nama',
    'Total;19812919943362496',
    'Mengetahui,;;Kepala Keluarga,',
    '------;;------',
    '====',
    '2;;Enok,',
  )
  const judge = rowJudge(findHead(records, nameOf) ?? assert.fail())
  assert.deepEqual(records.map(judge), ['judul', 'jumlah', 'tanda_tangan', 'tanda_tangan', 'catatan', 'isi'])
})

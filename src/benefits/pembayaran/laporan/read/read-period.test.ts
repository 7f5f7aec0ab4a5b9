import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findTitledPeriods, readPeriod } from './read-period.ts'

function read(text: string, tanggal = '2026-12-21', program = 'BPNT'): string | null {
  const period = readPeriod(text, { program, tanggal })
  return period && `${period.periode} ${period.months}`
}

test('ranges, quarters and stages give their first month and their length', () => {
  const quarter = [
    'OKT-DES 2026',
    'Oktober s.d. Desember 2026',
    'Okt s/d Des 26',
    'Okt, Nov, dan Des 2026',
    'OKT-NOV-DES',
    'Okt 2026 – Des 2026',
    '2026-10 - 2026-12',
    'Triwulan IV',
    'TW 4 2026',
    'Q4-2026',
    'TAHAP 4',
    'Tahap IV Tahun 2026',
    'TAHAP4',
    'Tahap 6 (Okt-Des 2026)',
  ]
  for (const text of quarter) assert.equal(read(text), '2026-10 3', text)
  assert.deepEqual(
    ['Nov-Des', 'Semester II 2025', 'Oktober 2026', 'Oktober'].map((text) => read(text)),
    ['2026-11 2', '2025-07 6', '2026-10 null', '2026-10 null'],
  )
})

test('over a year’s end, and without a year, it is the last such period that had begun', () => {
  assert.equal(read('Des 2025 - Feb 2026'), '2025-12 3')
  assert.equal(read('Nov-Jan 2025/2026'), '2025-11 3')
  assert.equal(read('Des-Jan 2026', '2026-01-15'), '2025-12 2')
  assert.equal(read('Des-Jan 2026', '2026-12-15'), '2026-12 2')
  assert.equal(read('Des-Jan 2027', '2026-12-15'), '2026-12 2')
  assert.equal(read('Tahap 4', '2027-01-08'), '2026-10 3')
})

test('what can’t be known is not guessed', () => {
  for (const text of [
    'Tahap 5',
    'Semester 3',
    'Okt dan Des 2026',
    'Jan-Mar-Jun',
    'Okt 2025-Des 2026',
    '4',
    '',
  ])
    assert.equal(read(text), null, text)
  assert.equal(read('Tahap 2', '2026-12-21', 'BLT_DESA'), null)
  assert.equal(read('Nov-Des', '2026-10-28'), null, 'paid ahead, or a year late')
})

test('titles name a period, but no day, name or decree does', () => {
  const cases: [titles: string[], periods: string[]][] = [
    [['PENYALURAN BLT DD BULAN OKTOBER TAHUN 2026 DESA KRAJAN'], ['BULAN OKTOBER TAHUN 2026']],
    [['Periode: Okt-Des 2026', 'Dicetak 12/10/2026'], ['Periode Okt-Des 2026']],
    [['PKH Tahap 4', 'Tahun Anggaran 2025'], ['Tahap 4']],
    [['Bulan Oktober', 'Perdes Nomor 3 Tahun 2025'], ['Bulan Oktober']],
    [['Tahap 3 (Juli 2026 - September 2026)'], ['Tahap 3 Juli 2026 - September 2026']],
    [['Petugas: Agus dan Budi', 'Sumber: DTKS Januari 2026', 'Dicetak: November 2026'], []],
    [
      ['Bulan September 2026', 'Bulan Oktober 2026'],
      ['Bulan September 2026', 'Bulan Oktober 2026'],
    ],
    [['Pekuncen, 10 November 2026', 'Nomor 141/10/2026', 'Pendamping: Agus', 'Jl. Mei No. 2'], []],
    [['BLT Bulan Oktober Tahun Anggaran 2025'], ['Bulan Oktober 2025']],
    [['Bulan Juli dan September 2026'], []],
    [['Periode 01 Oktober 2026 s/d 31 Oktober 2026'], []],
    [['Periode 1 - 31 Oktober 2026', 'Dicetak: October 12, 2026'], []],
  ]
  for (const [titles, periods] of cases) assert.deepEqual(findTitledPeriods(titles), periods)
})

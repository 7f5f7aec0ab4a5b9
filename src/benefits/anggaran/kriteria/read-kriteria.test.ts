import assert from 'node:assert/strict'
import { test } from 'node:test'
import { KRITERIA_BLT } from '../../../core/kepesertaan/kriteria-blt.ts'
import { showIn } from '../../../platform/lib/language.ts'
import { readKriteriaCell } from './read-kriteria.ts'
import { sayKriteriaBlt } from './say-kriteria.ts'

test('a criterion is read by its code, and by the words that our own sheet has for it', () => {
  for (const kriteria of KRITERIA_BLT)
    for (const cell of [kriteria, showIn('id', () => sayKriteriaBlt(kriteria))])
      assert.equal(readKriteriaCell(cell), kriteria, cell)
})

test('a criterion is read as the regulation and villages write it', () => {
  const cells = {
    'KEHILANGAN MATA PENCAHARIAN': 'kehilangan_nafkah',
    'b. Mempunyai anggota keluarga yang rentan sakit menahun/kronis': 'sakit_disabilitas',
    'Tidak menerima bantuan sosial Program Keluarga Harapan': 'tanpa_pkh',
    'Non-PKH': 'tanpa_pkh',
    'Rumah tangga dengan anggota rumah tangga tunggal lanjut usia': 'lansia_tunggal',
    'Perempuan kepala keluarga dari keluarga miskin ekstrem': 'perempuan_kepala',
    'Miskin Ekstrim': 'miskin_ekstrem',
    'Keluarga Miskin / Miskin Ektrim': 'miskin',
  }
  for (const [cell, kriteria] of Object.entries(cells)) assert.equal(readKriteriaCell(cell), kriteria, cell)
})

test('a cell that denies a criterion, names two, or has only a number names none', () => {
  const cells = ['', '3', 'K7', 'Janda', 'Belum dicatat', 'Tidak miskin', 'Bukan lansia', 'Menerima PKH']
  for (const cell of [
    ...cells,
    'Rentan miskin',
    'Lansia',
    'Lansia miskin, tinggal dengan anak',
    'Lansia, sakit kronis',
  ])
    assert.equal(readKriteriaCell(cell), undefined, cell)
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readBirth } from '../../platform/lib/text/typed-birth.ts'
import { readLahir, readNama, readPhone } from './read-fields.ts'

const TODAY = '2026-11-21'

test('a rough age is an age, however it is said', () => {
  for (const [umur, years] of Object.entries({
    '50an': '50',
    'udh 80an': '80',
    'kurang lbh 55': '55',
    '60 keatas': '60',
    'kira" 60': '60',
    '50-an': '50',
    'sekitar 60': '60',
    'kira2 45': '45',
    '±70': '70',
    '60 lebih': '60',
    'lima puluhan': '50',
    'enam puluh lima': '65',
  }))
    assert.deepEqual(
      readLahir({ umur }, TODAY),
      { jawaban: { hari: '', bulan: '', tahun: '', umur: years } },
      umur,
    )
  for (const typed of ['10-12', '50-90', '500an', 'sekitar', 'tua'])
    assert.equal(readBirth(typed, TODAY), null, typed)
  assert.deepEqual(readBirth('kelahiran 50an', TODAY), {
    tanggal_lahir: '1950-01-01',
    presisi_tanggal: 'perkiraan',
    isRewritten: true,
  })
})

test('whose telephone it is stays beside the number', () => {
  assert.deepEqual(readPhone({ telepon: '0812 3456 7890 (anak)' }, 'telepon'), {
    jawaban: { telepon: '081234567890', telepon_catatan: 'anak' },
  })
})

test('a name with an illness, a job or an age is asked again, and the error says which words', () => {
  for (const [nama, tertulis] of Object.entries({
    'Yanto (ODGJ)': 'ODGJ',
    'Eko cerebral palsy': 'cerebral palsy',
    'Iwan kencing manis': 'kencing manis',
    'Dewi hamil': 'hamil',
    'Karta tukang becak': 'tukang becak',
    'Darmi 70 th': '70 th',
  }))
    assert.deepEqual(readNama({ nama }, 'nama'), { galat: { nama: { key: 'namaSaja', tertulis } } })
  for (const nama of ['Siti Asma', 'MARIA BUTA', 'Nur Islam', 'Tani', 'Sri Sehari'])
    assert.deepEqual(readNama({ nama }, 'nama'), { jawaban: { nama } })
})

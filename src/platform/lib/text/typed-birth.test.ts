import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readBirth, readBirthBoxes } from './typed-birth.ts'

const TODAY = '2026-11-21'
const tell = (birth: ReturnType<typeof readBirth>) =>
  birth === null || typeof birth === 'string' ? birth : `${birth.tanggal_lahir} ${birth.presisi_tanggal}`

test('a date is read in the forms that people type', () => {
  const forms = `17-8-1960|17/08/60|17 8 1960|17081960|170860|17 / agustus / 1960|17 agt '60|17agustus1960|1960-08-17|
    Bandung, 17 Agustus 1960|tgl 17 bln 8 thn 1960|August 17, 1960|17.8.1960 (66 th)`
  for (const typed of forms.split(/\|\s*/))
    assert.equal(tell(readBirth(typed, TODAY)), '1960-08-17 hari', typed)
})

test('less than a date is kept as less, and what is unclear is not read', () => {
  const expected = {
    'thn 1950': '1950-01-01 tahun',
    'kelahiran 65': '1965-01-01 tahun',
    '8/1960': '1960-08-01 bulan',
    'umur 65': '1961-01-01 perkiraan',
    'enam puluh lima tahun': '1961-01-01 perkiraan',
    'sewidak taun': '1966-01-01 perkiraan',
    setahun: '2025-01-01 perkiraan',
    '31-2-1960': 'kalender',
    '22-11-26': 'depan',
    '65': null,
    '17 agustus': null,
    '17 agusus 1960': null,
    '1950 atau 1952': null,
    '60-65 tahun': null,
  }
  for (const [typed, read] of Object.entries(expected))
    assert.equal(tell(readBirth(typed, TODAY)), read, typed)
})

test("the boxes take a month's name, two digits for the year, and a whole date in one of them", () => {
  for (const boxes of [
    { hari: '17', bulan: 'agustus', tahun: '1960' },
    { hari: '17', bulan: '8', tahun: '60' },
    { hari: '17-8-60' },
    { tahun: '17 agustus 1960' },
  ])
    assert.deepEqual(readBirthBoxes(boxes, TODAY), {
      tanggal_lahir: '1960-08-17',
      presisi_tanggal: 'hari',
      isRewritten: true,
    })
  assert.equal(tell(readBirthBoxes({ hari: '21', bulan: '11', tahun: '26' }, TODAY)), '2026-11-21 hari')
  assert.equal(tell(readBirthBoxes({ hari: '1', bulan: '1', tahun: '27' }, TODAY)), '1927-01-01 hari')
})

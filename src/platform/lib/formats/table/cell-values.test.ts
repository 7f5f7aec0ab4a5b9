import assert from 'node:assert/strict'
import { test } from 'node:test'
import { hasLostDigits, judgeDateOrder, readDateCell, readMonthCell, readNumberCell } from './cell-values.ts'

test('a day is read as offices, banks and spreadsheets write it', () => {
  const spellings = [
    '2026-10-21',
    '21/10/2026',
    '21-10-26',
    '21.10.2026 14:05',
    '21 / 10 / 2026',
    'Rabu, 21 Oktober 2026',
    '21-OCT-26',
    'October 21, 2026',
    '20261021',
    '46316',
    '2026-10-21T03:00:00+07:00',
  ]
  for (const text of spellings) assert.equal(readDateCell(text, 'hari'), '2026-10-21', text)
  assert.equal(readDateCell('10/21/26', 'bulan'), '2026-10-21')
  for (const text of ['10/21/2026', '31/02/2026', '2026', '21 Okb 2026', ''])
    assert.equal(readDateCell(text, 'hari'), null, text)
})

test('only a number above 12 shows the order of day and month', () => {
  assert.equal(judgeDateOrder(['03/04/2026', '2026-10-21']), null)
  assert.equal(judgeDateOrder(['03/04/2026', '13/04/2026']), 'hari')
  assert.equal(judgeDateOrder(['03/04/2026', '4/13/26']), 'bulan')
  assert.equal(judgeDateOrder(['13/04/2026', '04/13/2026']), 'campur')
})

test('a month is read by number or name, and several months are none', () => {
  for (const text of ['2026-10', '10/2026', '202610', 'Oktober 2026', 'Okt-26', '2026-10-01'])
    assert.equal(readMonthCell(text), '2026-10', text)
  for (const text of ['2026-13', 'Okt-Des 2026', 'Tahap 4', '2026'])
    assert.equal(readMonthCell(text), null, text)
})

test('rupiah are read with either mark for thousands, and what could be two amounts is not', () => {
  const spellings = [
    '600000',
    '600.000',
    '600,000',
    '600.000,00',
    '600,000.00',
    'Rp 600.000,-',
    'Rp. 600000.0',
    'IDR 600 000',
  ]
  for (const text of spellings) assert.equal(readNumberCell(text), 600_000, text)
  for (const text of ['1200.000', '6.00.000', '600.000.00', '-5', '600rb', '6E+05'])
    assert.equal(readNumberCell(text), null, text)
  assert.equal(readNumberCell('8.450', true), 8.45)
})

test('the type of a cell shows that a NIK has lost its last digit', () => {
  const isLost = (text: string, numbers: number[]) => hasLostDigits({ cells: [text], numbers }, 0)
  assert.deepEqual(
    [
      isLost('3204092511759250', [0]),
      isLost('3,20409E+15', []),
      isLost('3204092511759250', []),
      isLost('3204092511759251', [0]),
    ],
    [true, true, false, false],
  )
})

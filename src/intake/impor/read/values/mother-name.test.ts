import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isMotherUnknown } from './mother-name.ts'

const unknown = (...cells: string[]) => {
  for (const cell of cells) assert.ok(isMotherUnknown(cell), `unknown: ${cell}`)
}
const known = (...cells: string[]) => {
  for (const cell of cells) assert.ok(!isMotherUnknown(cell), `a name: ${cell}`)
}

test('missing: empty, or nothing left without titles, words like "mother" and punctuation', () => {
  unknown('', '-', '--', '.', '?', 'Ibu', 'IBU.', 'bu', 'Mama', 'mamak', 'Emak', 'Alm.', 'almh', 'Almarhumah')
  unknown('Ibu (Alm)', 'Alm. Ibu', 'Hj.', 'Ibu Hj.', 'Hj. Ibu', 'Almh. Hj. Mama', 'ibu-almh', 'Bu/Mama')
})

test('one letter is too short, two letters are a name', () => {
  unknown('A', 'Ibu A', 'Hj. A', 'A.', 'A ibu')
  known('Al', 'Ibu Al', 'A.B', 'Oe', 'Na', 'Hj. Ai')
})

test('words like "mother" are removed anywhere, titles only at the beginning', () => {
  unknown('A Ibu', 'Ibu A Almh')
  known('A Hj')
})

test('words that mean unknown, in the whole cell or in what is left', () => {
  unknown(
    'tidak tahu',
    'TIDAK  TAHU',
    'Tidak Diketahui',
    'tdk tahu',
    'nn',
    'NN',
    'N.N.',
    'N.N',
    'n/a',
    'N / A',
  )
  unknown('nihil', 'Kosong', 'x', 'XX', 'xxx', 'x-x-x', 'X X X')
  unknown('Ibu tidak tahu', 'Alm. N.N.', '(tidak tahu)', 'kosong.', 'Ibu XX', 'Ibu N/A', 'Hj. nihil')
})

test('names that only look similar to such words are names', () => {
  known('Siti', 'Ibunda', 'Mamah', 'Bunga', 'Almira', 'Nihila', 'Kosongan', 'Tidak', 'Axx', 'Xena', 'Nn Siti')
  known('Siti 2', 'S1ti', 'Ibu Kosong Sari', 'Siti Ibu')
})

test('a digit alone does not make a name missing; digits without letters do', () => {
  known('Aminah 2')
  unknown('123', 'Ibu 2')
})

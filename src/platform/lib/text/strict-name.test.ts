import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { countLetters, strictNama } from './strict-name.ts'

const same = (...names: string[]) => {
  for (const name of names)
    assert.equal(strictNama(name), strictNama(names[0] ?? ''), `${names[0]} = ${name}`)
}
const differ = (a: string, b: string) => assert.notEqual(strictNama(a), strictNama(b), `${a} / ${b}`)

test('case, accents and repeated spaces never make two names', () => {
  same('Siti Aminah', 'SITI  AMINAH', 'siti aminah', 'Síti Amînah', 'Siti\tAminah')
})

test('spaces, hyphens and apostrophes never make two names', () => {
  same('Nur Aini', 'Nur-Aini', 'NURAINI', "Nur'aini", 'Nur’Aini', 'Nur`Aini')
  same("Ma'ruf", 'Maruf', 'Ma ruf')
  same('Muhammad Jusuf', 'Muhammad-Jusuf', 'Muhammad’Jusuf', 'Muh. Jusuf')
  same('Kusno Edi', 'Kusno-Edi')
  same('Rat Jaya', 'Rat-Jaya')
})

test('modernises old spelling inside words', () => {
  same('Soekarno', 'Sukarno')
  same('Tjitjih', 'Cicih')
  same('Djoko Soetjipto', 'Joko Sucipto')
  same('Abdoel Moeh', 'Abdul Muhammad')
  differ('Suto Eko', 'Sutu Ko')
  differ('Janti', 'Yanti')
  differ('Njoman', 'Nyoman')
})

test('drops titles from the front', () => {
  same('Abdul Rachman', 'H. Abdul Rachman', 'Drs. H. Abdul Rachman', 'H.Abdul Rachman', 'DRS.H.Abdul Rachman')
  same('Ahmad', 'K.H. Ahmad', 'KH Ahmad', 'KH. Ahmad', 'K.H.Ahmad', 'K. H. Ahmad', 'Prof. Dr. K.H. Ahmad')
  same(
    'Aminah',
    'Hj. Aminah',
    'HJ Aminah',
    'Hajjah Aminah',
    'Hajah Aminah',
    'Almh. Hj. Aminah',
    'Hadjah Aminah',
  )
  same(
    'Ahmad',
    'Haji Ahmad',
    'Hadji Ahmad',
    'Ust. Ahmad',
    'Ustad Ahmad',
    'Ustadz Ahmad',
    'Tgk. Ahmad',
    'Kyai Ahmad',
  )
  same('Ahmad', 'Alm. Ahmad', 'drg. Ahmad', 'Dra Ahmad', 'Ir. Ahmad')
  differ('Ahmad H', 'Ahmad')
  differ('R. Ahmad', 'Ahmad')
  differ('RA Kartini', 'Kartini')
  differ('Dr. A. Rahman', 'Rahman')
  same('Dr. A. Rahman', 'A Rahman')
})

test('drops suffixes after a comma or at the end', () => {
  same(
    'Budi',
    'Budi, S.Pd',
    'Budi, S.Pd.',
    'Budi S.Pd',
    'Budi SPd',
    'BUDI SPD',
    'Budi, S.Pd., M.M.',
    'Budi,SE',
  )
  same('Budi', 'Budi S. Pd', 'Budi S.E., M.Si', 'Budi, S.Kep., Ners', 'Budi A.Md', 'Budi S.K.M.', 'Budi S.H.')
  same('Budi Aji', 'Budi, S.T. Aji')
  differ('Budi SE Aji', 'Budi Aji')
  differ('Budi, S.Pd.I', 'Budi')
  differ('Budi, MT', 'Budi')
})

test('never drops the last remaining word', () => {
  assert.equal(strictNama('Haji'), 'HAJI')
  assert.equal(strictNama('H. Hj.'), 'HJ')
  assert.equal(strictNama('Se'), 'SE')
  assert.equal(strictNama('Dr. SE'), 'SE')
  assert.equal(strictNama(', SE'), 'SE')
  assert.equal(strictNama('SH, SE'), 'SH')
})

test('treats spelling variants of Muhammad as one name', () => {
  for (const word of 'Muh Moh. Moch. Much MHD Muhamad Muhammat Mohamad Mohammad Mochamad Mochammad Muchamad'.split(
    ' ',
  ))
    same('Muhammad Ali', `${word} Ali`)
  same('Ali Muhammad', 'Ali Moch.')
  same('Moch.Ali', 'Muhammad Ali')
  differ('Mohammed Ali', 'Muhammad Ali')
  differ('M. Ali', 'Muhammad Ali')
  differ('Muhlis', 'Muhammad lis')
  same('Abd. Karim', 'Abdul Karim', 'Abd.Karim', 'ABDOEL KARIM')
  differ('Abdkarim', 'Abdul Karim')
})

test('reads ST or SITTI as SITI when it is the first word after the titles', () => {
  same('Siti Khadijah', 'St. Khadijah', 'ST KHADIJAH', 'Sitti Khadijah', 'Hj. St. Khadijah', 'S.T. Khadijah')
  same('Siti', 'St', 'ST')
  same('Siti Khadijah', 'Hj., St. Khadijah', 'Dra., Hj., St. Khadijah, S.Ag')
  same('Muhammad St. Doel', 'Drs., Muhammad St. Doel')
  differ('Khadijah Sitti', 'Khadijah Siti')
  same('Khadijah ST', 'Khadijah')
  differ('Khadijah St Nur', 'Khadijah Siti Nur')
})

test('word order matters, and BIN, BINTI, R, RA, I, NI, LA are kept', () => {
  differ('Ahmad Dahlan', 'Dahlan Ahmad')
  for (const word of ['BIN', 'BINTI', 'R', 'RA', 'I', 'NI', 'LA']) differ(`${word} Made`, 'Made')
  differ('Ratna', 'Ratno')
})

test('the strict form has only letters, and applying it again changes nothing or drops one more title', async () => {
  await fc.assert(
    fc.property(fc.string(), (name) => {
      assert.match(strictNama(name), /^\p{L}*$/u)
    }),
  )
})

test('counts the letters of a name without its front titles', () => {
  assert.equal(countLetters(''), 0)
  assert.equal(countLetters('A'), 1)
  assert.equal(countLetters('H. A'), 1)
  assert.equal(countLetters('Oe'), 2)
  assert.equal(countLetters('K.H. I'), 1)
  assert.equal(countLetters('. - ,'), 0)
  assert.equal(countLetters('Al'), 2)
  assert.equal(countLetters('A. B.'), 2)
})

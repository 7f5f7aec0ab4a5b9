import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findMeant } from './judge-name.ts'

const isMeant = (pair: string): boolean => {
  const [nama = '', nama_lengkap = ''] = pair.split('|')
  return findMeant(nama, [{ nama_lengkap }]).meant.length > 0
}

test('another spelling, a short form or no name beside a number means its holder', () => {
  const pairs = [
    'Hj. SITI AMINAH|Siti Aminah',
    'Soekardjo|Sukarjo',
    'Moh. Yusup|Muhammad Yusuf',
    'Nurhayati|Nur Hayati',
    'Sariyam|Sariyem',
    'Aminah Siti|Siti Aminah',
    'Wulandari|Sri Wulandari',
    'Dewi K.|Dewi Kurniasih',
    'Sumiati|Sumiyati',
    'Kasmin bin Sarwo|Kasmin',
    '-|Kasmin',
    'Kasmin (alm)|Kasmin',
  ]
  assert.deepEqual(
    pairs.filter((pair) => !isMeant(pair)),
    [],
  )
})

test('a name that only shares words is a stranger’s', () => {
  const pairs = [
    'Siti Rohmah|Siti Aminah',
    'Muhammad Ali|Muhammad Yusuf',
    'Ni Made Sari|Ni Made Wati',
    'Andi Siregar|Rudi Siregar',
    'Sumarni|Paiman',
    'Dwi Putri Lestari|Eka Putri Lestari',
    'Abdul Aziz|Abdul Rahman',
    'Sutini|Sutarno',
  ]
  assert.deepEqual(pairs.filter(isMeant), [])
})

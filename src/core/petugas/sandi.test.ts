import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'
import { hashSandi, isGoodSandi, isSandi } from './sandi.ts'

const isGood = (sandi: string) => isGoodSandi(sandi, ['Wulan Sari', 'wulan.sari'])

test('a password has at least twelve characters, five of them different; signs and spaces are allowed', () => {
  assert.equal(isGood('kudalumping'), false, 'eleven')
  assert.equal(isGood('kudalumpingx'), true, 'twelve')
  assert.equal(isGood('xyzwxyzwxyzwxyzw'), false, 'four different ones')
  assert.equal(isGood('xyzwvxyzwvxyzwv'), true, 'five')
  assert.equal(isGood('kuda lumping makan pelan'), true)
})

test('neither the officer’s own name nor a common password is enough, also with capitals, signs or a year', () => {
  for (const sandi of [
    ...['Wulan-Sari-wulan', 'wulansari.1111', 'administrator', 'qazwsxedcrfv', 'Bismillah.2020'],
    ...['sayangku1234567', 'P@ssword-123456', 'kemensos-setara', 'indonesia12345'],
  ])
    assert.equal(isGood(sandi), false, sandi)
  assert.equal(isGood('sayang bintang payung kelapa'), true, 'common words among others are fine')
})

test('a sequence, a repeat or an everyday Indonesian word adds nothing to a common password', () => {
  for (const sandi of ['password987654321', 'Merdeka-170845', 'semangat0987654321', 'abcdef-sunshine'])
    assert.equal(isGood(sandi), false, sandi)
})

test('only the same password has the hash, and only with our key', async () => {
  const keystore = createKeystoreForTest()
  const stored = await hashSandi(keystore, 'kuda lumping makan pelan')
  assert.equal(await isSandi(keystore, 'kuda lumping makan pelan', stored), true)
  assert.equal(await isSandi(keystore, 'Kuda lumping makan pelan', stored), false)
  assert.equal(await isSandi(createKeystoreForTest(), 'kuda lumping makan pelan', stored), false)
  assert.equal(await isSandi(keystore, '', null), false)
})

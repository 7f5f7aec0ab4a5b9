import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readPhoneNumber, readSenderNumber, readTypedPhone, splitPhone } from './phone-number.ts'

test('an Indonesian number is the same number however it is typed, and the one that its SMS come from', () => {
  for (const typed of [
    '081234567890',
    '81234567890',
    '+62 0812 3456 7890',
    '62081234567890',
    '+62 (0)812-3456-7890',
    '0062 812 3456 7890',
    '6281234567890',
    '+081234567890',
    'WA: O812.3456.7890',
    '0812 3456 7890 (anak)',
    'hp anak saya: 0812-3456-7890',
    '081234567890 a/n Oom, orang tua',
    '+62 812 3456 7890, WA saja',
    'no. tetangga 081234567890.',
  ])
    assert.equal(readPhoneNumber(typed), readSenderNumber('6281234567890'), typed)
  assert.equal(readPhoneNumber('(021) 875-0000'), '62218750000')
})

test('a number abroad keeps its country', () => {
  assert.equal(readPhoneNumber('+852 9123 4567'), '85291234567')
  assert.equal(readPhoneNumber('60123456789'), '60123456789')
  assert.equal(readSenderNumber('819012345678'), '819012345678')
})

test('a number that was right is stored as before; "gak punya" is none; the rest is asked again', () => {
  assert.equal(readTypedPhone('0812 3456 7890'), '0812 3456 7890')
  assert.equal(readTypedPhone('0812 3456 7890 (anak)'), '0812 3456 7890')
  assert.equal(readTypedPhone('81234567890'), '6281234567890')
  for (const typed of [
    'gak punya',
    'tdk ada',
    'mboten gadhah',
    'teu boga',
    'ra duwe',
    '-',
    '0',
    'gapunya hp',
  ])
    assert.equal(readTypedPhone(typed), '', typed)
  for (const typed of [
    '0812345',
    '08123456',
    '3201010101010001',
    '081234567890 / 081234567891',
    'nomor anak',
    '081234567890 jangan ditelepon',
    '081234567890 (dipegang suami)',
    '081234567890 sdh tdk aktif',
    '0812 anak 34567890',
    '12345678',
  ])
    assert.equal(readTypedPhone(typed), null, typed)
})

test('a small number in the words beside a telephone number is part of those words', () => {
  for (const remark of ['pak RT 03', 'anak ke 2', 'sore jam 5'])
    assert.deepEqual(splitPhone(`0812 3456 7890 (${remark})`), { typed: '0812 3456 7890', remark })
  assert.equal(readTypedPhone('hubungi ke 0812 3456 7890'), '0812 3456 7890')
})

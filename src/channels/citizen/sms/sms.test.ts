import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { withCheck } from '../../../platform/lib/codes/crockford.ts'
import { countSeptets, SMS_SEPTETS } from './gateway/gsm7.ts'
import { usulan } from '../../../intake/usulan/steps.ts'
import { BAHASA, wordsIn } from '../../../platform/lib/words/words.ts'
import { CHECK_ANSWERS } from '../check/check.ts'
import { readCommand, readPin, readStatus } from './read/read-sms.ts'
import { sayAnswer, sayStatus } from './sms.ts'
import { answerTo, talk } from './talk-for-test.ts'

const TIKET = withCheck('32017K2M9QA')

const jawab = (...texts: string[]) => {
  const langkah = talk(...texts)
  return 'jawab' in langkah ? langkah.jawab : langkah.tugas
}
const { sms } = wordsIn('id')

function everyText(value: unknown): string[] {
  if (typeof value === 'string')
    return [value.replace('{tiket}', TIKET).replace(/\{(satu|dua|tiga)\}/g, 'x'.repeat(19))]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(everyText) : []
}

test('every answer in every language fits in one SMS of 160 characters, and no notice is longer', () => {
  for (const bahasa of BAHASA) {
    const texts = [
      ...everyText(wordsIn(bahasa).sms),
      ...CHECK_ANSWERS.map((jawaban) => sayAnswer(bahasa, jawaban)),
      sayStatus(bahasa, null),
      ...everyText(wordsIn(bahasa).kabar),
    ]
    for (const text of texts) {
      const septets = countSeptets(text)
      assert.ok(septets !== null && septets <= SMS_SEPTETS, `${bahasa} ${septets}: ${text}`)
    }
  }
})

test('keywords are recognised in any case, with punctuation, with one typing error, and in four languages', () => {
  for (const [text, command] of [
    ['BANTUAN', 'bantuan'],
    ['bantuan', 'bantuan'],
    ['  Bantuan!! ', 'bantuan'],
    ['bantun', 'bantuan'],
    ['bnatuan', 'bantuan'],
    ['help', 'bantuan'],
    ['Tulung', 'bantuan'],
    ['pitulung', 'bantuan'],
    ['Cek.', 'cek'],
    ['*CEK*', 'cek'],
    ['priksa', 'cek'],
    ['pariksa', 'cek'],
    ['chek', 'cek'],
    ['Usul', 'usul'],
    ['usull', 'usul'],
    ['ngusul', 'usul'],
    ['Ngajukeun', 'usul'],
    ['ngusulaké', 'usul'],
    ['stop', 'stop'],
    ['KELUAR', 'stop'],
    ['kelaur', 'stop'],
    ['mandeg', 'stop'],
    ['eureun', 'stop'],
    [`sttus ${TIKET} 602914`, 'status'],
  ] as const)
    assert.equal(readCommand(text, false)?.command, command, text)
  for (const text of ['', '???', 'selamat pagi', 'Sariyem', '12345', 'ce'])
    assert.equal(readCommand(text, false), null, text)
})

test('when a name was asked for, a name is not taken as a keyword', () => {
  assert.equal(readCommand('Cek Mat', true), null)
  assert.equal(readCommand('Usulan Wijaya', true), null)
  assert.equal(readCommand('Bantun', true), null, 'nobody is guessed at')
  assert.equal(readCommand('stop', true)?.command, 'stop')
  assert.equal(readCommand('cek Sukamaju#Sariyem#7-3-1961', true)?.command, 'cek')
})

test('the check in one message, or step by step: the same question', () => {
  const tanya = { kode_desa: '3201011003', nama_norm: 'sariyem', tanggal_lahir: '1961-03-07' }
  for (const texts of [
    ['CEK 3201011003#Hj. Sariyem#7-3-1961'],
    ['cek 32.01.01.1003 * SARIYEM * 7 maret 1961'],
    ['cek', '3201011003', 'Sariyem', '07031961'],
    ['cek 3201011003', 'Sariyem', '7/3/1961'],
    ['cek #Sariyem#7-3-1961', '3201011003'],
  ])
    assert.deepEqual(jawab(...texts), { tugas: 'cek', tanya }, texts.join(' / '))
})

test('missing or invalid parts are asked for again, and earlier answers are kept', () => {
  assert.equal(jawab('cek'), sms.mulaiCek)
  assert.equal(jawab('cek', 'Sukamaju'), sms.desaBanyak)
  assert.equal(jawab('cek', 'Zzzzzzz'), sms.desaKosong)
  assert.equal(jawab('cek', 'a'), sms.desaKosong)
  assert.equal(jawab('cek Sukamaju#Sariyem#7-3-1961'), sms.desaBanyak)
  assert.deepEqual(jawab('cek Sukamaju#Sariyem#7-3-1961', 'Sukamaju Jonggol'), {
    tugas: 'cek',
    tanya: { kode_desa: '3201062001', nama_norm: 'sariyem', tanggal_lahir: '1961-03-07' },
  })
  assert.equal(answerTo('cek', '3201011003'), 'tanyaNama')
  assert.equal(jawab('cek', '3201011003', '...'), sms.jelasNama)
  assert.equal(jawab('cek', '3201011003', 'Sariyem'), `Cek: Sariyem. Keliru? Ketik UBAH. ${sms.tanyaLahir}`)
  for (const lahir of ['kemarin', '31-2-1961', '22-11-2026', ''])
    assert.equal(jawab('cek', '3201011003', 'Sariyem', lahir), sms.lahirGalat, lahir)
})

test('a proposal: village, name, birth date, then a PIN that its maker chooses', () => {
  const steps = ['usul', '3201011003', 'Sariyem', '7-3-1961'] as const
  const read = `Usulan: Sariyem, 7 Maret 1961, Harapanjaya Cibinong. Keliru? Ketik UBAH. ${sms.tanyaNikPin}`
  assert.equal(jawab(...steps), read)
  assert.equal(jawab('usul 3201011003#Sariyem#7-3-1961'), read)
  assert.deepEqual(jawab(...steps, 'PIN 602 914'), {
    tugas: 'usul',
    kode_desa: '3201011003',
    nama_lengkap: 'Sariyem',
    tanggal_lahir: '1961-03-07',
    pin: '602914',
  })
  assert.equal(talk(...steps, '602914').dialog.isian, null, 'name and date are forgotten at once')
  assert.equal(jawab(...steps, 'bantuan', '602914') instanceof Object, true, 'help does not undo it')
})

test('a PIN that is easy to guess is asked for again', () => {
  for (const pin of [
    '123456',
    '654321',
    '000000',
    '777777',
    '070361',
    '610307',
    '030761',
    '071961',
    '196103',
    '12345',
    '1234567',
    'enam',
    '60291a',
  ])
    assert.equal(readPin(pin, '1961-03-07'), null, pin)
  for (const pin of ['602914', '123457', '070362', ' 60-29-14 '])
    assert.notEqual(readPin(pin, '1961-03-07'), null, pin)
})

test('ticket and PIN in any grouping; when one is missing, the answer explains the format', () => {
  const expected = { tiket: TIKET, pin: '602914' }
  for (const text of [
    `${TIKET} 602914`,
    `${TIKET.toLowerCase()}602914`,
    `tiket ${TIKET.slice(0, 4)}-${TIKET.slice(4)} pin 602 914`,
    ` ${TIKET}, 602914.`,
  ])
    assert.deepEqual(readStatus(text), expected, text)
  for (const text of [
    '',
    TIKET,
    '602914',
    `${TIKET} 60291`,
    `${TIKET} 6029144`,
    `${TIKET.slice(0, -1)}0 602914`,
  ])
    assert.equal(readStatus(text), null, text)
  assert.equal(answerTo('status'), 'statusCara')
  assert.deepEqual(jawab('cek', `STATUS ${TIKET} 602914`), { tugas: 'status', ...expected })
})

test('the status says until when the next step is due, when one SMS has room for it', () => {
  const own = {
    jenis: usulan.jenis,
    status: 'diajukan',
    due: new Date('2027-01-03T16:59:59Z'),
    isLate: false,
  }
  assert.match(sayStatus('id', own), /\. Langkah berikutnya paling lambat 3 Januari 2027\.$/)
  assert.doesNotMatch(sayStatus('id', { ...own, isLate: true }), /2027/)
})

test('STOP ends any conversation; the chosen language stays', () => {
  assert.deepEqual(jawab('usul', '3201011003', 'STOP', 'STOP'), { tugas: 'stop' })
  assert.equal(talk('usul', 'keluar').dialog.isian, null)
  assert.equal(jawab('sunda'), wordsIn('su').sms.bantuan)
  assert.equal(jawab('sunda', 'cek'), wordsIn('su').sms.mulaiCek)
  assert.equal(jawab('priksa'), wordsIn('jv').sms.mulaiCek)
  assert.equal(jawab('help'), wordsIn('en').sms.bantuan)
  assert.equal(jawab('help', 'indonesia', 'cek'), sms.mulaiCek)
})

test('any messages in any order: the answer fits, or there is a task; PINs and NIKs are never repeated', async () => {
  const word = fc.constantFrom(
    'cek',
    'usul',
    'status',
    'stop',
    'bantuan',
    'jawa',
    '3201011003',
    'Sariyem',
    '7-3-1961',
    '482913',
    '3201064703610002',
    'Raden Ajeng Kartini Kusumawardhani Sosrodiningrat Djojoadhiningrat',
    'xyz',
  )
  const message = fc.oneof(
    word,
    fc.string({ unit: 'binary', maxLength: 200 }),
    fc.array(word, { maxLength: 4 }).map((words) => words.join('#')),
  )
  await fc.assert(
    fc.property(fc.array(message, { minLength: 1, maxLength: 8 }), (texts) => {
      const langkah = talk(...texts)
      if (!('jawab' in langkah)) return
      const septets = countSeptets(langkah.jawab)
      assert.ok(septets !== null && septets <= SMS_SEPTETS)
      assert.doesNotMatch(langkah.jawab, /482913|320106470361/)
    }),
    { numRuns: 400, seed: 34 },
  )
})

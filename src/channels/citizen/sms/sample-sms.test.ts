import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { answerTo, replyTo, talk } from './talk-for-test.ts'

/** The answers that each expectation of the sample allows. */
const ANSWERS: Readonly<Record<string, string>> = {
  apply: 'mulaiUsul',
  check: 'mulaiCek',
  status: 'statusCara',
  stopped: 'keTerhenti',
  health: 'keJaminan',
  complaint: 'keAduan',
  object: 'keSanggah',
  data: 'keData keDesil',
  card: 'keKartu',
  leave: 'keMundur',
  help: 'bantuan',
  'ask-name': 'tanyaNama',
  'ask-birth': 'tanyaLahirNik',
  'ask-pin': 'tanyaNikPin',
  again: 'jelasDesa jelasNama jelasLahir jelasPin tunggu',
  ticket: 'usul',
  cancelled: 'batal',
}

test('the sample of dialogues gets the right replies, and the right values are read back', () => {
  const file = readFileSync(new URL('../../../../data/pesan/percakapan.tsv', import.meta.url), 'utf8')
  const [, ...rows] = file.trimEnd().split('\n')
  // dangers and objections need the database
  const ordinary = rows
    .map((row) => row.split('\t'))
    .filter(([, kind = '']) => !/emergency|violence|reason/.test(kind))
  const wrong = ordinary.flatMap(([, , before = '', message = '', expected = '', stored = '']) => {
    const texts = [...before.split(' >> ').filter(Boolean), message]
    const allowed = expected.split('|').flatMap((one) => ANSWERS[one]?.split(' ') ?? [])
    const step = talk(...texts)
    const [field, pattern = ''] = stored.split('=')
    const value = field === 'name' ? step.dialog.isian?.nama_lengkap : 'jawab' in step && step.jawab
    const isRight = allowed.includes(answerTo(...texts)) && new RegExp(pattern).test(value || '')
    return isRight ? [] : `${message}: ${answerTo(...texts)}`
  })
  assert.equal(ordinary.length, 55)
  assert.deepEqual(wrong, [])
})

test('complaints get a fitting reply in one SMS, and only those that state a danger raise an alarm', () => {
  const file = readFileSync(new URL('../../../../data/pesan/keluhan.tsv', import.meta.url), 'utf8')
  const [, ...rows] = file.trimEnd().split('\n')
  assert.equal(rows.length, 43)
  for (const [, kind, , message = '', expected = ''] of rows.map((row) => row.split('\t'))) {
    const { kinds, isAlarm, jawab } = replyTo(message)
    const allowed = expected.replace('emergency', 'medical').split('|')
    assert.ok(
      kinds.some((one) => allowed.includes(one)) && !kinds.includes('silence'),
      `${message}: ${kinds.join()}`,
    )
    assert.equal(isAlarm, kind === 'danger', message)
    assert.equal(/\b(?:119|112|129|171)\b/.test(jawab), isAlarm || kinds.includes('menu'), jawab)
    assert.ok(jawab.length <= 160, jawab)
  }
})

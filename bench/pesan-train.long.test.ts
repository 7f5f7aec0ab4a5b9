import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { readTopics } from '../src/platform/lib/text/topic/topic.ts'
import { judge } from './pesan.ts'
import { FINGERPRINT_FILE, fingerprint, readExamples, trainModel } from './pesan-train.ts'

const examples = readExamples()

test('the shipped model was trained on these examples and features', () => {
  assert.equal(
    readFileSync(FINGERPRINT_FILE, 'utf8').trim(),
    fingerprint(examples),
    'run node bench/pesan-train.ts',
  )
})

test('a model of a few hundred examples reads most others rightly', () => {
  const model = trainModel(examples.filter((_, at) => at % 12 === 0))
  const unseen = examples.filter((_, at) => at % 48 === 1)
  const right = unseen.filter(({ text, topics }) => {
    const [likeliest] = readTopics(text, model).keys()
    return topics.some((topic) => topic === likeliest)
  })
  assert.ok(right.length > unseen.length / 2, `${right.length} of ${unseen.length}`)
})

test('in the test set no danger is missed, nothing is misread in silence, and nine in ten are right', () => {
  const judged = readExamples('uji').map((one) => ({ text: one.text, outcome: judge(one) }))
  assert.deepEqual(
    judged.filter(({ outcome }) => outcome === 'missed' || outcome === 'silent'),
    [],
  )
  assert.ok(judged.filter(({ outcome }) => outcome === 'right').length >= 0.9 * judged.length)
})

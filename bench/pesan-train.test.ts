import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readTopics } from '../src/platform/lib/text/topic/topic.ts'
import { readExamples, trainModel } from './pesan-train.ts'

test('the shipped model is the one that the examples and the features give', () => {
  const examples = readExamples()
  const model = trainModel(examples)
  for (const { text } of examples.filter((_, at) => at % 20 === 0)) {
    const shipped = readTopics(text)
    // processors may round the last bit differently
    for (const [topic, odds] of readTopics(text, model))
      assert.ok(Math.abs(odds - (shipped.get(topic) ?? 0)) < 0.01, 'run node bench/pesan-train.ts')
  }
})

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pythonJson } from './python-json.ts'

test('JSON is written as Python writes it, so that its hashes are the same', () => {
  const sent = String.raw`{"signature": "x", "message": {"skor": 5.0, "nama": "Ni Wayan é 😀", "list": [3, 2.5]},
    "header": {"b": null, "a": "\n\u007f"}}`
  assert.equal(
    pythonJson(sent, ['header', 'message']),
    String.raw`{"header":{"a":"\n\u007f","b":null},"message":{"list":[3,2.5],"nama":"Ni Wayan \u00e9 \ud83d\ude00","skor":5.0}}`,
  )
})

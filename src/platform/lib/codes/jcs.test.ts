import assert from 'node:assert/strict'
import { test } from 'node:test'
import { canonicalJson } from './jcs.ts'

test('sorts keys by UTF-16 units, and writes numbers and escapes as in RFC 8785', () => {
  assert.equal(canonicalJson({ b: 1, a: [true, null, 'é\n'] }), '{"a":[true,null,"é\\n"],"b":1}')
  assert.equal(canonicalJson([1e21, 0.002, -0]), '[1e+21,0.002,0]')
  assert.equal(canonicalJson({ '€': 1, '\r': 2, '1': 3 }), '{"\\r":2,"1":3,"€":1}')
})

test('refuses values that JSON cannot represent', () => {
  assert.throws(() => canonicalJson(Number.NaN))
})

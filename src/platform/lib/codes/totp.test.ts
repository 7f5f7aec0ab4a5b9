import assert from 'node:assert/strict'
import { test } from 'node:test'
import { base32, codeAt, findStep, totpAddress } from './totp.ts'

const secret = Buffer.from('12345678901234567890')
const STEP_MS = 30_000

test('codes are those of RFC 6238, appendix B', () => {
  const table = [
    [59, '287082'],
    [1111111109, '081804'],
    [1111111111, '050471'],
    [1234567890, '005924'],
    [2000000000, '279037'],
    [20000000000, '353130'],
  ] as const
  for (const [second, code] of table) assert.equal(codeAt(secret, Math.floor(second / 30)), code)
})

test('a code counts one step early and one step late, and only once', () => {
  const step = 55_555_555
  const at = (steps: number) => new Date((step + steps) * STEP_MS)
  const code = codeAt(secret, step)
  for (const [steps, found] of [
    [-2, null],
    [-1, step],
    [0, step],
    [1, step],
    [2, null],
  ] as const)
    assert.equal(findStep(secret, code, at(steps), 0), found, `${steps} steps`)
  assert.equal(findStep(secret, `${code.slice(0, 3)} ${code.slice(3)}`, at(0), step - 1), step)
  assert.equal(findStep(secret, code, at(0), step), null, 'used before')
  for (const wrong of [
    '',
    '12345',
    '1234567',
    code.replace(/./, (digit) => String((Number(digit) + 1) % 10)),
  ])
    assert.equal(findStep(secret, wrong, at(0), 0), null)
})

test('an app reads the secret from the address', () => {
  assert.equal(base32(secret), 'GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ')
  assert.equal(
    totpAddress(secret, 'rina'),
    'otpauth://totp/Setara%3Arina?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Setara',
  )
})

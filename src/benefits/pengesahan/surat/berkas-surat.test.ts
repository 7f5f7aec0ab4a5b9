import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { readSignedLetter } from './berkas-surat.ts'
import { scan, sign } from '../../../../test/support/aid/pengesahan.ts'
import { renderLetter } from '../../../../test/support/citizen/revisions.ts'

const original = await renderLetter()
const signed = sign(original)

/** Returns only the fault: when an assertion fails on the parsed parts, printing them takes a minute. */
function faultOf(bytes: Buffer, letter: Buffer): string {
  const read = readSignedLetter(bytes, letter)
  return typeof read === 'string' ? read : 'taken'
}

/** The signed file with a part of its appended section replaced; the length may change. */
const rewrite = (from: string | RegExp, to: string) => {
  const added = signed.subarray(original.length).toString('latin1')
  const changed = added.replace(from, to)
  assert.notEqual(changed, added)
  return Buffer.concat([original, Buffer.from(changed, 'latin1')])
}

/** The signed file with a second range in its last part, and the first one made to cover that too. */
function withDecoy(): Buffer {
  const decoy = '/ByteRange[0 1 2 3]'
  const [, rest = ''] = /ByteRange\[0 \d+ \d+ (\d+)\]/.exec(signed.toString('latin1')) ?? []
  const longer = String(Number(rest) + decoy.length).padStart(rest.length, '0')
  const covering = rewrite(`${rest}]`, `${longer}]`).toString('latin1')
  return Buffer.from(covering.replace(/%%EOF\n$/, `${decoy}%%EOF\n`), 'latin1')
}

test('accepted: the original with one complete signature appended, which covers everything except its own digits', () => {
  const parts = readSignedLetter(signed, original)
  assert.ok(typeof parts === 'object')
  const { signature, content } = parts.signatures[0] ?? assert.fail('no signature')
  assert.equal(content.length + 2 * signature.length + 2, signed.length)
  assert.ok(content.subarray(0, original.length).equals(original))
})

test('refused: another letter, the unsigned letter, and a file with a different beginning', () => {
  assert.equal(faultOf(original, original), 'bukan_awalan')
  assert.equal(faultOf(signed, Buffer.concat([original, Buffer.from(' ')])), 'bukan_awalan')
  assert.equal(faultOf(Buffer.concat([Buffer.from('\n'), signed]), original), 'bukan_pdf')
  assert.equal(faultOf(scan('foto'), original), 'bukan_pdf')
})

test('one changed byte in the original makes it another letter', async () => {
  await fc.assert(
    fc.property(fc.nat(original.length - 6), fc.integer({ min: 1, max: 255 }), (at, flip) => {
      const changed = Buffer.from(signed)
      changed[at + 5] = (changed[at + 5] ?? 0) ^ flip
      assert.equal(faultOf(changed, original), 'bukan_awalan')
    }),
  )
})

test('a ByteRange that is missing, stray, or does not cover the whole file are refused', () => {
  const faults = {
    none: rewrite('/ByteRange', '/Byterange'),
    two: Buffer.concat([signed, Buffer.from('\n/ByteRange[0 1 2 3]')]),
    'a second range within what the first one covers': withDecoy(),
    'bytes behind the end': Buffer.concat([signed, Buffer.from('\n')]),
    'bytes missing': signed.subarray(0, -1),
    'does not begin at 0': rewrite('Range[0 ', 'Range[1 '),
    'no numbers': rewrite(/Range\[0 \d+/, 'Range[0 x'),
    'a gap that is no hex string': rewrite('<3082', '(3082'),
    'a gap with other than hex digits': rewrite('<3082', '<30g2'),
  }
  for (const [why, bytes] of Object.entries(faults)) assert.equal(faultOf(bytes, original), 'byterange', why)
})

test('a gap inside the original is not covered by the signature, so it is refused', () => {
  const letter = Buffer.from('%PDF-1.7\n<3082>\n%%EOF\n')
  const from = letter.indexOf('<')
  const to = from + '<3082>'.length
  const tail = `/ByteRange[0 ${from} ${to} 00]`
  const rest = String(letter.length + tail.length - to)
  assert.equal(
    faultOf(Buffer.concat([letter, Buffer.from(tail.replace('00]', `${rest}]`))]), letter),
    'byterange',
  )
})

test('an encrypted revision is refused', () => {
  assert.equal(faultOf(rewrite('/Size', '/Encrypt 1 0 R /Size'), original), 'terkunci')
})

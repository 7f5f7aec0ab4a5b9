import assert from 'node:assert/strict'
import { buffer as join } from 'node:stream/consumers'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { createHeader, decryptChunks, encryptChunks, HEAD_BYTES, openHeader } from './age.ts'
import { fromBech32, toBech32 } from './bech32.ts'
import { createRecoveryKey, publicHalf, readRecipient, readRecoveryKey } from './recovery-key.ts'

// Made with `age-keygen` and `age` 1.x.
const KEY = 'AGE-SECRET-KEY-1ZP739T6WER9W0CSRZ56QJLH3PTPDY72LD7WWQL9LYPD7LDAWJAVQNVFRSZ'
const FILE = `YWdlLWVuY3J5cHRpb24ub3JnL3YxCi0+IFgyNTUxOSBzUlRSei9rVDJ6MURsZXl5SXhpYm5qVmVXRGlTTFA0Y2hDUDBTRkJYTkJZ
CmI0R1hXMmY2d3d2dzFEUGdwalZ0dHR6L09ZelV6VXd3QmFCdGJyekNYZDgKLS0tIEliZzU1MHp3TE9ZSlphLzVPK3ZnUW41Tk5WT1NE
Q3FRZzRXVVBtcG0xbmsKjybfdVXczvkYWn47qFWKxF3JZ/S/F0pAtfMXJhlL+vLJ5k1olyaULVKzKrfbLABYPHKcXaqTHOADx2GcwgcwC
OMRY/Jj0g==`

async function* of(...chunks: Buffer[]) {
  yield* chunks
}

test('a file that the program age has made is opened', async () => {
  const identity = readRecoveryKey(KEY)
  assert.ok(identity)
  const file = Buffer.from(FILE, 'base64')
  const fileKey = openHeader(file.subarray(0, HEAD_BYTES), identity)
  assert.ok(fileKey)
  const text = await join(decryptChunks(fileKey, of(file.subarray(fileKey.start))))
  assert.equal(text.toString(), 'Cadangan ini dibuat oleh program age.\n')
})

const CHUNK = 65_536
test('each length comes back whole, one byte either side of a chunk too; a missing end is noticed', async () => {
  const { rahasia, publik } = createRecoveryKey()
  const [identity, recipient] = [readRecoveryKey(rahasia), readRecipient(publik)]
  assert.ok(identity && recipient)
  for (const length of [0, 1, CHUNK - 1, CHUNK, CHUNK + 1, 2 * CHUNK]) {
    const text = Buffer.alloc(length, 'Bu Sariyem ')
    const { head, fileKey } = createHeader(recipient)
    const sealed = await join(encryptChunks(fileKey, of(text.subarray(0, 7), text.subarray(7))))
    const opened = openHeader(Buffer.concat([head, sealed.subarray(0, 100)]), identity)
    assert.ok(opened)
    assert.ok((await join(decryptChunks(opened, of(sealed)))).equals(text), String(length))
    await assert.rejects(join(decryptChunks(opened, of(sealed.subarray(0, -1)))))
    if (length > CHUNK) await assert.rejects(join(decryptChunks(opened, of(sealed.subarray(0, CHUNK + 16)))))
  }
})

test('a recovery key is read as people type it, and a wrong letter is noticed', async () => {
  const { rahasia, publik } = createRecoveryKey()
  const typed = readRecoveryKey(` ${rahasia.toLowerCase().replace(/(.{20})/g, '$1 \n')}`)
  assert.equal(typed && publicHalf(typed), publik)
  const misread = rahasia.replace(/(?<=-1.*)[08L]/g, (one) => ({ 0: 'o', 8: 'B', L: '1' })[one] ?? one)
  const handwritten = readRecoveryKey(misread)
  assert.equal(handwritten && publicHalf(handwritten), publik)
  const anyByte = fc.uint8Array({ minLength: 1, maxLength: 40 })
  await fc.assert(
    fc.property(anyByte, fc.nat(), fc.constantFrom(...'qpzry9x8'), (bytes, at, letter) => {
      const text = toBech32('uji', bytes)
      assert.deepEqual(fromBech32('uji', text), Buffer.from(bytes))
      const place = 4 + (at % (text.length - 4))
      const wrong = text.slice(0, place) + letter + text.slice(place + 1)
      assert.equal(fromBech32('uji', wrong) === null, wrong !== text)
    }),
    { seed: 20, numRuns: 300 },
  )
})

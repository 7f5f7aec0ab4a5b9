import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { LILIS } from '../../../../test/support/aid/pengesahan.ts'
import { certificateOf, EXAMPLE_ROOT, signBytes } from '../../../demo/simulasi/example-signer.ts'
import { writeDer } from '../../../platform/lib/codes/write-der.ts'
import { readDer, readDerList } from './der.ts'
import { findSignatureFault, keyHashOf } from './signature-fault.ts'
import { findStampTime } from './time-stamp.ts'

test('a written value reads back unchanged, whatever its length', async () => {
  const lengths = fc.constantFrom(0, 1, 127, 128, 255, 256, 65_535, 65_536)
  await fc.assert(
    fc.property(fc.array(lengths, { maxLength: 4 }), (list) => {
      const parts = list.map((length, n) => writeDer(0x04 + n, Buffer.alloc(length, n)))
      const read = readDerList(readDer(writeDer(0x30, ...parts)).body)
      assert.deepEqual(
        read.map(({ tag, body }) => [tag, body.length]),
        list.map((length, n) => [0x04 + n, length]),
      )
    }),
    { seed: 2026 },
  )
})

test('refuses a length that is indefinite, not in its shortest form, or beyond the end of the file', () => {
  const strange = {
    open: '30800000',
    'in two bytes where one does': '30810100',
    'in three bytes where two do': `3082007f${'00'.repeat(127)}`,
    'beyond the end': '300200',
    'of five bytes': '30850000000000',
    'a tag of many bytes': '1f8100',
    nothing: '',
  }
  for (const [why, hex] of Object.entries(strange))
    assert.throws(() => readDer(Buffer.from(hex, 'hex')), RangeError, why)
})

test('any bytes are values that cover them exactly, or no DER', async () => {
  const byte = fc.oneof(fc.nat(4), fc.constantFrom(0x30, 0x80, 0x81, 0x82), fc.nat(255))
  await fc.assert(
    fc.property(fc.array(byte, { maxLength: 12 }), (list) => {
      const bytes = Buffer.from(list)
      try {
        assert.deepEqual(Buffer.concat(readDerList(bytes).map((one) => one.bytes)), bytes)
      } catch (error) {
        assert.ok(error instanceof RangeError, String(error))
      }
    }),
    { numRuns: 3_000, seed: 34 },
  )
})

test('a signature that is damaged anywhere gets a verdict, and so does its time stamp', async () => {
  const content = Buffer.from('surat pengesahan')
  const at = new Date('2026-11-12T09:00:00+07:00')
  const oleh = { nama: 'Penyelenggara cap waktu', oleh: EXAMPLE_ROOT, isClock: true } as const
  const whole = signBytes(LILIS, content, undefined, { oleh, at })
  const trust = { roots: [certificateOf(EXAMPLE_ROOT)], sidik_kunci: keyHashOf(certificateOf(LILIS)), at }
  const damage = fc.tuple(fc.noBias(fc.nat(whole.length - 1)), fc.integer({ min: 1, max: 255 }))
  for (const changes of await fc.sample(fc.array(damage, { minLength: 1, maxLength: 2 }), {
    numRuns: 250,
    seed: 34,
  })) {
    const signature = Buffer.from(whole)
    for (const [place, bits] of changes) signature.writeUInt8(signature.readUInt8(place) ^ bits, place)
    const fault = findSignatureFault({ signature, content }, trust)
    assert.ok([null, 'orang_lain', 'rusak', 'tidak_dikenal', 'kedaluwarsa'].includes(fault))
    const stamped = await findStampTime(signature, trust.roots)
    assert.ok(stamped === null || stamped.getTime() === at.getTime())
  }
})

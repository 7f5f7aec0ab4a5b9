import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  certificateOf,
  EXAMPLE_ROOT,
  type Party,
  signBytes,
  type Stamp,
} from '../../../demo/simulasi/example-signer.ts'
import { LILIS } from '../../../../test/support/aid/pengesahan.ts'
import { readSignature } from './read-signature.ts'
import { findStampTime } from './time-stamp.ts'

const content = Buffer.from('surat pengesahan')
const CLOCK: Party = { nama: 'Penyelenggara cap waktu', oleh: EXAMPLE_ROOT, isClock: true }
const at = new Date('2026-11-12T09:00:00+07:00')

const read = (stamp?: Partial<Stamp>) =>
  findStampTime(signBytes(LILIS, content, undefined, stamp && { oleh: CLOCK, at, ...stamp }), [
    certificateOf(EXAMPLE_ROOT),
  ])

test('a time stamp of a trusted authority tells when the letter was signed', async () => {
  assert.deepEqual(await read({}), at)
  assert.equal(await read(), null, 'without a stamp nothing does')
})

test('nobody else can stamp: not the signatory, not an authority of one’s own, not after its certificate ended', async () => {
  assert.equal(
    await read({ oleh: { nama: CLOCK.nama, oleh: EXAMPLE_ROOT } }),
    null,
    'not made for time stamps',
  )
  const own: Party = { nama: 'Akar buatan sendiri', oleh: null, isAuthority: true }
  assert.equal(await read({ oleh: { ...CLOCK, oleh: own } }), null)
  const old: Party = { ...CLOCK, tahun: [2021, 2026] }
  assert.equal(await read({ oleh: old }), null)
  const before = new Date('2025-12-31T23:59:59Z')
  assert.deepEqual(await read({ oleh: old, at: before }), before)
})

test('a stamp of another signature, or a damaged one, proves nothing', async () => {
  const roots = [certificateOf(EXAMPLE_ROOT)]
  for (const part of ['signature', 'stamp'] as const) {
    const signed = signBytes(LILIS, content, undefined, { oleh: CLOCK, at })
    const bytes = readSignature(signed)?.signer[part] ?? assert.fail('no such part')
    const last = signed.indexOf(bytes) + bytes.length - 1
    signed.writeUInt8(signed.readUInt8(last) ^ 1, last)
    assert.equal(await findStampTime(signed, roots), null, part)
  }
  assert.equal(await findStampTime(Buffer.alloc(0), roots), null)
})

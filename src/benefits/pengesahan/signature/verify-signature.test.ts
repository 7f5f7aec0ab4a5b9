import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { test } from 'node:test'
import { certificateOf, EXAMPLE_ROOT, type Party, signBytes } from '../../../demo/simulasi/example-signer.ts'
import { LILIS } from '../../../../test/support/aid/pengesahan.ts'
import { findSignatureFault, keyHashOf, type SignatureFault, type Trust } from './signature-fault.ts'
import { isTrueToPkijs, verifySignature } from './verify-signature.ts'

const content = Buffer.from('surat pengesahan')
const OTHER_ROOT: Party = { nama: 'Akar buatan sendiri', oleh: null, isAuthority: true }

const trustIn = (party: Party, change: Partial<Trust> = {}): Trust => ({
  ...{ roots: [certificateOf(EXAMPLE_ROOT)], sidik_kunci: keyHashOf(certificateOf(party)) },
  ...{ at: new Date('2026-11-12T09:00:00+07:00'), ...change },
})
const verify = (signature: Buffer) => verifySignature({ signature, content }, trustIn(LILIS))

/** Asks each verifier alone: a check that is missing in one of them must not hide behind the other. */
async function check(signature: Buffer, trust = trustIn(LILIS)): Promise<SignatureFault | null> {
  const parts = { signature, content }
  const fault = findSignatureFault(parts, trust)
  assert.equal(await isTrueToPkijs(parts, trust), fault === null, `${fault}, but not for PKI.js`)
  return fault
}

test('a valid signature of the signatory is accepted, with any amount of empty reserved space after it', async () => {
  const signature = signBytes(LILIS, content)
  assert.equal(await check(signature), null)
  assert.equal(await check(Buffer.concat([signature, Buffer.alloc(900)])), null)
  assert.equal(await verify(Buffer.concat([signature, Buffer.of(0, 1)])), 'rusak')
})

test('a signature with RSA-PSS is accepted; of other bytes, or damaged, it is refused', async () => {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const lilis: Party = { ...LILIS, rsa: privateKey }
  assert.equal(await check(signBytes(lilis, content), trustIn(lilis)), null)
  assert.equal(await check(signBytes(lilis, Buffer.from('surat lain')), trustIn(lilis)), 'rusak')
  const own = signBytes(lilis, content)
  own.writeUInt8(own.readUInt8(own.length - 1) ^ 1, own.length - 1)
  assert.equal(await check(own, trustIn(lilis)), 'rusak')
})

test('a signature of other bytes, or by somebody else, is refused', async () => {
  assert.equal(await check(signBytes(LILIS, Buffer.from('surat lain'))), 'rusak')
  const yayat: Party = { ...LILIS, nama: 'YAYAT RUHIYAT' }
  assert.equal(await check(signBytes(yayat, content)), 'orang_lain')
})

test('a signature that does not match the signatory’s key is refused, although the certificate is in the file', async () => {
  const own = signBytes(LILIS, content)
  const last = own.length - 1
  own.writeUInt8(own.readUInt8(last) ^ 1, last)
  assert.equal(await check(own), 'rusak')
})

test('the chain must end at a trusted root; roots in the file don’t count', async () => {
  const self: Party = { nama: LILIS.nama, oleh: OTHER_ROOT }
  assert.equal(await check(signBytes(self, content), trustIn(self)), 'tidak_dikenal')
  const namesake: Party = { ...EXAMPLE_ROOT, kunci: 'another key under the same name' }
  const forged: Party = { nama: LILIS.nama, oleh: namesake }
  assert.equal(await check(signBytes(forged, content), trustIn(forged)), 'tidak_dikenal')
  // the owner of a normal certificate may not issue others
  const guest: Party = { nama: 'TAMU', oleh: LILIS }
  assert.equal(await check(signBytes(guest, content), trustIn(guest)), 'tidak_dikenal')
})

test('every certificate of the chain must be valid on the day, until its last moment', async () => {
  const lilis: Party = { ...LILIS, tahun: [2025, 2027] }
  const issuer: Party = { nama: 'Penerbit lama', oleh: EXAMPLE_ROOT, isAuthority: true, tahun: [2021, 2026] }
  const old: Party = { ...LILIS, oleh: issuer }
  const at = (party: Party, day: string) =>
    check(signBytes(party, content), trustIn(party, { at: new Date(day) }))
  assert.equal(await at(lilis, '2027-01-01T00:00:00Z'), null)
  assert.equal(await at(lilis, '2027-01-01T00:00:01Z'), 'kedaluwarsa')
  assert.equal(await at(lilis, '2024-12-31T23:59:59Z'), 'kedaluwarsa')
  assert.equal(await at(old, '2026-11-12T00:00:00Z'), 'kedaluwarsa')
  const root = certificateOf({ ...EXAMPLE_ROOT, tahun: [2021, 2026] })
  const late = trustIn(LILIS, { roots: [root] })
  assert.equal(await check(signBytes(LILIS, content), late), 'kedaluwarsa')
})

test('data that are not a signature are refused, without an endless loop', async () => {
  const strange = ['', '00', '3080', '30820a', '3000', '1f8100', '30ffffffffff'].map((hex) =>
    Buffer.from(hex, 'hex'),
  )
  for (const one of strange) assert.equal(await check(one), 'rusak', one.toString('hex'))
})

test('when only one of the two verifiers accepts a signature, it is refused', async () => {
  // RFC 5652 requires the content type in the signed attributes; the first verifier does not check it
  const signature = signBytes(LILIS, content, 'no_type')
  assert.equal(findSignatureFault({ signature, content }, trustIn(LILIS)), null)
  assert.equal(await verify(signature), 'rusak')
})

test('a signature with two signers or with its own content is refused', async () => {
  assert.equal(await verify(signBytes(LILIS, content, 'own_content')), 'rusak')
  assert.equal(await verify(signBytes(LILIS, content, 'two_signers')), 'rusak')
})

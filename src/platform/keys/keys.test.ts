import assert from 'node:assert/strict'
import {
  appendFileSync,
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { uuidFrom } from '../lib/uuid.ts'
import { openKeystore } from './keys.ts'
import { createKeystoreForTest } from '../../../test/support/keystore.ts'

const keystore = createKeystoreForTest()
const siti = uuidFrom('Siti Aminah')
const joko = uuidFrom('Joko Susilo')
const cell = { table: 'individu', column: 'nama_ibu_kandung_enc', id: siti }
const dir = mkdtempSync(join(tmpdir(), 'kunci-'))
const file = join(dir, 'induk')
after(() => rmSync(dir, { recursive: true }))

function newKey(of = keystore) {
  const [made] = of.newSubjectKeys(1)
  assert.ok(made)
  return made
}

test('encrypted text decrypts to the same text', async () => {
  const { key } = newKey()
  await fc.assert(
    fc.property(fc.string({ unit: 'grapheme', maxLength: 300 }), (text) => {
      const sealed = keystore.encryptField(key, cell, text)
      assert.equal(keystore.decryptField(key, cell, sealed), text)
      assert.equal(sealed.length, 1 + 12 + Buffer.byteLength(text) + 16)
    }),
  )
})

test('a ciphertext opens only in its own row, column, table and key version', () => {
  const { key } = newKey()
  const sealed = keystore.encryptField(key, cell, 'Aminah')
  for (const other of [{ id: joko }, { column: 'alamat_enc' }, { table: 'keluarga' }]) {
    assert.throws(() => keystore.decryptField(key, { ...cell, ...other }, sealed))
  }
  const otherVersion = Buffer.from(sealed)
  otherVersion[0] = 2
  assert.throws(() => keystore.decryptField(key, cell, otherVersion))
})

test('rejects any changed bit and any truncation', () => {
  const { key } = newKey()
  const sealed = keystore.encryptField(key, cell, 'Aminah')
  for (let bit = 0; bit < sealed.length * 8; bit++) {
    const damaged = Buffer.from(sealed)
    damaged.writeUInt8(damaged.readUInt8(bit >> 3) ^ (1 << (bit & 7)), bit >> 3)
    assert.throws(() => keystore.decryptField(key, cell, damaged), `bit ${bit}`)
  }
  for (let length = 0; length < sealed.length; length++) {
    assert.throws(() => keystore.decryptField(key, cell, sealed.subarray(0, length)), `length ${length}`)
  }
})

test("another person's key opens nothing, and a wrapped key is bound to its KEK", () => {
  const [own, another] = keystore.newSubjectKeys(2)
  assert.ok(own && another)
  const sealed = keystore.encryptField(own.key, cell, 'Aminah')
  assert.throws(() => keystore.decryptField(another.key, cell, sealed))
  assert.equal(keystore.decryptField(keystore.openSubjectKey(own), cell, sealed), 'Aminah')
  assert.throws(() => createKeystoreForTest().openSubjectKey(own))
  assert.throws(() => keystore.openSubjectKey({ ...own, wrapped: Buffer.alloc(40, 1) }))
  assert.throws(() => keystore.openSubjectKey({ ...own, kek_version: 2 }), /KEK versi 2/)
})

test('the same text is never encrypted to the same bytes', () => {
  const { key } = newKey()
  const seen = new Set(
    Array.from({ length: 2000 }, () => keystore.encryptField(key, cell, 'x').toString('hex')),
  )
  assert.equal(seen.size, 2000)
})

test('a blind index is stable, different for each field, and depends on the key', () => {
  const nik = '3201015505900001'
  assert.deepEqual(keystore.blindIndex('nik', nik), keystore.blindIndex('nik', nik))
  assert.equal(keystore.blindIndex('nik', nik).length, 16)
  assert.notDeepEqual(keystore.blindIndex('nik', nik), keystore.blindIndex('no_kk', nik))
  assert.notDeepEqual(keystore.blindIndex('nik', nik), createKeystoreForTest().blindIndex('nik', nik))
})

test('a pseudonym is valid for one year', () => {
  assert.match(keystore.petugasPseudonym(siti, 2026), /^[0-9A-HJKMNP-TV-Z]{8}$/)
  assert.equal(keystore.petugasPseudonym(siti, 2026), keystore.petugasPseudonym(siti, 2026))
  assert.notEqual(keystore.petugasPseudonym(siti, 2026), keystore.petugasPseudonym(siti, 2027))
  assert.notEqual(keystore.petugasPseudonym(siti, 2026), keystore.petugasPseudonym(joko, 2026))
})

test('printing a key object does not reveal the key', () => {
  const { key } = newKey()
  const text = JSON.stringify(key) + inspect(key)
  assert.doesNotMatch(text, /[0-9a-f]{32}/)
})

test('keys are the same after reopening the folder, and only we can read the file', () => {
  const first = openKeystore(dir)
  const wrapped = newKey(first)
  assert.deepEqual(openKeystore(dir).openSubjectKey(wrapped).export(), wrapped.key.export())
  assert.deepEqual(openKeystore(dir).blindIndex('nik', '1'), first.blindIndex('nik', '1'))
  assert.deepEqual(readdirSync(dir), ['induk'])
  assert.equal(statSync(file).mode & 0o777, 0o600)
})

test('a newer KEK encrypts, the older one can still decrypt', () => {
  const wrapped = newKey(openKeystore(dir))
  appendFileSync(file, `kek-2 ${'0f'.repeat(32)}\n`)
  const rotated = openKeystore(dir)
  assert.equal(newKey(rotated).kek_version, 2)
  assert.deepEqual(rotated.openSubjectKey(wrapped).export(), wrapped.key.export())
})

test('refuses a file that others can read or that lost a key, and does not change it', () => {
  chmodSync(file, 0o640)
  assert.throws(() => openKeystore(dir), /chmod 600/)
  chmodSync(file, 0o600)
  const damaged = readFileSync(file, 'utf8').replace(/indeks .*\n/, '')
  writeFileSync(file, damaged)
  assert.throws(() => openKeystore(dir), /rusak/)
  assert.equal(readFileSync(file, 'utf8'), damaged)
})

import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { test } from 'node:test'
import * as fc from 'fast-check'
import { uuidFrom } from '../lib/uuid.ts'
import { commit, type AuditEntry, auditPayload } from './entry.ts'

const entry: AuditEntry = {
  jenis: 'usulan.submit',
  kode_kabkota: '3201',
  subject_id: uuidFrom('Siti Aminah'),
  isi: { tiket: 'ABC', anak: [2, 1] },
}
const source = {
  petugas: 'K7Q2M9XD',
  peran: 'operator_desa',
  dasar: null,
  waktu: new Date('2026-11-21T18:00:00.5Z'),
}

test('the payload is canonical JSON: sorted, no spaces, exact time', () => {
  assert.equal(
    auditPayload(entry, source),
    `{"dasar":null,"isi":{"anak":[2,1],"tiket":"ABC"},"jenis":"usulan.submit","peran":"operator_desa",` +
      `"perkara":null,"petugas":"K7Q2M9XD","subjek":"${entry.subject_id}","waktu":"2026-11-21T18:00:00.500Z"}`,
  )
})

test('the commitment is HMAC-SHA-256 of the payload, with the salt as key', () => {
  const salt = Buffer.alloc(32, 7)
  const payload = auditPayload(entry, source)
  assert.deepEqual(commit(salt, payload), createHmac('sha256', salt).update(payload).digest())
})

test('a commitment matches only its own payload and salt', async () => {
  const bytes = fc.uint8Array({ minLength: 32, maxLength: 32 }).map((list) => Buffer.from(list))
  await fc.assert(
    fc.property(bytes, bytes, fc.string(), fc.string(), (salt, other, payload, changed) => {
      const komitmen = commit(salt, payload)
      assert.equal(komitmen.equals(commit(other, payload)), salt.equals(other))
      assert.equal(komitmen.equals(commit(salt, changed)), payload === changed)
    }),
  )
})

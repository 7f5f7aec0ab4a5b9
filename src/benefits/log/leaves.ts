import { createHmac, randomBytes } from 'node:crypto'
import type { Keystore } from '../../platform/keys/keys.ts'
import { canonicalJson, type JsonObject } from '../../platform/lib/codes/jcs.ts'

/** What the log needs of an audit entry. `isi` is null when the entry is about a person. */
export interface Logged {
  audit_id: string
  jenis: string
  komitmen: Buffer
  isi: string | null
  perkara_id: string | null
  waktu: Date
  kode_kabkota: string
}

/** Makes the leaf of an audit entry: a commitment, and nothing that says what it is about. */
export function createLeafMaker(keystore: Keystore): (entry: Logged) => Buffer {
  const key = keystore.sharedKey('log', 'garam')
  return ({ audit_id, komitmen, isi }) => {
    // An entry about nobody has no salt, so a count in it could be found by trying.
    const c = isi === null ? komitmen : createHmac('sha256', key).update(audit_id).update(komitmen).digest()
    return writeCommitment(c)
  }
}

export function writeCommitment(c: Buffer): Buffer {
  return Buffer.from(`{"c":"${c.toString('base64')}","v":1}`)
}

/** Fills up with random leaves and sorts, so that neither the number nor the order of the leaves tells what happened. */
export function blur(entries: readonly Buffer[], step: number): Buffer[] {
  const length = (step - (entries.length % step)) % step
  const fillers = Array.from({ length }, () => writeCommitment(randomBytes(32)))
  return [...entries, ...fillers].toSorted((a, b) => a.compare(b))
}

/** Stands for a letter about fewer than ten people. Only who has its code, or the hash of its file, can recognise it. */
export function leafOfSmallLetter(known: string): Buffer {
  return writeCommitment(createHmac('sha256', 'surat').update(known).digest())
}

/** A leaf that everybody can read. `t` says what it is. */
export function writeOpenLeaf(t: string, said: JsonObject): Buffer {
  return Buffer.from(canonicalJson({ ...said, t, v: 1 }))
}

/** What an open leaf says; null for a commitment, and for what is no leaf of ours. */
export function readOpenLeaf(entry: Buffer): Readonly<Record<string, unknown>> | null {
  if (!entry.includes('"t":')) return null
  try {
    return Object(JSON.parse(entry.toString()))
  } catch {
    return null
  }
}

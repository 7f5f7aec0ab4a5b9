import { createHash, createPublicKey, type KeyObject, sign, verify } from 'node:crypto'

/** The kinds of Ed25519 key in a signed note (c2sp.org/signed-note, c2sp.org/tlog-cosignature). */
export const LOG_KEY = 0x01
export const WITNESS_KEY = 0x04

export interface Verifier {
  name: string
  kind: number
  id: Buffer
  key: KeyObject
  /** As it is published: name+id+key. */
  vkey: string
}

export interface Signer extends Verifier {
  secret: KeyObject
}

/** The state of a log, as c2sp.org/tlog-checkpoint writes it. */
export interface Checkpoint {
  origin: string
  size: number
  root: Buffer
  /** The signed text, and the same with its signatures. */
  text: string
  note: string
}

const ID_BYTES = 4
const TIME_BYTES = 8
const VKEY = /^([^\s+]+)\+([0-9a-f]{8})\+([A-Za-z0-9+/]{44})$/
const TEXT = /^([^\n]+)\n(0|[1-9]\d{0,14})\n([A-Za-z0-9+/]{43}=)\n(?:[^\n]+\n)*$/
const SIGNATURE = /^— ([^\s+]+) ([A-Za-z0-9+/]+={0,2})$/

export function createSigner(name: string, kind: number, secret: KeyObject): Signer {
  const bytes = Buffer.from(createPublicKey(secret).export({ format: 'jwk' }).x ?? '', 'base64url')
  return { ...verifierOf(name, Buffer.concat([Buffer.of(kind), bytes])), secret }
}

/** Null for a text that is no verifier key, or whose id does not fit it. */
export function readVerifier(text: string): Verifier | null {
  const [, name, , key] = VKEY.exec(text.trim()) ?? []
  if (!name || !key) return null
  const verifier = verifierOf(name, Buffer.from(key, 'base64'))
  return verifier.vkey === text.trim() ? verifier : null
}

function verifierOf(name: string, typed: Buffer): Verifier {
  const id = createHash('sha256').update(`${name}\n`).update(typed).digest().subarray(0, ID_BYTES)
  const jwk = { kty: 'OKP', crv: 'Ed25519', x: typed.subarray(1).toString('base64url') }
  const key = createPublicKey({ key: jwk, format: 'jwk' })
  return {
    name,
    kind: typed[0] ?? 0,
    id,
    key,
    vkey: `${name}+${id.toString('hex')}+${typed.toString('base64')}`,
  }
}

/** A text that ends with a newline, signed by each of these keys. */
export function signNote(text: string, signers: readonly Signer[]): string {
  const lines = signers.map((signer) => writeLine(signer, sign(null, Buffer.from(text), signer.secret)))
  return `${text}\n${lines.join('')}`
}

/** A witness's line for a checkpoint: at this time it was the newest that the witness knew. */
export function cosign(text: string, witness: Signer, now: Date): string {
  const time = Buffer.alloc(TIME_BYTES)
  time.writeBigUInt64BE(BigInt(Math.floor(now.getTime() / 1000)))
  return writeLine(witness, Buffer.concat([time, sign(null, cosigned(text, time), witness.secret)]))
}

function cosigned(text: string, time: Buffer): Buffer {
  return Buffer.from(`cosignature/v1\ntime ${time.readBigUInt64BE()}\n${text}`)
}

function writeLine({ name, id }: Signer, signature: Buffer): string {
  return `— ${name} ${Buffer.concat([id, signature]).toString('base64')}\n`
}

/** A note's text and its signature lines, without their newlines; null when it has another form. */
export function splitNote(note: string): { text: string; lines: string[] } | null {
  const at = note.lastIndexOf('\n\n')
  const lines = note.slice(at + 2, -1).split('\n')
  if (at < 0 || !note.endsWith('\n') || !lines.every((line) => SIGNATURE.test(line))) return null
  return { text: note.slice(0, at + 1), lines }
}

/** The line by which this key has signed the note; null when there is none, or one of its lines is false. */
export function findSignature(note: string, verifier: Verifier): string | null {
  const { text = '', lines = [] } = splitNote(note) ?? {}
  let found: string | null = null
  for (const line of lines) {
    const [, name, encoded = ''] = SIGNATURE.exec(line) ?? []
    const bytes = Buffer.from(encoded, 'base64')
    if (name !== verifier.name || !bytes.subarray(0, ID_BYTES).equals(verifier.id)) continue
    if (!isValid(text, bytes.subarray(ID_BYTES), verifier)) return null
    found = line
  }
  return found
}

/** The note with this verified line as the witness's only one, unless it has one that is as fresh. */
export function withCosignature(note: string, witness: Verifier, line: string): string {
  const earlier = findSignature(note, witness)
  if (earlier === null) return `${note}${line}\n`
  return timeOf(line) > timeOf(earlier) ? note.replace(earlier, () => line) : note
}

function timeOf(cosignature: string): bigint {
  const [, , encoded = ''] = SIGNATURE.exec(cosignature) ?? []
  return Buffer.from(encoded, 'base64').readBigUInt64BE(ID_BYTES)
}

function isValid(text: string, signature: Buffer, { kind, key }: Verifier): boolean {
  if (kind === LOG_KEY) return verify(null, Buffer.from(text), key, signature)
  if (kind !== WITNESS_KEY || signature.length <= TIME_BYTES) return false
  return verify(null, cosigned(text, signature.subarray(0, TIME_BYTES)), key, signature.subarray(TIME_BYTES))
}

export function writeCheckpoint(origin: string, size: number, root: Buffer): string {
  return `${origin}\n${size}\n${root.toString('base64')}\n`
}

/** What a checkpoint says, whoever signed it. Null when it is none. */
export function readCheckpoint(note: string): Checkpoint | null {
  const { text = '' } = splitNote(note) ?? {}
  const [, origin, size, root] = TEXT.exec(text) ?? []
  if (!origin || !size || !root) return null
  return { origin, size: Number(size), root: Buffer.from(root, 'base64'), text, note }
}

/** A checkpoint that this log has signed; otherwise null. */
export function openCheckpoint(note: string, log: Verifier): Checkpoint | null {
  const checkpoint = readCheckpoint(note)
  return checkpoint?.origin === log.name && findSignature(note, log) !== null ? checkpoint : null
}

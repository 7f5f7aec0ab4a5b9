import { createHmac } from 'node:crypto'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { leafHash } from '../../../platform/lib/codes/merkle.ts'
import { writeCommitment } from '../leaves.ts'
import { type Checkpoint, findSignature, openCheckpoint, splitNote, type Verifier } from '../note.ts'
import { isIncluded } from '../tree.ts'

const SALT_BYTES = 16
const PROOF_HEAD = 'c2sp.org/tlog-proof@v1'
const PROMISE_HEAD = 'setara janji v1'
const HASH = '[A-Za-z0-9+/]{43}='
const EXTRA = 'extra ([A-Za-z0-9+/]{24,80}={0,2})'
const PROOF = new RegExp(
  `^${PROOF_HEAD.replace('.', '[.]')}\n${EXTRA}\nindex (0|[1-9]\\d{0,14})\n((?:${HASH}\n){0,63})\n([^]+)$`,
)
const PROMISE_FILE = new RegExp(`^(?:${EXTRA}\n)?(${PROMISE_HEAD}\n[^]+)$`)
const PROMISE = new RegExp(`^${PROMISE_HEAD}\n([^\n]+)\n(${HASH})\n(\\d{1,12})\n$`)

/** What opens a ticket's leaf: a salt, then the ticket. Only its holder gets it. */
export function createOpener(keystore: Keystore): (tiket: string) => Buffer {
  const key = keystore.sharedKey('log', 'tiket')
  return (tiket) =>
    Buffer.concat([
      createHmac('sha256', key).update(tiket).digest().subarray(0, SALT_BYTES),
      Buffer.from(tiket),
    ])
}

/** A ticket's leaf looks like every other commitment. */
export function leafOfTicket(opening: Buffer): Buffer {
  const [salt, tiket] = [opening.subarray(0, SALT_BYTES), opening.subarray(SALT_BYTES)]
  return writeCommitment(createHmac('sha256', salt).update(tiket).digest())
}

/** The signed text of a promise. Its second line is no number, so nobody can take it for a checkpoint. `until_s`: Unix time. */
export function writePromise(origin: string, hash: Buffer, until_s: number): string {
  return `${PROMISE_HEAD}\n${origin}\n${hash.toString('base64')}\n${until_s}\n`
}

export function writeExtra(opening: Buffer): string {
  return `extra ${opening.toString('base64')}\n`
}

/** A proof as c2sp.org/tlog-proof has it. */
export function writeProof(opening: Buffer, index: number, proof: readonly Buffer[], note: string): string {
  const lines = proof.map((hash) => `${hash.toString('base64')}\n`)
  return `${PROOF_HEAD}\n${writeExtra(opening)}index ${index}\n${lines.join('')}\n${note}`
}

export interface OpenedProof {
  tiket: string
  index: number
  checkpoint: Checkpoint
}

/** Null unless this log has signed a tree with the leaf of the ticket that the file names, or with what `leafOf` makes. */
export function openProof(
  file: string,
  log: Verifier,
  leafOf: (opening: Buffer) => Buffer = leafOfTicket,
): OpenedProof | null {
  const [, extra = '', index, lines = '', note = ''] = PROOF.exec(tidy(file)) ?? []
  const checkpoint = openCheckpoint(note, log)
  const opening = Buffer.from(extra, 'base64')
  const proof = lines.split('\n').flatMap((line) => (line ? [Buffer.from(line, 'base64')] : []))
  if (!checkpoint || !isIncluded(leafHash(leafOf(opening)), Number(index), proof, checkpoint)) return null
  return { tiket: opening.subarray(SALT_BYTES).toString(), index: Number(index), checkpoint }
}

export interface OpenedPromise {
  /** '' when the file lacks its first line, as a witness keeps it. */
  tiket: string
  hash: Buffer
  until: Date
  /** The signed part, which names no ticket. */
  note: string
}

/** Null unless this log has signed the promise, and for the ticket that the file names. */
export function openPromise(file: string, log: Verifier): OpenedPromise | null {
  const [, extra = '', note = ''] = PROMISE_FILE.exec(tidy(file)) ?? []
  const [, origin, promised = '', until_s] = PROMISE.exec(splitNote(note)?.text ?? '') ?? []
  if (origin !== log.name || findSignature(note, log) === null) return null
  const [opening, hash] = [Buffer.from(extra, 'base64'), Buffer.from(promised, 'base64')]
  if (extra !== '' && !leafHash(leafOfTicket(opening)).equals(hash)) return null
  return {
    tiket: opening.subarray(SALT_BYTES).toString(),
    hash,
    until: new Date(Number(until_s) * 1000),
    note,
  }
}

/** Editors and messengers change line ends; that is no damage. */
function tidy(file: string): string {
  return `${file.replaceAll('\r', '').trim()}\n`
}

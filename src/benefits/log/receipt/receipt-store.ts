import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import type { Keystore } from '../../../platform/keys/keys.ts'
import { leafHash } from '../../../platform/lib/codes/merkle.ts'
import { findCheckpoint, findIndex, findSequencer, signersOf, tilesOf } from '../log-store.ts'
import { type Signer, signNote } from '../note.ts'
import { createOpener, leafOfTicket, writeProof, writePromise } from './receipt.ts'
import { openTree } from '../tree.ts'

const PROMISED_S = 300
const KEEP_KEYS_MS = 30_000
/** A session that sees no person. */
const ANYBODY: Actor = { petugas_id: null, peran: 'pembuat', tugas: [], kabkota: '', desa: '' }

/** What a page shows of a ticket in the log. */
export interface LogReceipt {
  opening: Buffer
  /** The signed note; null when the leaf is in the log already. */
  promise: string | null
}

/** The promise for a maker's new ticket; null before the log has begun. It asks the database twice a minute at most. */
export async function promiseTicket(deps: ActDeps, tiket: string): Promise<LogReceipt | null> {
  // Without a promise the ticket is still shown.
  return signPromise(deps.keystore, await findSigners(deps).catch(() => []), tiket)
}

const kept = new WeakMap<ActDeps['db'], { signers: Signer[]; until: number }>()

/** The keys that sign now; none before the log has begun. */
export async function findSigners(deps: ActDeps): Promise<Signer[]> {
  const known = kept.get(deps.db)
  if (known && known.until > Date.now()) return known.signers
  const signers = await runAct(deps, ANYBODY, readSigners)
  if (signers.length > 0) kept.set(deps.db, { signers, until: Date.now() + KEEP_KEYS_MS })
  return signers
}

async function readSigners(act: Act): Promise<Signer[]> {
  const state = await findSequencer(act)
  return state ? signersOf(act, state) : []
}

/** The time is the real one, which a witness has too: the demo's clock jumps. */
function signPromise(keystore: Keystore, signers: readonly Signer[], tiket: string): LogReceipt | null {
  if (!signers[0]) return null
  const opening = createOpener(keystore)(tiket)
  const until_s = Math.ceil(Date.now() / 1000) + PROMISED_S
  const text = writePromise(signers[0].name, leafHash(leafOfTicket(opening)), until_s)
  return { opening, promise: signNote(text, signers) }
}

/** For the page of a maker's case: that the ticket is in the log, or else the promise. */
export async function findLogReceipt(act: Act, tiket: string): Promise<LogReceipt | null> {
  const opening = createOpener(act.keystore)(tiket)
  if ((await findIndex(act, leafOfTicket(opening))) !== null) return { opening, promise: null }
  return signPromise(act.keystore, await readSigners(act), tiket)
}

/** The proof under the newest checkpoint; null when the leaf is not in the log. Only a ticket's holder knows what to ask for. */
export function findProof(deps: ActDeps, opening: Buffer): Promise<string | null> {
  return runAct(deps, ANYBODY, (act) => proveLeaf(act, leafOfTicket(opening), opening))
}

/** `extra`: what lets the reader make the leaf again. */
export async function proveLeaf(act: Act, leaf: Buffer, extra: Buffer): Promise<string | null> {
  const index = await findIndex(act, leaf)
  const checkpoint = await findCheckpoint(act)
  if (index === null || !checkpoint) return null
  const proof = await openTree(checkpoint.size, tilesOf(act)).proveInclusion(index)
  return writeProof(extra, index, proof, checkpoint.note)
}

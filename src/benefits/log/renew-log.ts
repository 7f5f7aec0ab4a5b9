import { randomBytes } from 'node:crypto'
import { DAY_MS } from '../../platform/lib/duration.ts'
import type { Act } from '../../platform/audit/act.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { readOpenLeaf, writeOpenLeaf } from './leaves.ts'
import { findSignedState, readLedgerState, saveLedgerState } from './ledger-state.ts'
import {
  append,
  findCheckpoint,
  lockSequencer,
  newKey,
  publish,
  readPlace,
  saveSequencer,
  type Sequencer,
  signersOf,
  storeEntries,
  tilesOf,
} from './log-store.ts'
import { openCheckpoint } from './note.ts'
import { readEntries, type RemoteLog } from './witness/remote-log.ts'
import { openTree } from './tree.ts'

/** So long the old key signs too, so that everybody can learn the new one from the log. */
const OVERLAP_MS = 90 * DAY_MS

/**
 * Begins a log under a name and a key that never signed anything. After a restore (`before`) it keeps the entries that the backup
 * has, and the next one says so: what the old log published after the backup is then contradicted by nothing.
 */
export async function beginLog(act: Act, alamat: string, before: Sequencer | null): Promise<Sequencer> {
  const origin = `${new URL(alamat).host}/log/${randomBytes(4).toString('hex')}`
  const state = {
    origin,
    kunci: [newKey()],
    tempat: await readPlace(act),
    kursor: before?.kursor ?? 0,
    celah: before?.celah ?? [],
  }
  const old = await findCheckpoint(act)
  const said = { origin, ...(old && { sebab: 'dipulihkan', lama: old.text }) }
  await append(act, state, [writeOpenLeaf('mulai', said)])
  await saveSequencer(act, state)
  return state
}

async function getSequencer(act: Act): Promise<Sequencer> {
  const state = await lockSequencer(act)
  if (state) return state
  throw new LaunchProblem(
    'Log ini belum dimulai.',
    'Jalankan situsnya dengan pekerjanya; log dimulai sendiri.',
  )
}

/** Gives up the log that is there, for a new one that says so. */
export async function restartLog(act: Act, alamat: string): Promise<void> {
  await beginLog(act, alamat, await getSequencer(act))
}

/** Announces a new key in the log, which the old one still signs. */
export async function replaceKey(act: Act): Promise<void> {
  const before = await getSequencer(act)
  if (before.tempat !== (await readPlace(act)))
    throw new LaunchProblem('Log ini baru dipulihkan.', 'Jalankan dulu `log susul` atau `log baru`.')
  const old = before.kunci.map((key) => ({ ...key, sampai: key.sampai ?? act.now.getTime() + OVERLAP_MS }))
  const state = { ...before, kunci: [newKey(), ...old] }
  await append(act, state, [writeOpenLeaf('kunci', { vkey: signersOf(act, state)[0]?.vkey ?? '' })])
  await saveSequencer(act, state)
}

/** Takes the entries that a restored log lacks from a witness's copy, and goes on under the same name. Returns how many. */
export async function catchUp(act: Act, copy: RemoteLog): Promise<number> {
  const state = await getSequencer(act)
  const own = await findCheckpoint(act)
  const note = await copy.readNote()
  const theirs = signersOf(act, state)
    .map((key) => openCheckpoint(note, key))
    .find(Boolean)
  if (!own || !theirs)
    throw refuse('Salinan itu bukan dari log ini, atau kuncinya diganti sesudah cadangan dibuat.')
  // What was published after the backup is known only if the witness has followed the log beyond it.
  if (theirs.size < own.size) throw refuse('Salinan itu lebih pendek daripada log di cadangan.')
  const isSound = (await readLedgerState(act)) !== 'rusak'
  let size = own.size
  for await (const entries of readEntries(copy.readTile, size, theirs.size)) {
    if (entries.some((entry) => readOpenLeaf(entry)?.['t'] === 'kunci'))
      throw refuse('Kunci log diganti sesudah cadangan dibuat.')
    await storeEntries(act, size, entries)
    size += entries.length
  }
  if (!(await openTree(size, tilesOf(act)).root()).equals(theirs.root))
    throw refuse('Isi salinan itu tidak menyambung dengan log ini.')
  await publish(act, state, size, own)
  await saveSequencer(act, { ...state, tempat: await readPlace(act) })
  // the copy has blocks of rows that the backup lacks
  const ledger = await findSignedState(act)
  if (ledger && isSound) await saveLedgerState(act, ledger)
  return size - own.size
}

function refuse(message: string): LaunchProblem {
  return new LaunchProblem(
    message,
    'Coba saksi lain, atau mulai log baru dengan `log baru`. Belum ada yang diubah.',
  )
}

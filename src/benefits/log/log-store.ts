import { randomBytes } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { signatureKeys } from '../../platform/keys/signature.ts'
import { leafHash } from '../../platform/lib/codes/merkle.ts'
import {
  type Checkpoint,
  createSigner,
  LOG_KEY,
  readCheckpoint,
  type Signer,
  signNote,
  writeCheckpoint,
} from './note.ts'
import { appendEntries, cutTile, type ReadTile } from './tiles.ts'
import { isConsistent, openTree } from './tree.ts'

/** Numbers of audit entries that were not there when the sequencer passed, and since when (ms). */
export type Gap = readonly [from: number, to: number, since: number]

export interface Sequencer {
  origin: string
  /** A key signs until `sampai` (ms); the newest, which stands first, without end. */
  kunci: readonly { garam: string; sampai: number | null }[]
  tempat: string
  kursor: number
  celah: readonly Gap[]
}

/** Changes with a dump and restore, with another server, and when a standby or a base backup takes over. */
const PLACE = sql`concat_ws(' ', (pg_control_system()).system_identifier,
  left(pg_walfile_name(pg_current_wal_lsn()), 8), 'log_sequencer'::regclass::oid)`

export async function readPlace({ tx }: Act): Promise<string> {
  const { rows } = await sql<{ tempat: string }>`select ${PLACE} as tempat`.execute(tx)
  return rows[0]?.tempat ?? ''
}

export function newKey(): Sequencer['kunci'][number] {
  return { garam: randomBytes(16).toString('hex'), sampai: null }
}

/** Null before the log has begun. */
export async function findSequencer({ tx }: Pick<Act, 'tx'>): Promise<Sequencer | null> {
  const { rows } = await sql<Sequencer>`
    select origin, kunci, tempat, kursor::float8 as kursor, celah from log_sequencer`.execute(tx)
  return rows[0] ?? null
}

const TURN = 5_374_120

/** Waits until nobody else writes the log, for the rest of the transaction. */
export async function lockSequencer(act: Act): Promise<Sequencer | null> {
  await sql`select pg_advisory_xact_lock(${TURN})`.execute(act.tx)
  return findSequencer(act)
}

export async function saveSequencer({ tx }: Act, state: Sequencer): Promise<void> {
  await sql`
    insert into log_sequencer (origin, kunci, tempat, kursor, celah)
    values (${state.origin}, ${JSON.stringify(state.kunci)}, ${state.tempat}, ${state.kursor}, ${JSON.stringify(state.celah)})
    on conflict (satu) do update set origin = excluded.origin, kunci = excluded.kunci, tempat = excluded.tempat,
      kursor = excluded.kursor, celah = excluded.celah`.execute(tx)
}

/** The keys that sign now, the newest first. */
export function signersOf({ keystore, now }: Pick<Act, 'keystore' | 'now'>, state: Sequencer): Signer[] {
  return state.kunci
    .filter(({ sampai }) => sampai === null || sampai > now.getTime())
    .map(({ garam }) => createSigner(state.origin, LOG_KEY, signatureKeys(keystore, `log ${garam}`).secret))
}

export async function findCheckpoint({ tx }: Pick<Act, 'tx'>): Promise<Checkpoint | null> {
  const { rows } = await sql<{ catatan: string }>`select catatan from log_checkpoint`.execute(tx)
  return readCheckpoint(rows[0]?.catatan ?? '')
}

export function tilesOf({ tx }: Pick<Act, 'tx'>): ReadTile {
  return async (place) => {
    const { rows } = await sql<{ isi: Buffer }>`
      select isi from log_tile where tingkat = ${place.level} and nomor = ${place.index}`.execute(tx)
    const bytes = rows[0] && cutTile(rows[0].isi, place)
    if (!bytes) throw new Error('a tile of the log is missing')
    return bytes
  }
}

/** The key of a leaf in `log_leaf`. */
function markOf(hash: Buffer): string {
  return hash.toString('hex', 0, 16)
}

/** Where a leaf stands; null when it is not in the log. */
export async function findIndex({ tx }: Pick<Act, 'tx'>, entry: Buffer): Promise<number | null> {
  const { rows } = await sql<{ nomor: number }>`
    select nomor::float8 as nomor from log_leaf where sidik = ${markOf(leafHash(entry))}`.execute(tx)
  return rows[0]?.nomor ?? null
}

/** The sequencer may not have seen the audit entry `t` yet. */
export function unsequencedSql({ kursor, celah }: Sequencer): RawBuilder<unknown> {
  const gaps = celah.map(([from, to]) => sql`t.n between ${from} and ${to}`)
  return sql`(${sql.join([sql`t.n > ${kursor}`, ...gaps], sql` or `)})`
}

/** Those of these leaves that are not in the log yet. */
export async function dropKnown({ tx }: Act, entries: readonly Buffer[]): Promise<Buffer[]> {
  const byMark = new Map(entries.map((entry) => [markOf(leafHash(entry)), entry]))
  const { rows } = await sql<{ sidik: string }>`
    select sidik from log_leaf where sidik = any (${[...byMark.keys()]}::uuid[])`.execute(tx)
  for (const { sidik } of rows) byMark.delete(sidik.replaceAll('-', ''))
  return [...byMark.values()]
}

/** Stores entries behind the first `size`. Nobody sees them before `publish` has been committed. */
export async function storeEntries(act: Act, size: number, entries: readonly Buffer[]): Promise<void> {
  const tiles = await appendEntries(size, entries, tilesOf(act))
  const rows = tiles.map(({ level, index, bytes }) => ({ tingkat: level, nomor: index, isi: bytes }))
  await insertRows(act.tx, 'log_tile', rows, sql`(tingkat, nomor) do update set isi = excluded.isi`)
  const places = entries.map((entry, n) => ({ sidik: markOf(leafHash(entry)), nomor: size + n }))
  await insertRows(act.tx, 'log_leaf', places)
}

/**
 * Signs the first `size` entries. `before` is the checkpoint that they must continue: the log never signs another history, also when
 * its tiles were changed.
 */
export async function publish(
  act: Act,
  state: Sequencer,
  size: number,
  before: Checkpoint | null,
): Promise<void> {
  const tree = openTree(size, tilesOf(act))
  const root = await tree.root()
  if (before && !isConsistent(before, { size, root }, await tree.proveConsistency(before.size)))
    throw new Error('the tiles of the log do not continue its checkpoint')
  const signers = signersOf(act, state)
  const note = signNote(writeCheckpoint(state.origin, size, root), signers)
  await sql`
    insert into log_checkpoint (vkey, ukuran, catatan) values (${signers[0]?.vkey}, ${size}, ${note})
    on conflict (satu) do update set vkey = excluded.vkey, ukuran = excluded.ukuran, catatan = excluded.catatan`.execute(
    act.tx,
  )
}

/** Adds entries and signs, in the caller's transaction, which holds the lock. */
export async function append(act: Act, state: Sequencer, entries: readonly Buffer[]): Promise<void> {
  const before = await findCheckpoint(act)
  const size = before?.size ?? 0
  await storeEntries(act, size, entries)
  await publish(act, state, size + entries.length, before)
}

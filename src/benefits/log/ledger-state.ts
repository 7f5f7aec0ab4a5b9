import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { createSign, type Sign } from '../../platform/audit/ledger.ts'
import { writeCommitment } from './leaves.ts'
import { findCheckpoint, tilesOf } from './log-store.ts'
import { readEntries } from './witness/remote-log.ts'

/** How far the fingerprints of rows are in the log. It is stored signed. */
export interface LedgerState {
  /**
   * `awal`: rows from before this check existed are being taken as they are. `susul`: so are steps and audit entries, but no aid,
   * after an older version has run.
   */
  tahap: 'awal' | 'susul' | 'siap'
  /** Rows in blocks, by `streamOf`. */
  jumlah: Record<string, number>
  /** The log's size and the sequencer's cursor when this was stored. */
  ukuran: number
  kursor: number
  /** The month in which the check began. */
  sejak: string
  /** Health insurance is compared in the regencies up to this code. In the others its earlier rows have still to be signed. */
  pbi?: string
}

/** Blocks are numbered for each table and regency. */
export function streamOf(tabel: string, kode_kabkota: string): string {
  return `${tabel} ${kode_kabkota}`
}

/** The leaf of a block looks like every commitment. Its second half lets the key's holder recognise it. */
export function leafOfBlock(sign: Sign, stream: string, blok: number, digest: string): Buffer {
  const first = bytesOf(sign('blok', stream, blok, digest))
  return writeCommitment(Buffer.concat([first, tagOf(sign, first)]))
}

function bytesOf(uuid: string): Buffer {
  return Buffer.from(uuid.replaceAll('-', ''), 'hex')
}

function tagOf(sign: Sign, first: Buffer): Buffer {
  return bytesOf(sign('daun', first.toString('hex')))
}

function isBlockLeaf(sign: Sign, entry: Buffer): boolean {
  const c = Buffer.from(/^\{"c":"([^"]+)"/.exec(entry.toString())?.[1] ?? '', 'base64')
  return c.length === 32 && tagOf(sign, c.subarray(0, 16)).equals(c.subarray(16))
}

/** `belum`: the check has not begun. `rusak`: the state was changed, deleted, or replaced by an older one. */
export async function readLedgerState(act: Act): Promise<LedgerState | 'belum' | 'rusak'> {
  const sign = createSign(act.keystore)
  const state = await findSignedState(act)
  const size = (await findCheckpoint(act))?.size ?? 0
  for await (const entries of readEntries(tilesOf(act), state?.ukuran ?? 0, size))
    if (entries.some((entry) => isBlockLeaf(sign, entry))) return 'rusak'
  return state ?? 'belum'
}

/** Whether rows and lists without a fingerprint may still be from before the check. */
export function isBeginning(state: LedgerState | 'belum' | 'rusak'): boolean {
  return typeof state === 'string' ? state === 'belum' : state.tahap === 'awal'
}

export async function findSignedState({ tx, keystore }: Act): Promise<LedgerState | null> {
  const { rows } = await sql<{ isi: string; tanda: string }>`select isi, tanda from log_keadaan`.execute(tx)
  const [row] = rows
  return row && row.tanda === createSign(keystore)('keadaan', row.isi) ? JSON.parse(row.isi) : null
}

/** Stores the state with the log's present size. The caller holds the sequencer's lock. */
export async function saveLedgerState(act: Act, state: LedgerState): Promise<void> {
  const isi = JSON.stringify({ ...state, ukuran: (await findCheckpoint(act))?.size ?? 0 })
  await sql`insert into log_keadaan (isi, tanda) values (${isi}, ${createSign(act.keystore)('keadaan', isi)})
    on conflict (satu) do update set isi = excluded.isi, tanda = excluded.tanda
    where log_keadaan.isi <> excluded.isi or log_keadaan.tanda <> excluded.tanda`.execute(act.tx)
}

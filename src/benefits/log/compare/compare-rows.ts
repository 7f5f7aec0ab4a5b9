import { hash } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import {
  createSign,
  type Guarded,
  idSql,
  type LedgerEntry,
  RECORDED,
  REMOVED,
  sidikSql,
  signEntry,
} from '../../../platform/audit/ledger.ts'
import { findRedacted } from '../../../platform/audit/redact.ts'
import { isBeginning, leafOfBlock, type LedgerState, streamOf } from '../ledger-state.ts'
import { FIRST_ID, isUnlistedSql, PAGE } from '../log-rows.ts'
import { dropKnown } from '../log-store.ts'

/** The rows of history that are compared at once. Stored differences name their slice, so this can't be changed. */
export const SLICE = 100_000

/** What differs, as lines for the operator that name only ids; none when all matches. */
export type Differences = string[]

/** One slice of a regency's steps or audit entries, against their fingerprints, and those against the log. */
export async function compareSlice(
  act: Act,
  { jumlah }: LedgerState,
  { tabel, kode_kabkota, slice }: { tabel: 'audit' | 'peristiwa'; kode_kabkota: string; slice: number },
): Promise<Differences> {
  const stream = { tabel, kode_kabkota, from: slice * SLICE, to: (slice + 1) * SLICE }
  const blocks = sql`l.blok >= ${stream.from} and l.blok < ${stream.to}`
  return [
    ...(await compareBlocks(act, stream, jumlah[streamOf(tabel, kode_kabkota)] ?? 0)),
    ...(await findChanged(act, tabel, kode_kabkota, blocks)),
    ...(tabel === 'audit' ? await findRewritten(act, kode_kabkota, blocks) : []),
  ]
}

/** All that a regency has recorded about aid. */
export function compareRecorded(
  act: Act,
  state: LedgerState | 'belum',
  kode_kabkota: string,
): Promise<Differences> {
  return compareSigned(act, state, kode_kabkota, [...RECORDED, REMOVED])
}

/** A regency's rows of tables whose writer signs them. */
export async function compareSigned(
  act: Act,
  state: LedgerState | 'belum',
  kode_kabkota: string,
  tables: readonly (Guarded | typeof REMOVED)[],
): Promise<Differences> {
  const found: Differences = []
  for (const tabel of tables) {
    const total = state === 'belum' ? 0 : (state.jumlah[streamOf(tabel, kode_kabkota)] ?? 0)
    found.push(
      ...(await compareBlocks(act, { tabel, kode_kabkota, from: 0, to: Number.MAX_SAFE_INTEGER }, total)),
    )
    found.push(...(await findUnsigned(act, tabel, kode_kabkota)))
  }
  for (const tabel of tables.filter((one) => one !== REMOVED)) {
    found.push(...(await findChanged(act, tabel, kode_kabkota, sql`true`)))
    if (!isBeginning(state))
      found.push(...(await findAdded(act, tabel, sql`t.kode_kabkota = ${kode_kabkota}`)))
  }
  return found
}

/** Whether each fact about these people and families, and each decision on it, is as it was signed. It can't see one that is gone. */
export async function areFactsSigned(
  act: Act,
  state: LedgerState | 'belum',
  { kode_kabkota, ids }: { kode_kabkota: string; ids: readonly string[] },
): Promise<boolean> {
  const theirs = sql`(individu_id = any (${ids}::uuid[]) or keluarga_id = any (${ids}::uuid[]))`
  const { rows: notes } = await sql<{ catatan_id: string }>`
    select distinct catatan_id from kepesertaan where kode_kabkota = ${kode_kabkota} and ${theirs}`.execute(
    act.tx,
  )
  const decided = sql`catatan_id = any (${notes.flatMap(({ catatan_id }) => catatan_id ?? [])}::uuid[])`
  return (
    (await areRowsSigned(act, state, 'kepesertaan', kode_kabkota, theirs)) &&
    areRowsSigned(act, state, 'catatan_putusan', kode_kabkota, decided)
  )
}

export async function areRowsSigned(
  act: Act,
  state: LedgerState | 'belum',
  tabel: Guarded,
  kode_kabkota: string,
  where: RawBuilder<unknown>,
): Promise<boolean> {
  const sign = createSign(act.keystore)
  const { rows } = await sql<LedgerEntry & { tanda: string | null; isListed: boolean }>`
    select ${idSql(tabel)} as baris_id, ${sidikSql(tabel)} as sidik, t.kode_kabkota, l.tanda, l.baris_id is not null as "isListed"
    from ${sql.table(tabel)} t
    left join log_baris l on l.baris_id = ${idSql(tabel)} and l.tabel = ${tabel} and l.kode_kabkota = t.kode_kabkota
    where t.kode_kabkota = ${kode_kabkota} and ${where}`.execute(act.tx)
  return rows.every((row) => (row.isListed ? row.tanda === signEntry(sign, tabel, row) : isBeginning(state)))
}

interface Stream {
  tabel: string
  kode_kabkota: string
  /** The blocks that begin in this range. */
  from: number
  to: number
}

/** Each block must have its leaf, and begin where the one before ends. `total`: where the last one ends. */
async function compareBlocks(
  act: Act,
  { tabel, kode_kabkota, from, to }: Stream,
  total: number,
): Promise<Differences> {
  const own = sql`tabel = ${tabel} and kode_kabkota = ${kode_kabkota}`
  // the last block of the slice before says where this one begins
  const { rows: before } = await sql<{ blok: number }>`
    select coalesce(max(blok), 0)::float8 as blok from log_baris where ${own} and blok < ${from}`.execute(
    act.tx,
  )
  const { rows } = await sql<{ blok: number; jumlah: number; digest: string }>`
    select blok::float8 as blok, count(*)::int as jumlah,
      encode(sha256(convert_to(string_agg(baris_id::text || sidik::text, '' order by baris_id), 'UTF8')), 'hex') as digest
    from log_baris where ${own} and blok >= ${from === 0 ? Number.MIN_SAFE_INTEGER : (before[0]?.blok ?? 0)} and blok < ${to}
    group by log_baris.blok, kode_kabkota order by 1`.execute(act.tx)
  const sign = createSign(act.keystore)
  const stream = streamOf(tabel, kode_kabkota)
  const blocks = new Map(rows.map((row) => [leafOfBlock(sign, stream, row.blok, row.digest), row]))
  const found = (await dropKnown(act, [...blocks.keys()])).map(
    (leaf) => `${tabel}: blok ${blocks.get(leaf)?.blok} tidak ada di log (${blocks.get(leaf)?.digest})`,
  )
  let end = from === 0 ? 0 : (rows[0]?.blok ?? 0)
  for (const { blok, jumlah } of rows) {
    if (blok !== end) found.push(`${tabel}: baris hilang sejak blok ${end}`)
    end = blok + jumlah
  }
  return end < Math.min(total, to) ? [...found, `${tabel}: baris hilang sejak blok ${end}`] : found
}

async function findUnsigned(act: Act, tabel: string, kode_kabkota: string): Promise<Differences> {
  const sign = createSign(act.keystore)
  const found: Differences = []
  for (let from = FIRST_ID, isFirst = true; ; isFirst = false) {
    const { rows } = await sql<LedgerEntry & { tanda: string }>`
      select baris_id, sidik, tanda, kode_kabkota from log_baris
      where tabel = ${tabel} and kode_kabkota = ${kode_kabkota} and blok is null and (baris_id > ${from} or ${isFirst})
      order by baris_id limit ${PAGE}`.execute(act.tx)
    for (const row of rows)
      if (row.tanda !== signEntry(sign, tabel, row))
        found.push(`${tabel}: ${row.baris_id} dipalsukan (${row.sidik})`)
    const last = rows[PAGE - 1]
    if (!last) return found
    from = last.baris_id
  }
}

function findChanged(
  act: Act,
  tabel: Guarded,
  kode_kabkota: string,
  where: RawBuilder<unknown>,
): Promise<Differences> {
  const isRemoved = sql`exists (select from log_baris x
    where x.baris_id = l.baris_id and x.tabel = ${REMOVED} and x.kode_kabkota = ${kode_kabkota})`
  return summarise(
    act,
    tabel,
    sql`
      select l.baris_id, case when t.kode_kabkota is null then 'dihapus' else 'diubah' end as cara, ${sidikSql(tabel)} as sidik
      from log_baris l left join ${sql.table(tabel)} t on ${idSql(tabel)} = l.baris_id and t.kode_kabkota = l.kode_kabkota
      where l.tabel = ${tabel} and l.kode_kabkota = ${kode_kabkota} and ${where} and ${sidikSql(tabel)} <> l.sidik
        ${tabel === 'kepesertaan' ? sql`and (t.kode_kabkota is not null or not ${isRemoved})` : sql``}`,
  )
}

/** The rows `t` that have no fingerprint. */
export function findAdded(act: Act, tabel: Guarded, where: RawBuilder<unknown>): Promise<Differences> {
  return summarise(
    act,
    tabel,
    sql`select ${idSql(tabel)} as baris_id, 'ditambah' as cara, ${sidikSql(tabel)} as sidik from ${sql.table(tabel)} t
      where ${where} and ${isUnlistedSql(tabel)}`,
  )
}

const NAMED = 20

/** Names the first rows, and hashes all: the text must change with any further change. */
export async function summarise(
  { tx }: Act,
  tabel: string,
  differing: RawBuilder<unknown>,
): Promise<Differences> {
  const { rows } = await sql<{
    baris_id: string
    cara: string
    sidik: string
  }>`${differing} order by 1, 3`.execute(tx)
  const named = rows.slice(0, NAMED).map(({ baris_id, cara }) => `${tabel}: ${baris_id} ${cara}`)
  return rows.length === 0
    ? []
    : [...named, `${tabel}: ${rows.length} baris (${hash('sha256', JSON.stringify(rows))})`]
}

/** Entries in plain text that no longer fit their commitment (HMAC-SHA-256 without a key, written out), unless an erasure rewrote them. */
async function findRewritten(
  act: Act,
  kode_kabkota: string,
  blocks: RawBuilder<unknown>,
): Promise<Differences> {
  const [outer, inner] = [Buffer.alloc(64, 0x5c), Buffer.alloc(64, 0x36)]
  const { rows } = await sql<{ audit_id: string; isi: string; kode_kabkota: string }>`
    select t.audit_id, t.isi, t.kode_kabkota from log_baris l
    join audit t on t.audit_id = l.baris_id and t.kode_kabkota = l.kode_kabkota
    where l.tabel = 'audit' and l.kode_kabkota = ${kode_kabkota} and ${blocks} and t.isi is not null
      and sha256(${outer}::bytea || sha256(${inner}::bytea || convert_to(t.isi, 'UTF8'))) <> t.komitmen
    order by 1`.execute(act.tx)
  const erased = await findRedacted(act, rows)
  return rows
    .filter(({ audit_id }) => !erased.has(audit_id))
    .map(({ audit_id, isi }) => `audit: ${audit_id} isinya diubah (${hash('sha256', isi)})`)
}

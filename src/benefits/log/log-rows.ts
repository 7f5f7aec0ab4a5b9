import { hash } from 'node:crypto'
import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inReach } from '../../platform/db/outage.ts'
import { NASIONAL } from '../../platform/audit/entry.ts'
import {
  createSign,
  type Guarded,
  idSql,
  type LedgerEntry,
  REMOVED,
  SIGNED,
  sidikSql,
  signEntry,
} from '../../platform/audit/ledger.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import type { Logged } from './leaves.ts'
import { leafOfBlock, type LedgerState, readLedgerState, streamOf } from './ledger-state.ts'
import { recordResult } from './compare/selisih-store.ts'
import { readStepTree } from './statements.ts'

/** Rows of a block. A citizen's proof reads one. */
const BLOCK = 1_024
/** Rows that one statement reads. */
export const PAGE = 4 * BLOCK
export const FIRST_ID = '00000000-0000-0000-0000-000000000000'
/** The policies let a step and its audit entry be no further apart in time. */
export const NEAR_MS = 20 * 60_000

/** The state to go on from. `kursor`: the sequencer's, which an older version moves without fingerprinting. */
export async function openLedger(act: Act, kursor: number): Promise<LedgerState> {
  const state = await readLedgerState(act)
  const fresh = { jumlah: {}, ukuran: 0, kursor, sejak: periodeOf(act.now) }
  if (state === 'belum') return { ...fresh, tahap: 'awal' }
  if (state !== 'rusak')
    return state.tahap === 'siap' && state.kursor !== kursor ? { ...state, tahap: 'susul' } : state
  const size = await sql`select ukuran from log_checkpoint`.execute(act.tx)
  await recordResult(act, { hal: 'log', kode_wilayah: NASIONAL, bagian: '' }, JSON.stringify(size.rows))
  const { rows } = await sql<{ tabel: string; kode_kabkota: string; jumlah: number }>`
    select tabel, kode_kabkota, max(akhir)::float8 as jumlah from (
      select tabel, kode_kabkota, blok + count(*) as akhir from log_baris where blok is not null
      group by tabel, kode_kabkota, blok) b
    group by tabel, kode_kabkota`.execute(act.tx)
  const jumlah = Object.fromEntries(rows.map((row) => [streamOf(row.tabel, row.kode_kabkota), row.jumlah]))
  return { ...fresh, jumlah, tahap: 'susul' }
}

/** Fingerprints new audit entries and the steps that were written with them. Returns the leaves, and counts the rows in `state`. */
export async function logHistory(
  act: Act,
  state: LedgerState,
  entries: readonly Logged[],
): Promise<Buffer[]> {
  const leaves: Buffer[] = []
  for (const [kode_kabkota, own] of Map.groupBy(entries, (entry) => entry.kode_kabkota)) {
    const logAll = async (tabel: Guarded, where: RawBuilder<unknown>): Promise<void> => {
      for (let from: string | null = FIRST_ID; from !== null;) {
        const page = await logPage(act, state, tabel, from, { kode_kabkota, where })
        leaves.push(...page.leaves)
        from = page.next
      }
    }
    await logAll('audit', sql`t.audit_id = any (${own.map((one) => one.audit_id)}::uuid[])`)
    const cases = [...new Set(own.flatMap(({ perkara_id }) => perkara_id ?? []))]
    if (cases.length > 0)
      await logAll('peristiwa', sql`t.perkara_id = any (${cases}::uuid[]) and ${nearSql(own)}`)
    const batches = own.filter(({ jenis }) => jenis === 'perkara.seal_steps')
    for (const [tindakan, same] of Map.groupBy(batches, actOf))
      await logAll('peristiwa', sql`t.tindakan = ${tindakan} and ${nearSql(same)}`)
  }
  return leaves
}

function actOf({ isi }: Logged): string {
  return /"tindakan":"(\w+)"/.exec(isi ?? '')?.[1] ?? ''
}

function nearSql(entries: readonly Logged[]): RawBuilder<unknown> {
  const times = entries.map(({ waktu }) => waktu.getTime())
  return sql`t.waktu between ${new Date(Math.min(...times) - NEAR_MS)} and ${new Date(Math.max(...times) + NEAR_MS)}`
}

/** One page of the rows `t` that have no fingerprint yet. `next`: the id to go on from; null at the end. */
export async function logPage(
  act: Act,
  state: LedgerState,
  tabel: Guarded,
  from: string,
  only?: { kode_kabkota: string; where: RawBuilder<unknown> },
): Promise<{ leaves: Buffer[]; next: string | null }> {
  const where = only ? sql`t.kode_kabkota = ${only.kode_kabkota} and ${only.where}` : sql`true`
  // `is true` prevents an anti-join, which stale statistics turn into a quadratic nested loop
  const { rows } = await sql<LedgerEntry>`
    select ${idSql(tabel)} as baris_id, ${sidikSql(tabel)} as sidik, t.kode_kabkota from ${sql.table(tabel)} t
    where ${where} and ${idSql(tabel)} >= ${from} and (${isUnlistedSql(tabel, only?.kode_kabkota)}) is true
    order by 1 limit ${PAGE}`.execute(act.tx)
  const sign = createSign(act.keystore)
  const isSigned = SIGNED.some((name) => name === tabel)
  const leaves: Buffer[] = []
  for (const { leaf, blok, entries, kode_kabkota } of cutBlocks(act, state, tabel, rows)) {
    await insertRows(
      act.tx,
      'log_baris',
      entries.map((entry) => ({
        ...entry,
        tabel,
        blok,
        tanda: isSigned ? signEntry(sign, tabel, entry) : null,
      })),
      sql`do nothing`,
    )
    leaves.push(leaf)
    if (tabel === 'peristiwa') leaves.push((await readStepTree(act, kode_kabkota, blok)).leaf)
  }
  return { leaves, next: rows.length < PAGE ? null : (rows.at(-1)?.baris_id ?? null) }
}

/** The row `t` has no fingerprint. Where it is no join, Citus asks every worker unless the row's regency is given. */
export function isUnlistedSql(tabel: Guarded, kode_kabkota?: string): RawBuilder<unknown> {
  return sql`not exists (select from log_baris l
    where l.baris_id = ${idSql(tabel)} and l.tabel = ${tabel} and l.kode_kabkota = ${kode_kabkota ?? sql`t.kode_kabkota`})`
}

/** Puts rows that their writer has signed into blocks. `hasMore`: there may be others. A forged one stays, for the comparison to find. */
export async function logSigned(
  act: Act,
  state: LedgerState,
): Promise<{ leaves: Buffer[]; hasMore: boolean }> {
  const sign = createSign(act.keystore)
  const { rows } = await sql<LedgerEntry & { tabel: string; tanda: string }>`
    select tabel, kode_kabkota, baris_id, sidik, tanda from log_baris
    where blok is null and tabel = any (${[...SIGNED, REMOVED]}::text[]) and ${inReach(act.tx)}
    order by 1, 2, 3 limit ${PAGE}`.execute(act.tx)
  const signed = rows.filter((row) => row.tanda === signEntry(sign, row.tabel, row))
  const leaves: Buffer[] = []
  for (const [tabel, own] of Map.groupBy(signed, (row) => row.tabel))
    for (const { leaf, blok, entries, kode_kabkota } of cutBlocks(act, state, tabel, own)) {
      await sql`update log_baris set blok = ${blok} where tabel = ${tabel} and kode_kabkota = ${kode_kabkota}
        and baris_id = any (${entries.map((entry) => entry.baris_id)}::uuid[])`.execute(act.tx)
      leaves.push(leaf)
    }
  return { leaves, hasMore: rows.length === PAGE && signed.length > 0 }
}

/** `rows` are in the order of their ids, as the comparison hashes them. */
function* cutBlocks(act: Act, state: LedgerState, tabel: string, rows: readonly LedgerEntry[]) {
  const sign = createSign(act.keystore)
  for (const [kode_kabkota, own] of Map.groupBy(rows, (row) => row.kode_kabkota))
    for (let at = 0; at < own.length; at += BLOCK) {
      const entries = own.slice(at, at + BLOCK)
      const stream = streamOf(tabel, kode_kabkota)
      const blok = state.jumlah[stream] ?? 0
      state.jumlah[stream] = blok + entries.length
      const digest = hash('sha256', entries.map(({ baris_id, sidik }) => baris_id + sidik).join(''))
      yield { leaf: leafOfBlock(sign, stream, blok, digest), blok, entries, kode_kabkota }
    }
}

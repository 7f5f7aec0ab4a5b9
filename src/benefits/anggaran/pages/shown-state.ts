import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { SCOPE, withScope } from '../../../platform/db/scopes.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { type Anggaran, findTahap } from '../../../core/kepesertaan/anggaran.ts'
import {
  type Nama,
  groupDecrees,
  readKeputusan,
  requireUnaltered,
} from '../../../core/kepesertaan/keputusan.ts'
import type { State } from '../own-anggaran.ts'

/** Rows of all programmes that stay in memory. They have ids and ciphertext, and nothing of who is sealed, dead or erased. */
const MOST_ROWS = 20_000

/** A programme's rows fall into parts, so that a change of one name fetches few. The draft has parts of its own. */
const PART = sql`((uuid_hash(nama_id) & 63) * 2 + (sk_id is null)::int)`
const ROW_HASH = sql`hash_record_extended(row(nama_id, sk_id, keluarga_id, individu_id, ganti_id, petugas_id,
  versi, nilai, mulai_tahap, sampai_tahap, berjalan, rekening_enc, kriteria_enc, kode_desa), 0)`

interface Kept {
  /** Each part's rows, by their checksum. */
  parts: ReadonlyMap<string, readonly Nama[]>
  names: readonly Nama[]
  /** The terms, decrees and checksums whose signatures were found sound. */
  verified: string
}

/** By programme, the least recently read first. */
const kept = new Map<string, Kept>()

/**
 * `getState` for a page. Fetching and verifying thousands of rows costs as much as all else on it, so they are kept while the
 * database's checksum of them stays the same. An act or a file must use `getState`, which verifies the signatures each time.
 */
export async function getShownState(act: Act, anggaran: Anggaran): Promise<State> {
  const known = kept.get(anggaran.anggaran_id)
  const { rulings, parts, names } = await withScope(act, SCOPE.decrees, async () => ({
    rulings: await readKeputusan(act, anggaran),
    ...(await refreshParts(act, anggaran, known)),
  }))
  const decrees = groupDecrees(rulings, names)
  const ruled = [...parts].flatMap(([sidik, rows]) => (rows[0]?.sk_id ? sidik : []))
  const verified = JSON.stringify([anggaran, rulings, ruled.toSorted()])
  if (verified !== known?.verified) requireUnaltered(act, anggaran, decrees)
  keep(anggaran, { parts, names, verified })
  return { anggaran, ...decrees, opened: await findTahap(act, anggaran) }
}

async function refreshParts(
  { tx }: Act,
  anggaran: Anggaran,
  known: Kept | undefined,
): Promise<Pick<Kept, 'parts' | 'names'>> {
  const { rows } = await sql<{ part: number; sidik: string }>`
    select ${PART} as part, bit_xor(${ROW_HASH})::text as sidik from ${rowsSql(anggaran)} group by 1`.execute(
    tx,
  )
  const parts = new Map<string, readonly Nama[]>()
  const changed: number[] = []
  for (const { part, sidik } of rows) {
    const same = known?.parts.get(sidik)
    if (same) parts.set(sidik, same)
    else changed.push(part)
  }
  if (changed.length === 0 && parts.size === known?.parts.size) return known
  // rows and their checksum come from one statement, because somebody may be changing the draft
  const fetched = await sql<{ sidik: string; names: Sent[] }>`
    select bit_xor(${ROW_HASH})::text as sidik, json_agg(n) as names
    from ${rowsSql(anggaran)} and ${PART} = any (${changed}::int[]) group by ${PART}`.execute(tx)
  for (const { sidik, names } of fetched.rows) parts.set(sidik, names.map(readNama))
  const names = Array<Nama>().concat(...parts.values())
  return { parts, names: names.toSorted((a, b) => (a.nama_id < b.nama_id ? -1 : 1)) }
}

function rowsSql({ kode_kabkota, anggaran_id }: Anggaran): RawBuilder<unknown> {
  return sql`anggaran_nama n where kode_kabkota = ${kode_kabkota} and anggaran_id = ${anggaran_id}`
}

/** A row as JSON, which has bytes as `\x` and hex digits. */
type Sent = Omit<Nama, Sealed> & Record<Sealed, string | null>
type Sealed = 'rekening_enc' | 'kriteria_enc'

function readNama(row: Sent): Nama {
  const read = (hex: string | null): Buffer | null => (hex ? Buffer.from(hex.slice(2), 'hex') : null)
  return { ...row, rekening_enc: read(row.rekening_enc), kriteria_enc: read(row.kriteria_enc) }
}

function keep({ anggaran_id }: Anggaran, own: Kept): void {
  kept.delete(anggaran_id)
  if (own.names.length === 0 || own.names.length > MOST_ROWS) return
  kept.set(anggaran_id, own)
  let rows = sumBy([...kept.values()], ({ names }) => names.length)
  for (const [oldest, { names }] of kept) {
    if (rows <= MOST_ROWS) break
    kept.delete(oldest)
    rows -= names.length
  }
}

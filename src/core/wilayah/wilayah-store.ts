import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import type pg from 'pg'
import { from as copyFrom } from 'pg-copy-streams'
import { readRiwayatRows, readWilayahRows, sidikWilayah } from './wilayah-source.ts'

const WILAYAH = ['kode', 'nama', 'tingkat', 'kode_induk', 'jenis'] as const
const RIWAYAT = [
  'kode',
  'nama',
  'edisi_pertama',
  'edisi_terakhir',
  'kode_pengganti',
  'dasar_pengganti',
] as const

/**
 * Updates the tables `wilayah` and `wilayah_riwayat` to the edition of the sources, as their owner, in one
 * transaction. When the sources did not change, it reads one row and writes nothing. Processes that start at the same
 * time take turns. Returns whether anything was loaded.
 */
export async function loadWilayahTable(owner: pg.Client): Promise<boolean> {
  const sidik = sidikWilayah()
  if (await isLoaded(owner, sidik)) return false
  await owner.query('begin')
  try {
    // Citus refuses COPY into a table that this transaction has already read locally on the coordinator.
    await owner.query('set local citus.enable_local_execution = off')
    await owner.query('lock table wilayah_edisi in exclusive mode')
    const fresh = !(await isLoaded(owner, sidik))
    if (fresh) {
      await merge(owner, 'wilayah', WILAYAH, readWilayahRows())
      await merge(owner, 'wilayah_riwayat', RIWAYAT, readRiwayatRows())
      await owner.query(
        `insert into wilayah_edisi (sidik) values ($1)
         on conflict (satu) do update set sidik = excluded.sidik, dimuat_at = now()`,
        [sidik],
      )
    }
    await owner.query('commit')
    return fresh
  } catch (error) {
    await owner.query('rollback')
    throw error
  }
}

async function isLoaded(owner: pg.Client, sidik: string): Promise<boolean> {
  const { rowCount } = await owner.query('select from wilayah_edisi where sidik = $1', [sidik])
  return rowCount === 1
}

/** Loads the rows by COPY and writes only those that are new or different. */
async function merge<C extends string>(
  owner: pg.Client,
  table: string,
  columns: readonly C[],
  rows: readonly Record<C | 'kode', string | number | null>[],
): Promise<void> {
  const lineOf = (row: Record<C, string | number | null>) =>
    `${columns.map((column) => copyText(row[column])).join('\t')}\n`
  const { rows: stored } = await owner.query<Record<C | 'kode', string | number | null>>(
    `select ${columns.join()} from ${table}`,
  )
  const wanted = new Set(rows.map(lineOf))
  const old = stored.filter((row) => !wanted.has(lineOf(row))).map((row) => row.kode)
  await owner.query(`delete from ${table} where kode = any ($1)`, [old])
  const known = new Set(stored.map(lineOf))
  const lines = [...wanted].filter((line) => !known.has(line))
  await pipeline(
    Readable.from(chunk(lines)),
    owner.query(copyFrom(`copy ${table} (${columns.join()}) from stdin`)),
  )
  await owner.query(`analyze ${table}`)
}

function copyText(value: string | number | null): string {
  if (value === null) return '\\N'
  return String(value)
    .replaceAll('\\', '\\\\')
    .replaceAll('\t', '\\t')
    .replaceAll('\n', '\\n')
    .replaceAll('\r', '\\r')
}

function* chunk(lines: readonly string[]): Generator<string> {
  for (let i = 0; i < lines.length; i += 5_000) yield lines.slice(i, i + 5_000).join('')
}

import { sql } from 'kysely'
import type pg from 'pg'
import type { Act } from '../../platform/audit/act.ts'
import { sidikOf } from '../../platform/keys/file-store.ts'
import { writeOpenLeaf } from './leaves.ts'
import { dropKnown } from './log-store.ts'

export const TABLES = ['angka', 'indikator', 'indikator_batas', 'corong_berjalan'] as const
export type TableName = (typeof TABLES)[number]

/** Stands for the rows of provinces and of the nation. */
export const ABOVE = '0000'

/** One regency's rows of a published month or quarter. */
export interface TablePart {
  nama: TableName
  periode: string
  kode_kabkota: string
}

const LINES: Readonly<Record<TableName, string>> = {
  angka: `select concat_ws(',', kode_wilayah, hal, jumlah) as line from angka_bulan($1, $2, $3)`,
  indikator: `select concat_ws(',', kode_wilayah, kode, program, kelompok, bagian, dari) as line
    from indikator_periode($1, $2, '{}') where kode <> '' and length(kode_wilayah) <= $3`,
  corong_berjalan: `select concat_ws(',', kode_wilayah, kode || '_berjalan', diusulkan_pada, kelompok, bagian, dari) as line
    from corong_berjalan_di($1, $2) where length(kode_wilayah) <= $3`,
  indikator_batas: `select concat_ws(',', kode_wilayah, kode, program, kelompok, bagian, dari, array_to_string(batas, ',')) as line
    from nilai_periode($1, $2, '{}') where susulan is not null and length(kode_wilayah) <= $3`,
}

/** The text whose hash is in the log: one sorted line for each number, read as the public reads it. */
export async function readTablePart(
  publik: pg.Pool,
  { nama, periode, kode_kabkota }: TablePart,
): Promise<string> {
  const { rows } = await publik.query<{ line: string }>(
    LINES[nama],
    kode_kabkota === ABOVE ? [periode, '', 2] : [periode, kode_kabkota, 10],
  )
  return rows
    .map(({ line }) => `${line}\n`)
    .toSorted()
    .join('')
}

/** The leaves of the oldest published table that is not in the log yet. The last one, `terbit`, says that the table is whole. */
export async function findTableLeaves(act: Act, publik: pg.Pool): Promise<Buffer[]> {
  for (const nama of TABLES) {
    const table = sql.table(nama)
    const { rows } = await sql<{ periode: string }>`
      select distinct periode from ${table} where kode_kabkota = ${ABOVE} and kode_wilayah = '' order by 1`.execute(
      act.tx,
    )
    const ends = new Map(rows.map(({ periode }) => [writeOpenLeaf('terbit', { nama, periode }), periode]))
    const [end] = await dropKnown(act, [...ends.keys()])
    const periode = end && ends.get(end)
    if (!end || !periode) continue
    const { rows: parts } = await sql<{ kode_kabkota: string }>`
      select distinct kode_kabkota from ${table} where periode = ${periode} order by 1`.execute(act.tx)
    const leaves: Buffer[] = []
    for (const { kode_kabkota } of parts) {
      const sidik = sidikOf(Buffer.from(await readTablePart(publik, { nama, periode, kode_kabkota })))
      leaves.push(writeOpenLeaf('tabel', { nama, periode, kode_kabkota, sidik }))
    }
    return [...leaves, end]
  }
  return []
}

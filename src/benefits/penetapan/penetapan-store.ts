import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Penetapan } from './list/write-list.ts'

/** A month that the ministry has decided, with the minister in whose name the lists are written. */
export interface Decided extends Penetapan {
  petugas_id: string
  tugas: string
  dasar: string
  /** The regency whose list is corrected; '': a month of the whole nation. */
  kode_wilayah: string
  /** Why it is corrected. */
  sebab: string | null
}

/** The decided months and corrections, oldest first, each with the regencies that have a quota but no list yet. */
export async function findOpenLists({ tx }: Pick<Act, 'tx'>): Promise<(Decided & { kabkota: string[] })[]> {
  const { rows: decided } = await sql<Decided & { isFormer: boolean }>`
    select penetapan_id, periode, benih, petugas_id, tugas, dasar, kode_wilayah, sebab, petugas_kedua_id is null as "isFormer"
    from penetapan order by periode, kode_wilayah`.execute(tx)
  const { rows: quotas } = await sql<{ kode_kabkota: string; periode: string }>`
    select kode_kabkota, min(periode) as periode from kuota group by kode_kabkota order by kode_kabkota`.execute(
    tx,
  )
  const { rows: written } = await sql<{ kode_kabkota: string; periode: string }>`
    select kode_kabkota, periode from penetapan_kabkota`.execute(tx)
  const known = new Set(written.map((row) => `${row.kode_kabkota} ${row.periode}`))
  return decided.map(({ isFormer, ...month }) => {
    // in version 0.1.0 the minister decided each regency by itself, so no other list may be written in that name
    if (isFormer) return { ...month, kabkota: [] }
    const due = quotas.filter(
      (row) => row.periode <= month.periode && row.kode_kabkota.startsWith(month.kode_wilayah),
    )
    const open = due.filter((row) => !known.has(`${row.kode_kabkota} ${month.periode}`))
    return { ...month, kabkota: open.map((row) => row.kode_kabkota) }
  })
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { type Mark, openMark } from './list/mark.ts'

/** Who takes lists: their name for people, and the mark in each row of theirs. */
export interface Receiver {
  pengambil_id: string
  kode: string
  nama: string
  mark: Mark
}

const ACUAN = /^[0-9A-Z]{8}-[0-9a-f]{32}$/i

export function isAcuan(text: string): boolean {
  return ACUAN.test(text.trim())
}

/** Everybody who ever took a list that the session may know of. */
export async function findReceivers({ tx, keystore }: Pick<Act, 'tx' | 'keystore'>): Promise<Receiver[]> {
  const { rows } = await sql<Omit<Receiver, 'mark'>>`
    select distinct b.pengambil_id, b.kode, coalesce(b.mitra, p.nama, '') as nama
    from penerima_berkas b left join petugas p on p.petugas_id = b.pengambil_id`.execute(tx)
  return rows.map((row) => ({ ...row, mark: openMark(keystore, row.pengambil_id) }))
}

/**
 * The people and families for which these references stand. Another system (`mitra_id`) can use only those of its own lists, officers
 * all of them.
 */
export async function readAcuan(
  act: Act,
  acuanList: readonly string[],
  mitra_id: string | null,
): Promise<Map<string, NonNullable<ReturnType<Mark['idsOf']>>>> {
  if (acuanList.length === 0) return new Map()
  const marks = mitra_id
    ? [openMark(act.keystore, mitra_id)]
    : (await findReceivers(act)).map(({ mark }) => mark)
  const markOf = new Map(marks.map((mark) => [mark.kode, mark]))
  return new Map(
    acuanList.flatMap((acuan) => {
      const ids = markOf.get(acuan.slice(0, 8).toUpperCase())?.idsOf(acuan)
      return ids ? [[acuan, ids] as const] : []
    }),
  )
}

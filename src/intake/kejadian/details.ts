import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

export const JENIS_KEJADIAN = ['bencana', 'tanpa_tempat_tinggal', 'adat_terpencil'] as const

/** Fields that only events have. */
export interface Kejadian {
  nomor_kejadian: string
  jenis_kejadian: (typeof JENIS_KEJADIAN)[number]
  nama: string
  dasar: string
  /** YYYY-MM-DD. */
  berlaku_sampai: string
  kode_kabkota: string
  /** How many people are on its list. */
  jumlah: number
}

export async function readKejadian(act: Act, ids: readonly string[]): Promise<ReadonlyMap<string, Kejadian>> {
  const { rows } = await sql<Kejadian & { perkara_id: string }>`
    select k.perkara_id, k.nomor_kejadian, k.jenis_kejadian, k.nama, k.dasar, k.berlaku_sampai, k.kode_kabkota,
      (select count(*)::int from kejadian_orang o
        where o.kejadian_id = k.perkara_id and o.kode_kabkota = k.kode_kabkota) as jumlah
    from kejadian k where k.perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

export async function listOpenKejadian({
  tx,
}: Pick<Act, 'tx'>): Promise<{ perkara_id: string; nama: string; kode_kabkota: string }[]> {
  const { rows } = await sql<{ perkara_id: string; nama: string; kode_kabkota: string }>`
    select perkara_id, nama, kode_kabkota from kejadian where terbuka order by nama, perkara_id`.execute(tx)
  return rows
}

/** The proposal `p` follows an emergency listing. */
export function followsKejadianSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`exists (select from kejadian_orang o
    where o.kode_kabkota = ${kode_kabkota} and o.perkara_id = p.perkara_id)`
}

/** Joins the event `k` of the listing `b`, which has `perkara_id` and `kode_kabkota`. */
export const JOIN_LISTED_EVENT: RawBuilder<unknown> = sql`
  join kejadian_orang o on o.perkara_id = b.perkara_id and o.kode_kabkota = b.kode_kabkota
  join kejadian k on k.perkara_id = o.kejadian_id and k.kode_kabkota = o.kode_kabkota`

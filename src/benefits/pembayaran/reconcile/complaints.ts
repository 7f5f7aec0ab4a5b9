import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { COMPLAINTS } from './line.ts'

/** A recipient's newest scorecard of a month says that the aid was cut, or did not arrive. */
export interface Complaint {
  program: string
  holder_id: string
  jenis: (typeof COMPLAINTS)[number]
  /** The month that it is about: of a cut, that of the last payment before it. */
  periode: string
  waktu: Date
}

/** A cut is taken to be about no older payment. */
const RECENT_DAYS = 120

/** Of a regency, as the system reads them. */
export async function findComplaints(
  { tx }: Act,
  kode_kabkota: string,
  program?: string,
): Promise<Complaint[]> {
  const { rows } = await sql<Complaint>`
    select n.program, n.holder_id, n.waktu, case when n.sampai then 'dipotong' else 'tidak_sampai' end as jenis,
      coalesce(case when n.sampai then (select b.periode from pembayaran b
        where b.kode_kabkota = ${kode_kabkota} and b.program || '' = n.program and b.keadaan = 'dibayar'
          and (b.individu_id = n.holder_id or b.keluarga_id = n.holder_id)
          and b.tanggal between n.hari - ${RECENT_DAYS}::int and n.hari
        order by b.tanggal desc, b.periode desc limit 1) end, n.bulan) as periode
    from (
      select distinct on (program, holder_id, bulan, kode_kabkota) * from (
        select *, coalesce(individu_id, keluarga_id) as holder_id, (waktu at time zone 'Asia/Jakarta')::date as hari,
          to_char(waktu at time zone 'Asia/Jakarta', 'YYYY-MM') as bulan
        from penilaian where kode_kabkota = ${kode_kabkota} ${program ? sql`and program = ${program}` : sql``}) n
      order by program, holder_id, bulan, kode_kabkota, waktu desc, urutan desc) n
    where not n.sampai or not n.utuh order by n.waktu`.execute(tx)
  return rows
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { OLD_SOURCE } from './berkas/old-codes.ts'
import type { Counts } from './round-store.ts'
import type { DifferingAnswer } from './tasks.ts'

/** Number of people in a village with this last answer. */
export interface ReportRow {
  kode_desa: string
  status: string
  jumlah: number
}

interface Section {
  kode_kabkota: string
  /** Counts answers before this moment. */
  sampai: Date
}

/**
 * Everybody in the register of a regency at that time, with their last answer until then. Several records of one
 * person count once, from the oldest record on. The answer about the remaining record counts; if there is none, the
 * answer about a merged one.
 */
const stand = ({ kode_kabkota, sampai }: Section) => sql`
  with recursive menunjuk as (
    select individu_id, digabung_ke as akar, created_at from individu
    where kode_kabkota = ${kode_kabkota} and digabung_ke is not null
    union all
    select m.individu_id, i.digabung_ke, m.created_at from menunjuk m
    join individu i on i.individu_id = m.akar and i.kode_kabkota = ${kode_kabkota}
    where i.digabung_ke is not null)
  select i.kode_desa, coalesce(t.status, 'belum_dicek') as status, t.kolom_beda
  from individu i
  left join (
    select akar, array_agg(individu_id) as ids, min(created_at) as created_at from menunjuk group by akar) g
    on g.akar = i.individu_id
  left join lateral (
    select p.status, p.kolom_beda from pemadanan p
    where p.individu_id = any (array(select i.individu_id union all select unnest(g.ids)))
      and p.kode_kabkota = ${kode_kabkota} and p.waktu < ${sampai} and p.sumber <> ${OLD_SOURCE}
    order by p.individu_id = i.individu_id desc, p.waktu desc, p.pemadanan_id desc limit 1) t on true
  where i.kode_kabkota = ${kode_kabkota} and i.kode_desa >= ${`${kode_kabkota}000000`}
    and i.kode_desa <= ${`${kode_kabkota}999999`} and least(i.created_at, g.created_at) < ${sampai}
    and i.digabung_ke is null and i.status_hidup <> 'batal'`

/** The matching results of a regency's people, by village and status. */
export async function countPadan(act: Act, bagian: Section): Promise<ReportRow[]> {
  const { rows } = await sql<ReportRow>`
    select kode_desa, status, count(*)::int as jumlah from (${stand(bagian)}) s
    group by kode_desa, status order by kode_desa, status`.execute(act.tx)
  return rows
}

/** Which columns differ, for people who match partly or not; one person may count in several columns. */
export async function countDifferingColumns(
  act: Act,
  bagian: Section,
): Promise<{ status: string; kolom: string; jumlah: number }[]> {
  const { rows } = await sql<{ status: string; kolom: string; jumlah: number }>`
    select status, kolom, count(*)::int as jumlah from (${stand(bagian)}) s, unnest(kolom_beda) kolom
    where status in ('padan_sebagian', 'tidak_padan') group by status, kolom order by status, jumlah desc, kolom
  `.execute(act.tx)
  return rows
}

/** Open tasks from the registry's answers, by answer, and how many of them are late. */
export async function countTugas(
  act: Act,
  kode_kabkota: string,
): Promise<{ jawaban: DifferingAnswer; jumlah: number; terlambat: number }[]> {
  const { rows } = await sql<{ jawaban: DifferingAnswer; jumlah: number; terlambat: number }>`
    select jalur as jawaban, count(*)::int as jumlah, count(*) filter (where tenggat < ${act.now})::int as terlambat
    from perkara where kode_kabkota = ${kode_kabkota} and jenis = 'perbaikan' and tenggat is not null
    group by jalur order by jalur`.execute(act.tx)
  return rows
}

/** Adds up the rows of one region: status → people. */
export function addUp(rows: readonly Pick<ReportRow, 'status' | 'jumlah'>[]): Counts {
  const sum: Record<string, number> = {}
  for (const { status, jumlah } of rows) sum[status] = (sum[status] ?? 0) + jumlah
  return sum
}

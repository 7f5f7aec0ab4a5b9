import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { firstIdSql } from '../../../platform/db/statements/by-ids.ts'
import { listsSql, receivesSql } from '../receives.ts'
import { candidatesSql, FIRST_PAID } from '../../penduduk/penerima.ts'
import { isLivingSql } from '../../penduduk/awaited.ts'
import { listPlacesSql } from './list-lines.ts'

/** What says who receives in a regency. */
export interface Sources {
  kode_kabkota: string
  /** The newest month that the ministry has decided on this installation. */
  periode: string | null
  /** The list in force of each programme, also of the regency's own. Without it: the ministry's lists of `periode`. */
  lists?: readonly List[]
  /** The ministry decides elsewhere, and its recorded answers count. */
  isRecorded?: boolean
}

interface List {
  program: string
  periode: string
}

/**
 * Who receives these programmes by `receivesSql`, in the shape of a list's lines. Lines are read from their table, so that one village
 * is found by its index. No answer says who receives for a family, so `candidatesSql` does.
 */
export function heldLinesSql(
  { kode_kabkota, periode, lists, isRecorded }: Sources,
  program: readonly string[],
  whom?: { keluarga_ids: readonly string[]; individu_ids: readonly string[] },
): RawBuilder<unknown> {
  const own =
    lists?.filter((one) => program.includes(one.program)) ??
    program.map((kode) => ({ program: kode, periode }))
  const inForce = [...Map.groupBy(own, (one) => one.periode)].map(
    ([month, all]) =>
      sql`b.periode = ${month} and b.program = any (${all.map((one) => one.program)}::text[])`,
  )
  const lines = sql`
    select b.kode_desa, b.holder_id as keluarga_id, b.individu_id, b.sejak, b.program, b.kode_kabkota
    from (${listPlacesSql(kode_kabkota)}) b
    where (${inForce.length > 0 ? sql.join(inForce, sql` or `) : sql`false`})`
  if (!isRecorded) return lines
  const whose = whom && { keluargaIds: whom.keluarga_ids, individuIds: whom.individu_ids }
  const told = sql`
    select * from (${receivesSql({ kode_kabkota, ...whose })}) r where periode is null and program = any (${program}::text[])`
  return sql`${lines}
      and not exists (select t.program from (${told}) t
        where t.kode_kabkota = b.kode_kabkota and t.program = b.program and t.keluarga_id = b.holder_id)
      and not exists (select t.program from (${told}) t
        where t.kode_kabkota = b.kode_kabkota and t.program = b.program and t.individu_id = b.individu_id)
    union all (
      select distinct on (t.kode_kabkota, t.program, t.keluarga_id, t.individu_id) i.kode_desa,
        coalesce(t.keluarga_id, t.individu_id), i.individu_id, to_char(t.tanggal_sumber, 'YYYY-MM'), t.program, t.kode_kabkota
      from (${told}) t
      left join ${candidatesSql([], kode_kabkota)} a on a.keluarga_id = t.keluarga_id and a.kode_kabkota = t.kode_kabkota
      join individu i on i.individu_id = ${firstIdSql('t.individu_id', 'a.individu_id')} and i.kode_kabkota = t.kode_kabkota
      where t.status = 'ikut' and ${isLivingSql('i', { kode_kabkota })}
      order by t.kode_kabkota, t.program, t.keluarga_id, t.individu_id, ${FIRST_PAID})`
}

/** Adds to each regency what says who receives there today. */
export async function addSources<T extends Sources>(
  { tx, luar }: Act,
  regencies: readonly T[],
): Promise<T[]> {
  const kode_kabkota = regencies.map((row) => row.kode_kabkota)
  const inForce = await sql<List & { kode_kabkota: string }>`${listsSql({ kode_kabkota })}`.execute(tx)
  const lists = Map.groupBy(inForce.rows, (row) => row.kode_kabkota)
  const isRecorded = luar.includes('kementerian')
  return regencies.map((row) => ({ ...row, lists: lists.get(row.kode_kabkota) ?? [], isRecorded }))
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { receivesSql } from '../../../core/kepesertaan/receives.ts'
import { addPeriode, lastOf } from '../../../core/periode/wib.ts'
import { cohortOf, monthsOf, triwulanOf } from '../triwulan.ts'
import { endOf, lastDayOf, mergedSql, type Month, type Rows, STANDS, startOf, within } from './month.ts'
import { isPaidSql } from '../../../core/kepesertaan/denied-reports.ts'

/** From the first month of a cohort to the one in which its last 180 days end. */
const SPAN_MONTHS = 9

/** The people proposed two quarters before the month's: all have had their 180 days. */
export const corongRows: Rows = (act, month) => cohortRows(act, month, finalOf(month))

/**
 * The people proposed in a quarter, each once, with the `kanal` and `jalur` of their first proposal in it. `tahap`: how far they had come
 * 180 days after that, or at the month's end if that is earlier, from 0 (proposed) to 4 (paid); a stage counts only after those before it.
 */
export async function cohortRows(act: Act, month: Month, triwulan: string): Promise<RawBuilder<unknown>> {
  const until = sql`least(awal + interval '180 days', ${lastOf(endOf(month))}::timestamptz)`
  return sql`
  with recursive ${mergedSql(month)}, usul as materialized (
    select p.perkara_id, p.individu_id, p.kode_desa, p.kanal, p.jalur, p.created_at, i.terdaftar_sejak,
      coalesce(l.akar, p.individu_id, p.perkara_id) as akar, coalesce(a.keluarga_id, p.keluarga_id) as keluarga_id,
      min(p.created_at) over (partition by coalesce(l.akar, p.individu_id, p.perkara_id)) as awal
    from perkara p left join lebur l on l.individu_id = p.individu_id
    left join individu i on i.individu_id = coalesce(l.akar, p.individu_id) and i.kode_kabkota = p.kode_kabkota
    left join anggota_keluarga a on a.individu_id = i.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where ${isInCohort(month, triwulan)}
  ), pemilik as materialized (
    select distinct akar, unnest(array[akar, individu_id, keluarga_id]) as pemilik_id, ${dayOf(sql`awal`)} as dari,
      ${dayOf(until)} as sampai
    from usul
  ), langkah as (
    select u.akar, bool_or(e.ke = 'layak') as is_layak, bool_or(e.ke <> 'layak') as is_ditetapkan
    from usul u join peristiwa e on e.perkara_id = u.perkara_id and e.kode_kabkota = ${month.kode_kabkota}
    where e.ke in ('layak', 'ditetapkan', 'ditetapkan_daerah') and e.waktu <= ${until} and ${STANDS} group by u.akar
  ), terima as (
    select distinct m.akar from pemilik m join (${await heldSql(act, month, triwulan)}) r on r.pemilik_id = m.pemilik_id
    where r.akhir >= m.dari and r.awal <= m.sampai and r.tanggal_sumber <= m.sampai
  ), bayar as (
    select distinct m.akar from pemilik m
    join pembayaran b on coalesce(b.individu_id, b.keluarga_id) = m.pemilik_id and b.kode_kabkota = ${month.kode_kabkota}
    where ${isPaidSql('b', { asOf: month.dihitung })} and b.tanggal between m.dari and m.sampai and b.waktu <= ${month.dihitung})
  select distinct on (u.akar) '' as program, u.kode_desa, u.akar as individu_id, u.keluarga_id, u.perkara_id, u.kanal, u.jalur,
    ${dayOf(sql`awal`)} as hari,
    case when s.is_layak is not true then 0
      when (s.is_ditetapkan or left(u.terdaftar_sejak, 7) < to_char(${dayOf(until)}, 'YYYY-MM')) is not true then 1
      when t.akar is null then 2 when y.akar is null then 3 else 4 end as tahap
  from usul u left join langkah s on s.akar = u.akar left join terima t on t.akar = u.akar left join bayar y on y.akar = u.akar
  order by u.akar, u.created_at, u.perkara_id`
}

export async function hasProposals({ tx }: Act, month: Month, triwulan: string): Promise<boolean> {
  const { rows } =
    await sql`select p.perkara_id from perkara p where ${isInCohort(month, triwulan)} limit 1`.execute(tx)
  return rows.length > 0
}

function dayOf(at: RawBuilder<unknown>) {
  return sql`((${at}) at time zone 'Asia/Jakarta')::date`
}

function finalOf({ periode }: Month) {
  return cohortOf(triwulanOf(periode))
}

function isInCohort(month: Month, triwulan: string) {
  const [first, , third] = monthsOf(triwulan)
  const last = third < month.periode ? third : month.periode
  return sql`${within(month, 'p')} and p.jenis = 'usulan'
    and p.created_at >= ${startOf({ periode: first })} and p.created_at < ${endOf({ periode: last })}`
}

/** The places that the cohort's people and families held at the end of each month, with its first and last day. */
async function heldSql({ tx }: Act, month: Month, triwulan: string): Promise<RawBuilder<unknown>> {
  const { kode_kabkota } = month
  const { rows } = await sql<{ orang: (string | null)[]; keluarga: (string | null)[] }>`
    with recursive ${mergedSql(month)}
    select array[p.individu_id, l.akar]::text[] as orang, array[p.keluarga_id, a.keluarga_id]::text[] as keluarga
    from perkara p left join lebur l on l.individu_id = p.individu_id
    left join anggota_keluarga a on a.individu_id = coalesce(l.akar, p.individu_id) and a.kode_kabkota = p.kode_kabkota
      and a.sampai is null
    where ${isInCohort(month, triwulan)}`.execute(tx)
  const idsIn = (name: 'orang' | 'keluarga') =>
    [...new Set(rows.flatMap((row) => row[name]))].filter((id) => id !== null)
  const whose = { kode_kabkota, individuIds: idsIn('orang'), keluargaIds: idsIn('keluarga') }
  const months = Array.from({ length: SPAN_MONTHS }, (_, n) => addPeriode(monthsOf(triwulan)[0], n)).filter(
    (one) => one <= month.periode,
  )
  const held = months.map(
    (periode) => sql`
      select coalesce(r.individu_id, r.keluarga_id) as pemilik_id, r.tanggal_sumber, ${`${periode}-01`}::date as awal,
        ${lastDayOf(periode)}::date as akhir
      from (${receivesSql({ ...whose, hari: lastDayOf(periode) })}) r where r.status = 'ikut'`,
  )
  return sql.join(held, sql` union all `)
}

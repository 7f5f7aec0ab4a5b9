import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { seesProtected } from '../../platform/db/protection.ts'
import type { PasanganRow } from './pasangan-store.ts'
import { sortByNeed } from './triage/neediest-first.ts'

export const FILTERS = [
  'terbuka',
  'kedua',
  'pasti',
  'luang',
  'sendiri',
  'ragu',
  'contoh',
  'pindah',
  'beda',
  'digabung',
] as const
/**
 * `kedua`: waits for a second opinion, which this officer may not give if the first one was theirs; `contoh`: an open
 * pair of the random sample; `pindah`: judged to be one person by two officers, in two regencies, which are asked
 * where the person lives; `pasti` and `luang`: as in `Pilahan`; `sendiri`: has this officer's opinion, and waits for another's.
 */
export type Filter = (typeof FILTERS)[number]

export interface BarisPasangan
  extends Pick<PasanganRow, 'pasangan_id' | 'asal' | 'bobot' | 'status' | 'created_at' | 'individu_id'> {
  /** Who has said "the same" last. */
  petugas_pertama: string | null
  /** The villages of both records. */
  desa: string[]
}

export const PER_PAGE = 25

/** The pairs in the session's scope, and the number of pairs of each kind. Pairs with merged or void records are left out. */
export async function listPasangan(
  act: Act,
  saringan: Filter,
  halaman: number,
  wilayah = '',
): Promise<{ jumlah: Readonly<Record<Filter, number>>; baris: BarisPasangan[] }> {
  const pairs = pairsSql(act, sql`starts_with(i.kode_desa, ${wilayah})`)
  const counted = await sql<{ saringan: Filter; jumlah: number }>`
    ${pairs} select saringan, count(*)::int as jumlah from daftar group by saringan`.execute(act.tx)
  const jumlah = {
    terbuka: 0,
    kedua: 0,
    pasti: 0,
    luang: 0,
    sendiri: 0,
    ragu: 0,
    contoh: 0,
    pindah: 0,
    beda: 0,
    digabung: 0,
  }
  for (const row of counted.rows) jumlah[row.saringan] = row.jumlah
  const first = (halaman - 1) * PER_PAGE
  const isByNeed = saringan === 'luang' && wilayah.length === 10
  // highest score first; pairs with the same score in whole bits are sorted by waiting time
  const { rows: found } = await sql<Omit<BarisPasangan, 'desa'> & { people: string[] }>`
    ${pairs} select pasangan_id, asal, bobot, status, created_at, individu_id, petugas_pertama,
      array[individu_id, individu_id_lain] as people
    from daftar where saringan = ${saringan}
    order by ${saringan === 'luang' ? sql`kode_desa,` : sql``} floor(bobot) desc, created_at, pasangan_id
    ${isByNeed ? sql`` : sql`limit ${PER_PAGE} offset ${first}`}`.execute(act.tx)
  const rows = isByNeed ? (await sortByNeed(act, wilayah, found)).slice(first, first + PER_PAGE) : found
  const villageOf = await findVillages(
    act,
    rows.flatMap(({ people }) => people),
  )
  const baris = rows.map(({ people, ...row }) => ({
    ...row,
    desa: people.flatMap((id) => villageOf.get(id) ?? []),
  }))
  return { jumlah, baris }
}

async function findVillages({ tx }: Act, ids: readonly string[]): Promise<Map<string, string>> {
  const { rows } = await sql<{ individu_id: string; kode_desa: string }>`
    select individu_id, kode_desa from individu where individu_id = any (${ids}::uuid[]) and ${inRegency(tx)}`.execute(
    tx,
  )
  return new Map(rows.map(({ individu_id, kode_desa }) => [individu_id, kode_desa]))
}

/**
 * The CTE `daftar`: the pairs `p`, with their first record `i`, that meet `where`.
 * `materialized`, because the two records of a pair may be on different machines of a Citus cluster. The records are read
 * only for the few pairs that they may take off the list.
 */
export function pairsSql(act: Act, where: RawBuilder<unknown>): RawBuilder<unknown> {
  const gone = sql`(select individu_id, kode_kabkota from individu
    where (digabung_ke is not null or batal_id is not null) and ${inRegency(act.tx)})`
  const seesAll = act.actor.desa === '' && seesProtected(act.actor)
  return sql`
    with p as materialized (
      select p.pasangan_id, p.individu_id, p.individu_id_lain, p.lintas, p.asal, p.bobot, p.status, p.created_at,
        p.urutan, p.pilahan, coalesce(p.dipilah_pada, p.created_at) as sejak, i.kode_desa, p.kode_kabkota,
        case when t.putusan = 'sama' then t.petugas_id end as petugas_pertama,
        case when p.status = 'sama' then case when p.lintas then 'pindah' else 'digabung' end
          when p.status in ('beda', 'ragu') then p.status
          when t.putusan = 'sama' and t.petugas_id = ${act.actor.petugas_id} then 'sendiri'
          when p.pilahan in ('pasti', 'luang') then p.pilahan
          when t.putusan = 'sama' then 'kedua'
          when p.benih is not null then 'contoh' else 'terbuka' end as saringan,
        ${seesAll ? sql`p.lintas or coalesce(a.individu_id, b.individu_id) is not null` : sql`true`} as in_doubt
      from pasangan p
      join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
      left join telaah t on t.pasangan_id = p.pasangan_id and t.urutan = p.urutan and t.kode_kabkota = p.kode_kabkota
      left join ${gone} a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota
      left join ${gone} b on b.individu_id = p.individu_id_lain and b.kode_kabkota = p.kode_kabkota
      where ${where} and ${inRegency(act.tx, 'p')}),
    orang as materialized (
      select individu_id, nik_bi, digabung_ke, protection_level from individu
      where individu_id in (select individu_id from p where in_doubt union all select individu_id_lain from p where in_doubt)
        and batal_id is null),
    daftar as (
      select * from p where not in_doubt
      union all
      select p.* from p join orang a on a.individu_id = p.individu_id join orang b on b.individu_id = p.individu_id_lain
      where p.in_doubt and case when p.lintas then a.protection_level = 'biasa' and b.protection_level = 'biasa'
          and a.digabung_ke is null and b.digabung_ke is null
          -- the NIK that two people shared was corrected in one regency: nothing is left to judge
          and (p.asal <> 'nik' or a.nik_bi = b.nik_bi or p.status <> 'terbuka')
        else p.status = 'sama' or (a.digabung_ke is null and b.digabung_ke is null) end)`
}

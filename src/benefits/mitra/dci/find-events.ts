import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { IndividuFakta } from '../../../core/penduduk/individu.ts'
import { openVersi } from '../../../core/penduduk/open-individu.ts'
import type { Mitra } from '../mitra.ts'
import {
  type Found,
  idOf,
  pageSql,
  type Regency,
  sharedOf,
  type Slice,
  villagesSql,
  type Wanted,
  type Whom,
} from './find-people.ts'
import { findFaktaPenerima, findRenamed } from '../../../core/penduduk/identitas-penerima.ts'
import { isPlaceLostSql, lastListSql, listLinesSql } from '../../../core/kepesertaan/ask/list-lines.ts'

export interface Span {
  kode_kabkota: string
  since: Date
  until: Date
}

/** People of a regency with a new version of their data in this time. `only`: of these. */
export async function findTouched(act: Act, span: Span, only: readonly string[] | null): Promise<string[]> {
  const { kode_kabkota, since, until } = span
  const { rows } = await sql<{ individu_id: string }>`
    select distinct individu_id from individu_versi
    where kode_kabkota = ${kode_kabkota} and created_at > ${since} and created_at <= ${until}
      and ${only ? sql`individu_id = any (${only}::uuid[])` : sql`true`}`.execute(act.tx)
  const renamed = (await findRenamed(act, span)).filter((id) => only?.includes(id) ?? true)
  return [...new Set([...rows.map((row) => row.individu_id), ...renamed])]
}

/** Those of them whose data differ as far as the partner may see them, and their families. */
export async function findChanged(
  act: Act,
  { kolom }: Mitra,
  { kode_kabkota, since, until }: Span,
  touched: readonly string[],
): Promise<Whom> {
  // what a version said before it was replaced
  const { rows } = await sql<Parameters<typeof openVersi>[1]>`
    select distinct on (individu_id) individu_id, versi, sumber, tanggal_sumber, fakta_enc from individu_versi
    where kode_kabkota = ${kode_kabkota} and created_at > ${since} and created_at <= ${until}
      and individu_id = any (${touched}::uuid[])
    order by individu_id, versi`.execute(act.tx)
  const now = await findFaktaPenerima(
    act,
    rows.map((row) => row.individu_id),
  )
  const changed = rows.flatMap((row) => {
    const fakta = now.get(row.individu_id)
    return fakta && isDifferent(openVersi(act, row), fakta, kolom) ? [row.individu_id] : []
  })
  const isNamed = kolom.includes('nik') || kolom.includes('nama_lengkap')
  const renamed = isNamed ? await findRenamed(act, { kode_kabkota, since, until }) : []
  const individu_ids = [...new Set([...changed, ...renamed.filter((id) => touched.includes(id))])]
  const { rows: families } = await sql<{ keluarga_id: string }>`
    select distinct keluarga_id from anggota_keluarga
    where individu_id = any (${individu_ids}::uuid[]) and sampai is null`.execute(act.tx)
  return { individu_ids, keluarga_ids: [...individu_ids, ...families.map((row) => row.keluarga_id)] }
}

function isDifferent(before: IndividuFakta, now: IndividuFakta, kolom: readonly string[]): boolean {
  const seen = ({ ...fakta }: IndividuFakta) =>
    JSON.stringify(Object.entries(fakta).filter(([name]) => kolom.includes(name)))
  return seen(before) !== seen(now)
}

/** Who had a place last month, and has none by this month's list: people who died and moved away too, but nobody protected. */
export async function findGone(act: Act, wanted: Wanted, regency: Regency, slice: Slice): Promise<Found[]> {
  const { program, wilayah, filter, whom, entity } = wanted
  const { kode_kabkota, periode } = regency
  const named = sql`(r.keluarga_id = any (${whom?.keluarga_ids}::uuid[]) or r.individu_id = any (${whom?.individu_ids}::uuid[]))
    and (${entity === 'Group'} or r.program = any (${sharedOf(program)}::text[]) or r.individu_id = any (${whom?.individu_ids}::uuid[]))`
  const { rows } = await sql<Found>`
    select distinct on (r.kode_desa, ${idOf(wanted)}) r.kode_desa, r.keluarga_id, r.individu_id, r.sejak
    from (select *, holder_id as keluarga_id from (${listLinesSql(kode_kabkota)}) l) r
    join individu i on i.individu_id = r.individu_id and i.kode_kabkota = r.kode_kabkota
    where r.program = any (${program}::text[])
      and ${villagesSql('r', wilayah, kode_kabkota)}
      ${filter ? sql`and (${filter(kode_kabkota)})` : sql``} ${whom ? sql`and ${named}` : sql``}
      and case when not r.is_aid then r.periode = ${periode} and r.has_left_register
        else r.periode = (${lastListSql(kode_kabkota, sql`periode < ${periode}`)})
          -- a programme that the regency has taken over is missing from the ministry's list, and has not ended
          and r.program not in (select t.program from penetapan_daerah t where t.kode_kabkota = ${kode_kabkota})
          and ${isPlaceLostSql(kode_kabkota, 'r', sql`${periode}`)} end
      ${pageSql(wanted, slice)}`.execute(act.tx)
  return rows
}

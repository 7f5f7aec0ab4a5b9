import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { PROGRAMS } from '../../../core/aturan/load-programs.ts'
import { DTKS } from '../../../core/kepesertaan/program-bantuan.ts'
import { TOLD } from '../rule.ts'
import { withReviewsEnded } from '../reviews/reviews.ts'
import { bookedHomesSql } from '../../../core/kepesertaan/follow-payees.ts'

/** The newest line about a person or their family, for one programme. */
export interface Line {
  program: string
  periode: string
  alasan: string
  kelas_posisi: 'dekat' | 'sedang' | 'jauh' | null
}

interface Whose {
  /** All records of one person. */
  individu_ids: readonly string[]
  kode_kabkota: string
  /** The first month. */
  since: string
  /** Only months that were decided before this. */
  before?: Date
}

/**
 * The newest line of each programme since a given month; programmes come before the register. A family's line counts when one of these
 * records is its payee, or was in it on the day of that decision: what a former husband receives is his. Searches by month and
 * family, because this is the order of the key.
 */
export async function findLines(
  { tx }: Pick<Act, 'tx'>,
  { individu_ids, kode_kabkota, since, before }: Whose,
): Promise<Line[]> {
  const programs = [...new Map(PROGRAMS.map((one) => [one.program, one])).values()].toSorted(
    (a, b) => Number(a.program === DTKS) - Number(b.program === DTKS),
  )
  const { rows } = await sql<Line & Record<'individu_id' | 'keluarga_id', string>>`
    with keluarga_mereka as materialized (
      select keluarga_id, dari, sampai from anggota_keluarga
      where individu_id = any (${individu_ids}::uuid[]) and kode_kabkota = ${kode_kabkota}
      union all select keluarga_id, null::date, null::date from (${bookedHomesSql(kode_kabkota, individu_ids)}) h)
    select b.program, b.periode, ${TOLD} as alasan, b.kelas_posisi, b.individu_id, b.keluarga_id from penetapan_butir b
    join (
      select periode, waktu, null::text as program, kode_kabkota from penetapan_kabkota where kode_kabkota = ${kode_kabkota}
      union all select periode, waktu, program, kode_kabkota from daftar_daerah where kode_kabkota = ${kode_kabkota}) p
      on p.periode = b.periode and p.kode_kabkota = b.kode_kabkota and coalesce(p.program, b.program) = b.program
    where b.kode_kabkota = ${kode_kabkota} and b.program = any (${programs.map((row) => row.program)}::text[])
      and b.keluarga_id = any (array(select unnest(${individu_ids}::uuid[]) union all select keluarga_id from keluarga_mereka))
      and p.periode >= ${since}
      and (b.individu_id = any (${individu_ids}::uuid[]) or exists (
        select from keluarga_mereka k where k.keluarga_id = b.keluarga_id
          and (p.waktu at time zone 'Asia/Jakarta')::date >= k.dari
          and (k.sampai is null or (p.waktu at time zone 'Asia/Jakarta')::date < k.sampai)))
      and (${before ?? null}::timestamptz is null or p.waktu < ${before ?? null}::timestamptz)
    order by b.periode desc, b.nomor is null`.execute(tx)
  const told = before ? rows : await withReviewsEnded({ tx }, kode_kabkota, rows)
  return programs.flatMap(({ program, isPersonal }) => {
    const line = told.find(
      (row) => row.program === program && (!isPersonal || individu_ids.includes(row.individu_id)),
    )
    return line
      ? [{ program, periode: line.periode, alasan: line.alasan, kelas_posisi: line.kelas_posisi }]
      : []
  })
}

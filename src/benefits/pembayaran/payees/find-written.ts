import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { countedSql } from '../../../core/penduduk/catatan-bantuan.ts'
import { isCorrection, nextPeriode, periodeOf, previousPeriode } from '../../../core/periode/wib.ts'
import { NATIONAL_PROGRAMS } from '../../../core/aturan/daerah.ts'
import { isArrearsList } from '../susulan/susulan-store.ts'
import { findArrearsWritten } from '../susulan/arrears-list.ts'
import { keepToReach, requireRegions } from '../../../platform/db/reach.ts'
import type { ListAsk, Written } from './recipients.ts'

/** The regencies of the region that have this list, in order. It fails if one is lost: a file never lacks a regency. */
export async function findWritten(act: Act, ask: ListAsk): Promise<Written[]> {
  await requireRegions(act.tx, [ask.wilayah])
  keepToReach(act.tx)
  const { rows } = await sql<Written>`
    select kode_kabkota, periode_lalu from penetapan_program
    where program = ${ask.program} and periode = ${ask.periode}
      and starts_with(kode_kabkota, ${ask.wilayah.slice(0, 4)}) order by kode_kabkota`.execute(act.tx)
  const written = rows.length > 0 ? rows : await findRecorded(act, ask)
  return isArrearsList(ask.isi_daftar) ? findArrearsWritten(act, ask, written) : written
}

async function findRecorded(
  { tx, luar, now }: Act,
  { program, periode, wilayah }: ListAsk,
): Promise<Written[]> {
  const isMonth = !isCorrection(periode) && periode <= periodeOf(now)
  if (!luar.includes('kementerian') || !NATIONAL_PROGRAMS.includes(program) || !isMonth) return []
  const { rows } = await sql<{ kode_kabkota: string }>`
    select distinct kode_kabkota from ${countedSql()} b
    where program = ${program} and tanggal_sumber < ${`${nextPeriode(periode)}-01`}::date
      and starts_with(kode_kabkota, ${wilayah.slice(0, 4)}) order by kode_kabkota`.execute(tx)
  return rows.map(({ kode_kabkota }) => ({
    kode_kabkota,
    periode_lalu: previousPeriode(periode),
    isRecorded: true,
  }))
}

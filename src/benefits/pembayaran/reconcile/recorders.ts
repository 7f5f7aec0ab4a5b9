import { sql } from 'kysely'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Act } from '../../../platform/audit/act.ts'

/** The officer who stored a file or a batch of ticks. */
export interface Recorder {
  petugas_id: string
  /** A head of the office today, to whom complaints would go. */
  isHead: boolean
}

/** By `berkas_id`. The system asks. */
export async function findRecorders(act: Act, kode_kabkota: string): Promise<Map<string, Recorder>> {
  const heads = await findOfficers(act, kode_kabkota, 'kepala_opd')
  const { rows } = await sql<Record<'berkas_id' | 'petugas_id', string>>`
    select berkas_id, pengirim_id as petugas_id from pembayaran_berkas where kode_kabkota = ${kode_kabkota}
    union all select berkas_id, pencatat_id from pembayaran_kiriman
    where kode_kabkota = ${kode_kabkota} and pencatat_id is not null`.execute(act.tx)
  return new Map(
    rows.map(({ berkas_id, petugas_id }) => [berkas_id, { petugas_id, isHead: heads.includes(petugas_id) }]),
  )
}

/** Who has a role in a regency today. */
export async function findOfficers({ tx, now }: Act, kode_kabkota: string, peran: string): Promise<string[]> {
  const { rows } = await sql<{ petugas_id: string }>`select distinct petugas_id from penugasan
    where peran = ${peran} and kode_wilayah = ${kode_kabkota} and mulai <= ${dateOf(now)}
      and (sampai is null or sampai > ${dateOf(now)})`.execute(tx)
  return rows.map(({ petugas_id }) => petugas_id)
}

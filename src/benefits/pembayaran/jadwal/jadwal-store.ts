import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { dateOf } from '../../../core/periode/wib.ts'

/** A row of `jadwal_bayar`: when and where a round is paid in a regency, district or village. */
export interface Jadwal {
  jadwal_id: string
  program: string
  /** The period's first month. */
  periode: string
  kode_wilayah: string
  tanggal: string
  tempat: string
  kode_kabkota: string
}

export type RoundRegion = Pick<Jadwal, 'kode_kabkota' | 'program' | 'periode' | 'kode_wilayah'>

/** Those of the rounds that have a day ahead. Past ones are among them, because a village's still stands over the regency's. */
export async function findJadwal({ tx, now }: Act, kode_kabkota: string): Promise<Jadwal[]> {
  const standing = sql`jadwal_bayar where kode_kabkota = ${kode_kabkota} and berlaku`
  const { rows } = await sql<Jadwal>`select * from ${standing}
    and (program, periode) in (select program, periode from ${standing} and tanggal >= ${dateOf(now)}::date)
    order by periode, program, kode_wilayah`.execute(tx)
  return rows
}

/** Nobody else announces this round here until the commit. */
export async function lockJadwal({ tx }: Act, meant: RoundRegion): Promise<Jadwal | undefined> {
  const { kode_kabkota, program, periode, kode_wilayah } = meant
  await sql`select pg_advisory_xact_lock(hashtext(${`jadwal ${kode_wilayah} ${program}`}))`.execute(tx)
  const { rows } =
    await sql<Jadwal>`select * from jadwal_bayar where kode_kabkota = ${kode_kabkota} and berlaku
    and program = ${program} and periode = ${periode} and kode_wilayah = ${kode_wilayah}`.execute(tx)
  return rows[0]
}

export async function endJadwal({ tx }: Act, { jadwal_id, kode_kabkota }: Jadwal): Promise<void> {
  await sql`update jadwal_bayar set berlaku = false
    where jadwal_id = ${jadwal_id} and kode_kabkota = ${kode_kabkota}`.execute(tx)
}

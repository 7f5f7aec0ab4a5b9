import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/** What a complaint may be about. */
export const JENIS_PENGADUAN = ['suap', 'potongan', 'perilaku', 'lainnya'] as const
export type JenisPengaduan = (typeof JENIS_PENGADUAN)[number]

/** Fields that only a complaint has. */
export interface Pengaduan {
  jenis_pengaduan: JenisPengaduan
  /** It was reopened before, which is possible only once. */
  isReopened: boolean
  /** This officer also has another role in the place that the complaint is about. */
  isOwnOffice: boolean
}

/** Reads the complaint-specific fields for several cases at once. */
export async function readPengaduan(
  act: Act,
  ids: readonly string[],
): Promise<ReadonlyMap<string, Pengaduan>> {
  const { rows } = await sql<Pengaduan & { perkara_id: string }>`
    select d.perkara_id, d.jenis_pengaduan,
      exists (select from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
        and e.tindakan = 'reopenPengaduan') as "isReopened",
      exists (select from penugasan g where g.petugas_id = ${act.actor.petugas_id}::uuid and g.peran <> 'pengawas'
        and starts_with(p.kode_desa, g.kode_wilayah) and g.mulai <= (jam() at time zone 'Asia/Jakarta')::date
        and (g.sampai is null or g.sampai > (jam() at time zone 'Asia/Jakarta')::date)) as "isOwnOffice"
    from pengaduan d join perkara p on p.perkara_id = d.perkara_id and p.kode_kabkota = d.kode_kabkota
    where d.perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

/** What can be asked for. The first three are rehabilitation, the others empowerment. */
export const JENIS_PELAYANAN = ['alat_bantu', 'tempat_aman', 'rehabilitasi', 'pelatihan', 'modal'] as const
export type JenisPelayanan = (typeof JENIS_PELAYANAN)[number]

/** One service of one provider, in its newest version. */
export interface Penyedia {
  penyedia_id: string
  versi: number
  jenis_pelayanan: JenisPelayanan
  nama_pelayanan: string
  nama_penyedia: string
  syarat_pelayanan: string | null
  /** Only for officers. */
  kontak_penyedia: string
  aktif: boolean
  kode_kabkota: string
}

/** The directory of these regencies, with the services that have ended. */
export async function listPenyedia(
  { tx }: Pick<Act, 'tx'>,
  regencies: readonly string[],
): Promise<Penyedia[]> {
  const { rows } = await sql<Penyedia>`
    select penyedia_id, versi, jenis_pelayanan, nama_pelayanan, nama_penyedia, syarat_pelayanan, kontak_penyedia, aktif,
      kode_kabkota
    from penyedia where kode_kabkota = any (${regencies}::text[]) order by versi`.execute(tx)
  const newest = new Map(rows.map((row) => [row.penyedia_id, row]))
  const placeOf = (one: Penyedia) => JENIS_PELAYANAN.indexOf(one.jenis_pelayanan)
  return [...newest.values()].toSorted(
    (a, b) => placeOf(a) - placeOf(b) || namePenyedia(a).localeCompare(namePenyedia(b), 'id'),
  )
}

/** The services that can be asked for in a regency. */
export async function listOffered(act: Pick<Act, 'tx'>, kode_kabkota: string): Promise<Penyedia[]> {
  return (await listPenyedia(act, [kode_kabkota])).filter(({ aktif }) => aktif)
}

/** "Kursi roda (Sentra Harapan)". */
export function namePenyedia(one: Pick<Penyedia, 'nama_pelayanan' | 'nama_penyedia'>): string {
  return `${one.nama_pelayanan} (${one.nama_penyedia})`
}

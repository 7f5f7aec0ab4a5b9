import { sql } from 'kysely'
import type pg from 'pg'
import type { Database } from '../../platform/db/pool.ts'
import { inForce } from './petugas-store.ts'

/** How people reach an office: a regency's social office, or that of a village. */
export interface Kantor {
  kode_kabkota: string
  nama: string
  alamat_kantor: string
  jam_buka: string
  nomor_telepon: string | null
  whatsapp: string | null
  sms: string | null
  /** The name of its logo under /logo; null when it has none. */
  logo_id: string | null
}

const COLUMNS = `kode_kabkota, nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp, sms,
  case when logo is not null then kantor_id end as logo_id`

/** The current contact data of all social offices that have some, for everybody; with `wilayah`, only of that place's regency. */
export async function listKantor(publik: Pick<pg.Pool, 'query'>, wilayah?: string): Promise<Kantor[]> {
  const { rows } = await publik.query<Kantor>(
    `select distinct on (kode_kabkota) ${COLUMNS} from kantor where kode_desa is null
     ${wilayah === undefined ? '' : 'and kode_kabkota = $1'} order by kode_kabkota, waktu desc, kantor_id desc`,
    wilayah === undefined ? [] : [wilayah.slice(0, 4)],
  )
  return rows
}

/** The regency that was named when this register was set up. */
export async function findHome(publik: Pick<pg.Pool, 'query'>): Promise<string | null> {
  const { rows } = await publik.query<{ kode_wilayah: string | null }>(
    'select kode_wilayah from installation',
  )
  return rows[0]?.kode_wilayah ?? null
}

/** The regencies whose social office works here, with or without contact data. */
export async function listStaffed(db: Database): Promise<string[]> {
  const { rows } = await sql<{ kode: string }>`select distinct left(kode_wilayah, 4) as kode from penugasan
    where peran in ('admin_kabkota', 'verifikator', 'kepala_opd') and length(kode_wilayah) >= 4 and ${inForce()}`.execute(
    db.pekerja,
  )
  return rows.map(({ kode }) => kode)
}

/** The office of a village, for everybody; null while the village has not written it down. */
export async function findKantorDesa(
  publik: Pick<pg.Pool, 'query'>,
  kode_desa: string,
): Promise<Kantor | null> {
  const { rows } = await publik.query<Kantor>(
    `select ${COLUMNS} from kantor where kode_kabkota = $1 and kode_desa = $2
     order by waktu desc, kantor_id desc limit 1`,
    [kode_desa.slice(0, 4), kode_desa],
  )
  return rows[0] ?? null
}

/** The logo with this name, for everybody: a small JPEG. */
async function findLogo(publik: Pick<pg.Pool, 'query'>, logo_id: string): Promise<Buffer | null> {
  const { rows } = await publik.query<{ logo: Buffer | null }>(
    'select logo from kantor where kantor_id = $1',
    [logo_id],
  )
  return rows[0]?.logo ?? null
}

/** All of these, for pages that everybody may read. */
export function kantorFrom(publik: Pick<pg.Pool, 'query'>) {
  return {
    findLogo: (logo_id: string) => findLogo(publik, logo_id),
    listKantor: (wilayah?: string) => listKantor(publik, wilayah),
    findKantorDesa: (kode_desa: string) => findKantorDesa(publik, kode_desa),
  }
}

/** The current social office in a transaction, or with `kode_desa` the office of this village. */
export const currentKantor = (kode_kabkota: string, kode_desa: string | null = null) => sql<Kantor>`
  select ${sql.raw(COLUMNS)} from kantor
  where kode_kabkota = ${kode_kabkota} and kode_desa is not distinct from ${kode_desa}::text
  order by waktu desc, kantor_id desc limit 1`

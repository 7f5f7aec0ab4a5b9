import { sql, type RawBuilder } from 'kysely'
import type pg from 'pg'
import type { Database } from '../../platform/db/pool.ts'
import { inForce } from './petugas-store.ts'
import { inReach } from '../../platform/db/outage.ts'
import type { Act } from '../../platform/audit/act.ts'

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
     order by ralat_jam desc, waktu desc, kantor_id desc limit 1`,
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
  order by ralat_jam desc, waktu desc, kantor_id desc limit 1`

/** The regency, if exactly one has recorded its office. */
export async function findOnlyKantor({ tx }: Pick<Act, 'tx'>): Promise<string | null> {
  const { rows } = await sql<{ kode: string }>`
    select distinct kode_kabkota as kode from kantor where kode_desa is null and ${inReach(tx)} limit 2`.execute(
    tx,
  )
  const [only, other] = rows
  return only && !other ? only.kode : null
}

type OwnKantor = Omit<Kantor, 'kode_kabkota' | 'sms' | 'logo_id'> & { kode_desa: string }

/** How people reach the office of the operator's only village, or the newest office of several. */
export async function findOwnKantor({ tx, actor }: Act): Promise<OwnKantor | null> {
  const { rows } = await sql<OwnKantor>`
    select kode_desa, nama, alamat_kantor, jam_buka, nomor_telepon, whatsapp from kantor
    where kode_kabkota = any (${actor.tugas.map((kode) => kode.slice(0, 4))}::text[])
      and kode_desa like any (${actor.tugas.map((kode) => `${kode}%`)}::text[])
    order by ralat_jam desc, waktu desc, kantor_id desc limit 1`.execute(tx)
  return rows[0] ?? null
}

export function hasKantorSql(kode_kabkota: string): RawBuilder<unknown> {
  return sql`exists (select 1 from kantor where kode_kabkota = ${kode_kabkota} and kode_desa is null)`
}

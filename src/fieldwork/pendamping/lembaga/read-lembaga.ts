import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { refuse } from './act-rules.ts'

/** What an organisation and a companion have in common. `sampai` is the day after the last one. */
export interface Term {
  nama: string
  mulai: string
  sampai: string | null
  isSuspended: boolean
}

export interface Lembaga extends Term {
  lembaga_id: string
  dasar: string
  kecamatan: readonly string[]
  batas_harian: number
  kode_kabkota: string
}

export interface ListedPendamping extends Term {
  pendamping_id: string
  lembaga_id: string
  koordinator: boolean
  /** With a passkey, with an open invitation, or not at all. */
  cara_masuk: 'kunci' | 'undangan' | 'belum'
}

/** The organisations of the officer's regencies, by name; also those that have ended. */
export async function listLembaga({ tx, actor }: Act): Promise<Lembaga[]> {
  const { rows } = await sql<Lembaga>`
    select lembaga_id, nama, dasar, mulai, sampai, kecamatan, batas_harian, kode_kabkota,
      ditangguhkan is not null as "isSuspended"
    from lembaga where kode_kabkota = any (${actor.kabkota.split(',')}::text[])
    order by nama, lembaga_id`.execute(tx)
  return rows
}

/** Their companions, by name. */
export async function listPendamping({ tx, actor }: Act): Promise<ListedPendamping[]> {
  const { rows } = await sql<ListedPendamping>`
    select p.pendamping_id, p.lembaga_id, p.koordinator, p.nama, p.mulai, p.sampai, p.ditangguhkan is not null as "isSuspended",
      case when exists (select from pendamping_kunci k where k.pendamping_id = p.pendamping_id and k.dicabut is null)
          then 'kunci'
        when exists (select from pendamping_daftar d where d.pendamping_id = p.pendamping_id and d.kedaluwarsa > jam()
          and not exists (select from pendamping_kunci k where k.kode_hash = d.kode_hash)) then 'undangan'
        else 'belum' end as cara_masuk
    from pendamping p where p.kode_kabkota = any (${actor.kabkota.split(',')}::text[])
    order by p.nama, p.pendamping_id`.execute(tx)
  return rows
}

/** Problem masukan.tidak_sah, also for one of another regency. */
export async function getLembaga(act: Act, lembaga_id: string): Promise<Lembaga> {
  const found = (await listLembaga(act)).find((one) => one.lembaga_id === lembaga_id)
  if (!found) throw refuse({ lembaga_id: 'galat.enum' })
  return found
}

/** Problem masukan.tidak_sah, also for one of another regency. */
export async function getPendamping(act: Act, pendamping_id: string): Promise<ListedPendamping> {
  const found = (await listPendamping(act)).find((one) => one.pendamping_id === pendamping_id)
  if (!found) throw refuse({ pendamping_id: 'galat.enum' })
  return found
}

/** Why they can't work today; null when they can. */
export function stopOf(term: Term, today: string): 'berakhir' | 'ditangguhkan' | 'belum_mulai' | null {
  if (term.sampai !== null && term.sampai <= today) return 'berakhir'
  if (term.isSuspended) return 'ditangguhkan'
  return term.mulai > today ? 'belum_mulai' : null
}

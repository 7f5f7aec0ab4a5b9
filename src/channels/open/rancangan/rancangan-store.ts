import type pg from 'pg'
import type { Section } from '../../../core/perkara/look.ts'

/** A change of a programme's numbers that anybody may comment on. */
export interface Rancangan {
  rancangan_id: string
  program: string
  /** One number a line, in Indonesian, as the reason and the effect are. */
  angka_baru: string
  sebab: string
  dampak: readonly Section[]
  /** The first day from which it could count. */
  mulai: string
  /** The last day for comments. */
  sampai: string
}

/** The drafts that are open today, the one that closes first on top. */
export async function findOpenRancangan(publik: pg.Pool): Promise<Rancangan[]> {
  const { rows } = await publik.query<Rancangan>(
    `select rancangan_id, program, angka_baru, sebab, dampak, mulai, sampai from rancangan
     where sampai >= (jam() at time zone 'Asia/Jakarta')::date order by sampai, rancangan_id`,
  )
  return rows
}

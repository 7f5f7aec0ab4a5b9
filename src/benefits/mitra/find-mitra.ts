import { sql } from 'kysely'
import type { Database } from '../../platform/db/pool.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { hashToken } from '../../core/petugas/token.ts'
import type { Mitra } from './mitra.ts'

/** Counts requests; `RateLimit` of the web server, shared by its processes. */
export interface RequestLimit {
  take(key: string, cost: number): boolean
  waitS(key: string): number
}

/** What all requests of a minute may cost together. Each partner has a number of requests of its own. */
export const COST_A_MINUTE = 60_000

/**
 * Finds the partner of a request by its header `Authorization: Bearer ...`. Problems: mitra.kunci_salah,
 * mitra.berakhir, batas.terlalu_sering.
 */
export type FindMitra = (authorization: string | undefined) => Promise<Mitra>

export function openMitraDoor({ db, limit }: { db: Database; limit: RequestLimit }): FindMitra {
  return async (authorization = '') => {
    const kunci = /^Bearer (\S{16,512})$/.exec(authorization)?.[1]
    const found = kunci === undefined ? undefined : await findByKunci(db, kunci)
    if (!found) throw new Problem('mitra.kunci_salah', kunci === undefined ? {} : await findEnd(db, kunci))
    const { berlaku, ...mitra } = found
    if (!berlaku) throw new Problem('mitra.berakhir')
    if (!limit.take(mitra.mitra_id, Math.ceil(COST_A_MINUTE / mitra.batas_semenit)))
      throw new Problem('batas.terlalu_sering', { tunggu_s: limit.waitS(mitra.mitra_id) })
    return mitra
  }
}

async function findByKunci(db: Database, kunci: string): Promise<Permitted | undefined> {
  const { rows } = await sql<Permitted>`
    ${PERMITTED} where k.kunci_hash = ${hashToken(kunci)} order by i.waktu desc limit 1`.execute(db.pekerja)
  return rows[0]
}

async function findEnd(db: Database, kunci: string): Promise<{ habis_sejak: string } | undefined> {
  const { rows } = await sql<{ habis_sejak: string }>`
    select (kedaluwarsa at time zone 'Asia/Jakarta')::date as habis_sejak from mitra_kunci
    where kunci_hash = ${hashToken(kunci)} and kedaluwarsa <= jam()`.execute(db.pekerja)
  return rows[0]
}

/** A partner by its id, for work that goes on after its request. Null when its permission or its last key has ended. */
export async function findMitra(db: Database, mitra_id: string): Promise<Mitra | null> {
  const { rows } = await sql<Permitted>`
    ${PERMITTED} where m.mitra_id = ${mitra_id} order by i.waktu desc limit 1`.execute(db.pekerja)
  if (!rows[0]?.berlaku) return null
  const { berlaku: _, ...mitra } = rows[0]
  return mitra
}

type Permitted = Mitra & { berlaku: boolean }

const PERMITTED = sql`
  select m.mitra_id, i.izin_id, m.kode, i.nama, i.tujuan, i.program, i.wilayah, i.kolom, i.batas_semenit, i.cara_tanda,
    i.kunci_publik, i.alamat_balik,
    array(select w.kode from wilayah w where w.kode_induk = any (i.wilayah) and w.tingkat = 2 order by w.kode) as kabkota,
    i.sampai > (jam() at time zone 'Asia/Jakarta')::date and (m.dihentikan is null or m.dihentikan < i.waktu) as berlaku
  from mitra m join mitra_izin i on i.mitra_id = m.mitra_id
  join mitra_kunci k on k.mitra_id = m.mitra_id and (k.kedaluwarsa is null or k.kedaluwarsa > jam())`

import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'

interface Hidden {
  individu_id: string
  kode_desa: string
}

/**
 * The village that a file names for a sealed person who has chosen none: her own never leaves the office, and an empty
 * one would mark her. It is another village of the regency, where others are registered if there is one, and the same
 * in each file. A keyed hash picks it, so it says nothing about hers.
 */
export async function openCoverVillages(act: Act, kode_kabkota: string): Promise<(her: Hidden) => string> {
  const { rows: all } = await sql<{ kode: string }>`
    select kode from wilayah where length(kode) = 10 and starts_with(kode, ${kode_kabkota})`.execute(act.tx)
  const villages = all.map(({ kode }) => kode)
  const { rows } = await sql<{ kode: string }>`
    select d.kode from unnest(${villages}::text[]) as d (kode)
    where exists (select from individu i
      where i.kode_kabkota = ${kode_kabkota} and i.kode_desa = d.kode and i.protection_level = 'biasa')`.execute(
    act.tx,
  )
  const inhabited = new Set(rows.map(({ kode }) => kode))
  return ({ individu_id, kode_desa }) => {
    const others = villages.filter((kode) => kode !== kode_desa)
    const usual = others.filter((kode) => inhabited.has(kode))
    const drawn = (usual.length > 0 ? usual : others).map((kode) => ({
      kode,
      lot: act.keystore.blindIndex('alamat', `${individu_id} ${kode}`),
    }))
    return drawn.toSorted((a, b) => a.lot.compare(b.lot))[0]?.kode ?? ''
  }
}

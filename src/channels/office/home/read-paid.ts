import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { SUM_READERS } from '../../../benefits/program/look-program.ts'
import { formatShort, type Tile } from '../../../benefits/pembayaran/pages/tell-sums.ts'

export type PaidTile = Pick<Tile, 'title' | 'value'>

/** What has reached those who are owed this year, over the programmes that this officer reads. Null before any payment, and above one regency. */
export async function readPaid({ tx, actor, now }: Act): Promise<PaidTile | null> {
  if (actor.kabkota.length !== 4 || !SUM_READERS.includes(actor.peran)) return null
  const tahun = periodeOf(now).slice(0, 4)
  const { rows } = await sql<{ jumlah: number | null }>`
    select sum((isi ->> 'paid')::float8 - (isi ->> 'excess')::float8) as jumlah from rekonsiliasi
    where kode_kabkota = ${actor.kabkota} and lengkap = ${seesProtected(actor)} and starts_with(periode, ${tahun})`.execute(
    tx,
  )
  const jumlah = rows[0]?.jumlah
  return jumlah ? { title: say('buku.tersalur_tahun', { tahun }), value: formatShort(jumlah) } : null
}

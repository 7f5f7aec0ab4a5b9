import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { seesProtected } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import { PROGRAM_PAGE, SUM_READERS } from '../../../benefits/program/look-program.ts'
import { formatShort, type Tile } from '../../../benefits/pembayaran/pages/tell-sums.ts'
import { PLAN_ONCE } from '../../../platform/db/statements/plan-once.ts'

export type PaidTile = Pick<Tile, 'title' | 'value'> & { href: string }

/**
 * What has reached those who are owed this year, or last year until this one has a payment, over the programmes that this
 * officer reads. Null without either, and above one regency.
 */
export async function readPaid({ tx, actor, now }: Act): Promise<PaidTile | null> {
  if (actor.kabkota.length !== 4 || !SUM_READERS.includes(actor.peran)) return null
  const year = Number(periodeOf(now).slice(0, 4))
  const { rows } = await sql<{ tahun: string; jumlah: number }>`${PLAN_ONCE}
    select left(periode, 4) as tahun, sum((isi ->> 'paid')::float8 - (isi ->> 'excess')::float8) as jumlah from rekonsiliasi
    where kode_kabkota = ${actor.kabkota} and lengkap = ${seesProtected(actor)}
      and periode between ${`${year - 1}-01`} and ${`${year}-12`}
    group by 1 order by 1 desc`.execute(tx)
  const paid = rows.find(({ jumlah }) => jumlah > 0)
  if (!paid) return null
  const { tahun, jumlah } = paid
  const href = Number(tahun) === year ? PROGRAM_PAGE : `${PROGRAM_PAGE}?tahun=${tahun}`
  return { title: say('buku.tersalur_tahun', { tahun }), value: formatShort(jumlah), href }
}

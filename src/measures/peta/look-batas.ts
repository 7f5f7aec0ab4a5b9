import { sql } from 'kysely'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Act } from '../../platform/audit/act.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Look } from '../../core/perkara/look.ts'
import type { Origin } from './batas-store.ts'
import { LEVEL_WORDS } from './load-batas.ts'

const MOST_LISTED = 200

/** Which shapes the officer's region has and from where, and for a regency which are missing. */
export async function lookBatas({ tx, actor }: Act): Promise<Look> {
  const isNation = actor.kabkota === '*'
  const own = isNation ? sql`true` : sql`left(kode, 4) = any (${actor.kabkota.split(',')}::text[])`
  const { rows } = await sql<Origin & { digits: number; jumlah: number; waktu: Date }>`
    select length(kode) as digits, sumber, buatan, count(*)::int as jumlah, max(waktu) as waktu
    from batas_wilayah where ${own} group by 1, 2, 3 order by 1, 2`.execute(tx)
  const { rows: missing } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah left join batas_wilayah b using (kode)
    where ${own} and b.waktu is null and (tingkat <= 2) = ${isNation} order by kode`.execute(tx)
  const loaded = rows.map(({ digits, jumlah, sumber, buatan, waktu }): Cell[] => [
    LEVEL_WORDS[digits] ?? '',
    formatAngka('id', jumlah),
    buatan ? { text: sumber, tag: 'buatan', tone: 'warn' } : sumber,
    dateOf(waktu),
  ])
  const lacking = {
    title: `Belum punya bentuk: ${formatAngka('id', missing.length)}`,
    columns: ['Kode', 'Wilayah'],
    rows: missing.slice(0, MOST_LISTED).map(({ kode, nama }) => [kode, nama]),
  }
  return {
    sections: [
      { title: 'Yang dipakai di peta', columns: ['Tingkat', 'Jumlah', 'Sumber', 'Dimuat'], rows: loaded },
      ...(rows.length > 0 && missing.length > 0 ? [lacking] : []),
    ],
  }
}

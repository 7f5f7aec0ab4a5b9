import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { PerkaraRow } from '../../core/perkara/perkara-store.ts'
import { BATCH_KINDS } from './batch/batch-kinds.ts'
import { isForMinistry, lastSetuju, mayLeave } from './izin-store.ts'
import type { PengesahanRow } from './pengesahan-store.ts'

/** Steps after which the ministry has not seen a case as it is now. */
export const RENEWING: readonly string[] = ['recordPengesahan', 'repairUsulan', 'recordNik']

export const ENDORSED_USULAN = [
  'disahkan',
  'dikirim',
  'perlu_perbaikan',
  'menunggu_nik',
  'padan',
  'qa',
  'lolos',
]

/** Case `p` is endorsed and open, and no hand-over was recorded since its letter or its last repair. */
export const isUndelivered = sql`(p.tenggat is not null
  and (p.jenis = 'usulan' and p.status = any (${ENDORSED_USULAN}::text[])
    or p.jenis in ('kelayakan', 'pbi') and p.status = 'disahkan')
  and ${isForMinistry}
  and not exists (select from peristiwa d
    where d.perkara_id = p.perkara_id and d.kode_kabkota = p.kode_kabkota and d.tindakan = 'recordPenyerahan'
      and not exists (select from peristiwa r
        where r.perkara_id = d.perkara_id and r.kode_kabkota = d.kode_kabkota and r.urutan > d.urutan
          and r.tindakan = any (${RENEWING}::text[]))))`

/** Case `p` would go to the absent ministry next, and its person has declined. It stays open, but waits for nobody and is never late. */
export function isDeclined({ luar }: Pick<Act, 'luar'>): RawBuilder<unknown> {
  if (!luar.includes('kementerian')) return sql`false`
  const ready = Object.values(BATCH_KINDS).map(
    ({ jenis, siap }) => sql`p.jenis = ${jenis} and p.status = ${siap}`,
  )
  return sql`(${lastSetuju} is false and not ${mayLeave} and (${sql.join(ready, sql` or `)} or ${isUndelivered}))`
}

/** How far a batch is on its way to a ministry that is not on this installation. */
export interface HandOver {
  /** Its cases that wait for a hand-over. Protected people who have not agreed are not counted. */
  menunggu: readonly string[]
  /** Its cases that were handed over. */
  diserahkan: readonly string[]
  /** The day of its last delivery, YYYY-MM-DD; null: there was none. */
  tanggal: string | null
}

/** The hand-over of an endorsed batch is done when nothing waits. */
export async function findHandOver(
  act: Act,
  { pengesahan_id, kode_kabkota }: Pick<PengesahanRow, 'pengesahan_id' | 'kode_kabkota'>,
): Promise<HandOver> {
  const { rows } = await sql<HandOver>`
    select coalesce(array_agg(perkara_id) filter (where waits), '{}') as menunggu,
      coalesce(array_agg(perkara_id) filter (where tanggal is not null), '{}') as diserahkan, max(tanggal) as tanggal
    from (
      select p.perkara_id, ${isUndelivered} and ${mayLeave} as waits, (
        select max(c.tanggal) from peristiwa e
        join pencatatan c on c.pencatatan_id = e.pencatatan_id and c.kode_kabkota = e.kode_kabkota
        where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.tindakan = 'recordPenyerahan') as tanggal
      from pengesahan_butir b join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota
      where b.pengesahan_id = ${pengesahan_id} and b.kode_kabkota = ${kode_kabkota}) q`.execute(act.tx)
  return rows[0] ?? { menunggu: [], diserahkan: [], tanggal: null }
}

/** Where endorsed, open cases are on their way to the absent ministry. One about a programme of the regency stays here, and is left out. */
export async function findDeliveries(
  act: Act,
  kode_kabkota: string,
  cases: readonly Pick<PerkaraRow, 'perkara_id'>[],
): Promise<ReadonlyMap<string, 'belum_diserahkan' | 'diserahkan'>> {
  if (cases.length === 0) return new Map()
  const { rows } = await sql<{ perkara_id: string; waits: boolean }>`
    select p.perkara_id, ${isUndelivered} as waits from perkara p
    where p.perkara_id = any (${cases.map(({ perkara_id }) => perkara_id)}::uuid[])
      and p.kode_kabkota = ${kode_kabkota} and ${isForMinistry}`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, waits }) => [perkara_id, waits ? 'belum_diserahkan' : 'diserahkan']))
}

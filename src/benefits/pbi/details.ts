import { sql, type RawBuilder } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { standsSql } from '../../core/perkara/undo/standing.ts'
import { firstToldOnSql } from '../kelayakan/public.ts'
import type { SumberPbi } from './grounds.ts'

/** Fields that only these cases have. */
export interface Pbi {
  perubahan: 'tambah' | 'hapus' | 'reaktivasi'
  sumber_pbi: SumberPbi | null
  /** The same for the two halves of a replacement. */
  pasangan_id: string | null
  /** Whether the person asked for the end of the insurance themselves. */
  isOwnWish: boolean
  /** A removal of somebody whom only an unconfirmed list from BPJS calls insured. */
  awaitsList: boolean
  /** The day on which the notice about the end reached the person, YYYY-MM-DD; null: not yet. */
  sampai_pada: string | null
  /** The last day of a treatment under way, YYYY-MM-DD; null: none. */
  dirawat_sampai: string | null
  /** Two officers have recorded that BPJS has the case as it is now. */
  isDelivered: boolean
  /** It only tells BPJS that the person has left the regency. */
  isMove: boolean
}

/** Whether this case of any kind is a removal that waits for a list. */
export function isAwaitingList({ rinci }: { rinci?: unknown }): boolean {
  return typeof rinci === 'object' && rinci !== null && 'awaitsList' in rinci && rinci.awaitsList === true
}

/** Whether this case of any kind reports a move, which changes nothing for the person. */
export function isMoveReport({ rinci }: { rinci?: unknown }): boolean {
  return typeof rinci === 'object' && rinci !== null && 'isMove' in rinci && rinci.isMove === true
}

/** Reads the PBI-specific fields for several cases at once. */
export async function readPbi(act: Act, ids: readonly string[]): Promise<ReadonlyMap<string, Pbi>> {
  const { rows } = await sql<Pbi & { perkara_id: string }>`
    select d.perkara_id, d.perubahan, d.sumber_pbi, d.pasangan_id,
      d.keinginan_sendiri as "isOwnWish", d.menunggu_daftar as "awaitsList",
      ${firstToldOnSql('d')} as sampai_pada,
      (select max(w.sampai) from perawatan w where w.individu_id = p.individu_id and w.kode_kabkota = p.kode_kabkota
        and w.sampai >= (jam() at time zone 'Asia/Jakarta')::date) as dirawat_sampai,
      exists (select from peristiwa v where v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota
        and v.urutan = p.urutan and v.tindakan = 'deliverBpjs') as "isDelivered",
      exists (select from peristiwa v where v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota
        and v.urutan = 1 and v.tindakan = 'reportMoved') as "isMove"
    from pbi d join perkara p on p.perkara_id = d.perkara_id and p.kode_kabkota = d.kode_kabkota
    where d.perkara_id = any (${ids}::uuid[])`.execute(act.tx)
  return new Map(rows.map(({ perkara_id, ...row }) => [perkara_id, row]))
}

/** Is the delivery of this waiting case's request recorded? An answer that was taken back does not undo that. */
export async function hasReachedBpjs(
  { tx }: Act,
  { perkara_id, kode_kabkota }: { perkara_id: string; kode_kabkota: string },
): Promise<boolean> {
  const { rows } = await sql<{ tindakan: string }>`
    select tindakan from peristiwa e where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota}
      and tindakan not in ('recordJawabanBpjs', 'takeBackAnswer') and ${standsSql()}
    order by urutan desc limit 1`.execute(tx)
  return rows[0]?.tindakan === 'deliverBpjs'
}

/** The insured person herself asked for the case `p`. */
export function isOwnWishSql(): RawBuilder<unknown> {
  return sql`exists (select from pbi b
    where b.perkara_id = p.perkara_id and b.kode_kabkota = p.kode_kabkota and b.keinginan_sendiri)`
}

/** The person of the case `p` is under treatment today. */
export function isTreatedSql(tx: Act['tx']): RawBuilder<unknown> {
  return sql`exists (select from perawatan w where w.individu_id = p.individu_id and w.kode_kabkota = p.kode_kabkota
    and ${inRegency(tx, 'w')} and w.sampai >= (jam() at time zone 'Asia/Jakarta')::date)`
}

import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { isDisputedSql } from '../../../core/penduduk/kematian/bantahan-kematian.ts'
import { hasKeptIdentitySql } from '../../../core/penduduk/identitas-penerima.ts'
import { isDelivered } from './deliver-bpjs.ts'

// Conditions on a case `p` that is on its way to BPJS.

function hasStepSql(...tindakan: readonly string[]): RawBuilder<unknown> {
  return sql`exists (select e.urutan from peristiwa e
    where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.tindakan = any (${tindakan}::text[]))`
}

/** BPJS is asked to end the insurance. */
export const isRemoval = sql`(p.jalur = 'hapus' and not ${hasStepSql('grantKeberatan', 'restoreAlive', 'reportMoved')}
  or ${hasStepSql('undoKelahiran')})`

/** BPJS is told of a move, and asked to end nothing. */
export const isMove = hasStepSql('reportMoved')

/** Its last step is in a file, or BPJS was told of it. */
export const hasLeft = sql`(${isDelivered} or exists (select b.urutan from bpjs_butir b
  where b.perkara_id = p.perkara_id and b.urutan = p.urutan and b.kode_kabkota = p.kode_kabkota))`

/** It waits again because its answer was taken back, and BPJS may well have done what it was asked. */
export const hasLeftBefore = sql`(p.status = 'didaftarkan_bpjs' and ${hasStepSql('takeBackAnswer')}
  and (${hasStepSql('deliverBpjs')} or exists (select b.urutan from bpjs_butir b
    where b.perkara_id = p.perkara_id and b.kode_kabkota = p.kode_kabkota)))`

/** The first row of a newborn or a reactivation waits for nobody. */
const isUrgent = sql`((p.jalur not in ('tambah', 'hapus') or ${hasStepSql('recordKelahiran')})
  and not ${hasStepSql('repairPbi', 'undoKelahiran')})`

/** One officer alone has changed the name or NIK, so the row might be about somebody else. */
export const awaitsIdentity = sql`(not ${isUrgent} and ${hasKeptIdentitySql('p')})`

/** A removal for death, of a person `i` who lives or says so. */
export const awaitsDeath = sql`(${isRemoval} and exists (select e.urutan from peristiwa e
    where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.urutan = 1 and e.alasan = 'meninggal')
  and (i.status_hidup = 'hidup' or ${isDisputedSql('p')}))`

/** Why the row of this case is in no file yet, if it waits for somebody. */
export async function findHold(
  act: Act,
  { perkara_id, status, kode_kabkota }: PerkaraRow,
): Promise<'identitas' | 'kematian' | null> {
  if (status !== 'didaftarkan_bpjs' || !['verifikator', 'kepala_opd'].includes(act.actor.peran)) return null
  const { rows } = await sql<{ sebab: 'identitas' | 'kematian' | null }>`
    select case when ${awaitsIdentity} then 'identitas' when ${awaitsDeath} then 'kematian' end as sebab
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.perkara_id = ${perkara_id} and p.kode_kabkota = ${kode_kabkota} and not ${hasLeft}`.execute(
    act.tx,
  )
  return rows[0]?.sebab ?? null
}

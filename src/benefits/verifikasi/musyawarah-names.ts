import { type RawBuilder, sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { findDissent } from './dissent.ts'
import type { MusyawarahRow } from './musyawarah-store.ts'
import { standsSql } from '../../core/perkara/standing.ts'

/** A person on the papers of a village meeting. */
export interface Named {
  /** The short code of the case, which distinguishes people with the same name. */
  kode: string
  nama: string
  /** Year of birth, or ''. */
  lahir: string
  /** Who disagreed with the meeting's decision about this person, and why. */
  beda: readonly { siapa: string; pendapat: string }[]
}

/** People on the agenda of the village's next meeting, in the same order as on the page for recording the result. */
export function findAgenda(act: Act, kode_desa: string): Promise<Named[]> {
  const waits = sql`p.status = 'daftar_awal' and p.tenggat is not null`
  return findNames(act, kode_desa, sql`${waits} order by p.tenggat, p.perkara_id`)
}

/** The people for whom this meeting decided `ke`. Later steps of their cases don't matter. */
export function findDecided(
  act: Act,
  { musyawarah_id, kode_desa }: MusyawarahRow,
  ke: 'daftar_akhir' | 'tidak_disepakati',
): Promise<Named[]> {
  const decided = sql`exists (select from peristiwa e where e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota
    and e.tindakan = 'decideMusyawarah' and e.acuan = ${musyawarah_id} and e.ke = ${ke} and ${standsSql()})`
  return findNames(act, kode_desa, sql`${decided} order by i.nama_lengkap, p.perkara_id`)
}

/**
 * Names of people of a village, for a paper that neighbours read. This is logged for each person. People on the
 * special path and sealed people are never included.
 */
async function findNames(act: Act, kode_desa: string, where: RawBuilder<unknown>): Promise<Named[]> {
  const kode_kabkota = kode_desa.slice(0, 4)
  const { rows } = await sql<{
    perkara_id: string
    individu_id: string
    nama_lengkap: string
    lahir: string | null
  }>`
    select p.perkara_id, i.individu_id, i.nama_lengkap, left(i.tanggal_lahir::text, 4) as lahir
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where p.kode_desa = ${kode_desa} and p.kode_kabkota = ${kode_kabkota} and p.jenis = 'usulan' and p.jalur = 'desa'
      and i.protection_level = 'biasa' and ${where}`.execute(act.tx)
  await recordAuditBulk(
    act,
    rows.map(({ individu_id: subject_id, perkara_id }) => ({
      ...{ jenis: 'individu.open', kode_kabkota, subject_id, perkara_id },
      isi: { keperluan: 'musyawarah' satisfies Keperluan },
    })),
  )
  const dissent = await findDissent(act, rows)
  return rows.map(({ perkara_id, nama_lengkap, lahir }) => ({
    ...{ kode: kodeOf(perkara_id), nama: nama_lengkap, lahir: lahir ?? '' },
    beda: dissent.get(perkara_id) ?? [],
  }))
}

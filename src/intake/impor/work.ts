import { sql } from 'kysely'
import { type Work, defineWork, dueAfter, dueAfterSql } from '../../core/work/work.ts'
import { findKnownImpor, findOpenImpor } from './store/impor-store.ts'
import { REGISTER_ROLES } from './run-impor.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { SCOPE, withScope } from '../../platform/db/scopes.ts'

/** Only its sender and the administrators read an import, so nobody supervises it. */
export const leftImporWork: Work = defineWork('impor_ditinggal', {
  owners: ['operator_desa', 'verifikator', 'pusdatin', 'admin_kabkota'],
  whenLate: [],
  href: '/petugas/impor',
  waiting: async (act) =>
    (await findOpenImpor(act))
      .filter(({ is_left }) => is_left)
      .map(({ created_at }) => ({ due: dueAfter(created_at, 7) })),
})

/** Who is in the register is not said by one officer alone. A village may have passed a list on, too. */
export const readImporWork: Work = defineWork('impor_dibaca', {
  owners: [...REGISTER_ROLES, 'operator_desa', 'verifikator'],
  whenLate: [],
  href: '/petugas/impor',
  waiting: ({ actor }) => sql`select ${dueAfterSql('created_at', 7)} as due from impor
    where tahap = 'ditinjau' and (terdaftar_sejak is null or petugas_id <> ${actor.petugas_id})
      and (tujuan <> 'usulan' or petugas_id = ${actor.petugas_id})
      or tahap = 'disusun' and tujuan = 'usulan' and susunan ->> 'jenis' is not null and ${REGISTER_ROLES.includes(actor.peran)}::boolean`,
})

/** Rows of a stored register that may mean somebody who is known. */
export const doubtsWork: Work = defineWork('impor_ragu', {
  owners: REGISTER_ROLES,
  whenLate: [],
  href: '/petugas/impor',
  async waiting(act) {
    const { rows } = await sql<{ impor_id: string; due: Date; jumlah: number }>`
      select impor_id, min(tenggat) as due, count(distinct baris)::int as jumlah from impor_beda
      where tenggat is not null and hal = 'ragu' and segel = 0 and ${inRegency(act.tx)} group by impor_id, kode_kabkota`.execute(
      act.tx,
    )
    if (rows.length === 0) return []
    const own = await findKnownImpor(
      act,
      rows.map(({ impor_id }) => impor_id),
    )
    return rows
      .filter(({ impor_id }) => own.has(impor_id))
      .map(({ impor_id, ...item }) => ({ ...item, href: `/petugas/impor/${impor_id}` }))
  },
})

const DAYS_TO_CONFIRM = 3

/** A program's file whose aid waits for its sender. Once that is late, an administrator can give it to a colleague. */
export const heldImporWork: Work = defineWork('impor_ditahan', {
  owners: [...REGISTER_ROLES, 'operator_desa', 'verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/impor',
  async waiting(act, reader) {
    const query = sql<{ impor_id: string; petugas_id: string; due: Date }>`
      select impor_id, petugas_id, ${dueAfterSql('selesai_at', DAYS_TO_CONFIRM)} as due from impor
      where susunan ->> 'ditahan' = 'tanya' and tahap = 'selesai' and ${inRegency(act.tx)}`
    const scope = reader === 'supervisor' ? SCOPE.heldFiles(act.actor.kabkota) : {}
    const { rows } = await withScope(act, scope, () => query.execute(act.tx))
    if (reader === 'supervisor') return rows.map(({ due, petugas_id }) => ({ due, petugas_id }))
    return rows
      .filter(({ petugas_id, due }) => petugas_id === act.actor.petugas_id || due <= act.now)
      .map(({ impor_id, due }) => ({ due, href: `/petugas/impor/${impor_id}` }))
  },
})

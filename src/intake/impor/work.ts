import { sql } from 'kysely'
import { type Work, defineWork, dueAfter, dueAfterSql } from '../../core/work/work.ts'
import { findOpenImpor } from './store/impor-store.ts'
import { REGISTER_ROLES } from './run-impor.ts'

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
  owners: REGISTER_ROLES,
  whenLate: [],
  href: '/petugas/impor',
  waiting: ({ actor }) => sql`select ${dueAfterSql('created_at', 7)} as due from impor
    where tahap = 'ditinjau' and (terdaftar_sejak is null or petugas_id <> ${actor.petugas_id})
      or tahap = 'disusun' and tujuan = 'usulan' and susunan ->> 'jenis' is not null`,
})

import { sql } from 'kysely'
import { Type } from 'typebox'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { BY_HEAD, defineOfficeAct } from '../../../core/perkara/act.ts'
import { Dasar, KodeKabkota } from '../../../core/perkara/fields.ts'
import { findDeciders } from '../../../core/petugas/regency-signatures.ts'

/**
 * Opens the lists of recipients in a regency's villages to everybody, or closes them, on a legal basis: pusdatin proposes
 * it, and the minister decides. They are closed until somebody opens them, and earlier decisions stay on record.
 */
export const decideDaftar = defineOfficeAct('daftar', 'decideDaftar', {
  correction: 'again',
  oleh: ['menteri'],
  kedua: 'pusdatin',
  instead: BY_HEAD,
  fields: {
    kode_kabkota: KodeKabkota,
    keadaan_daftar: Type.Enum(['terbuka', 'tertutup']),
    dasar: Dasar,
  },
  tanda: () => ({}),
  async run(act, { peristiwa_id: kebijakan_id, kode_kabkota, keadaan_daftar, dasar }, first) {
    if (!first) throw new Error('proposed by nobody')
    const { rows } = await sql<{ urutan: number; isKnown: boolean }>`
      select coalesce(max(urutan), 0) + 1 as urutan, coalesce(bool_or(kebijakan_id = ${kebijakan_id}), false) as "isKnown"
      from daftar_kebijakan where kode_kabkota = ${kode_kabkota}`.execute(act.tx)
    const { urutan = 1, isKnown = false } = rows[0] ?? {}
    if (isKnown) return
    const terbuka = keadaan_daftar === 'terbuka'
    const row = { kebijakan_id, urutan, terbuka, dasar, waktu: act.now, kode_kabkota }
    await insertRows(act.tx, 'daftar_kebijakan', [{ ...row, ...(await findDeciders(act, first)) }])
    const isi = { terbuka, dasar_daftar: dasar }
    await recordAudit(act, { jenis: 'daftar.decide', kode_kabkota, subject_id: null, isi })
  },
})

import { sql } from 'kysely'
import { Type } from 'typebox'
import { requireTugas } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { KodeDesa, Uuid } from '../../core/perkara/fields.ts'
import { findFamilies } from './due-families.ts'
import { rankFamilies } from './rank-families.ts'

/**
 * Gives a field officer the visits of a village that would change most. Families who wait for a visit already are left out, so the
 * next call gives the next ones.
 */
export const assignFamilies = defineOfficeAct('kunjungan', 'assignFamilies', {
  isFromRow: true,
  correction: { final: 'pembagian' },
  oleh: ['operator_desa', 'verifikator', 'kepala_opd'],
  fields: {
    kode_desa: KodeDesa,
    pengunjung_id: Uuid,
    jumlah_kunjungan: Type.Integer({ minimum: 1, maximum: 100 }),
  },
  hands: Type.Object({ dibagikan: Type.Integer() }),
  async run(act, { peristiwa_id: pembagian_id, kode_desa, pengunjung_id, jumlah_kunjungan }) {
    const { petugas_id, peran } = act.actor
    const tugas = requireTugas(act, kode_desa)
    const kode_kabkota = kode_desa.slice(0, 4)
    const { rows: before } = await sql`
      select from kunjungan_keluarga where pembagian_id = ${pembagian_id} and kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
    if (before.length > 0) return { dibagikan: before.length }
    const free = rankFamilies(await findFamilies(act, kode_desa)).filter((one) => !one.isAssigned)
    const rows = free.slice(0, jumlah_kunjungan).map(({ keluarga_id }) => ({
      kunjungan_id: uuidFrom('kunjungan', pembagian_id, keluarga_id),
      pembagian_id,
      ...{ keluarga_id, pengunjung_id, petugas_id, peran, tugas, kode_desa, kode_kabkota },
    }))
    const dibagikan = await insertRows(act.tx, 'kunjungan_keluarga', rows, sql`do nothing`)
    const isi = { kode_desa, pengunjung_id, dibagikan }
    await recordAudit(act, { jenis: 'kunjungan.assign_families', kode_kabkota, subject_id: null, isi })
    return { dibagikan }
  },
})

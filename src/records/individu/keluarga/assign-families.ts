import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { findFamilies } from '../ranking/due-families.ts'
import { rankFamilies } from '../ranking/rank-families.ts'
import { requirePresent } from '../../../core/petugas/absence.ts'

/**
 * Gives a field officer the visits of a village that would change most. Families who wait for a visit already are left out, so the
 * next call gives the next ones. `keluarga_dipilih` names the families instead. Problem kunjungan.petugas_lain.
 */
export const assignFamilies = defineOfficeAct('kunjungan', 'assignFamilies', {
  isFromRow: true,
  correction: { final: 'pembagian' },
  oleh: ['operator_desa', 'verifikator', 'kepala_opd'],
  fields: {
    kode_desa: KodeDesa,
    pengunjung_id: Uuid,
    jumlah_kunjungan: Type.Integer({ minimum: 1, maximum: 100 }),
    keluarga_dipilih: Type.Optional(Type.Array(Uuid, { maxItems: 100 })),
  },
  hands: Type.Object({ dibagikan: Type.Integer() }),
  async run(act, input) {
    const { peristiwa_id: pembagian_id, kode_desa, pengunjung_id, jumlah_kunjungan, keluarga_dipilih } = input
    const { petugas_id, peran } = act.actor
    const tugas = requireTugas(act, kode_desa)
    const kode_kabkota = kode_desa.slice(0, 4)
    const { rows: before } = await sql`
      select from kunjungan_keluarga where pembagian_id = ${pembagian_id} and kode_kabkota = ${kode_kabkota}`.execute(
      act.tx,
    )
    if (before.length > 0) return { dibagikan: before.length }
    await requirePresent(act, pengunjung_id, 'pengunjung_id')
    if (keluarga_dipilih?.length) await requireVisitor(act, pengunjung_id, kode_desa)
    const free = keluarga_dipilih?.length
      ? await findChosen(act, kode_desa, keluarga_dipilih)
      : rankFamilies(await findFamilies(act, kode_desa)).filter((one) => !one.isAssigned)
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

/** A list may reach beyond one field officer's region, where they would never see the visit. */
async function requireVisitor({ tx, now }: Act, pengunjung_id: string, kode_desa: string): Promise<void> {
  const { rows } = await sql`
    select from penugasan where petugas_id = ${pengunjung_id} and peran = 'petugas_lapangan'
      and starts_with(${kode_desa}, kode_wilayah)
      and mulai <= ${dateOf(now)} and (sampai is null or sampai > ${dateOf(now)})`.execute(tx)
  if (rows.length === 0) throw new Problem('kunjungan.petugas_lain', { isian: 'pengunjung_id' })
}

/** Those of these families that have a living member in the village who is not protected. */
async function findChosen(
  { tx }: Act,
  kode_desa: string,
  keluargaIds: readonly string[],
): Promise<{ keluarga_id: string }[]> {
  const { rows } = await sql<{ keluarga_id: string }>`
    select distinct a.keluarga_id from anggota_keluarga a
    join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
    where a.keluarga_id = any (${keluargaIds}::uuid[]) and a.kode_kabkota = ${kode_desa.slice(0, 4)} and a.sampai is null
      and i.kode_desa = ${kode_desa} and i.status_hidup = 'hidup' and i.protection_level = 'biasa'
    order by a.keluarga_id`.execute(tx)
  return rows
}

import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { defineRecordedAct } from '../../../core/perkara/recorded/pencatatan.ts'
import { getMusyawarah } from './musyawarah-store.ts'
import { requireSecond } from '../../../core/perkara/approval/approval.ts'

const FIELDS = {
  musyawarah_id: Uuid,
  keterangan: Type.String({ minLength: 1, maxLength: 1000, pattern: '\\S' }),
}

/**
 * The camat allows the list of a meeting without the inclusion quorum to continue, and gives a reason. The record
 * still shows that the quorum was missing.
 */
export const allowMusyawarah = defineOfficeAct('musyawarah', 'allowMusyawarah', {
  isFromRow: true,
  correction: { final: 'izin_musyawarah' },
  oleh: ['camat'],
  dengan: 'camat',
  fields: FIELDS,
  run: allow,
})

/** The same, recorded from the note of a camat who is not on the installation. */
export const recordIzinMusyawarah = defineRecordedAct('musyawarah', 'recordIzinMusyawarah', {
  isFromRow: true,
  correction: { final: 'izin_musyawarah' },
  pihak: 'camat',
  fields: FIELDS,
  async check(act, { musyawarah_id }) {
    await getMusyawarah(act, musyawarah_id)
  },
  barsSecond: async (act, { musyawarah_id }) =>
    (await getMusyawarah(act, String(musyawarah_id))).petugas_id === act.actor.petugas_id,
  run: allow,
})

async function allow(
  act: Act,
  { musyawarah_id, keterangan }: { musyawarah_id: string; keterangan: string },
): Promise<void> {
  const { isValid, kode_desa, kode_kabkota, petugas_id: perekam_id } = await getMusyawarah(act, musyawarah_id)
  if (isValid) return
  const { petugas_id, peran } = act.actor
  requireSecond(act, perekam_id)
  const tugas = requireTugas(act, kode_desa)
  const row = { musyawarah_id, keterangan, kode_desa, perekam_id, petugas_id, peran, tugas, kode_kabkota }
  const pencatatan_id = act.pencatatan?.pencatatan_id ?? null
  await insertRows(act.tx, 'musyawarah_izin', [{ ...row, pencatatan_id }], sql`do nothing`)
  const isi = { keterangan, musyawarah_id }
  await recordAudit(act, { jenis: 'musyawarah.allow_musyawarah', kode_kabkota, subject_id: null, isi })
}

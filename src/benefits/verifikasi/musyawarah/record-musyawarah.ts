import { type Static, Type } from 'typebox'
import { type Act, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertRows } from '../../../platform/db/insert-rows.ts'
import { createSubjectKeys, openedSubjectKey } from '../../../platform/keys/keys-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Catatan, Jumlah, KodeDesa, Tanggal } from '../../../core/perkara/fields.ts'
import { findMissingKelompok, hasInclusionQuorum, KELOMPOK } from './musyawarah.ts'
import { isRecorded } from './musyawarah-store.ts'
import { todayOf } from '../../../core/periode/local-day.ts'

const Attendance = Type.Object({
  kelompok: Type.Enum(KELOMPOK),
  hadir: Type.Boolean(),
  /** Needed only for a group that was absent: the attendance sheet names who was there. */
  keterangan: Type.Optional(Type.String({ minLength: 1, maxLength: 500, pattern: '\\S' })),
})

/**
 * The village operator records a village meeting and its participants, or the statement (SPTJM) that replaces it. The
 * decision on each proposal is recorded with `decideMusyawarah`. A meeting without the inclusion quorum is recorded
 * as such. Problem masukan.tidak_sah: the date is in the future, or a required group is missing.
 */
export const recordMusyawarah = defineOfficeAct('musyawarah', 'recordMusyawarah', {
  correction: { final: 'musyawarah' },
  oleh: ['operator_desa'],
  fields: {
    kode_desa: KodeDesa,
    dasar: Type.Enum(['berita_acara', 'sptjm']),
    nomor: Type.String({ minLength: 1, maxLength: 80, pattern: '\\S' }),
    tanggal: Tanggal,
    hadir_perempuan: Jumlah,
    hadir_laki_laki: Jumlah,
    kehadiran: Type.Array(Attendance, { maxItems: 20 }),
    beda_pendapat: Type.Optional(Catatan),
  },
  /** An SPTJM needs no quorum. */
  hands: Type.Object({ musyawarah_id: Type.String(), kuorum_inklusi: Type.Optional(Type.Boolean()) }),
  async run(act, { peristiwa_id: musyawarah_id, kehadiran: typed, beda_pendapat, ...said }) {
    const kehadiran = typed.map(readAttendance)
    const musyawarah = { ...said, kehadiran }
    const kuorum_inklusi = hasInclusionQuorum(musyawarah)
    const answer = { musyawarah_id, ...(said.dasar === 'berita_acara' && { kuorum_inklusi }) }
    if (await isRecorded(act, musyawarah_id)) return answer
    if (said.tanggal > todayOf(act)) throw new Problem('masukan.tidak_sah', { isian: 'tanggal' })
    const missing = findMissingKelompok(musyawarah)
    if (missing.length > 0)
      throw new Problem('masukan.tidak_sah', { isian: 'kehadiran', kelompok: missing.join() })
    const kode_kabkota = said.kode_desa.slice(0, 4)
    const tugas = requireTugas(act, said.kode_desa)
    const beda_pendapat_enc = await sealDissent(act, { musyawarah_id, kode_kabkota }, beda_pendapat)
    const { petugas_id } = act.actor
    await insertRows(act.tx, 'musyawarah', [
      { ...said, musyawarah_id, kuorum_inklusi, beda_pendapat_enc, petugas_id, tugas, kode_kabkota },
    ])
    await insertRows(
      act.tx,
      'musyawarah_kelompok',
      kehadiran.map((row) => ({ ...row, musyawarah_id, kode_kabkota })),
    )
    const { dasar, hadir_perempuan, hadir_laki_laki } = said
    const isi = { musyawarah_id, kuorum_inklusi, dasar, hadir_laki_laki, hadir_perempuan }
    await recordAudit(act, { jenis: 'musyawarah.record_musyawarah', kode_kabkota, subject_id: null, isi })
    return answer
  },
})

function readAttendance({ kelompok, hadir, keterangan }: Static<typeof Attendance>) {
  if (keterangan === undefined && !hadir)
    throw new Problem('masukan.tidak_sah', {}, undefined, { kehadiran: 'galat.sebab_absen' })
  return { kelompok, hadir, keterangan: keterangan ?? 'Lihat daftar hadir.' }
}

/** Dissent may contain names, so it is encrypted with the meeting's own key. */
async function sealDissent(
  act: Act,
  { musyawarah_id, kode_kabkota }: { musyawarah_id: string; kode_kabkota: string },
  said: string | undefined,
): Promise<Buffer | null> {
  if (!said?.trim()) return null
  await createSubjectKeys(act, [{ subject_id: musyawarah_id, kode_kabkota }])
  const cell = { table: 'musyawarah', column: 'beda_pendapat_enc', id: musyawarah_id }
  return act.keystore.encryptField(openedSubjectKey(act, musyawarah_id), cell, said)
}

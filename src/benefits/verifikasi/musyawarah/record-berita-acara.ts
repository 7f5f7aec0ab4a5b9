import { sql } from 'kysely'
import { type Act, getFileStore, requireTugas } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { insertReturning } from '../../../platform/db/insert-rows.ts'
import { sidikOf } from '../../../platform/keys/file-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { isScan } from '../../../platform/lib/formats/scan.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { FileField, Uuid } from '../../../core/perkara/fields.ts'
import { getMusyawarah } from './musyawarah-store.ts'

/**
 * Records the scan of the signed berita acara or SPTJM. A newer scan may be added; none is deleted. Problems:
 * musyawarah.tidak_ada, musyawarah.pindaian_salah.
 */
export const recordBeritaAcara = defineOfficeAct('musyawarah', 'recordBeritaAcara', {
  isFromRow: true,
  correction: 'again',
  oleh: ['operator_desa'],
  fields: { musyawarah_id: Uuid, berkas: FileField('application/pdf,image/jpeg,image/png', 'destroyed') },
  async run(act, { musyawarah_id, berkas }) {
    const { kode_desa, kode_kabkota, petugas_id: perekam_id } = await getMusyawarah(act, musyawarah_id)
    const bytes = await getFileStore(act).get(berkas)
    if (!bytes || !isScan(bytes)) throw new Problem('musyawarah.pindaian_salah', { isian: 'berkas' })
    const tugas = requireTugas(act, kode_desa)
    const { petugas_id } = act.actor
    const row = { musyawarah_id, berkas, petugas_id, tugas, kode_desa, perekam_id, kode_kabkota }
    const written = await insertReturning(act.tx, 'musyawarah_berkas', [row], 'berkas', sql`do nothing`)
    if (written.length === 0) return
    const isi = { sidik: sidikOf(bytes), musyawarah_id }
    await recordAudit(act, { jenis: 'musyawarah.record_berita_acara', kode_kabkota, subject_id: null, isi })
  },
})

/** The last uploaded scan. It has names, so each access is logged. Problem musyawarah.tidak_ada when there is none. */
export async function getBeritaAcara(act: Act, musyawarah_id: string): Promise<Buffer> {
  const { rows } = await sql<{ berkas: string; kode_kabkota: string }>`
    select berkas, kode_kabkota from musyawarah_berkas where musyawarah_id = ${musyawarah_id} order by waktu desc limit 1`.execute(
    act.tx,
  )
  if (!rows[0]) throw new Problem('musyawarah.tidak_ada')
  const { berkas, kode_kabkota } = rows[0]
  const scan = await getFileStore(act).get(berkas)
  if (!scan) throw new Error('a signed berita acara is missing from the file store: restore it')
  const isi = { musyawarah_id, sidik: sidikOf(scan) }
  await recordAudit(act, { jenis: 'musyawarah.open_pindaian', kode_kabkota, subject_id: null, isi })
  return scan
}

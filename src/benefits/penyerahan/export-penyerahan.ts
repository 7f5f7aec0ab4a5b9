import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { defineExport } from '../../core/export/define-export.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { PERAN_PETUGAS } from '../../core/petugas/petugas.ts'
import { requirePenyerah } from './assign-penyerahan.ts'
import { PENYERAHAN } from './look-penyerahan.ts'
import { getPenyerahan, type Penyerahan } from './penyerahan-store.ts'
import { writeFile } from './write-files.ts'

/** One file of a hand-over, for whoever is assigned to it. */
export const exportPenyerahan = defineExport('berkas_penyerahan', {
  path: `${PENYERAHAN}/:penyerahan_id/berkas/:nama`,
  roles: PERAN_PETUGAS,
  people: { purpose: 'penyerahan' },
  params: { penyerahan_id: Uuid, nama: Type.String({ maxLength: 40 }) },
  async open(act, { penyerahan_id, nama }, wilayah) {
    const penyerahan = await takePenyerahan(act, penyerahan_id)
    const { kode_kabkota, kegiatan, waktu } = penyerahan
    const bytes = await writeFile({ act, wilayah, penyerahan }, nama)
    await recordAudit(act, {
      jenis: 'penyerahan.take',
      kode_kabkota,
      subject_id: null,
      isi: { nama, penyerahan_id },
    })
    const name = `${kegiatan}-${dateOf(waktu)}-${nama}`
    // the readers of its rows and photos, which the page for typing shares, have recorded each person
    return { name, bytes, people: [], kode_kabkota, from: `${PENYERAHAN}/${penyerahan_id}` }
  },
})

/** The hand-over, for somebody who may see its people. Problems: penyerahan.tidak_ada, penyerahan.bukan_penyerah. */
export async function takePenyerahan(act: Act, penyerahan_id: string): Promise<Penyerahan> {
  const penyerahan = await getPenyerahan(act, penyerahan_id)
  await requirePenyerah(act, penyerahan.kode_kabkota)
  return penyerahan
}

import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import type { PetaView } from '../../core/perkara/look.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { type Batas, findBatasBulk } from './batas-store.ts'

/** A village with its name, among the other villages of its district, and these points. */
export async function viewVillage(
  act: Act,
  kode_desa: string,
  batas: Batas | null,
  titik: PetaView['titik'],
): Promise<PetaView> {
  const wilayah = loadWilayah()
  const others = wilayah
    .children(kode_desa.slice(0, 6))
    .flatMap(({ kode }) => (kode === kode_desa ? [] : kode))
  const shapes = await findBatasBulk(act, others)
  return {
    nama: wilayah.nama(kode_desa),
    batas: batas?.bentuk ?? null,
    tetangga: shapes.map(({ kode, bentuk }) => ({ nama: wilayah.nama(kode), batas: bentuk })),
    titik,
    showAll: say('lihat_peta.semua_titik'),
  }
}

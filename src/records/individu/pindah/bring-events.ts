import type { Act } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import type { Moved } from './carry-out-pindah.ts'
import { findPeristiwa, insertPeristiwa } from '../events/peristiwa-penting.ts'

/**
 * Where somebody goes to school, and that they are away, is still so in the new regency. The other events stay with the old record:
 * their result is in the facts and the family.
 */
export async function bringEvents(act: Act, { from, to, people }: Moved, kode_desa: string): Promise<void> {
  for (const { records, individu_id } of people) {
    const events = (await findPeristiwa(act, { records, kode_kabkota: from })).filter(
      ({ dibatalkan }) => !dibatalkan,
    )
    const school = events.find(({ jenis }) => jenis === 'sekolah')
    const place = events.find(({ jenis }) => jenis === 'kepergian' || jenis === 'kepulangan')
    for (const one of [school, place]) {
      if (!one || one.jenis === 'kepulangan') continue
      const { jenis, mulai, bukti, rincian, tinjau_pada } = one
      const said = { jenis, mulai, bukti, tinjau_pada, ...(rincian !== null && { rincian }) }
      const peristiwa_penting_id = uuidFrom('pindah', individu_id, one.peristiwa_penting_id)
      const where = { individu_id, kode_desa, kode_kabkota: to }
      await insertPeristiwa(act, where, { peristiwa_penting_id, ...said }, { sebelum: [], sesudah: [] })
    }
  }
}

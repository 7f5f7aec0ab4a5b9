import type { Act } from '../../platform/audit/act.ts'
import { recordKepesertaanBulk } from '../../core/kepesertaan/kepesertaan-store.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

/** Notes what BPJS answered to these cases on each person's page, beside the aid of other programmes. Their steps are written. */
export async function noteInsured(
  act: Act,
  { tanggal, ke }: { tanggal: string; ke: 'aktif' | 'nonaktif' },
  cases: readonly Pick<Perkara, 'perkara_id' | 'urutan' | 'individu_id' | 'kode_kabkota'>[],
): Promise<void> {
  const status = ke === 'aktif' ? ('ikut' as const) : ('berhenti' as const)
  const rows = cases.flatMap(({ perkara_id, urutan, individu_id, kode_kabkota }) => {
    if (individu_id === null) return []
    return {
      kepesertaan_id: uuidFrom('PBI', individu_id, status, tanggal),
      program: 'PBI',
      status,
      individu_id,
      keluarga_id: null,
      sumber: 'bpjs',
      tanggal_sumber: tanggal,
      dasar_id: perkara_id,
      dasar_urutan: urutan + 1,
      dasar_ke: ke,
      kode_kabkota,
    }
  })
  await recordKepesertaanBulk(act, rows)
}

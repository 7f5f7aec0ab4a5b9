import type { Act } from '../../platform/audit/act.ts'
import { recordKepesertaanBulk } from '../../core/kepesertaan/kepesertaan-store.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'

/** Notes what BPJS said on each person's page, beside the aid of other programmes. */
export async function noteInsured(
  act: Act,
  said: { kode_kabkota: string; tanggal: string; status: 'ikut' | 'berhenti' },
  individu_ids: readonly string[],
): Promise<void> {
  const { kode_kabkota, tanggal: tanggal_sumber, status } = said
  const rows = individu_ids.map((individu_id) => ({
    kepesertaan_id: uuidFrom('PBI', individu_id, status, tanggal_sumber),
    ...{ program: 'PBI', status, individu_id, keluarga_id: null },
    ...{ sumber: 'bpjs', tanggal_sumber, kode_kabkota },
  }))
  await recordKepesertaanBulk(act, rows)
}

import type { Act } from '../../platform/audit/act.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Choice } from '../../core/perkara/look.ts'
import { isUuidText } from '../../core/perkara/read-input.ts'
import { findImpor, listImpor } from './store/impor-store.ts'

const MOST = 50

/** The newest finished files that the officer may see, by name and day; and `chosen`, whatever its state. */
export async function chooseImpor(act: Act, chosen?: string): Promise<Choice[]> {
  const files = await listImpor(act, MOST)
  const older =
    chosen &&
    isUuidText(chosen) &&
    files.every(({ impor_id }) => impor_id !== chosen) &&
    (await findImpor(act, chosen))
  return [...files, ...(older ? [older] : [])]
    .filter(
      ({ impor_id, tahap, tujuan }) =>
        impor_id === chosen || tahap === (tujuan === 'usulan' ? 'selesai' : 'ditinjau'),
    )
    .map(({ impor_id, nama_berkas, created_at }) => ({
      value: impor_id,
      text: `${nama_berkas}, ${formatTanggal(dateOf(created_at))}`,
    }))
}

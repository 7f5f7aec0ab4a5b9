import type { Act } from '../../platform/audit/act.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Choice } from '../../core/perkara/look.ts'
import { isUuidText } from '../../core/perkara/read-input.ts'
import { findImpor, type Impor, listImpor } from './store/impor-store.ts'
import { mayHandOver } from './hand-over-impor.ts'
import { isReplaced } from './store/held-files.ts'

const MOST = 50

/** The files that each act can take. */
const TAKES: Readonly<Record<string, (file: Impor, act: Act) => boolean>> = {
  approveImpor: ({ tahap, tujuan }) => tahap === 'ditinjau' && tujuan !== 'usulan',
  confirmImpor: ({ tahap, tujuan }) => tahap === 'ditinjau' && tujuan === 'usulan',
  takeBackRegister: ({ tahap, tujuan }) => tahap === 'selesai' && tujuan !== 'usulan',
  takeBackImpor: ({ tahap, tujuan }) => tahap === 'selesai' && tujuan === 'usulan',
  handOverImpor: (file, { actor }) => mayHandOver(actor, file),
}

/** The newest files that the officer may see and the form's act can take, by name and day; and `chosen`, whatever its state. */
export async function chooseImpor(
  act: Act,
  chosen?: string,
  typed: Readonly<Record<string, unknown>> = {},
): Promise<Choice[]> {
  const takes =
    TAKES[String(typed['tindakan'])] ??
    (({ tahap, tujuan }: Impor) => tahap === (tujuan === 'usulan' ? 'selesai' : 'ditinjau'))
  const files = await listImpor(act, MOST)
  const older =
    chosen &&
    isUuidText(chosen) &&
    files.every(({ impor_id }) => impor_id !== chosen) &&
    (await findImpor(act, chosen))
  return [...files, ...(older ? [older] : [])]
    .filter((file) => file.impor_id === chosen || takes(file, act))
    .map((file) => ({
      value: file.impor_id,
      text: `${file.nama_berkas}, ${formatTanggal(dateOf(file.created_at))}${isReplaced(file) ? ' (bacaan lama)' : ''}`,
    }))
}

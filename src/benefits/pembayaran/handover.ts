import type { Handover, Kuasa } from '../../core/kepesertaan/payee/kuasa.ts'
import { isCorrection } from '../../core/periode/wib.ts'
import type { Act } from '../../platform/audit/act.ts'
import { findDownloads } from './list/download-store.ts'
import type { Part } from './list/split-list.ts'

/** The columns of a payment list that say how a row is handed over. */
export interface HandoverCells {
  /**
   * `ditahan`: the row ends only because its payee can't be paid. `minta_antar`: it is paid to the payee, who may be unable to come.
   * `penyalur_lain`: another payer has its period. `tertunda`: it waits for a worker of the cluster, and a later download pays it.
   * `sudah_dibayar`: it was reported as paid before it went out.
   */
  cara_terima: Handover | 'ditahan' | 'minta_antar' | 'penyalur_lain' | 'tertunda' | 'sudah_dibayar'
  nik_wakil: string | null
  nama_wakil: string | null
}

export function handoverOf(kuasa: Kuasa | undefined): HandoverCells {
  const decided = !kuasa || kuasa.isLapsed ? 'sendiri' : kuasa.cara_terima
  return {
    cara_terima: kuasa?.isDeliveryAsked ? 'minta_antar' : decided,
    nik_wakil: kuasa?.wakil?.nik ?? null,
    nama_wakil: kuasa?.wakil?.nama_lengkap ?? null,
  }
}

/** The payees whose handover may differ from that in somebody's copy of the list before. */
export async function findRearranged(
  act: Act,
  part: Part,
  kuasa: ReadonlyMap<string, Kuasa>,
): Promise<Set<string>> {
  if (kuasa.size === 0 || part.periode_lalu === null) return new Set()
  const downloads = await findDownloads(act, part, part.periode_lalu)
  const since = downloads.find(({ periode }) => periode === part.periode_lalu)?.waktu ?? new Date(0)
  // a lapse has no date, nor has a change of a family's adult or a wish for delivery, so each month repeats it
  const isChanged = ({ waktu, isLapsed, byFamily, isDeliveryAsked }: Kuasa): boolean =>
    waktu >= since ||
    ((isLapsed || isDeliveryAsked === true || byFamily !== undefined) && !isCorrection(part.periode))
  return new Set([...kuasa].flatMap(([individu_id, one]) => (isChanged(one) ? individu_id : [])))
}

import type { Act } from '../../platform/audit/act.ts'
import { findKuasaOrAsked } from '../../core/kepesertaan/payee/asked-delivery.ts'
import { shownName } from '../../core/penduduk/individu.ts'
import { findPaid, findRecordBulk } from '../../records/individu/public.ts'
import type { Letter } from './arrange-letters.ts'

/** How aid reaches a reader who does not collect it herself. */
export interface LetterHandover {
  /** `antarDiminta`: two officers have yet to decide on delivery. */
  way: 'wakil' | 'diantar' | 'antarDiminta'
  /** Who collects it. */
  nama: string
  /** Another member is paid the family's aid, so it holds only for her own. */
  isOwnOnly: boolean
}

/** By letter of the social office. An arrangement may tell of an illness, so a household's envelope has none. */
export async function readLetterHandovers(
  act: Act,
  letters: readonly Letter[],
): Promise<Map<string, LetterHandover>> {
  const found = new Map<string, LetterHandover>()
  const own = letters.filter(({ first, isForFamily }) => first.isOpen && !isForFamily)
  for (const [kode_kabkota, list] of Map.groupBy(own, ({ first }) => first.kode_kabkota)) {
    const individuIds = list.map(({ first }) => first.individu_id)
    const arranged = await findKuasaOrAsked(act, { kode_kabkota, individuIds })
    if (arranged.size === 0) continue
    const paid = await findPaid(act, kode_kabkota, await findRecordBulk(act, [...arranged.keys()]))
    for (const { surat_id, first } of list) {
      const kuasa = arranged.get(first.individu_id)
      const isOwnOnly = paid.get(first.individu_id)?.relative_id !== undefined
      if (kuasa?.wakil) found.set(surat_id, { way: 'wakil', nama: shownName(kuasa.wakil), isOwnOnly })
      else if (kuasa?.cara_terima === 'diantar') found.set(surat_id, { way: 'diantar', nama: '', isOwnOnly })
      else if (kuasa?.isDeliveryAsked) found.set(surat_id, { way: 'antarDiminta', nama: '', isOwnOnly })
    }
  }
  return found
}

import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import { isLetterTicket } from '../../../../core/perkara/citizen/outsider-tickets.ts'
import { type Foto, listFoto } from '../../../../intake/usulan/public.ts'
import type { Act } from '../../../../platform/audit/act.ts'

/** An outsider who proposed somebody sees only the photos that he sent, and she sees all but those. */
export async function listHoldersPhotos(act: Act, holder: Holder): Promise<Foto[]> {
  const all = await listFoto(act, holder.akar_id)
  const isHers = all.length > 0 && (await isLetterTicket(act, holder))
  return all.filter((one) => (one.isByPetugas ? holder.pengusul !== 'lain' : one.isFromLetter === isHers))
}

import type { Act } from '../../../../platform/audit/act.ts'
import type { Perkara } from '../../../../core/perkara/perkara-store.ts'
import { findProgramsOf } from '../../../../benefits/program/public.ts'
import type { Usulan } from '../../../../intake/usulan/public.ts'
import type { Holder } from '../../../../administration/akses/ticket/holder.ts'
import { listHoldersPhotos } from './own-photos.ts'
import type { RujukanPart, UsulanPart } from '../own-case.ts'
import { isOwnToConsent, readOwnPendamping } from '../own-consent.ts'

/** The part of a proposal that is not in other kinds of case, as the holder of its ticket may see it. */
export async function readUsulanPart(
  act: Act,
  perkara: Perkara,
  holder: Holder,
  rujukan: RujukanPart | null,
): Promise<UsulanPart> {
  const { jenis_usulan, program } = perkara.rinci as Usulan
  return {
    ...{ jenis_usulan, program },
    isDaerah: program !== null && (await findProgramsOf(act, perkara.kode_kabkota)).includes(program),
    rujukan,
    pendamping: await readOwnPendamping(act, perkara, holder),
    isOwnToConsent: isOwnToConsent(holder),
    fotoList: await listHoldersPhotos(act, holder),
  }
}

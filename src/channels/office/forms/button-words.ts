import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { type AnyAct, type OfficeAct, takersOf } from '../../../core/perkara/act.ts'
import { findUsul } from '../../../core/perkara/approval/usul-store.ts'
import type { Option } from '../../../core/perkara/options.ts'

/** What the button of an act says: its own `<act>.tombol`, or its name, which is then an order such as "Cetak surat". */
export function tellAct(tindakan: string): string {
  return say([`${tindakan}.tombol`, tindakan])
}

/** The same for one result of an act on a case. */
export function tellResult(tindakan: string, ke: string): string {
  const langkah = `${tindakan}.${ke}`
  return say([`${langkah}.tombol`, langkah, `${tindakan}.tombol`, tindakan])
}

/** The button on the page of an act. `isProposed`: a second officer has to agree before anything happens. */
export function tellSend(act: AnyAct, isProposed: boolean): string {
  // a list is shown before anything is saved
  if (act.preview) return say('periksa_daftar')
  return isProposed ? say('tombol.ajukan', { apa: tellAct(act.tindakan) }) : tellAct(act.tindakan)
}

/** The button under a list that was shown first. Of two officers, the first asks and the second approves. */
export async function tellPreviewed(act: Act, declared: AnyAct | OfficeAct, id: string): Promise<string> {
  const apa = tellAct(declared.tindakan)
  if (!('oleh' in declared) || !takersOf(declared, act.luar).kedua) return apa
  const first = (await findUsul(act, id))?.petugas_id ?? act.actor.petugas_id
  return say(first === act.actor.petugas_id ? 'tombol.ajukan' : 'tombol.setujui', { apa })
}

/** The button on the page of a case while this step is chosen. */
export function tellStep({ step, isParaf, isPreparing }: Option): string {
  const apa = tellResult(step.tindakan, step.ke)
  if (isParaf) return say('tombol.paraf', { apa })
  return isPreparing ? say('tombol.ajukan', { apa }) : apa
}

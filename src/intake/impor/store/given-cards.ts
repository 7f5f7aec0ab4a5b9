import type { Act } from '../../../platform/audit/act.ts'
import { findFileKey } from '../../../platform/keys/file-content.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { type Susunan, withCards } from '../read/layout/susunan.ts'
import { sealBeside, unsealBeside } from './impor-files.ts'
import type { Impor } from './impor-store.ts'

// A card number that the sender gives to some rows is as personal as the file, so it is kept under the file's key.

/** A reading as it is stored. Problem berkas.dimusnahkan. */
export async function sealCards(act: Act, { impor_id, kunci_id }: Impor, susunan: Susunan): Promise<Susunan> {
  const { cards, others = [] } = Object.groupBy(Object.entries(susunan.jawaban ?? {}), ([parameter]) =>
    /^rentang\..*\.no_kk$/.test(parameter) ? 'cards' : 'others',
  )
  if (!cards) return susunan
  const key = await findFileKey(act, kunci_id ?? impor_id)
  if (!key) throw new Problem('berkas.dimusnahkan')
  const kartu_enc = sealBeside(impor_id, key, JSON.stringify(Object.fromEntries(cards)))
  return { ...susunan, jawaban: Object.fromEntries(others), kartu_enc }
}

/** The import with all its answers, for a caller that does not open its file. */
export async function openCards(act: Act, impor: Impor): Promise<Impor> {
  const { impor_id, kunci_id, susunan } = impor
  const key = susunan?.kartu_enc && (await findFileKey(act, kunci_id ?? impor_id))
  if (!key) return impor
  return { ...impor, susunan: withCards(susunan, { unseal: (text) => unsealBeside(impor_id, key, text) }) }
}

import type { Act } from '../../../platform/audit/act.ts'
import { isSecret } from '../../../core/form/protection-question.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Cell, Look } from '../../../core/perkara/look.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { findWish } from '../../../core/perkara/protection/protection-wish.ts'
import type { Kind } from '../../../core/perkara/steps.ts'
import { SEALERS } from './protect-people.ts'
import { findExposed, linkToSeal } from './exposed-records.ts'
import { hidesPerson } from '../../../core/perkara/secret.ts'

/**
 * For the page of any case: what was asked about secrecy and a chosen name, and the way to grant it. On the special path
 * sealing is offered to somebody whom the village knows, asked for or not.
 */
export async function lookProtection(
  act: Act,
  kind: Pick<Kind, 'subject'>,
  perkara: PerkaraRow,
  isSealed: boolean,
): Promise<Look> {
  if (!SEALERS.includes(act.actor.peran) || act.actor.ditelaah) return { sections: [] }
  const { tersegel, nama_pilihan } = (await findWish(act, kind, perkara)) ?? {}
  const { individu_id, jenis } = perkara
  const isOffered = !isSealed && (isSecret({ tersegel }) || (jenis === 'usulan' && hidesPerson(perkara)))
  const rows: Cell[][] = []
  if (isSecret({ tersegel }))
    rows.push([say('tersegel'), say(`tersegel.${tersegel === 'ya' ? 'ya' : 'sendiri'}`)])
  if (nama_pilihan) rows.push([say('nama_pilihan'), nama_pilihan])
  if (isOffered) rows.push([say('label.selanjutnya'), say('lihat_lindung.masih_tampak')])
  const isExposed = !isSealed && (await findExposed(act, perkara.perkara_id)).length > 0
  if (isExposed) rows.push([say('lihat_lindung.terbuka'), say('lihat_lindung.hubungi')])
  if (rows.length === 0) return { sections: [] }
  const next = (isOffered || isExposed) && individu_id !== null && linkToSeal(individu_id)
  return {
    sections: [{ title: say('lihat_lindung.judul'), rows, ...(next && { next }) }],
    values: { ...(tersegel && { tersegel }), ...(nama_pilihan && { nama_pilihan }) },
  }
}

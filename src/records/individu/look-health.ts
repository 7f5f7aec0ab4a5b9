import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { mayBeMother } from '../../core/penduduk/kehamilan.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { correctIndividu } from './correct-individu.ts'
import { recordDisabilitas, recordKehamilan } from './events/life-events.ts'
import { findRecord } from './open-person.ts'
import { findMissing } from './tell-facts.ts'

/**
 * What a visitor asks somebody who was in the register before they were proposed. What a form says about a known person changes nothing
 * by itself, and programmes would wait for these facts. The answer is written down where it is asked.
 */
export async function lookHealth(act: Act, asked: string | null): Promise<Section[]> {
  if (asked === null) return []
  const person = await findRecord(act, asked)
  if (person.isSealed) return []
  const { individu_id } = person
  const fakta = await findFakta(act, individu_id)
  const { disabilitas, hamil_sampai } = fakta
  const missing = findMissing(fakta).map((name) => say(`nama_fakta.${name}`))
  const today = dateOf(act.now)
  const link = ({ tindakan }: { tindakan: string }, more = ''): Cell => ({
    text: say('lihat_individu.tanyakan_lalu_catat'),
    href: `/petugas/individu/${tindakan}?individu_id=${individu_id}${more}`,
  })
  const rows = [
    ...(missing.length > 0
      ? [[missing.join(', '), link(correctIndividu, `&menurut=kunjungan&mulai=${today}`)]]
      : []),
    ...(disabilitas === null ? [[say('lihat_individu.tanya_kesulitan'), link(recordDisabilitas)]] : []),
    ...(mayBeMother(person, today) && (hamil_sampai ?? '') < today
      ? [[say('lihat_individu.bila_sedang_hamil'), link(recordKehamilan)]]
      : []),
  ]
  return rows.length > 0 ? [{ title: say('lihat_individu.belum_tercatat'), rows }] : []
}

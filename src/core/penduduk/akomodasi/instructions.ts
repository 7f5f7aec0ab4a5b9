import type { Act } from '../../../platform/audit/act.ts'
import { INSIDE, NEIGHBOURS } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Need } from '../../form/need-question.ts'
import { type Akomodasi, type Supporter, takesNoCalls } from './akomodasi.ts'
import { namesOtherWay } from './own-words.ts'

/** Their instructions presume that she sees or hears. */
const WAYS_OF_TALKING: readonly Need[] = ['isyarat', 'tulisan', 'dibacakan', 'huruf_besar', 'mudah']

/**
 * What this officer is to do, a sentence or two for each need. The village reads it only with her consent, and never
 * "see me alone". Only the social office reads the note and who her supporter is.
 */
export function formatInstructions({ actor }: Pick<Act, 'actor'>, akomodasi: Akomodasi): string[] {
  const { note, supporter } = akomodasi
  const needs = listReadable({ actor }, akomodasi)
  if (!INSIDE.includes(actor.peran)) return formatTicks(needs, note)
  return [
    ...(note ? [note] : []),
    ...formatTicks(needs, note),
    ...(supporter ? [formatSupporter(supporter)] : []),
  ]
}

/** The instructions for these needs, without her note. Where it names another way, the ways of talking are only named. */
export function formatTicks(needs: readonly Need[], note: string): string[] {
  const named = namesOtherWay(note) ? needs.filter((need) => WAYS_OF_TALKING.includes(need)) : []
  const others = needs.filter((need) => !named.includes(need)).map(formatNeed)
  if (named.length === 0) return others
  const kebutuhan = named.map((need) => say(`akomodasi.${need}`)).join('; ')
  const noCalls = takesNoCalls({ needs }) ? [say('arahan.jangan_menelepon')] : []
  return [say('arahan.cara_sendiri', { kebutuhan }), ...noCalls, ...others]
}

/** The needs of which this officer may learn. */
export function listReadable({ actor }: Pick<Act, 'actor'>, { needs, isShared }: Akomodasi): readonly Need[] {
  if (!NEIGHBOURS.includes(actor.peran)) return needs
  return isShared ? needs.filter((need) => need !== 'sendirian') : []
}

function formatNeed(need: Need): string {
  return say(`arahan.${need}`)
}

function formatSupporter({ nama, telepon, isConfirmed }: Supporter): string {
  const siapa = [nama, telepon].filter(Boolean).join(', ')
  return isConfirmed ? say('arahan.pendampingnya', { siapa }) : say('arahan.pendamping_diminta', { siapa })
}

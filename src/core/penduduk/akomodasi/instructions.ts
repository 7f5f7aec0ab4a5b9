import type { Act } from '../../../platform/audit/act.ts'
import { INSIDE, NEIGHBOURS } from '../../../platform/db/protection.ts'
import { say } from '../../../platform/lib/language.ts'
import type { Need } from '../../form/need-question.ts'
import type { Akomodasi, Supporter } from './akomodasi.ts'

/**
 * What this officer is to do, a sentence or two for each need. The village reads it only with her consent, and never
 * "see me alone". Only the social office reads the note and who her supporter is.
 */
export function formatInstructions({ actor }: Pick<Act, 'actor'>, akomodasi: Akomodasi): string[] {
  const { note, supporter } = akomodasi
  const needs = listReadable({ actor }, akomodasi)
  if (!INSIDE.includes(actor.peran)) return needs.map(formatNeed)
  return [
    ...needs.map(formatNeed),
    ...(supporter ? [formatSupporter(supporter)] : []),
    ...(note ? [note] : []),
  ]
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

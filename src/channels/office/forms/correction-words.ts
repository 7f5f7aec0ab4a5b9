import { findWords, say } from '../../../platform/lib/language.ts'
import type { AnyAct, CaseAct } from '../../../core/perkara/act.ts'
import { type Correction, correctionOf } from '../../../core/perkara/undo/correction.ts'
import type { Option } from '../../../core/perkara/options.ts'
import { stepsOfAct } from '../../../core/perkara/steps.ts'

/** Final acts that harm nobody, so that a warning would only be noise. */
const HARMLESS: readonly string[] = ['tanpa_ubah', 'disiapkan', 'catatan', 'tugas']

/** How a mistake is corrected, in full, for the API's reference. */
export function describeCorrection(correction: Correction): string {
  if (typeof correction === 'string') return say(`koreksi.${correction}`)
  if ('by' in correction)
    return say(`koreksi.${correction.text ?? 'by'}`, { apa: say(correction.by.split('/').at(-1) ?? '') })
  const key = `koreksi.${correction.final}`
  return [say(key), findWords(`${key}.lalu`)].filter(Boolean).join(' ')
}

/** A form says how its act is undone, or warns that it cannot be. Empty where there is nothing to undo. */
function formatCorrection(correction: Correction): string {
  if (correction === 'again') return ''
  if (correction === 'takeBack' || 'by' in correction) return describeCorrection(correction)
  return HARMLESS.includes(correction.final) ? '' : say(`koreksi.${correction.final}`)
}

/** The line for a step that this officer may take on a case. */
export function formatOptionCorrection({ act, step, isParaf }: Option): string | undefined {
  if (isParaf) return say('koreksi.paraf')
  const correction = correctionOf(act, step)
  return correction && formatCorrection(correction)
}

/** The lines for an act, or for these of its outcomes. Where they differ, each names its outcomes. */
export function formatActCorrections(
  act: AnyAct,
  outcomes: readonly string[] = Object.keys(act.ke),
  format: (correction: Correction) => string = formatCorrection,
): string[] {
  const { correction, tindakan } = act
  if (correction === undefined) return []
  if (typeof correction !== 'function') return [format(correction)].filter(Boolean)
  const steps = stepsOfAct(act as CaseAct).filter(({ ke }) => outcomes.includes(ke))
  const lines = Map.groupBy(steps, (step) => format(correction(step)))
  if (lines.size === 1) return [...lines.keys()].filter(Boolean)
  lines.delete('')
  return [...lines].map(([line, own]) => {
    const names = new Set(own.map(({ ke }) => say([`${tindakan}.${ke}`, `status.${ke}`])))
    const origins = new Set(own.map(({ dari }) => say(`status.${dari}`)))
    return `${[...(outcomes.length > 1 ? names : origins)].join(', ')}. ${line}`
  })
}

/** What a take-back would undo, and where the case then stands. */
export function formatUndone({ undone, step }: Option): string | undefined {
  if (!undone) return undefined
  return say('koreksi.ditarik', {
    apa: say([`${undone.tindakan}.${undone.ke}`, undone.tindakan]),
    status: step.ke,
  })
}

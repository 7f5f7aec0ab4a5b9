import { say } from '../../../platform/lib/language.ts'
import type { AnyAct, CaseAct } from '../../../core/perkara/act.ts'
import { type Correction, correctionOf } from '../../../core/perkara/undo/correction.ts'
import type { Option } from '../../../core/perkara/options.ts'
import { stepsOfAct } from '../../../core/perkara/steps.ts'

/** One line that says how a mistake is corrected. */
export function formatCorrection(correction: Correction): string {
  if (typeof correction === 'string') return say(`koreksi.${correction}`)
  if ('final' in correction) return say(`koreksi.${correction.final}`)
  return say(`koreksi.${correction.text ?? 'by'}`, { apa: say(correction.by.split('/').at(-1) ?? '') })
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
): string[] {
  const { correction, tindakan } = act
  if (correction === undefined) return []
  if (typeof correction !== 'function') return [formatCorrection(correction)]
  const steps = stepsOfAct(act as CaseAct).filter(({ ke }) => outcomes.includes(ke))
  const lines = Map.groupBy(steps, (step) => formatCorrection(correction(step)))
  if (lines.size === 1) return [...lines.keys()]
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

import type { Step } from '../steps.ts'

/**
 * How a mistake in an officer's act is corrected. Its API says so, and its form where that matters.
 * - `takeBack`: by the act `takeBackStep`, which is derived from this declaration. Only for a step on an existing case.
 * - `again`: doing the act again replaces it.
 * - `by`: by that act. An act on a case of another kind is written `<jenis>/<act>`. Where its name alone would
 *   mislead, `koreksi.<text>` says more.
 * - `final`: not at all. The text `koreksi.<final>` says why, and `koreksi.<final>.lalu` what can be done instead.
 */
export type Correction =
  'takeBack' | 'again' | { readonly by: string; readonly text?: string } | { readonly final: string }

/** The same for an act on a case, whose steps may differ in it. */
export type CaseCorrection = Correction | ((step: Pick<Step, 'jalur' | 'dari' | 'ke'>) => Correction)

/** The correction of one step of an act; undefined for an act that no officer takes through a door of its own. */
export function correctionOf(
  { correction }: { correction?: CaseCorrection },
  step: Step,
): Correction | undefined {
  return typeof correction === 'function' ? correction(step) : correction
}

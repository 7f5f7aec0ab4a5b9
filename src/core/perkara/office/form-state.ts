import type { FieldFaults, FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import type { Choice } from '../look.ts'
import type { Verdict } from '../take.ts'
import { say } from '../../../platform/lib/language.ts'
import { describeProblem, isProblemCode, Problem } from '../../../platform/lib/problem.ts'

/** The state of a form: typed values by name, errors, and options that depend on the case. */
export interface FormState {
  body: Readonly<Record<string, string | readonly string[]>>
  /** Field name → key of its error text. */
  errors: FieldFaults
  choices: Readonly<Record<string, readonly Choice[]>>
  /** The name of what was chosen on the previous page, by field name. */
  names?: Readonly<Record<string, string>>
  /** Texts for the person, by reason code. */
  words?: Readonly<Record<string, string>>
}

export type FormBody = FormState['body']

/** A form that was sent but could not be processed; the page shows all its values again. */
export interface Sent {
  body: FormState['body']
  verdicts: readonly Verdict[]
  /** What became of a photo that came with it. */
  foto?: string | undefined
}

/** The error texts by field name in the form. `once`: fields that apply to all cases. */
export function errorsOf(verdicts: readonly Verdict[], once: object = {}): FormState['errors'] {
  const errors = verdicts.flatMap(({ perkara_id, masalah }) =>
    Object.entries(masalah?.fields ?? {}).map(([name, key]) => {
      const [field = ''] = name.split('.')
      return [perkara_id === '' || field in once ? name : `${perkara_id}.${name}`, key]
    }),
  )
  return Object.fromEntries(errors)
}

/** The error text of a field: `galat.<keyword of its schema>`, or `masalah.<code>` when a rule refused it. */
export function sayFault(fault: FieldFault): string {
  const { key, tertulis, maksud = '' } = typeof fault === 'string' ? { key: fault, tertulis: '' } : fault
  const code = key.replace(/^masalah\./, '')
  return isProblemCode(code) ? describeProblem(new Problem(code)).pesan : say(key, { tertulis, maksud })
}

import type { ComponentChildren } from 'preact'
import { type TProperties, Type } from 'typebox'
import type { FieldFault } from '../../../platform/lib/fields/field-fault.ts'
import { findWords, say } from '../../../platform/lib/language.ts'
import { describeProblem } from '../../../platform/lib/problem.ts'
import { Marked } from '../../../platform/web/in-language.tsx'
import type { AnyAct, CaseAct } from '../../../core/perkara/act.ts'
import type { Option } from '../../../core/perkara/options.ts'
import { DOKUMEN } from '../../../core/perkara/recorded/pencatatan.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import { tellSend, tellStep } from './button-words.ts'
import { formatActCorrections, formatOptionCorrection, formatUndone } from './correction-words.ts'
import { Fields } from './fields.tsx'
import { type FormState, sayFault } from '../../../core/perkara/office/form-state.ts'
import { shownUrutan } from '../../../core/perkara/hidden-steps.ts'

/** A case with the steps that are possible from its current status. On its own page it needs no title. */
export interface CaseRow {
  perkara: Pick<Perkara, 'perkara_id' | 'urutan' | 'urutan_shown'>
  title?: string
  options: readonly Option[]
  /** What an officer reads before choosing. */
  about?: ComponentChildren
  /** Fields that say to whom of the family the step applies. */
  members?: ComponentChildren
}

export interface ActFormProps {
  cases: readonly CaseRow[]
  /** An act whose fields are asked once: for all cases of the page, or without a case. */
  once?: AnyAct
  /** That act happens only after a second officer has agreed. */
  isProposed?: boolean
  form: FormState
  /** A new id for each form, so that a form sent twice is one act. */
  peristiwa_id: string
  /** What the page needs back besides the act's fields. */
  hidden?: Readonly<Record<string, string>>
}

/** The id of the form, for fields that stand outside it. */
export const ACT_FORM = 'formulir-langkah'

/** One form for all possible steps. It is multipart, because any act may need a file. */
export function ActForm({ cases, once, isProposed = false, form, peristiwa_id, hidden = {} }: ActFormProps) {
  const isPossible = cases.length === 0 || cases.some(({ options }) => options.some(isOpen))
  const isMany = once !== undefined
  const hint = once && findWords(`${once.tindakan}.petunjuk`)
  return (
    <form
      id={ACT_FORM}
      method="post"
      enctype="multipart/form-data"
      class={`card ${isMany ? 'many' : 'decide'}`}
      autocomplete="off"
      novalidate
    >
      {!once && <h2 id="langkah">{say(isPossible ? 'putuskan' : 'tidak_ada_langkah')}</h2>}
      {hint && <p class="hint">{hint}</p>}
      {once &&
        formatActCorrections(once, (once as Partial<CaseAct>).bulk).map((line) => <p class="hint">{line}</p>)}
      {once && <NothingChosen id="langkah" fault={form.errors['langkah']} />}
      <input type="hidden" name="peristiwa_id" value={String(form.body['peristiwa_id'] ?? peristiwa_id)} />
      {once && <input type="hidden" name="tindakan" value={once.tindakan} />}
      {Object.entries(hidden).map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      {once && <Fields properties={once.fields} at="" form={form} tindakan={once.tindakan} />}
      {cases.map((one) => (
        <CaseSteps {...one} isMany={isMany} form={form} />
      ))}
      {isPossible && (
        <button class="send">{once ? tellSend(once, isProposed) : tellChosen(cases, form)}</button>
      )}
    </form>
  )
}

/** The button names the chosen step, or the only one. A script keeps it up with the choice. */
function tellChosen([one]: readonly CaseRow[], { body }: FormState): string {
  const open = one?.options.filter(isOpen) ?? []
  const chosen = body[`${one?.perkara.perkara_id}.langkah`]
  const named = open.length === 1 ? open[0] : open.find(({ langkah }) => langkah === chosen)
  return named ? tellStep(named) : say('tombol.dipilih')
}

function NothingChosen({ id, fault }: { id: string; fault: FieldFault | undefined }) {
  if (fault === undefined) return null
  return (
    <strong class="galat" id={id}>
      {sayFault(fault)}
    </strong>
  )
}

/**
 * The possible steps of one case, and why others are not possible. Each field exists only once, for all results, and
 * is shown when the chosen step needs it, so that typed text stays when the choice changes.
 */
function CaseSteps({
  perkara,
  title,
  options,
  about,
  members,
  isMany,
  form,
}: CaseRow & { isMany: boolean; form: FormState }) {
  const at = `${perkara.perkara_id}.`
  const open = options.filter(isOpen)
  const asked = open.map((option) => listAsked(option, isMany))
  const [tindakan, ...others] = new Set(open.map(({ act }) => act.tindakan))
  const only = others.length === 0 && tindakan !== undefined ? { tindakan } : {}
  const shownFor = (field: string) =>
    asked.flatMap((fields, n) => (field in fields ? [`f${n + 1}`] : [])).join(' ')
  // not even the only step is chosen beforehand: it may be a withdrawal
  const checked = form.body[`${at}langkah`]
  return (
    <fieldset class="steps" id={`${at}langkah`}>
      {title !== undefined ? (
        <legend class="title">
          <a href={`/petugas/kasus/${perkara.perkara_id}`}>
            <Marked text={title} />
          </a>
        </legend>
      ) : (
        <legend class="skip">{say('putuskan')}</legend>
      )}
      {about}
      <NothingChosen id={`${at}langkah-galat`} fault={form.errors[`${at}langkah`]} />
      <input type="hidden" name={`${at}urutan`} value={shownUrutan(perkara)} />
      {open.map((option, n) => (
        <Choice
          option={option}
          n={n + 1}
          name={`${at}langkah`}
          checked={checked === option.langkah}
          type={isMany && open.length === 1 ? 'checkbox' : 'radio'}
          hasKey={!isMany && n < 9}
          button={isMany ? undefined : tellStep(option)}
        />
      ))}
      {isMany && open.length > 1 && (
        <label class="pilih">
          <input type="radio" name={`${at}langkah`} value="" checked={!checked} /> {say('belum_diputuskan')}
        </label>
      )}
      <Fields properties={joinFields(asked)} at={at} form={form} shownFor={shownFor} {...only} />
      {members}
      {!isMany && <Corrections open={open} />}
      <Closed options={options} />
    </fieldset>
  )
}

function listAsked({ act, step, isParaf, isPreparing, unasked = [] }: Option, isMany: boolean): TProperties {
  if (isParaf) return {}
  const all = { ...act.ke[step.ke], ...(!isMany && act.fields), ...(isPreparing && DOKUMEN) }
  return Object.fromEntries(Object.entries(all).filter(([name]) => !unasked.includes(name)))
}

/** How the chosen step is corrected. Like a field, each line shows while one of its steps is chosen. */
function Corrections({ open }: { open: readonly Option[] }) {
  const lines = Map.groupBy(open.entries(), ([, option]) => formatOptionCorrection(option))
  return [...lines].map(
    ([line, own]) => line && <p class={`field hint ${own.map(([n]) => `f${n + 1}`).join(' ')}`}>{line}</p>,
  )
}

/** When a field is required for one result and optional for another, it is shown first, as required. */
function joinFields(all: readonly TProperties[]): TProperties {
  const entries = all.flatMap((fields) => Object.entries(fields))
  const needed = entries.filter(([, schema]) => !Type.IsOptional(schema))
  return Object.fromEntries([...needed, ...entries, ...needed])
}

/** One option for a case. In a list of many cases a single option is a checkbox, so that it can be unchecked again. */
function Choice(props: {
  option: Option
  n: number
  name: string
  checked: boolean
  type: 'radio' | 'checkbox'
  /** On the page of one case, the option's number is its keyboard shortcut. */
  hasKey: boolean
  /** What the form's button says while this option is chosen. */
  button: string | undefined
}) {
  const { option, n, name, checked, type, hasKey, button } = props
  const { langkah, isParaf, step } = option
  const hint = isParaf ? say('paraf', { peran: step.peran }) : findWords(`${langkah}.petunjuk`)
  const undone = formatUndone(option)
  const record = option.isPreparing && say('pencatatan.siapkan', { pihak: step.kelas })
  return (
    <label class="pilih">
      <input
        {...{ type, name, checked }}
        class={`o${n}`}
        value={langkah}
        {...(hasKey && { 'aria-keyshortcuts': String(n) })}
        data-tombol={button}
      />{' '}
      <strong>{say([langkah, step.tindakan])}</strong>
      {hasKey && ' '}
      {hasKey && <kbd>{n}</kbd>}
      {undone && <span class="hint">{undone}</span>}
      {hint && <span class="hint">{hint}</span>}
      {record && <span class="hint">{record}</span>}
    </label>
  )
}

/** Steps that are not possible now, with the reason and who can take them. */
function Closed({ options }: Pick<CaseRow, 'options'>) {
  const reasons = tellClosed(options)
  if (reasons.length === 0 || !options.some(isOpen)) return reasons
  return (
    <details class="dim">
      <summary>{say('langkah_lain')}</summary>
      {reasons}
    </details>
  )
}

function tellClosed(options: CaseRow['options']) {
  const closed = options.flatMap(({ problem, langkah, step }) =>
    problem
      ? [
          {
            text: say([langkah, step.tindakan]),
            why: findWords(`halangan.${problem.code}`, problem.data) ?? describeProblem(problem).pesan,
          },
        ]
      : [],
  )
  return [...Map.groupBy(closed, ({ why }) => why)].map(([why, steps]) => (
    <p class="dim">{`${steps.map(({ text }) => text).join(', ')}: ${why}`}</p>
  ))
}

function isOpen({ problem }: Option): boolean {
  return problem === null
}

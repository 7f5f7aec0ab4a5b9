import { type TSchema, Type } from 'typebox'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { Icon } from '../../../platform/web/icon.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Voice } from '../help/voice.tsx'
import { wordsOfAct } from './words/act-words.ts'
import { ANSWER_ACTS, type HolderForm } from './own-case.ts'
import { sayProgram } from '../../../core/aturan/program-name.ts'
import { readOutActs } from './read/read-out-case.ts'
import { TicketOpenings } from './sections/ticket-section.tsx'
import { ProtectionFields } from '../../../core/form/protection-fields.tsx'
import type { TicketUse } from '../../../core/perkara/citizen/ticket-use.ts'

/** The result of a form of this page: done, or what to correct, with what was typed. */
export interface FormOutcome {
  tindakan: string
  isDone: boolean
  /** The fields as they were typed, each with the prefix `isi.`. */
  typed: Readonly<Record<string, unknown>>
}

interface ActionsProps {
  context: PageContext
  forms: readonly HolderForm[]
  /** Ticket and PIN, encrypted. */
  session: string
  /** Creates an id for each form. */
  newId(): string
  outcome?: FormOutcome | undefined
  ticket?: TicketUse | undefined
}

/**
 * What the reader can do in their case. Each act is a form that opens without a script and asks only for what it
 * needs.
 */
export function ActionsSection(props: ActionsProps) {
  const { tindakan: words, pinLain } = wordsIn(props.context.bahasa).kasus
  // that form stands under each programme
  const forms = props.forms.filter(({ tindakan }) => tindakan !== 'contestAid')
  const acts = forms.map(({ tindakan }) => tindakan)
  return (
    <section id="tindakan">
      {acts.some((one) => one !== 'changePin') && (
        <>
          <h2 class="govuk-heading-m">{words.judul}</h2>
          <Voice context={props.context} read={(bahasa) => readOutActs(bahasa, acts)} />
        </>
      )}
      {forms
        .filter((form) => !isReply(form))
        .map((form) => (
          <>
            {form.tindakan === 'changePin' && props.ticket?.isHanded && <p class="govuk-body-s">{pinLain}</p>}
            <ActionForm {...props} form={form} />
          </>
        ))}
    </section>
  )
}

/** The forms that answer or contest what the page has just said, and so stand right below it. */
export function ReplyForms(props: ActionsProps) {
  return (
    <>
      {props.forms.filter(isReply).map((form) => (
        <ActionForm {...props} form={form} />
      ))}
    </>
  )
}

function isReply({ tindakan }: HolderForm): boolean {
  return tindakan === 'submitKeberatan' || ANSWER_ACTS.includes(tindakan)
}

/** Forms that are open from the start, because somebody is waiting for this answer. */
const URGENT = ['completeUsulan', ...ANSWER_ACTS]
const APPEALS = ['submitKeberatan', 'contestAid']

/** A form that stands under one programme, and so does not ask which. */
interface About {
  program: string
  title: string
  lead: string
}

export function ActionForm(props: Omit<ActionsProps, 'forms'> & { form: HolderForm; about?: About }) {
  const { context, session, outcome, about } = props
  const form = narrowForm(props.form, about?.program)
  const { tindakan, perkara_id, ke, fields } = form
  const words = wordsOfAct(context.bahasa, tindakan)
  const isWrong =
    outcome?.tindakan === tindakan && !outcome.isDone && outcome.typed['isi.program'] === about?.program
  const typed = isWrong ? outcome.typed : {}
  const ticket = tindakan === 'changePin' ? props.ticket : undefined
  return (
    <details class="tindakan" open={isWrong || URGENT.includes(tindakan)}>
      <summary>
        {tindakan === 'changePin' && <Icon name="lock" />}
        {about?.title ?? words.judul}
      </summary>
      <form method="post" action={addressOf(context.bahasa, '/kasus/tindakan')} autocomplete="off">
        {ticket && <TicketOpenings context={context} ticket={ticket} />}
        {about && <p class="govuk-body">{about.lead}</p>}
        <p class="govuk-body">{words.petunjuk}</p>
        {about && <input type="hidden" name="isi.program" value={about.program} />}
        <input type="hidden" name="sesi" value={session} />
        <input type="hidden" name="id" value={props.newId()} />
        <input type="hidden" name="tindakan" value={tindakan} />
        <input type="hidden" name="perkara_id" value={perkara_id} />
        <input type="hidden" name="ke" value={ke ?? ''} />
        {Object.entries(fields).map(([name, schema]) => (
          <ActionField {...{ context, form, name, schema }} outcome={isWrong ? outcome : undefined} />
        ))}
        {APPEALS.includes(tindakan) && (
          <ProtectionFields
            context={context}
            typed={{ tersegel: typed['isi.tersegel'], nama_pilihan: typed['isi.nama_pilihan'] }}
            prefix={{ name: 'isi.', id: prefixOf(form) }}
          />
        )}
        <Button classes="tombol-kedua">{words.tombol}</Button>
      </form>
    </details>
  )
}

interface FieldProps {
  context: PageContext
  form: ShownForm
  name: string
  schema: TSchema
  /** Set when the form was sent and has errors. */
  outcome: FormOutcome | undefined
}

type ShownForm = HolderForm & { program?: string }

function narrowForm(form: HolderForm, program: unknown): ShownForm {
  if (typeof program !== 'string') return form
  const { program: _chosen, ...fields } = form.fields
  return { ...form, fields, program }
}

function prefixOf({ tindakan, program }: ShownForm): string {
  return program === undefined ? `isi-${tindakan}-` : `isi-${tindakan}-${program}-`
}

/** The anchor that the error summary links to for a form that was sent. */
export function anchorOfForm(sent: HolderForm, { typed }: FormOutcome): string {
  const form = narrowForm(sent, typed['isi.program'])
  return `${prefixOf(form)}${Object.keys(form.fields)[0] ?? ''}`
}

function ActionField({ context, form, name, schema, outcome }: FieldProps) {
  const { umum, kasus } = wordsIn(context.bahasa)
  const words = wordsOfAct(context.bahasa, form.tindakan)
  const labels: Readonly<Record<string, string>> = kasus.perkara.isian
  const isOnly = Object.keys(form.fields).length === 1
  const label = isOnly ? words.label : (labels[name] ?? name)
  const typed = outcome?.typed[`isi.${name}`]
  const field = {
    ...{ id: `${prefixOf(form)}${name}`, name: `isi.${name}`, label: { children: label } },
    value: typeof typed === 'string' && name !== 'pin' ? typed : undefined,
    error: outcome && isOnly ? { text: words.galat, prefix: umum.galat } : undefined,
  }
  if (Type.IsEnum(schema)) return <ChoiceField {...{ context, schema, field }} />
  const { maxLength, format, pattern }: Readonly<Record<string, unknown>> = { ...schema }
  if (Number(maxLength) > LINE) return <Textarea {...field} />
  const isDigits = format === undefined && String(pattern).includes('[0-9]')
  return (
    <Input
      {...field}
      attributes={format === 'date' ? { type: 'date' } : undefined}
      inputmode={isDigits ? 'numeric' : undefined}
      autocomplete="off"
      classes={isDigits ? 'govuk-input--width-10' : undefined}
    />
  )
}

/** Longer fields get a box with several lines. */
const LINE = 1_000

function ChoiceField({
  context,
  schema,
  field: { id, name, label, value },
}: {
  context: PageContext
  schema: { enum: readonly unknown[] }
  field: { id: string; name: string; label: { children: string }; value: string | undefined }
}) {
  const words: Readonly<Record<string, string>> = wordsIn(context.bahasa).kasus.perkara.pilihan
  return (
    <Radios
      idPrefix={id}
      name={name}
      fieldset={{ legend: { text: label.children, classes: 'govuk-fieldset__legend--s' } }}
      items={schema.enum.map(String).map((one) => ({
        value: one,
        text: words[one] ?? sayProgram(context.bahasa, one),
        isChecked: one === value,
      }))}
    />
  )
}

import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { Checkboxes } from '../../../platform/web/components/checkboxes/checkboxes.tsx'
import { DateInput } from '../../../platform/web/components/date-input/date-input.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { type FormWords, type QuestionWords, sayFault } from './question-words.ts'
import type { GivenAnswer, FieldControl } from '../../../core/form/journey.ts'
import { PictureLabel } from '../../../platform/web/picture-label.tsx'
import { PICTURES } from './pictures.ts'

export interface ControlProps {
  bahasa: Bahasa
  kata: FormWords
  tanya: QuestionWords
  kendali: FieldControl
  typed: GivenAnswer
  galat: FieldFaults
  /** The question has no other field, so the label of this one is its title. */
  isAlone: boolean
  /** This title is the heading of the page. */
  isHeading: boolean
}

/** One field of a question, as the control for its kind. */
export function ControlField(props: ControlProps) {
  const { kendali } = props
  switch (kendali.kendali) {
    case 'pilih':
    case 'centang':
      return <ChoiceField {...props} pilihan={kendali.pilihan} isMany={kendali.kendali === 'centang'} />
    case 'teks':
      return <TextField {...props} kendali={kendali} />
    case 'panjang':
      return <LongField {...props} />
    case 'tanggal':
      return <TanggalField {...props} bagian={kendali.bagian} />
  }
}

function ChoiceField(props: ControlProps & { pilihan: readonly string[]; isMany: boolean }) {
  const { kendali, tanya, typed, isHeading } = props
  const chosen = (typed[kendali.isian] ?? '').split(',')
  const Group = props.isMany ? Checkboxes : Radios
  return (
    <Group
      name={kendali.isian}
      fieldset={{
        legend: {
          text: labelOf(props),
          classes: isHeading ? 'govuk-fieldset__legend--l' : 'govuk-fieldset__legend--m',
          isPageHeading: isHeading,
        },
      }}
      hint={hintOf(props)}
      error={errorOf(props)}
      items={props.pilihan.map((value) => {
        const { teks, petunjuk } = tanya.pilihan?.[value] ?? { teks: value }
        return {
          value,
          text: <Answer isian={kendali.isian} {...{ value, teks }} />,
          hint: petunjuk === undefined ? undefined : { text: petunjuk },
          isChecked: chosen.includes(value),
        }
      })}
    />
  )
}

/** The words of an answer, with a drawing where there is one. */
export function Answer({ isian, value, teks }: { isian: string; value: string; teks: string }) {
  const picture = PICTURES[`${isian}.${value}`]
  return picture === undefined ? <>{teks}</> : <PictureLabel picture={picture} text={teks} />
}

function TextField(props: ControlProps & { kendali: Extract<FieldControl, { kendali: 'teks' }> }) {
  const { kendali, typed } = props
  return (
    <Input
      name={kendali.isian}
      label={fieldLabel(props)}
      hint={hintOf(props)}
      error={errorOf(props)}
      value={typed[kendali.isian]}
      classes={kendali.pendek && 'govuk-input--width-4'}
      inputmode={kendali.angka && 'numeric'}
      autocomplete={kendali.autocomplete ?? 'off'}
      spellcheck={false}
    />
  )
}

function LongField(props: ControlProps) {
  const { kendali, typed } = props
  return (
    <Textarea
      name={kendali.isian}
      label={fieldLabel(props)}
      hint={hintOf(props)}
      error={errorOf(props)}
      value={typed[kendali.isian]}
    />
  )
}

function TanggalField(props: ControlProps & { bagian: readonly ['hari', 'bulan', 'tahun'] }) {
  const { bahasa, typed } = props
  const { cek } = wordsIn(bahasa)
  return (
    <DateInput
      id="lahir"
      fieldset={{ legend: { text: labelOf(props), classes: 'govuk-fieldset__legend--m' } }}
      hint={hintOf(props)}
      error={errorOf(props)}
      parts={props.bagian.map((part) => ({
        key: part,
        name: part,
        label: cek[part],
        width: part === 'tahun' ? 4 : 2,
        value: typed[part],
      }))}
    />
  )
}

/** The anchor that the error summary links to for a field. */
export function anchorOf(isian: string): string {
  return isian === 'hari' ? '#lahir-hari' : `#${isian}`
}

function fieldLabel(props: ControlProps) {
  return {
    children: labelOf(props),
    classes: props.isHeading ? 'govuk-label--l' : 'govuk-label--m',
    isPageHeading: props.isHeading,
  }
}

/** When the field is alone, the title of the question is its label. */
function labelOf({ isAlone, tanya, kendali }: ControlProps): string {
  return isAlone ? tanya.judul : (tanya.isian?.[kendali.isian]?.label ?? tanya.judul)
}

function hintOf({ isAlone, tanya, kendali }: ControlProps) {
  const own = tanya.isian?.[kendali.isian]?.petunjuk ?? ''
  const text = [isAlone ? tanya.petunjuk : '', own].filter(Boolean).join(' ')
  return text === '' ? undefined : { text }
}

function errorOf({ bahasa, galat, kata, kendali }: ControlProps) {
  const key = galat[kendali.isian]
  return key === undefined ? undefined : { text: sayFault(kata, key), prefix: wordsIn(bahasa).umum.galat }
}

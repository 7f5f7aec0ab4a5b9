import type { ComponentChildren } from 'preact'
import { Button } from '../../platform/web/components/button/button.tsx'
import { Checkboxes } from '../../platform/web/components/checkboxes/checkboxes.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../platform/web/components/input/input.tsx'
import { InsetText } from '../../platform/web/components/inset-text/inset-text.tsx'
import { Radios } from '../../platform/web/components/radios/radios.tsx'
import { Textarea } from '../../platform/web/components/textarea/textarea.tsx'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../platform/lib/words/words.ts'
import type { Asked } from './ask-pelayanan.ts'
import { JENIS_PELAYANAN, namePenyedia, type Penyedia } from './penyedia-store.ts'
import type { AskFault, TypedAsk } from './read-ask.ts'
import { SHAREABLE } from './request-store.ts'

export interface AskProps {
  context: PageContext
  /** Where the form is sent. */
  action: string
  /** Who or where it is for. */
  about: string
  offered: readonly Penyedia[]
  typed: TypedAsk
  faults: readonly AskFault[]
  ways: readonly Asked['cara_setuju'][]
  back: string
  /** Hidden fields, and the questions about who asks. */
  children?: ComponentChildren
}

const LEGEND = 'govuk-fieldset__legend--m'

/** The request on one page, for citizens and companions: the service, the need, and the consent. Nothing is preselected. */
export function AskForm(props: AskProps) {
  const { context, action, about, offered, typed, faults, children } = props
  const { pelayanan: kata, umum } = wordsIn(context.bahasa)
  const list = faults.map((name) => ({ text: kata.galat[name], href: `#${name}` }))
  const to = (path: string) => addressOf(context.bahasa, path)
  return (
    <Page context={context} judul={kata.judul} hasError={list.length > 0} kembali={to(props.back)}>
      {list.length > 0 && <ErrorSummary title={umum.galatJudul} list={list} />}
      <h1 class="govuk-heading-l">{kata.judul}</h1>
      <p class="govuk-body">
        <strong>{about}</strong>
      </p>
      <p class="govuk-body">
        {kata.pembuka} {umum.gratis}
      </p>
      <InsetText>
        {offered.length === 0 && `${kata.kosong} `}
        {kata.darurat}
      </InsetText>
      <form method="post" action={to(action)} novalidate>
        <input type="hidden" name="id" value={typed.id} />
        <Services {...props} />
        <Textarea
          name="kebutuhan"
          label={{ children: kata.kebutuhan, classes: 'govuk-label--m' }}
          hint={{ text: kata.kebutuhanPetunjuk }}
          error={faultOf(props, 'kebutuhan')}
          value={typed.kebutuhan}
        />
        {children}
        <Input
          name="telepon"
          label={{ children: kata.telepon, classes: 'govuk-label--m' }}
          hint={{ text: kata.teleponPetunjuk }}
          error={faultOf(props, 'telepon')}
          value={typed.telepon}
          inputmode="numeric"
          autocomplete="off"
        />
        <ConsentFields {...props} />
        <Button>{kata.kirim}</Button>
      </form>
    </Page>
  )
}

/** The error beside a field. */
export function faultOf({ context, faults }: Pick<AskProps, 'context' | 'faults'>, name: AskFault) {
  const { pelayanan, umum } = wordsIn(context.bahasa)
  return faults.includes(name) ? { text: pelayanan.galat[name], prefix: umum.galat } : undefined
}

/** By kind: what the directory has, and then the kind itself, for what it lacks. */
function Services(props: AskProps) {
  const { context, offered, typed } = props
  const { pelayanan: kata } = wordsIn(context.bahasa)
  const items = JENIS_PELAYANAN.flatMap((jenis) => {
    const own = offered.filter((one) => one.jenis_pelayanan === jenis)
    const listed = own.map((one) => ({
      value: one.penyedia_id,
      text: <span lang="id">{namePenyedia(one)}</span>,
      hint: one.syarat_pelayanan ? { text: <span lang="id">{one.syarat_pelayanan}</span> } : undefined,
    }))
    const rest = own.length > 0 ? kata.lain : kata.tanpaPenyedia
    const text = offered.length === 0 ? kata.contoh[jenis] : `${kata.contoh[jenis]} ${rest}`
    return [...listed, { value: jenis, text: kata.jenis[jenis], hint: { text } }]
  })
  return (
    <Radios
      name="layanan"
      fieldset={{ legend: { text: kata.apa, classes: LEGEND } }}
      error={faultOf(props, 'layanan')}
      items={items.map((item) => ({ ...item, isChecked: item.value === typed.layanan }))}
    />
  )
}

function ConsentFields(props: AskProps) {
  const { context, typed, ways } = props
  const { pelayanan: kata } = wordsIn(context.bahasa)
  const ticked = [typed.boleh_dibagi].flat()
  const Group = ways.length > 1 ? Radios : Checkboxes
  return (
    <>
      <Checkboxes
        name="boleh_dibagi"
        fieldset={{ legend: { text: kata.bagi, classes: LEGEND } }}
        hint={{ text: kata.bagiPetunjuk }}
        items={SHAREABLE.map((value) => ({
          value,
          text: kata.data[value],
          isChecked: ticked.includes(value),
        }))}
      />
      <Group
        name="setuju"
        fieldset={{ legend: { text: kata.setuju, classes: LEGEND } }}
        hint={{ text: kata.setujuPetunjuk }}
        error={faultOf(props, 'setuju')}
        items={ways.map((value) => ({ value, text: kata.cara[value], isChecked: value === typed.setuju }))}
      />
    </>
  )
}

import type { ComponentChildren, VNode } from 'preact'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { Select } from '../../../platform/web/components/select/select.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import type { Limits } from '../../../fieldwork/pendamping/client/limits-store.ts'
import { CONSENT_LANGUAGES, WAYS } from '../../../fieldwork/pendamping/pendamping.ts'
import type { NamedClient } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { ConsentChoices } from '../../citizen/case/consent-pages.tsx'
import { listAllowed } from '../../citizen/case/sections/companion-section.tsx'
import { LimitsNote } from '../limits-note.tsx'
import type { EvidenceFault, TypedEvidence } from './read-evidence.ts'

interface Props {
  context: PageContext
  typed: TypedEvidence
  faults: readonly (EvidenceFault | 'keperluan')[]
}

const small = (children: string): { children: string; classes: string } => ({
  children,
  classes: 'govuk-label--s',
})

/** Before the citizens' own form: what the client allows, and how she has said so. */
export function NewConsentPage(props: Props & { limits: Limits }): VNode {
  const { context, typed, faults, limits } = props
  const { pendamping: kata, umum, usul } = wordsIn(context.bahasa)
  return (
    <EvidencePage {...props} judul={kata.setuju.judul} kembali="/pendamping">
      <LimitsNote context={context} limits={limits} />
      <p class="govuk-body">{kata.setuju.kata}</p>
      {!limits.met && (
        <EvidenceForm context={context}>
          <ConsentChoices
            context={context}
            chosen={typed['keperluan']}
            hasError={faults.includes('keperluan')}
          />
          <EvidenceFields {...props} />
          <Input
            name="cari"
            label={small(kata.baru.desa)}
            hint={{ text: usul.desaPetunjuk }}
            value={typed['cari']}
            autocomplete="off"
          />
          <Button>{umum.lanjut}</Button>
        </EvidenceForm>
      )}
    </EvidencePage>
  )
}

/** The same consent once more. `last`: the day until which it then holds. */
export function RenewConsentPage(props: Props & { client: NamedClient; last: string }): VNode {
  const { context, client } = props
  const { perpanjang } = wordsIn(context.bahasa).pendamping
  return (
    <EvidencePage {...props} judul={perpanjang.judul} kembali={`/pendamping/kasus/${client.tiket}`}>
      <p class="govuk-body">
        {fill(perpanjang.kata, { nama: client.nama, tanggal: formatTanggal(context.bahasa, props.last) })}
      </p>
      <ul class="govuk-list govuk-list--bullet">
        {listAllowed(context.bahasa, client).map((text) => (
          <li>{text}</li>
        ))}
      </ul>
      <EvidenceForm context={context}>
        <EvidenceFields {...props} />
        <Button>{perpanjang.judul}</Button>
      </EvidenceForm>
    </EvidencePage>
  )
}

function sayFaults({ bahasa }: PageContext): Record<Props['faults'][number], string> {
  const { pilihGalat, caraGalat, buktiGalat, besarGalat } = wordsIn(bahasa).pendamping.setuju
  return { keperluan: pilihGalat, cara: caraGalat, bukti: buktiGalat, besar: besarGalat }
}

function EvidencePage(props: Props & { judul: string; kembali: string; children: ComponentChildren }): VNode {
  const { context, judul, faults, typed } = props
  const { umum, pendamping } = wordsIn(context.bahasa)
  const list = faults.map((one) => ({
    text: sayFaults(context)[one],
    href: one === 'besar' ? '#bukti' : `#${one}`,
  }))
  // a browser can't be given its file again
  const hadFile = faults.length === 1 && faults[0] === 'keperluan' && typed['cara'] !== 'dua_saksi'
  return (
    <Page
      context={context}
      judul={judul}
      hasError={list.length > 0}
      kembali={addressOf(context.bahasa, props.kembali)}
    >
      {list.length > 0 && (
        <ErrorSummary
          title={umum.galatJudul}
          list={hadFile ? [...list, { text: pendamping.baru.lampirkanLagi, href: '#bukti' }] : list}
        />
      )}
      <h1 class="govuk-heading-l">{judul}</h1>
      {props.children}
    </Page>
  )
}

function EvidenceForm({ context, children }: { context: PageContext; children: ComponentChildren }): VNode {
  return (
    <form
      method="post"
      action={addressOf(context.bahasa, context.path)}
      enctype="multipart/form-data"
      novalidate
    >
      {children}
    </form>
  )
}

function EvidenceFields({ context, typed, faults }: Props): VNode {
  const { pendamping, umum } = wordsIn(context.bahasa)
  const { setuju } = pendamping
  const errorOf = (...own: readonly EvidenceFault[]): { text: string; prefix: string } | undefined => {
    const fault = own.find((one) => faults.includes(one))
    return fault && { text: sayFaults(context)[fault], prefix: umum.galat }
  }
  return (
    <>
      <Radios
        name="cara"
        fieldset={{ legend: { text: setuju.cara, classes: 'govuk-fieldset__legend--s' } }}
        items={WAYS.map((value) => ({
          value,
          text: setuju.caraKata[value],
          isChecked: value === typed['cara'],
        }))}
        error={errorOf('cara')}
      />
      <Input
        name="bukti"
        label={small(setuju.bukti)}
        hint={{ text: setuju.buktiPetunjuk }}
        attributes={{ type: 'file', accept: 'image/*,audio/*,video/*,application/pdf' }}
        error={errorOf('bukti', 'besar')}
      />
      <Input
        name="saksi_satu"
        label={small(setuju.saksiSatu)}
        value={typed['saksi_satu']}
        autocomplete="off"
      />
      <Input name="saksi_dua" label={small(setuju.saksiDua)} value={typed['saksi_dua']} autocomplete="off" />
      <ConsentLanguage context={context} chosen={typed['bahasa']} />
    </>
  )
}

/** The language of the page is preselected. */
export function ConsentLanguage({
  context: { bahasa },
  chosen = bahasa,
}: {
  context: PageContext
  chosen: string | undefined
}): VNode {
  const items = Object.entries(CONSENT_LANGUAGES).map(([value, text]) => ({
    value,
    text,
    isSelected: value === chosen,
  }))
  return <Select name="bahasa" label={small(wordsIn(bahasa).pendamping.setuju.bahasa)} items={items} />
}

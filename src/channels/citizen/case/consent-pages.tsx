import type { VNode } from 'preact'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { Checkboxes } from '../../../platform/web/components/checkboxes/checkboxes.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { SendAgain } from '../../../platform/web/send-again.tsx'
import { TiketPin } from '../../../platform/web/ticket-pin.tsx'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { CONSENT_CHOICES } from '../../../fieldwork/pendamping/pendamping.ts'
import type { ConsentFault, OwnPendamping, TypedConsent } from './own-consent.ts'
import { ConsentFacts } from './sections/companion-section.tsx'

/** The two choices, in the words that she reads or hears. Neither is chosen for her. */
export function ConsentChoices(props: {
  context: PageContext
  chosen: string | undefined
  hasError: boolean
}): VNode {
  const { pendamping, umum } = wordsIn(props.context.bahasa)
  const { pilih, pilihGalat, pilihan } = pendamping.setuju
  return (
    <Radios
      name="keperluan"
      fieldset={{ legend: { text: pilih, classes: 'govuk-fieldset__legend--m' } }}
      items={CONSENT_CHOICES.map((value) => ({
        value,
        text: pilihan[value].teks,
        hint: { text: pilihan[value].petunjuk },
        isChecked: value === props.chosen,
      }))}
      error={props.hasError ? { text: pilihGalat, prefix: umum.galat } : undefined}
    />
  )
}

interface SessionProps {
  context: PageContext
  /** Ticket and PIN, encrypted. */
  session: string
}

/** She lets a companion follow a proposal that is under way. */
export function GiveConsentPage(
  props: SessionProps & { typed: TypedConsent; faults: readonly ConsentFault[] },
): VNode {
  const { context, typed, faults } = props
  const { pendamping, umum } = wordsIn(context.bahasa)
  const { beri } = pendamping
  const texts = { kode: beri.kodeGalat, nama: beri.namaGalat, keperluan: pendamping.setuju.pilihGalat }
  const field = (name: 'kode' | 'nama', hint: string): VNode => (
    <Input
      name={name}
      label={{ children: beri[name], classes: 'govuk-label--m' }}
      hint={{ text: hint }}
      value={typed[name]}
      autocomplete="off"
      spellcheck={false}
      error={faults.includes(name) ? { text: texts[name], prefix: umum.galat } : undefined}
    />
  )
  return (
    <Page
      context={{ ...context, path: '/kasus', isOnce: true }}
      judul={beri.judul}
      hasError={faults.length > 0}
    >
      {faults.length > 0 && (
        <ErrorSummary
          title={umum.galatJudul}
          list={faults.map((name) => ({ text: texts[name], href: `#${name}` }))}
        />
      )}
      <h1 class="govuk-heading-l">{beri.judul}</h1>
      <p class="govuk-body">{beri.kata}</p>
      <form method="post" action={addressOf(context.bahasa, '/kasus/persetujuan')} novalidate>
        <input type="hidden" name="sesi" value={props.session} />
        {field('kode', beri.kodePetunjuk)}
        {field('nama', beri.namaPetunjuk)}
        <ConsentChoices context={context} chosen={typed.keperluan} hasError={faults.includes('keperluan')} />
        <Checkboxes
          name="sendiri"
          items={[{ value: 'ya', text: beri.sendiri, isChecked: typed.sendiri === 'ya' }]}
        />
        <Button>{beri.tombol}</Button>
      </form>
      <BackToCase {...props} />
    </Page>
  )
}

export function ConsentGivenPage(props: SessionProps & { pendamping: OwnPendamping }): VNode {
  const { context } = props
  const { milik } = wordsIn(context.bahasa).pendamping
  return (
    <Page context={{ ...context, path: '/kasus', isOnce: true }} judul={milik.judul}>
      <h1 class="govuk-heading-l">{milik.judul}</h1>
      <ConsentFacts context={context} pendamping={props.pendamping} />
      <p class="govuk-body">{milik.kata}</p>
      <BackToCase {...props} />
    </Page>
  )
}

function BackToCase({ context, session }: SessionProps): VNode {
  return (
    <form method="post" action={addressOf(context.bahasa, '/kasus/urusan')}>
      <input type="hidden" name="sesi" value={session} />
      <Button classes="tombol-kedua">{wordsIn(context.bahasa).umum.kasus}</Button>
    </form>
  )
}

/** A page for the client, whose URL is on the receipt: ticket and PIN withdraw the consent. */
export function RevokePage(props: { context: PageContext; tiket?: string; tidakCocok?: boolean }) {
  const { context, tiket, tidakCocok = false } = props
  const { pendamping: kata, kasus, umum } = wordsIn(context.bahasa)
  const to = (path: string) => addressOf(context.bahasa, path)
  return (
    <Page context={context} judul={kata.cabut.judul} hasError={tidakCocok} kembali={to('/kasus')}>
      {tidakCocok && (
        <ErrorSummary
          title={umum.galatJudul}
          description={kasus.tidakCocokLangkah}
          list={[{ text: kata.cabut.tidakCocok, href: '#tiket' }]}
        />
      )}
      <h1 class="govuk-heading-l">{kata.cabut.judul}</h1>
      {tidakCocok && <SendAgain context={context} />}
      <p class="govuk-body">{kata.cabut.kata}</p>
      <form method="post" action={to('/kasus/cabut')} novalidate>
        <TiketPin context={context} tiket={tiket} />
        <Button>{kata.cabut.tombol}</Button>
      </form>
    </Page>
  )
}

export function RevokedPage(props: { context: PageContext; receipt: Pick<Receipt, 'tiket' | 'pin'> }) {
  const { context, receipt } = props
  const { pendamping: kata, kasus } = wordsIn(context.bahasa)
  return (
    <Page context={{ ...context, path: '/kasus/cabut' }} judul={kata.cabut.selesaiJudul}>
      <h1 class="govuk-heading-l">{kata.cabut.selesaiJudul}</h1>
      <p class="govuk-body">{kata.cabut.selesai}</p>
      <SummaryList
        rows={[
          { key: kasus.tiket, value: <strong>{receipt.tiket}</strong> },
          { key: kasus.pin, value: <strong>{receipt.pin}</strong> },
        ]}
      />
    </Page>
  )
}

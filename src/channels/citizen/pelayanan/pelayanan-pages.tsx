import { type AskProps, faultOf } from '../../../benefits/pelayanan/ask-form.tsx'
import type { Receipt } from '../../../core/perkara/tiket.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/web/words/words.ts'
import { LargeCode } from '../form/question-pages.tsx'

const WHO = ['nama_lengkap', 'lahir', 'alamat'] as const
export type TypedWho = Partial<Record<(typeof WHO)[number], string>> & { kode_desa: string }

/** Who needs the service, on the public form. */
export function WhoFields(props: Pick<AskProps, 'context' | 'faults'> & { typed: TypedWho }) {
  const { context, typed } = props
  const { siapa } = wordsIn(context.bahasa).pelayanan
  return (
    <>
      <input type="hidden" name="kode_desa" value={typed.kode_desa} />
      {WHO.map((name) => (
        <Input
          name={name}
          label={{ children: siapa[name].label, classes: 'govuk-label--m' }}
          hint={{ text: siapa[name].petunjuk }}
          error={faultOf(props, name)}
          value={typed[name]}
          autocomplete="off"
          spellcheck={false}
        />
      ))}
    </>
  )
}

/** Ticket and PIN of a request. No cookie keeps them, because others may use the telephone. */
export function TicketPage({ context, receipt }: { context: PageContext; receipt: Receipt }) {
  const { pelayanan: kata, usul, umum, berhenti } = wordsIn(context.bahasa)
  const { tiket, pin } = receipt
  return (
    <Page context={{ ...context, path: '/kasus' }} judul={kata.terimaJudul}>
      <h1 class="govuk-heading-l">{kata.terimaJudul}</h1>
      <p class="govuk-body">{kata.terimaKata}</p>
      <SummaryList
        rows={[
          { key: usul.terimaTiket, value: <LargeCode kode={tiket} /> },
          { key: usul.terimaPin, value: <strong class="kode">{pin}</strong> },
        ]}
      />
      <WarningText prefix={umum.penting}>{usul.terimaJaga}</WarningText>
      <h2 class="govuk-heading-m">{usul.terimaLangkahJudul}</h2>
      <ol class="govuk-list langkah">
        {kata.terimaLangkah.map((langkah) => (
          <li>{langkah}</li>
        ))}
      </ol>
      <form class="tak-cetak" method="post" action={addressOf(context.bahasa, '/kasus')}>
        <input type="hidden" name="tiket" value={tiket} />
        <input type="hidden" name="pin" value={pin ?? ''} />
        <Button>{berhenti.terimaLihat}</Button>
      </form>
    </Page>
  )
}

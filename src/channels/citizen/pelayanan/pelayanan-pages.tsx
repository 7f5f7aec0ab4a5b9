import type { VNode } from 'preact'
import { type AskProps, faultOf } from '../../../benefits/pelayanan/ask-form.tsx'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import type { SentReport } from '../case/report-matter.ts'
import { KeyForm, SecretForm } from '../case/sections/key-section.tsx'
import { TicketAndPin } from '../form/receipt-pages.tsx'
import { RoundField } from '../../../platform/web/exit-this-page.tsx'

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

/** A request that stays under the key it was sent with: there is no new ticket to keep. */
export function SentPage(props: { context: PageContext; session: string; sent: SentReport }): VNode {
  const { context, session, sent } = props
  const { pelayanan: kata, jalan } = wordsIn(context.bahasa)
  return (
    <Page context={{ ...context, isOnce: true }} judul={kata.terimaJudul}>
      <h1 class="govuk-heading-l">{kata.terimaJudul}</h1>
      <p class="govuk-body">
        {kata.terimaLangkah[0]} {kata.terimaLangkah[1]}
      </p>
      <div class="kartu">
        {sent.needsSecret ? (
          <SecretForm context={context} session={session} laporan={sent.perkara_id} />
        ) : (
          <p class="govuk-body">{jalan.kunci.diSini}</p>
        )}
      </div>
      <KeyForm context={context} session={session}>
        <Button classes="tombol-kedua">{jalan.kunci.kembali}</Button>
      </KeyForm>
    </Page>
  )
}

/** Ticket and PIN of a request. No cookie keeps them, because others may use the telephone. */
export function TicketPage({ context, receipt }: { context: PageContext; receipt: Receipt }) {
  const { pelayanan: kata, usul, berhenti } = wordsIn(context.bahasa)
  const { tiket, pin } = receipt
  return (
    <Page context={{ ...context, path: '/kasus' }} judul={kata.terimaJudul}>
      <h1 class="govuk-heading-l">{kata.terimaJudul}</h1>
      <p class="govuk-body">{kata.terimaKata}</p>
      <TicketAndPin context={context} tiket={tiket} pin={pin} />
      <h2 class="govuk-heading-m">{usul.terimaLangkahJudul}</h2>
      <ol class="govuk-list langkah">
        {kata.terimaLangkah.map((langkah) => (
          <li>{langkah}</li>
        ))}
      </ol>
      <form class="tak-cetak" method="post" action={addressOf(context.bahasa, '/kasus')}>
        <RoundField context={context} />
        <input type="hidden" name="tiket" value={tiket} />
        <input type="hidden" name="pin" value={pin ?? ''} />
        <Button>{berhenti.terimaLihat}</Button>
      </form>
    </Page>
  )
}

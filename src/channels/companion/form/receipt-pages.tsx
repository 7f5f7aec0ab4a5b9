import type { VNode } from 'preact'
import { addDays } from '../../../platform/lib/date.ts'
import { formatTanggal } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import {
  BannerHeading,
  NotificationBanner,
} from '../../../platform/web/components/notification-banner/notification-banner.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { LogReceiptSection, type ShownReceipt } from '../../../benefits/log/receipt/receipt-section.tsx'
import type { ConsentTerms, Pendamping } from '../../../fieldwork/pendamping/pendamping.ts'
import { listAllowed } from '../../citizen/case/sections/companion-section.tsx'
import { LargeCode } from '../../citizen/form/question-pages.tsx'

export interface ClientSlip extends Receipt {
  nama: string
  terms: ConsentTerms
}

/** What the client takes home: ticket, PIN, who helped, what was agreed, and how to withdraw the consent. */
export function SlipFacts(props: {
  bahasa: Bahasa
  pendamping: Pendamping
  slip: ClientSlip
  origin: string
}): VNode {
  const { bahasa, pendamping, slip } = props
  const { pendamping: kata, kasus } = wordsIn(bahasa)
  return (
    <>
      <SummaryList
        rows={[
          { key: kata.warga.kolom.warga, value: slip.nama },
          { key: kasus.tiket, value: <LargeCode kode={slip.tiket} /> },
          { key: kasus.pin, value: <strong class="kode">{slip.pin}</strong> },
          {
            key: kata.terima.pendamping,
            value: fill(kata.oleh, { nama: pendamping.nama, lembaga: pendamping.lembaga }),
          },
          { key: kata.milik.untuk, value: listAllowed(bahasa, slip.terms).join('. ') },
          { key: kata.kasus.sampai, value: formatTanggal(bahasa, addDays(slip.terms.sampai, -1)) },
        ]}
      />
      <p class="govuk-body">
        {kata.terima.lihat} <strong>{props.origin + addressOf(bahasa, '/kasus')}</strong>
      </p>
      <p class="govuk-body">{wordsIn(bahasa).umum.gratis}</p>
    </>
  )
}

export function ClientReceiptPage(props: {
  context: PageContext
  pendamping: Pendamping
  slip: ClientSlip
  logged: ShownReceipt
}): VNode {
  const { context, pendamping, slip, logged } = props
  const { pendamping: kata, umum } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, isOnce: true }}
      judul={kata.terima.judul}
      kembali={addressOf(context.bahasa, '/pendamping')}
    >
      <h1 class="govuk-heading-l">{kata.terima.judul}</h1>
      <NotificationBanner title={umum.penting} isSuccess>
        <BannerHeading>{kata.terima.kata}</BannerHeading>
      </NotificationBanner>
      <SlipFacts bahasa={context.bahasa} pendamping={pendamping} slip={slip} origin={logged.alamat} />
      <LogReceiptSection context={context} {...logged} />
    </Page>
  )
}

/** This browser has no unsent form. Whether it was sent, her list says. */
export function KnownSheetPage({ context }: { context: PageContext }): VNode {
  const { terima } = wordsIn(context.bahasa).pendamping
  return (
    <Page
      context={{ ...context, path: '/pendamping' }}
      judul={terima.tanpaIsian}
      kembali={addressOf(context.bahasa, '/pendamping')}
    >
      <h1 class="govuk-heading-l">{terima.tanpaIsian}</h1>
      <p class="govuk-body">{terima.sudah}</p>
    </Page>
  )
}

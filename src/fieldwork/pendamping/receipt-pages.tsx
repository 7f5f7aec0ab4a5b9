import { addDays } from '../../platform/lib/date.ts'
import { Button } from '../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../platform/web/components/error-summary/error-summary.tsx'
import {
  BannerHeading,
  NotificationBanner,
} from '../../platform/web/components/notification-banner/notification-banner.tsx'
import { SummaryList } from '../../platform/web/components/summary-list/summary-list.tsx'
import type { Receipt } from '../../core/perkara/citizen/tiket.ts'
import { formatTanggal } from '../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../platform/web/page.tsx'
import { TiketPin } from '../../platform/web/ticket-pin.tsx'
import type { Pendamping, NewPersetujuan } from './pendamping.ts'
import { LogReceiptSection, type ShownReceipt } from '../../benefits/log/receipt/receipt-section.tsx'
import { SendAgain } from '../../platform/web/send-again.tsx'

/** What the client takes home: ticket, PIN, who helped, what was agreed, and how to withdraw the consent. */
export function ReceiptPage(props: {
  context: PageContext
  receipt: Pick<Receipt, 'tiket' | 'pin'>
  pendamping: Pendamping
  persetujuan: NewPersetujuan
  alamat: string
  logged: ShownReceipt
}) {
  const { context, receipt, pendamping, persetujuan } = props
  const { pendamping: kata, kasus, umum } = wordsIn(context.bahasa)
  const last = addDays(persetujuan.sampai, -1)
  const isAll = persetujuan.keperluan.length > 1
  return (
    <Page
      context={{ ...context, path: '/pendamping/usulan' }}
      judul={kata.terima.judul}
      kembali={addressOf(context.bahasa, '/pendamping')}
    >
      <h1 class="govuk-heading-l">{kata.terima.judul}</h1>
      <NotificationBanner title={umum.penting} isSuccess>
        <BannerHeading>{kata.terima.kata}</BannerHeading>
      </NotificationBanner>
      <SummaryList
        rows={[
          { key: kasus.tiket, value: <strong>{receipt.tiket}</strong> },
          { key: kasus.pin, value: <strong>{receipt.pin}</strong> },
          {
            key: kata.terima.pendamping,
            value: fill(kata.oleh, { nama: pendamping.nama, lembaga: pendamping.lembaga }),
          },
          { key: kata.setuju.keperluan, value: kata.setuju.keperluanKata[isAll ? 'semua' : 'mengusulkan'] },
          { key: kata.kasus.cara, value: kata.setuju.caraKata[persetujuan.cara] },
          { key: kata.kasus.sampai, value: formatTanggal(context.bahasa, last) },
        ]}
      />
      <p class="govuk-body">
        {kata.terima.cabut} <strong>{props.alamat}</strong>
      </p>
      <p class="govuk-body">{kata.gratis}</p>
      <LogReceiptSection context={context} {...props.logged} />
    </Page>
  )
}

export function KnownSheetPage({ context }: { context: PageContext }) {
  const { pendamping: kata } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: '/pendamping/usulan' }}
      judul={kata.terima.judul}
      kembali={addressOf(context.bahasa, '/pendamping')}
    >
      <h1 class="govuk-heading-l">{kata.terima.judul}</h1>
      <p class="govuk-body">{kata.terima.sudah}</p>
    </Page>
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

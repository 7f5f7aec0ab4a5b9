import { Button } from '../../../platform/web/components/button/button.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page } from '../../../platform/web/page.tsx'
import type { Kantor } from '../../../core/petugas/kantor-store.ts'
import { LogReceiptSection, type ShownReceipt } from '../../../benefits/log/receipt/receipt-section.tsx'
import { KantorDesaSection } from '../help/kantor-pages.tsx'
import { MessageWay } from '../front/front-pages.tsx'
import { type FormContext, LargeCode } from './question-pages.tsx'
import { RoundField } from '../../../platform/web/exit-this-page.tsx'

export interface ReceiptProps extends FormContext {
  tiket: string
  pin: string
  /** The office of the village that the form named. */
  kantor: Kantor | null
  logged: ShownReceipt
}

/** Ticket and PIN in large type, and the warning to keep them. */
export function TicketAndPin({
  context,
  tiket,
  pin,
}: {
  context: ReceiptProps['context']
  tiket: string
  pin: string | null
}) {
  const { usul, umum } = wordsIn(context.bahasa)
  return (
    <>
      <SummaryList
        rows={[
          { key: usul.terimaTiket, value: <LargeCode kode={tiket} /> },
          { key: usul.terimaPin, value: <strong class="kode">{pin}</strong> },
        ]}
      />
      <WarningText prefix={umum.penting}>{usul.terimaJaga}</WarningText>
    </>
  )
}

/**
 * The receipt: ticket and PIN in large type, to print, write down, or send to one's own telephone. A secret one is shown
 * once, and offers neither an SMS nor the village office.
 */
export function ReceiptPage(props: ReceiptProps) {
  const { context, kata, dasar, tiket, pin, kantor, logged, isSecret = false } = props
  const { usul, lindung } = wordsIn(context.bahasa)
  const sms = `sms:?body=${encodeURIComponent(fill(usul.terimaSmsIsi, { tiket, pin }))}`
  return (
    <Page context={{ ...context, path: `${dasar}/tanda-terima`, isOnce: isSecret }} judul={kata.terimaJudul}>
      <h1 class="govuk-heading-l">{kata.terimaJudul}</h1>
      <p class="govuk-body">{isSecret ? <strong>{lindung.sekali}</strong> : kata.terimaKata}</p>
      <TicketAndPin context={context} tiket={tiket} pin={pin} />
      {!isSecret && (
        <>
          <p class="govuk-body tak-cetak">
            <a class="govuk-link tautan-besar" href={sms}>
              {usul.terimaSms}
            </a>
          </p>
          <MessageWay context={context} way="whatsapp" />
        </>
      )}
      <h2 class="govuk-heading-m">{usul.terimaLangkahJudul}</h2>
      <ol class="govuk-list langkah">
        {kata.terimaLangkah.map((langkah) => (
          <li>{langkah}</li>
        ))}
      </ol>
      {!isSecret && <KantorDesaSection context={context} kantor={kantor} />}
      <LogReceiptSection context={context} {...logged} />
      <div class="tak-cetak">
        <form method="post" action={addressOf(context.bahasa, '/kasus')}>
          <input type="hidden" name="tiket" value={tiket} />
          <input type="hidden" name="pin" value={pin} />
          <RoundField context={context} />
          <Button>{kata.terimaLihat}</Button>
        </form>
        {isSecret ? (
          <p class="govuk-body">{lindung.selesai}</p>
        ) : (
          <>
            <p class="govuk-body">{usul.terimaPonsel}</p>
            <form method="post" action={addressOf(context.bahasa, `${dasar}/keluar`)}>
              <Button classes="tombol-kedua">{usul.keluar}</Button>
            </form>
          </>
        )}
      </div>
    </Page>
  )
}

import { Button } from '../../../platform/web/components/button/button.tsx'
import { WarningText } from '../../../platform/web/components/warning-text/warning-text.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { LogReceiptSection, type ShownReceipt } from '../../../benefits/log/receipt/receipt-section.tsx'

interface ReceiptProps {
  context: PageContext
  /** The PIN is shown here once; it can't be read again. */
  tiket: string
  pin: string
  sms: string
  logged: ShownReceipt
}

/** A receipt to print and hand over: ticket and PIN in large type, no name, no NIK. */
export function ReceiptPage({ context, tiket, pin, sms, logged }: ReceiptProps) {
  const { formulir, umum } = wordsIn(context.bahasa)
  const { entri } = formulir
  return (
    <Page context={{ ...context, path: '/petugas/formulir' }} judul={entri.terimaJudul}>
      <h1 class="govuk-heading-l">{entri.terimaJudul}</h1>
      <p class="govuk-body">{entri.terimaKata}</p>
      <dl class="tanda-terima">
        <dt>{formulir.tiket}</dt>
        <dd>{`${tiket.slice(0, 4)} ${tiket.slice(4, 8)} ${tiket.slice(8)}`}</dd>
        <dt>{formulir.pin}</dt>
        <dd>{`${pin.slice(0, 3)} ${pin.slice(3)}`}</dd>
      </dl>
      <p class="govuk-body">{fill(entri.caraKata, { nomor: sms || 'tanpa' })}</p>
      <WarningText prefix={umum.penting}>{entri.pinKata}</WarningText>
      <LogReceiptSection context={context} {...logged} />
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/petugas/formulir')}>
          {entri.berikut}
        </a>
      </p>
    </Page>
  )
}

/** This sheet was typed in before: nothing was changed. Offers a new PIN in case the receipt is lost. */
export function KnownSheetPage(props: {
  context: PageContext
  nomor: string
  tiket: string
  /** This office may create a new PIN for the case. */
  isVisible: boolean
}) {
  const { context, nomor, tiket, isVisible } = props
  const { formulir } = wordsIn(context.bahasa)
  const { entri } = formulir
  return (
    <Page context={{ ...context, path: '/petugas/formulir' }} judul={entri.sudahJudul}>
      <h1 class="govuk-heading-l">{entri.sudahJudul}</h1>
      <p class="govuk-body">{entri.sudahKata}</p>
      <p class="govuk-body">
        {formulir.tiket}: <strong>{tiket}</strong>
      </p>
      <p class="govuk-body">{isVisible ? entri.pinBaruKata : entri.pinDinas}</p>
      {isVisible && (
        <form method="post" action={addressOf(context.bahasa, '/petugas/formulir/pin')}>
          <input type="hidden" name="nomor" value={nomor} />
          <Button>{entri.pinBaru}</Button>
        </form>
      )}
      <p class="govuk-body">
        <a class="govuk-link" href={addressOf(context.bahasa, '/petugas/formulir')}>
          {entri.berikut}
        </a>
      </p>
    </Page>
  )
}

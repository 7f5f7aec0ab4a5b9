import { KOLOM_PERUBAHAN } from '../../../records/perubahan/kolom.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { ErrorSummary } from '../../../platform/web/components/error-summary/error-summary.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { Radios } from '../../../platform/web/components/radios/radios.tsx'
import { SummaryList } from '../../../platform/web/components/summary-list/summary-list.tsx'
import { Textarea } from '../../../platform/web/components/textarea/textarea.tsx'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { LogReceiptSection, type ShownReceipt } from '../../../benefits/log/receipt/receipt-section.tsx'
import type { Receipt } from '../../../core/perkara/citizen/tiket.ts'
import { PROTECTION_NAMES } from '../../../core/form/protection-question.ts'
import { ProtectionFields } from '../../../core/form/protection-fields.tsx'

export const CORRECTION_FIELDS = ['id', 'kolom', 'salah', 'benar', 'bukti', ...PROTECTION_NAMES] as const
export type TypedCorrection = Readonly<Partial<Record<(typeof CORRECTION_FIELDS)[number], string>>>

/** What is wrong in a client's data, what is right, and what shows it: the same questions as on the public form. */
export function CorrectPage(props: {
  context: PageContext
  tiket: string
  nama: string
  isian: TypedCorrection
  /** Nothing was chosen, or a text names something very private. */
  galat?: 'kolom' | 'peka'
}) {
  const { context, tiket, nama, isian, galat } = props
  const { pendamping: kata, usul, umum } = wordsIn(context.bahasa)
  const { keliru, benar, tunjuk } = usul.pertanyaan
  const path = `/pendamping/kasus/${tiket}`
  const text = galat === 'peka' ? kata.baru.catatanGalat : usul.galat.pilih
  const error = galat && { text, prefix: umum.galat }
  const small = (children: string) => ({ children, classes: 'govuk-label--s' })
  return (
    <Page
      context={{ ...context, path: '/pendamping/kasus' }}
      judul={kata.kasus.koreksi}
      hasError={galat !== undefined}
      kembali={addressOf(context.bahasa, path)}
    >
      {error && (
        <ErrorSummary
          title={umum.galatJudul}
          list={[{ text: error.text, href: galat === 'peka' ? '#benar' : '#kolom' }]}
        />
      )}
      <h1 class="govuk-heading-l">{kata.kasus.koreksi}</h1>
      <p class="govuk-body">
        <strong>{nama}</strong>
      </p>
      <p class="govuk-body">{kata.kasus.koreksiKata}</p>
      <form method="post" action={addressOf(context.bahasa, `${path}/perbaikan`)} novalidate>
        <input type="hidden" name="id" value={isian.id} />
        <Radios
          name="kolom"
          fieldset={{ legend: { text: keliru.judul, classes: 'govuk-fieldset__legend--m' } }}
          items={KOLOM_PERUBAHAN.map((value) => {
            return { value, text: keliru.pilihan[value].teks, isChecked: value === isian.kolom }
          })}
          {...(galat === 'kolom' && { error })}
        />
        <Input name="salah" label={small(tunjuk.isian.salah.label)} value={isian.salah} autocomplete="off" />
        <Textarea
          name="benar"
          label={small(benar.judul)}
          hint={{ text: benar.petunjuk }}
          value={isian.benar}
          {...(galat === 'peka' && { error })}
        />
        <Input
          name="bukti"
          label={small(tunjuk.isian.tunjuk.label)}
          hint={{ text: tunjuk.isian.tunjuk.petunjuk }}
          value={isian.bukti}
          autocomplete="off"
        />
        <ProtectionFields context={context} typed={isian} />
        <Button>{usul.koreksi.kirim}</Button>
      </form>
    </Page>
  )
}

/** The client's ticket and PIN, to hand over. */
export function HandOverPage(props: {
  context: PageContext
  judul: string
  receipt: Receipt
  /** What happens next. */
  langkah?: readonly string[]
  logged?: ShownReceipt
}) {
  const { context, judul, receipt, langkah = [] } = props
  const { pendamping: kata, kasus, usul } = wordsIn(context.bahasa)
  return (
    <Page
      context={{ ...context, path: '/pendamping/kasus' }}
      judul={judul}
      kembali={addressOf(context.bahasa, '/pendamping/kasus')}
    >
      <h1 class="govuk-heading-l">{judul}</h1>
      <p class="govuk-body">{kata.terima.kata}</p>
      <SummaryList
        rows={[
          { key: kasus.tiket, value: <strong>{receipt.tiket}</strong> },
          { key: kasus.pin, value: <strong>{receipt.pin}</strong> },
        ]}
      />
      {langkah.length > 0 && (
        <>
          <h2 class="govuk-heading-m">{usul.terimaLangkahJudul}</h2>
          <ol class="govuk-list langkah">
            {langkah.map((one) => (
              <li>{one}</li>
            ))}
          </ol>
        </>
      )}
      {props.logged && <LogReceiptSection context={context} {...props.logged} />}
    </Page>
  )
}

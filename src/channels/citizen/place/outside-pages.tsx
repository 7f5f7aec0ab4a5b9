import { isServed } from '../../../platform/db/installation/layanan.ts'
import { Button } from '../../../platform/web/components/button/button.tsx'
import { InsetText } from '../../../platform/web/components/inset-text/inset-text.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'

interface OutsideProps {
  context: PageContext
  /** The name of the regency or province that is not served. */
  daerah: string
}

/** Whether nobody here works for this region, as far as the page knows. The act checks it again. */
export function isOutside({ service }: PageContext, kode: string): boolean {
  const served = service?.layanan?.map(({ kode_kabkota }) => kode_kabkota)
  return served !== undefined && !isServed(served, kode)
}

/** The same for a form that ends in a case: its regency must have officers too. */
export function takesNoCase(context: PageContext, kode: string): boolean {
  return isOutside(context, kode) || context.service?.unstaffed?.includes(kode.slice(0, 4)) === true
}

/** Somebody chose a place that is not served. `mulai`: where they choose again, without the language. */
export function OutsidePage({ context, daerah, mulai }: OutsideProps & { mulai: string }) {
  const { luar } = wordsIn(context.bahasa)
  const judul = fill(luar.judul, { daerah })
  const again = addressOf(context.bahasa, mulai)
  return (
    <Page context={context} judul={judul} kembali={again}>
      <h1 class="govuk-heading-l">{judul}</h1>
      <WhereToGo context={context} daerah={daerah} />
      <Button href={again}>{luar.pilih}</Button>
    </Page>
  )
}

/** The same as a part of another page. */
export function OutsideSection({ context, daerah, first }: OutsideProps & { first?: string }) {
  return (
    <section>
      <h2 class="govuk-heading-m">{fill(wordsIn(context.bahasa).luar.judul, { daerah })}</h2>
      {first && <p class="govuk-body-l">{first}</p>}
      <WhereToGo context={context} daerah={daerah} />
    </section>
  )
}

/** An emergency comes first at every door: nobody knows yet why the reader came. */
function WhereToGo({ context, daerah }: OutsideProps) {
  const { luar } = wordsIn(context.bahasa)
  const served = nameServed(context)
  return (
    <>
      <p class="govuk-body">{luar.kata}</p>
      <InsetText>
        <strong>{luar.darurat}</strong>
      </InsetText>
      <p class="govuk-body">{fill(luar.pergi, { daerah })}</p>
      <p class="govuk-body">{luar.aduan}</p>
      {served !== '' && <p class="govuk-body">{fill(luar.tinggal, { daerah: served })}</p>}
    </>
  )
}

/** Whom the site serves, before a form is begun. Nothing when that is everybody. */
export function ServedNote({ context }: { context: PageContext }) {
  const daerah = nameServed(context)
  return daerah === '' ? null : (
    <p class="govuk-body">{fill(wordsIn(context.bahasa).luar.melayani, { daerah })}</p>
  )
}

function nameServed({ service }: PageContext): string {
  return service?.layanan?.map(({ nama }) => nama).join(', ') ?? ''
}

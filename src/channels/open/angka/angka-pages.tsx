import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { pathOfBantuan } from '../bantuan/bantuan-page.tsx'
import { pathOf } from './angka-words.ts'
import { Methods } from './indikator-pages.tsx'

/** Shown when no month has been counted yet. The totals of a regency's programmes wait for none. */
export function NoAngkaPage(props: {
  context: PageContext
  served: readonly { kode: string; nama: string }[]
}) {
  const { context, served } = props
  const { angka } = wordsIn(context.bahasa)
  const totals = served.map(
    ({ kode, nama }) => [pathOfBantuan(kode), `${angka.uang.judul}: ${nama}`] as const,
  )
  return (
    <Page context={context} judul={angka.judul} kembali={addressOf(context.bahasa, '/')}>
      <h1 class="govuk-heading-l">{angka.judul}</h1>
      <p class="govuk-body-l">{angka.pembuka}</p>
      <p class="govuk-body">{angka.belumAda}</p>
      <LinkList
        context={context}
        links={[
          ...totals,
          ['/angka/cara', angka.caraJudul],
          ['/rancangan', wordsIn(context.bahasa).rancangan.judul],
        ]}
      />
    </Page>
  )
}

/** A month that has no figures in a place, and the way to the newest that has. */
export function UncountedPage(props: {
  context: PageContext
  periode: string
  kode: string
  newest: string
}) {
  const { context, periode, kode, newest } = props
  const { angka } = wordsIn(context.bahasa)
  const judul = fill(angka.bulanKosong, { bulan: formatPeriode(context.bahasa, periode) })
  const link = fill(angka.bulanTerbaru, { bulan: formatPeriode(context.bahasa, newest) })
  return (
    <Page context={context} judul={judul} kembali={addressOf(context.bahasa, '/angka')}>
      <h1 class="govuk-heading-l">{judul}</h1>
      {periode > newest && <p class="govuk-body">{angka.bulanNanti}</p>}
      <LinkList context={context} links={[[pathOf(newest, kode), link]]} />
    </Page>
  )
}

export function SearchForm({
  context,
  periode,
  typed,
}: {
  context: PageContext
  periode: string
  typed?: string
}) {
  const { angka } = wordsIn(context.bahasa)
  return (
    <form action={addressOf(context.bahasa, '/angka/cari')} role="search" class="cari-wilayah">
      <input type="hidden" name="periode" value={periode} />
      <Input
        id="nama"
        name="nama"
        value={typed}
        label={{ children: angka.cari, classes: 'govuk-label--s' }}
        classes="govuk-input--width-20"
      />
      <Button classes="tombol-kedua">{angka.cariTombol}</Button>
    </form>
  )
}

/** Places with the name that was typed. */
export function SearchPage(props: {
  context: PageContext
  periode: string
  typed: string
  found: readonly { kode: string; nama: string }[]
}) {
  const { context, periode, typed, found } = props
  const { angka } = wordsIn(context.bahasa)
  const judul = found.length > 0 ? angka.cariHasil : angka.cariKosong
  return (
    <Page
      context={{ ...context, path: '/angka' }}
      judul={judul}
      kembali={addressOf(context.bahasa, pathOf(periode, ''))}
    >
      <h1 class="govuk-heading-l">{judul}</h1>
      <LinkList
        context={context}
        links={found.map(({ kode, nama }) => [pathOf(periode, kode), nama] as const)}
      />
      <SearchForm {...{ context, periode, typed }} />
    </Page>
  )
}

/** What each number counts, from which records, and what it leaves out. */
export function HowPage({ context }: { context: PageContext }) {
  const { angka, indikator } = wordsIn(context.bahasa)
  const [once, ...inTens] = angka.caraUmum
  return (
    <Page context={context} judul={angka.caraJudul} kembali={addressOf(context.bahasa, '/angka')}>
      <h1 class="govuk-heading-l">{angka.caraJudul}</h1>
      {[once, indikator.label.aturan.sel, ...angka.caraPersen].map((said) => (
        <p class="govuk-body">{said}</p>
      ))}
      <Methods bahasa={context.bahasa} />
      <h2 class="govuk-heading-m">{angka.lainJudul}</h2>
      <p class="govuk-body">{inTens.join(' ')}</p>
      <dl class="govuk-body">
        {Object.values(angka.cara).map(({ nama, kata }) => (
          <>
            <dt>
              <strong>{nama}</strong>
            </dt>
            <dd>{kata}</dd>
          </>
        ))}
      </dl>
      <p class="govuk-body">{angka.program}</p>
      <h2 class="govuk-heading-m">{angka.lisensiJudul}</h2>
      <p class="govuk-body">{angka.lisensi}</p>
      <p class="govuk-body">{angka.lisensiNama}</p>
    </Page>
  )
}

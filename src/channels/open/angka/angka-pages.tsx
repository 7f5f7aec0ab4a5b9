import { Button } from '../../../platform/web/components/button/button.tsx'
import { Input } from '../../../platform/web/components/input/input.tsx'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatAngka, formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { KANTOR_DESA } from '../../citizen/help/kantor-pages.tsx'
import { triwulanOf } from '../../../measures/indikator/indikator.ts'
import { pickNilai } from '../../../measures/indikator/find-indikator.ts'
import { sayIndikator } from '../../../measures/indikator/indikator-words.ts'
import { CakupanSection } from '../../../measures/indikator/pages/cakupan-section.tsx'
import { CorongSection } from '../../../measures/indikator/pages/corong-section.tsx'
import { Figures, LimaT } from '../../../measures/indikator/pages/lima-t.tsx'
import { Regions } from '../../../measures/indikator/pages/regions.tsx'
import { sayCount, sayTriwulan } from '../../../measures/indikator/pages/say-nilai.ts'
import { pathOfBantuan } from '../bantuan/bantuan-page.tsx'
import { above, type AngkaProps, NATION, pathOf, sayHal } from './angka-words.ts'
import { TrendSection } from './chart-sections.tsx'
import { AllIndicators, hrefOfNilai, IndikatorFiles, Methods } from './indikator-pages.tsx'
import { KebutuhanFiles, KebutuhanSection } from './kebutuhan-section.tsx'
import { CompareSection, MonthsSection, ReasonSection } from './tables.tsx'
import { PetaLink } from './peta-page.tsx'

/** Digits of a code. Proposals are counted by regency. */
const [KABKOTA, DESA] = [4, 10]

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
      <LinkList context={context} links={[...totals, ['/angka/cara', angka.caraJudul]]} />
      <DraftLink context={context} />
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

/** A finished month of the nation, a province, a regency or a subdistrict: coverage, the funnel, the five T, and the places inside it. */
export function AngkaPage(props: AngkaProps) {
  const { context, periode, kode, months, names } = props
  const { angka } = wordsIn(context.bahasa)
  const bulan = formatPeriode(context.bahasa, periode)
  const back = kode === '' ? '/' : pathOf(periode, above(kode))
  const figures = months.get(periode) ?? {}
  return (
    <Page
      context={context}
      judul={`${angka.judul}: ${names.counted(kode)}, ${bulan}`}
      kembali={addressOf(context.bahasa, back)}
    >
      <Figures>
        <h1>
          <span class="redup">{`${angka.judul}, ${bulan}`}</span> {names.counted(kode)}
        </h1>
        {kode.length > KABKOTA ? <Below {...props} /> : <Measures {...props} />}
        <section>
          <h2>{angka.lainJudul}</h2>
          <p class="govuk-body">
            {fill(kode.length > KABKOTA ? angka.temuanKecil : angka.temuan, {
              terdaftar: sayHal(context.bahasa, figures, 'terdaftar'),
              masuk: sayCount(context.bahasa, figures['masuk']),
            })}{' '}
            {angka.puluhan}
          </p>
          <PendudukLine {...props} />
          {kode.length === KABKOTA && (
            <LinkList context={context} links={[[pathOfBantuan(kode), angka.uang.judul]]} />
          )}
          {kode.length === DESA && <VillageLinks context={context} kode={kode} />}
          <PetaLink {...props} />
          <CompareSection {...props} />
          <SearchForm context={context} periode={periode} />
          <MonthsSection {...props} />
          <TrendSection {...props} />
          <ReasonSection context={context} figures={figures} />
        </section>
        {props.plan && <KebutuhanSection bahasa={context.bahasa} plan={props.plan} />}
        {kode.length <= KABKOTA && <AllIndicators {...props} />}
        {kode.length <= KABKOTA && <Study {...props} />}
        <Files {...props} />
        <Months {...props} />
        {kode === '' && <DraftLink context={context} />}
      </Figures>
    </Page>
  )
}

function Measures(props: AngkaProps) {
  const { context, periode, kode, all, around, names } = props
  const { bahasa } = context
  const shown = { bahasa, periode, all }
  const hrefOf = hrefOfNilai(props)
  const unranked = pickNilai(all, { kode: 'cakupan_tanpa_desil', periode })
  const placeHref = (one: string) => addressOf(bahasa, pathOf(periode, one))
  return (
    <>
      <CakupanSection {...shown}>
        <a href={hrefOf(pickNilai(all, { kode: 'cakupan', periode }))}>
          {wordsIn(bahasa).angka.cakupan.rinci}
        </a>{' '}
        <a href={hrefOf(unranked)}>{sayIndikator(bahasa, unranked.kode).nama}</a>
      </CakupanSection>
      <CorongSection {...shown} />
      <LimaT {...shown} hrefOf={hrefOf} changes={props.changes} />
      <Regions
        {...shown}
        hrefOf={hrefOf}
        kode={kode}
        inside={around}
        nameOf={(one) => names.counted(one)}
        placeHref={placeHref}
      />
    </>
  )
}

/** A subdistrict or village is too small for the five T. */
function Below({ context, periode, kode, names }: AngkaProps) {
  const regency = kode.slice(0, KABKOTA)
  const text = fill(wordsIn(context.bahasa).angka.t.kabupaten, { wilayah: names.place(regency) })
  return <LinkList context={context} links={[[pathOf(periode, regency), text]]} />
}

/** The joint study of this month's quarter, and of the one before. */
function Study({ context, periode, kode, months }: AngkaProps) {
  const { bahasa } = context
  const { kajian } = wordsIn(bahasa).angka
  const quarters = new Set([...months.keys()].filter((one) => one <= periode).map(triwulanOf))
  const links = [...quarters].slice(0, 2).flatMap((one) =>
    (['pdf', 'zip'] as const).map((jenis) => {
      const text = fill(kajian[jenis], { triwulan: sayTriwulan(bahasa, one) })
      return [`/angka/kajian/${one}/${kode || NATION}/${jenis}`, text] as const
    }),
  )
  return (
    <section id="kajian">
      <h2>{kajian.judul}</h2>
      <p class="govuk-body">{kajian.pembuka}</p>
      <LinkList context={context} links={links} />
    </section>
  )
}

/** Who checks us also says what they think of a rule before it changes. */
function DraftLink({ context }: { context: PageContext }) {
  return <LinkList context={context} links={[['/rancangan', wordsIn(context.bahasa).rancangan.judul]]} />
}

function PendudukLine({ context, penduduk }: AngkaProps) {
  if (penduduk === null) return null
  const { jumlah, tahun, sumber } = penduduk
  const said = { jumlah: formatAngka(context.bahasa, jumlah), tahun: String(tahun), sumber }
  return <p class="govuk-body">{fill(wordsIn(context.bahasa).angka.penduduk, said)}</p>
}

/** What the people of a village come for: its office, who receives aid there, and a visit. */
function VillageLinks({ context, kode }: { context: PageContext; kode: string }) {
  const { angka, bantuan, daftar, kunjungi } = wordsIn(context.bahasa)
  const links = [
    [`${KANTOR_DESA}?wilayah=${kode}`, bantuan.kantorDesa.judul],
    [`/daftar?wilayah=${kode}`, daftar.judul],
    [pathOfBantuan(kode), angka.uang.judul],
    ['/kunjungi', kunjungi.judul],
  ] as const
  return (
    <>
      <h2 class="govuk-heading-m">{angka.desaJudul}</h2>
      <LinkList context={context} links={links} />
    </>
  )
}

function SearchForm({ context, periode, typed }: { context: PageContext; periode: string; typed?: string }) {
  const { angka } = wordsIn(context.bahasa)
  return (
    <form action={addressOf(context.bahasa, '/angka/cari')} role="search">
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

/** The same numbers for a spreadsheet or a program, how they are made, and who may use them. */
function Files({ context, periode, kode, all }: AngkaProps) {
  const { angka } = wordsIn(context.bahasa)
  const base = `/angka/${periode}/${kode || NATION}`
  return (
    <section>
      <h2 class="govuk-heading-m">{angka.unduh}</h2>
      {kode.length <= KABKOTA && <IndikatorFiles bahasa={context.bahasa} kode={kode} all={all} />}
      {kode.length <= KABKOTA && <KebutuhanFiles bahasa={context.bahasa} place={kode || NATION} />}
      <p class="govuk-body">
        {`${angka.lainJudul}: `}
        {(['csv', 'xlsx', 'json'] as const).map((jenis) => (
          <>
            <a class="govuk-link tautan-besar" href={addressOf(context.bahasa, `${base}/${jenis}`)}>
              {angka.berkas[jenis]}
            </a>{' '}
          </>
        ))}
      </p>
      <p class="govuk-body">
        {angka.lisensi}{' '}
        <a class="govuk-link" href={addressOf(context.bahasa, '/angka/cara')}>
          {angka.caraJudul}
        </a>
      </p>
    </section>
  )
}

function Months({ context, months, periode, kode }: AngkaProps) {
  const { angka } = wordsIn(context.bahasa)
  return (
    <nav aria-label={angka.pilihBulan}>
      <h2 class="govuk-heading-m">{angka.pilihBulan}</h2>
      <ul class="kaki__daftar">
        {[...months.keys()].map((one) => (
          <li>
            {one === periode ? (
              <strong aria-current="page">{formatPeriode(context.bahasa, one)}</strong>
            ) : (
              <a class="govuk-link" href={addressOf(context.bahasa, pathOf(one, kode))}>
                {formatPeriode(context.bahasa, one)}
              </a>
            )}
          </li>
        ))}
      </ul>
    </nav>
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

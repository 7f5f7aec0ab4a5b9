import type { VNode } from 'preact'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page } from '../../../platform/web/page.tsx'
import { formatAngka, formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { triwulanOf } from '../../../measures/indikator/indikator.ts'
import { pickNilai } from '../../../measures/indikator/find-indikator.ts'
import { sayIndikator } from '../../../measures/indikator/indikator-words.ts'
import { CakupanSection } from '../../../measures/indikator/pages/cakupan-section.tsx'
import { CorongSection } from '../../../measures/indikator/pages/corong-section.tsx'
import { Figures, type FiguresProps, LimaT } from '../../../measures/indikator/pages/lima-t.tsx'
import { Regions } from '../../../measures/indikator/pages/regions.tsx'
import { sayCount, sayTriwulan } from '../../../measures/indikator/pages/say-nilai.ts'
import { type AngkaProps, NATION, pathOf, sayHal } from './angka-words.ts'
import { TrendSection } from './chart-sections.tsx'
import { AllIndicators, hrefOfNilai, IndikatorFiles } from './indikator-pages.tsx'
import { KebutuhanFiles, KebutuhanSection } from './kebutuhan-section.tsx'
import { type Part, pathOfPart, sayPart } from './parts.ts'
import { PetaLink } from './peta-page.tsx'
import { CompareSection, MonthsSection, ReasonSection } from './tables.tsx'

/** Digits of a code. Proposals are counted by regency. */
const KABKOTA = 4

type PartProps = AngkaProps & { bagian: Part }

const SECTIONS: Readonly<Record<Part, (props: AngkaProps) => VNode | null>> = {
  cakupan: Coverage,
  'lima-t': (props) => <LimaT {...figuresOf(props)} changes={props.changes} />,
  wilayah: Places,
  daerah: RegionsInside,
  bulan: Counts,
  corong: (props) => <CorongSection {...figuresOf(props)} />,
  kebutuhan: ({ context, plan }) => plan && <KebutuhanSection bahasa={context.bahasa} plan={plan} />,
  indikator: AllIndicators,
  kajian: Study,
  unduh: Files,
}

/** One subject of a place's month in full, and the way to the same in other months. */
export function PartPage(props: PartProps): VNode {
  const { context, periode, kode, names, bagian } = props
  const { bahasa } = context
  const bulan = formatPeriode(bahasa, periode)
  const Section = SECTIONS[bagian]
  return (
    <Page
      context={{ ...context, path: pathOfPart(periode, kode, bagian) }}
      judul={`${sayPart(bahasa, bagian)}: ${names.counted(kode)}, ${bulan}`}
      kembali={addressOf(bahasa, pathOf(periode, kode))}
    >
      <Figures>
        <h1>
          <span class="redup">{`${wordsIn(bahasa).angka.judul}, ${bulan}`}</span> {names.counted(kode)}
        </h1>
        <Section {...props} />
        <Months {...props} />
      </Figures>
    </Page>
  )
}

function figuresOf(props: AngkaProps): FiguresProps {
  const { context, periode, all } = props
  return { bahasa: context.bahasa, periode, all, hrefOf: hrefOfNilai(props) }
}

function Coverage(props: AngkaProps): VNode {
  const { bahasa, periode, all, hrefOf } = figuresOf(props)
  const unranked = pickNilai(all, { kode: 'cakupan_tanpa_desil', periode })
  return (
    <CakupanSection bahasa={bahasa} periode={periode} all={all}>
      <a href={hrefOf(pickNilai(all, { kode: 'cakupan', periode }))}>{wordsIn(bahasa).angka.cakupan.rinci}</a>{' '}
      <a href={hrefOf(unranked)}>{sayIndikator(bahasa, unranked.kode).nama}</a>
    </CakupanSection>
  )
}

function Places(props: AngkaProps): VNode {
  return (
    <>
      <PetaLink {...props} />
      <CompareSection {...props} />
      <p class="redup">{wordsIn(props.context.bahasa).angka.puluhan}</p>
    </>
  )
}

function RegionsInside(props: AngkaProps): VNode {
  const { context, periode, kode, around, names } = props
  return (
    <Regions
      {...figuresOf(props)}
      kode={kode}
      inside={around}
      nameOf={(one) => names.counted(one)}
      placeHref={(one) => addressOf(context.bahasa, pathOf(periode, one))}
    />
  )
}

function Counts(props: AngkaProps): VNode {
  const { context, periode, kode, months } = props
  const { angka } = wordsIn(context.bahasa)
  const figures = months.get(periode) ?? {}
  return (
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
      <MonthsSection {...props} />
      <TrendSection {...props} />
      <ReasonSection context={context} figures={figures} />
    </section>
  )
}

function PendudukLine({ context, penduduk }: AngkaProps) {
  if (penduduk === null) return null
  const { jumlah, tahun, sumber } = penduduk
  const said = { jumlah: formatAngka(context.bahasa, jumlah), tahun: String(tahun), sumber }
  return <p class="govuk-body">{fill(wordsIn(context.bahasa).angka.penduduk, said)}</p>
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

/** The same numbers for a spreadsheet or a program, how they are made, and who may use them. */
function Files(props: AngkaProps) {
  const { context, periode, kode } = props
  const { angka } = wordsIn(context.bahasa)
  const base = `/angka/${periode}/${kode || NATION}`
  return (
    <section>
      <h2 class="govuk-heading-m">{angka.unduh}</h2>
      {kode.length <= KABKOTA && <IndikatorFiles {...props} />}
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

function Months({ context, months, periode, kode, bagian }: PartProps) {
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
              <a class="govuk-link" href={addressOf(context.bahasa, pathOfPart(one, kode, bagian))}>
                {formatPeriode(context.bahasa, one)}
              </a>
            )}
          </li>
        ))}
      </ul>
    </nav>
  )
}

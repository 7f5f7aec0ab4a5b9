import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page } from '../../../platform/web/page.tsx'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Nilai, pickNilai, rangeOf, trendOf } from '../../../measures/indikator/find-indikator.ts'
import {
  INDIKATOR,
  type Indikator,
  KARTU,
  KELOMPOK,
  triwulanOf,
} from '../../../measures/indikator/indikator.ts'
import { sayAturan, sayIndikator, sayLabel } from '../../../measures/indikator/indikator-words.ts'
import {
  AKOMODASI,
  AKOMODASI_BRIEF,
  hasAkomodasi,
  pickAkomodasi,
  sayNoAkomodasi,
} from '../../../measures/indikator/pages/akomodasi.ts'
import { CAKUPAN, cakupanOf } from '../../../measures/indikator/pages/cakupan.ts'
import { CakupanChart, CakupanTables } from '../../../measures/indikator/pages/cakupan-section.tsx'
import { FigureTable, LineChart } from '../../../measures/indikator/pages/charts.tsx'
import { CorongSection } from '../../../measures/indikator/pages/corong-section.tsx'
import { CorrectionNote, Figures, Headline, NilaiCell } from '../../../measures/indikator/pages/lima-t.tsx'
import { placesOf } from '../../../measures/indikator/pages/regions.tsx'
import { sayChange } from '../../../measures/indikator/pages/say-change.ts'
import { sayCounts, sayNilai, sayTriwulan, sayUnknown } from '../../../measures/indikator/pages/say-nilai.ts'
import { UPDATED_MAY_2021 } from '../../../measures/published/angka/angka.ts'
import { type AngkaProps, NATION, pathOf, pathOfIndikator } from './angka-words.ts'
import { keyOfIndikator } from './peta-measures.ts'
import { PetaLink } from './peta-page.tsx'

const KABKOTA = 4

type PlaceProps = Omit<AngkaProps, 'compareBy'>
type IndikatorProps = PlaceProps & { indikator: Indikator }

/** For the public a figure leads to its own page. */
export function hrefOfNilai({ context, periode, kode }: PlaceProps): (nilai: Nilai) => string {
  return (nilai) =>
    addressOf(context.bahasa, pathOfIndikator(periode, nilai.kode_wilayah || kode, nilai.kode))
}

/** Every indicator of a month under its T, and the recipients' own answers. */
export function AllIndicators(props: PlaceProps) {
  const { context, periode, all } = props
  const { bahasa } = context
  const { t } = wordsIn(bahasa).angka
  const byBidang = Map.groupBy(
    INDIKATOR.filter(({ kode }) => kode !== 'corong' && kode !== 'akomodasi'),
    ({ bidang }) => bidang,
  )
  const cards = [
    { title: t.kartu, codes: KARTU },
    ...[...byBidang].map(([bidang, own]) => ({
      title: sayLabel(bahasa, bidang),
      codes: own.map(({ kode }) => kode),
    })),
  ]
  return (
    <section id="indikator">
      <h2>{t.semua}</h2>
      <div class="kotak">
        {cards.map(({ title, codes }) => (
          <div>
            <h3>{title}</h3>
            <FigureList {...props} figures={codes.map((kode) => pickNilai(all, { kode, periode }))} />
          </div>
        ))}
        <div id="akomodasi">
          <h3>{t.akomodasi}</h3>
          {hasAkomodasi(all, periode) ? (
            <FigureList
              {...props}
              figures={AKOMODASI_BRIEF.map((kode) => pickAkomodasi(all, kode, periode))}
            />
          ) : (
            <p class="redup">{sayNoAkomodasi(bahasa, props.definisi)}</p>
          )}
        </div>
      </div>
    </section>
  )
}

function FigureList(props: PlaceProps & { figures: readonly Nilai[] }) {
  const { bahasa } = props.context
  const hrefOf = hrefOfNilai(props)
  return (
    <ul class="baris-batang baris-batang--tipis">
      {props.figures.map((nilai) => (
        <li>
          <a href={hrefOf(nilai)}>{sayIndikator(bahasa, nilai.kode).nama}</a>{' '}
          <NilaiCell bahasa={bahasa} nilai={nilai} />
        </li>
      ))}
    </ul>
  )
}

function cellsOf(bahasa: Bahasa, nilai: Nilai) {
  return [<NilaiCell bahasa={bahasa} nilai={nilai} />, sayCounts(bahasa, nilai)]
}

/** One indicator of a place: its figure, its months, its parts, and how it is counted. */
export function IndikatorPage(props: IndikatorProps) {
  const { context, periode, kode, all, names, indikator } = props
  const { bahasa } = context
  const { t } = wordsIn(bahasa).angka
  const { nama, arti, cara } = sayIndikator(bahasa, indikator.kode, props.definisi === 1)
  const place = `${names.counted(kode)}, ${formatPeriode(bahasa, periode)}`
  const cakupan = CAKUPAN.find((one) => one === indikator.kode)
  return (
    <Page context={context} judul={`${nama}: ${place}`} kembali={addressOf(bahasa, pathOf(periode, kode))}>
      <Figures>
        <h1>
          <span class="redup">{place}</span> {nama}
        </h1>
        <p class="govuk-body">{arti}</p>
        {indikator.kode === 'corong' ? (
          <CorongSection bahasa={bahasa} periode={periode} all={all} />
        ) : (
          <section>
            {AKOMODASI.includes(indikator.kode) ? <Needs {...props} /> : <Current {...props} />}
            {cakupan ? (
              <Groups {...props} of={cakupan} />
            ) : (
              indikator.kala === 'bulan' && <Months {...props} />
            )}
            {kode.length < KABKOTA && <PetaLink {...props} angka={keyOfIndikator(indikator.kode)} />}
            {!cakupan && <Parts {...props} />}
          </section>
        )}
        <section>
          <h2>{t.cara}</h2>
          <p class="govuk-body">{cara}</p>
          <p class="govuk-body">{sayAturan(bahasa, indikator, props.definisi)}</p>
          {indikator.kala === 'survei' && <LinkList context={context} links={[['/survei', t.survei]]} />}
          <p class="govuk-body">{wordsIn(bahasa).angka.caraPersen[0]}</p>
          <IndikatorFiles {...props} />
        </section>
      </Figures>
    </Page>
  )
}

function Current({ context: { bahasa }, periode, all, indikator: { kode } }: IndikatorProps) {
  const nilai = pickNilai(all, { kode, periode })
  return (
    <>
      <Headline bahasa={bahasa} nilai={nilai} />
      <p class="redup">
        {nilai.keadaan === 'tidak_diketahui' ? sayUnknown(bahasa, nilai, all) : sayCounts(bahasa, nilai)}
      </p>
    </>
  )
}

/** One figure about needs, above all of them. */
function Needs(props: IndikatorProps) {
  const { context, periode, all, indikator, definisi } = props
  const { bahasa } = context
  const { t } = wordsIn(bahasa).angka
  if (!hasAkomodasi(all, periode)) return <p>{sayNoAkomodasi(bahasa, definisi)}</p>
  const hrefOf = hrefOfNilai(props)
  const rows = AKOMODASI.map((kode) => {
    const nilai = pickAkomodasi(all, kode, periode)
    return [<a href={hrefOf(nilai)}>{sayIndikator(bahasa, kode).nama}</a>, ...cellsOf(bahasa, nilai)]
  })
  return (
    <>
      <Headline bahasa={bahasa} nilai={pickAkomodasi(all, indikator.kode, periode)} />
      <FigureTable caption={t.akomodasi} head={[t.indikator, t.nilai, t.jumlah]} rows={rows} />
    </>
  )
}

function Groups(props: IndikatorProps & { of: (typeof CAKUPAN)[number] }) {
  const { context, periode, kode, all, around, names, of } = props
  const { bahasa } = context
  const cakupan = cakupanOf(all, periode, [of])
  const byPlace = Map.groupBy(around, (one) => one.kode_wilayah)
  const places = placesOf(kode, around).map((one) => {
    const href = addressOf(bahasa, pathOfIndikator(periode, one, of))
    return [<a href={href}>{names.counted(one)}</a>, byPlace.get(one) ?? []] as const
  })
  return (
    <>
      {cakupan && <CakupanChart bahasa={bahasa} cakupan={cakupan} />}
      <CakupanTables bahasa={bahasa} periode={periode} all={all} kode={of} places={places} />
    </>
  )
}

function Months({ context: { bahasa }, periode, all, changes, indikator: { kode } }: IndikatorProps) {
  const { t, acuanKata } = wordsIn(bahasa).angka
  const whole = trendOf(all, { kode, periode })
  const begin = whole.findIndex(({ keadaan }) => keadaan !== 'tidak_diketahui')
  const tren = begin < 0 ? [] : whole.slice(begin)
  const [first] = tren
  if (!first) return null
  const values = tren.map(rangeOf)
  // the national figure is cumulative, so it stands beside the share that is fresh and never beside a month's
  const acuan = kode === 'mutakhir' ? UPDATED_MAY_2021 : undefined
  const found = changes.find(({ now }) => now.kode === kode)
  const change = found && sayChange(bahasa, found)
  const isDrawn = values.some((one) => one !== null)
  return (
    <>
      <h2>{t.tren}</h2>
      {change && <p>{`${change}.`}</p>}
      {isDrawn && (
        <LineChart
          label={change ?? t.tren}
          values={values}
          months={[
            tren.length > 1 ? formatPeriode(bahasa, first.periode) : '',
            formatPeriode(bahasa, periode),
          ]}
          say={(value) => `${value}%`}
          acuan={acuan}
        />
      )}
      {isDrawn && acuan !== undefined && <p class="redup">{acuanKata}</p>}
      <details open={!isDrawn}>
        <summary>{t.tabelnya}</summary>
        <FigureTable
          caption={t.tren}
          isQuiet
          head={[t.bulan, t.nilai, t.jumlah]}
          rows={tren
            .toReversed()
            .map((one) => [
              formatPeriode(bahasa, one.periode),
              sayNilai(bahasa, one),
              sayCounts(bahasa, one),
            ])}
        />
      </details>
    </>
  )
}

/** The same figure by programme, by group and by region, as far as it is published so. */
function Parts(props: IndikatorProps) {
  const { context, periode, kode: wilayah, all, around, names, indikator } = props
  const { bahasa } = context
  const { kode } = indikator
  const { t, corong } = wordsIn(bahasa).angka
  const own = all.filter((one) => one.kode === kode)
  const programs = [...new Set(own.map(({ program }) => program))].filter(Boolean).toSorted()
  const quarter = own.find((one) => one.periode.includes('T') && one.periode <= triwulanOf(periode))?.periode
  const hrefOf = hrefOfNilai(props)
  const tables = [
    {
      caption: t.program,
      first: wordsIn(bahasa).angka.hal,
      rows: programs.map((program) => [
        names.program(program),
        ...cellsOf(bahasa, pickNilai(own, { kode, periode, program })),
      ]),
    },
    {
      caption: `${t.kelompok}, ${sayTriwulan(bahasa, quarter ?? triwulanOf(periode))}`,
      first: corong.siapa,
      rows: (quarter ? ['', ...KELOMPOK] : []).map((kelompok) => [
        sayLabel(bahasa, kelompok),
        ...cellsOf(bahasa, pickNilai(own, { kode, periode: quarter ?? '', kelompok })),
      ]),
    },
    {
      caption: t.jenis,
      first: wordsIn(bahasa).angka.hal,
      rows: all
        .filter((one) => one.kode === indikator.kinds && one.periode === periode && one.kelompok !== '')
        .map((one) => [sayLabel(bahasa, one.kelompok), ...cellsOf(bahasa, one)]),
    },
    {
      caption: t.daerah,
      first: wordsIn(bahasa).angka.wilayah,
      rows: placesOf(wilayah, around).map((kode_wilayah) => {
        const nilai = pickNilai(around, { kode, periode, kode_wilayah })
        return [
          <a href={hrefOf({ ...nilai, kode_wilayah })}>{names.counted(kode_wilayah)}</a>,
          ...cellsOf(bahasa, nilai),
        ]
      }),
    },
  ]
  return tables.map(
    ({ caption, first, rows }) =>
      rows.length > 0 && <FigureTable caption={caption} head={[first, t.nilai, t.jumlah]} rows={rows} />,
  )
}

/** All indicators of a place, in every month, for a spreadsheet or a program. */
export function IndikatorFiles({ context: { bahasa }, kode, all, hasMiddle }: PlaceProps) {
  const { angka } = wordsIn(bahasa)
  return (
    <>
      {' '}
      <p class="govuk-body">
        {`${angka.t.semua}: `}
        {(['csv', 'xlsx', 'json'] as const).map((jenis) => (
          <>
            <a class="govuk-link tautan-besar" href={`/angka/indikator/${kode || NATION}/${jenis}`}>
              {angka.berkas[jenis]}
            </a>{' '}
          </>
        ))}
      </p>
      <CorrectionNote bahasa={bahasa} all={all} />
      {hasMiddle && (
        <p class="redup">
          {angka.ralat.tengah}{' '}
          <a href={`/angka/indikator/${kode || NATION}/csv?ralat=ya`}>{angka.ralat.unduh}</a>
        </p>
      )}
    </>
  )
}

/** What each indicator means and how it is counted, under its T. */
export function Methods({ bahasa }: { bahasa: Bahasa }) {
  return [...Map.groupBy(INDIKATOR, ({ bidang }) => bidang)].map(([bidang, own]) => (
    <section>
      <h2 class="govuk-heading-m">{sayLabel(bahasa, bidang)}</h2>
      {own.map((indikator) => {
        const { nama, arti, cara } = sayIndikator(bahasa, indikator.kode)
        return (
          <>
            <h3 class="govuk-heading-s" id={indikator.kode}>{`${indikator.nomor}. ${nama}`}</h3>
            <p class="govuk-body">
              {[arti, cara, indikator.kala === 'survei' ? sayAturan(bahasa, indikator) : []].flat().join(' ')}
            </p>
          </>
        )
      })}
    </section>
  ))
}

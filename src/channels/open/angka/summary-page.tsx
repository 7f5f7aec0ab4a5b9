import type { ComponentChildren, VNode } from 'preact'
import { LinkList } from '../../../platform/web/link-list.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { KANTOR_DESA } from '../../citizen/help/kantor-pages.tsx'
import { limaTOf, rangeOf } from '../../../measures/indikator/find-indikator.ts'
import { sayCounts, sayIndikator, sayLabel } from '../../../measures/indikator/indikator-words.ts'
import { cakupanOf } from '../../../measures/indikator/pages/cakupan.ts'
import { Figures, NilaiCell } from '../../../measures/indikator/pages/lima-t.tsx'
import { pathOfBantuan } from '../bantuan/bantuan-page.tsx'
import { SearchForm } from './angka-pages.tsx'
import { above, type AngkaProps, listHal, nameHal, pathOf, pathOfPeta, sayHal } from './angka-words.ts'
import { hasPart, type Part, PARTS, pathOfPart, sayPart } from './parts.ts'

/** Digits of a code. */
const [KABKOTA, DESA] = [4, 10]
const RECEIVES = 'penerima.'

/** A finished month of a place in three screens of a telephone: who receives, who is behind, the five T, and links to the rest. */
export function SummaryPage(props: AngkaProps): VNode {
  const { context, periode, kode, names } = props
  const { angka } = wordsIn(context.bahasa)
  const bulan = formatPeriode(context.bahasa, periode)
  return (
    <Page
      context={context}
      judul={`${angka.judul}: ${names.counted(kode)}, ${bulan}`}
      kembali={addressOf(context.bahasa, kode === '' ? '/' : pathOf(periode, above(kode)))}
    >
      <Figures>
        <h1>
          <span class="redup">{`${angka.judul}, ${bulan}`}</span> {names.counted(kode)}
        </h1>
        <div class="sekilas">
          <Counts {...props} />
          <SearchForm context={context} periode={periode} />
          {kode.length <= KABKOTA && <Coverage {...props} />}
          {kode.length <= KABKOTA && <FiveT {...props} />}
        </div>
        {kode.length === DESA && <VillageLinks context={context} kode={kode} />}
        <MoreLinks {...props} />
        {kode.length > KABKOTA && <Below {...props} />}
      </Figures>
    </Page>
  )
}

/** Programmes count families or people, so no bars compare them. */
function Counts({ context: { bahasa }, periode, months, names }: AngkaProps): VNode {
  const { angka } = wordsIn(bahasa)
  const figures = months.get(periode) ?? {}
  const known = listHal([figures])
  const programs = known.filter((hal) => hal.startsWith(RECEIVES))
  return (
    <section class="sekilas__jumlah">
      <dl>
        {['terdaftar', ...known.filter((hal) => hal === 'median_hari')].map((hal) => (
          <div>
            <dt>{nameHal(bahasa, hal, names)}</dt>
            <dd class={figures[hal] ? 'sekilas__angka' : undefined}>{sayHal(bahasa, figures, hal)}</dd>
          </div>
        ))}
      </dl>
      {programs.length > 0 && (
        <div>
          <h2>{angka.ringkas.penerima}</h2>
          <ul>
            {programs.map((hal) => (
              <li>
                <span>{names.program(hal.slice(RECEIVES.length))}</span>{' '}
                <strong>{sayHal(bahasa, figures, hal)}</strong>
              </li>
            ))}
          </ul>
        </div>
      )}
      <p class="redup">{angka.ringkas.puluhan}</p>
    </section>
  )
}

function Coverage(props: AngkaProps): VNode {
  const { bahasa } = props.context
  const { cakupan: kata, ringkas } = wordsIn(bahasa).angka
  const cakupan = cakupanOf(props.all, props.periode)
  const meaning = cakupan?.kode === 'cakupan' ? ringkas.termiskin : ringkas.tanpaDesil
  return (
    <Card {...props} bagian="cakupan">
      <p class="redup">{cakupan ? meaning : kata.belum}</p>
      {cakupan && (
        <ul>
          {cakupan.lines.map(({ nilai, isBehind }) => (
            <li>
              <span>
                {sayLabel(bahasa, nilai.kelompok)}{' '}
                {isBehind && <span class="arah--buruk">{kata.tertinggal}</span>}
              </span>{' '}
              {rangeOf(nilai) ? (
                <NilaiCell bahasa={bahasa} nilai={nilai} />
              ) : (
                <span class="redup">{sayLabel(bahasa, 'sedikit')}</span>
              )}
            </li>
          ))}
        </ul>
      )}
    </Card>
  )
}

function FiveT(props: AngkaProps): VNode {
  const { bahasa } = props.context
  return (
    <Card {...props} bagian="lima-t">
      <ul>
        {limaTOf(props.all, props.periode).map(({ nilai }) => (
          <li>
            <span>{sayIndikator(bahasa, nilai.kode).nama}</span> <NilaiCell bahasa={bahasa} nilai={nilai} />
            {nilai.selang && <p class="redup">{`${nilai.program}. ${sayCounts(bahasa, nilai)}`}</p>}
          </li>
        ))}
      </ul>
    </Card>
  )
}

/** A subject in brief, whose heading leads to all of it. */
function Card(props: AngkaProps & { bagian: Part; children: ComponentChildren }): VNode {
  return (
    <section id={props.bagian}>
      <h2>
        <PartLink {...props} />
      </h2>
      {props.children}
    </section>
  )
}

function PartLink({ context: { bahasa }, periode, kode, bagian }: AngkaProps & { bagian: Part }): VNode {
  // the figures about needs stand among the indicators, and have an anchor of their own
  const id = bagian === 'indikator' ? 'akomodasi' : undefined
  return (
    <a id={id} href={addressOf(bahasa, pathOfPart(periode, kode, bagian))}>
      {sayPart(bahasa, bagian)}
    </a>
  )
}

function MoreLinks(props: AngkaProps): VNode {
  const { context, periode, kode, hasPeta } = props
  const { angka, peta, rancangan } = wordsIn(context.bahasa)
  const parts = PARTS.filter((one) => one !== 'cakupan' && one !== 'lima-t' && hasPart(props, one))
  const linkTo = (path: string, text: string): VNode => (
    <li>
      <a href={addressOf(context.bahasa, path)}>{text}</a>
    </li>
  )
  return (
    <ul class="petak-tautan">
      {kode.length === KABKOTA && linkTo(pathOfBantuan(kode), angka.uang.judul)}
      {kode.length < DESA && linkTo(pathOfPeta(periode, kode), hasPeta ? peta.buka : peta.batang)}
      {parts.map((bagian) => (
        <li id={bagian}>
          <PartLink {...props} bagian={bagian} />
        </li>
      ))}
      {linkTo('/angka/cara', angka.t.cara)}
      {kode === '' && linkTo('/rancangan', rancangan.judul)}
    </ul>
  )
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

/** A subdistrict or village is too small for the five T. */
function Below({ context, periode, kode, names }: AngkaProps) {
  const regency = kode.slice(0, KABKOTA)
  const text = fill(wordsIn(context.bahasa).angka.t.kabupaten, { wilayah: names.place(regency) })
  return <LinkList context={context} links={[[pathOf(periode, regency), text]]} />
}

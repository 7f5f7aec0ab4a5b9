import { Button } from '../../../platform/web/components/button/button.tsx'
import { Page, type PageContext } from '../../../platform/web/page.tsx'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, wordsIn } from '../../../platform/lib/words/words.ts'
import { FigureTable } from '../../../measures/indikator/pages/charts.tsx'
import { AreaBars, rankAreas } from '../../../measures/peta/pages/area-bars.tsx'
import type { Area } from '../../../measures/peta/pages/draw-peta.tsx'
import { Figures } from '../../../measures/indikator/pages/lima-t.tsx'
import { ShadedPeta } from '../../../measures/peta/pages/shaded-peta.tsx'
import { type AngkaProps, type Names, pathOf, pathOfPeta } from './angka-words.ts'
import type { Measure } from './peta-measures.ts'
import type { Peta } from './read-peta.ts'

export interface PetaProps {
  context: PageContext
  periode: string
  kode: string
  names: Names
  peta: Peta
  measures: readonly Measure[]
  measure: Measure
  areas: readonly Area[]
}

const LEVEL_KEYS = { 2: 'provinsi', 4: 'kabkota', 6: 'kecamatan', 10: 'desa' } as const

/** One number of the regions inside a place, as a map and as a table. Without real boundaries: as bars. */
export function PetaPage(props: PetaProps) {
  const { context, periode, kode, names, peta, measure, areas } = props
  const { bahasa } = context
  const { peta: kata, angka } = wordsIn(bahasa)
  const place = `${names.counted(kode)}, ${formatPeriode(bahasa, periode)}`
  const isDrawn = peta.regions.some(({ batas }) => batas && !batas.buatan)
  return (
    <Page
      context={context}
      judul={`${isDrawn ? kata.judul : kata.batang}: ${place}`}
      kembali={addressOf(bahasa, pathOf(periode, kode))}
    >
      <Figures>
        <h1>
          <span class="redup">{place}</span> {measure.nama}
        </h1>
        <Choose {...props} />
        {isDrawn ? <Shaded {...props} /> : <AreaBars areas={areas} isPercent={measure.isPercent} />}
        <p>{measure.isPercent ? angka.caraPersen[0] : angka.puluhan}</p>
        <p>
          <a
            class="govuk-link tautan-besar"
            href={`${pathOfPeta(periode, kode)}.geojson?tingkat=${peta.digits}`}
          >
            {kata.unduh}
          </a>
        </p>
        <Months {...props} />
      </Figures>
    </Page>
  )
}

/** The same map in the other months. */
function Months({ context: { bahasa }, periode, kode, peta, measure }: PetaProps) {
  const { pilihBulan } = wordsIn(bahasa).angka
  const others = peta.months.filter((one) => one !== periode)
  if (others.length === 0) return null
  const query = new URLSearchParams({ angka: measure.key, tingkat: String(peta.digits) }).toString()
  return (
    <nav aria-label={pilihBulan}>
      <h2 class="govuk-heading-m">{pilihBulan}</h2>
      <ul class="kaki__daftar">
        {others.map((one) => (
          <li>
            <a class="govuk-link" href={`${addressOf(bahasa, pathOfPeta(one, kode))}?${query}`}>
              {formatPeriode(bahasa, one)}
            </a>
          </li>
        ))}
      </ul>
    </nav>
  )
}

function Choose({ context, peta, measures, measure }: PetaProps) {
  const { peta: kata } = wordsIn(context.bahasa)
  const levels = Object.entries(LEVEL_KEYS).filter(([digits]) => peta.levels.includes(Number(digits)))
  return (
    <form class="peta__pilih">
      <label>
        {kata.angka}
        <select class="govuk-select" name="angka">
          {measures.map(({ key, nama }) => (
            <option value={key} selected={key === measure.key}>
              {nama}
            </option>
          ))}
        </select>
      </label>
      <label>
        {kata.menurut}
        <select class="govuk-select" name="tingkat">
          {levels.map(([digits, key]) => (
            <option value={digits} selected={Number(digits) === peta.digits}>
              {kata.tingkat[key]}
            </option>
          ))}
        </select>
      </label>
      <Button classes="tombol-kedua">{kata.tampilkan}</Button>
    </form>
  )
}

function Shaded({ context: { bahasa }, peta, measure, areas }: PetaProps) {
  const origins = peta.regions.flatMap(({ batas }) => batas ?? [])
  const note = wordsIn(bahasa).peta.lihatTabel
  const { angka } = wordsIn(bahasa)
  const rows = rankAreas(areas).map(({ nama, text, href }) => [<a href={href ?? ''}>{nama}</a>, text])
  return (
    <>
      <ShadedPeta
        bahasa={bahasa}
        areas={areas}
        origins={origins}
        unit={measure.isPercent ? '%' : ''}
        note={note}
      />
      <FigureTable caption={measure.nama} head={[angka.wilayah, angka.t.nilai]} rows={rows} />
    </>
  )
}

/** A picture of the map that leads to it. It is a file of its own, so that the page stays light. */
export function PetaLink({ context: { bahasa }, periode, kode, hasPeta, angka }: PetaLinkProps) {
  if (!hasPeta) return null
  const path = addressOf(bahasa, pathOfPeta(periode, kode))
  const query = angka === undefined ? '' : `?angka=${angka}`
  return (
    <p class="peta__tautan">
      <a href={path + query}>
        <img src={`${path}.svg${query}`} alt="" loading="lazy" width="560" height="300" />
        {wordsIn(bahasa).peta.buka}
      </a>
    </p>
  )
}

/** `angka`: what the map is shaded by, if not the registered people. */
type PetaLinkProps = Pick<AngkaProps, 'context' | 'periode' | 'kode' | 'hasPeta'> & { angka?: string }

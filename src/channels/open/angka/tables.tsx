import { type Cell, Table } from '../../../platform/web/components/table/table.tsx'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { Bar } from '../../../measures/indikator/pages/charts.tsx'
import { sayCount } from '../../../measures/indikator/pages/say-nilai.ts'
import { ALASAN, type Figures } from '../../../measures/published/angka/angka.ts'
import {
  type AngkaProps,
  COMPARE_BY,
  type CompareBy,
  listHal,
  nameHal,
  pathOf,
  sayHal,
} from './angka-words.ts'

/** The page of an earlier month shows the ones before it. */
const MONTHS_SHOWN = 4
/** The numbers of each group. */
const GROUPS: Readonly<Record<CompareBy, readonly string[]>> = {
  bantuan: ['terdaftar', 'penerima'],
  penduduk: ['bagian_terdaftar', 'per_seribu'],
  usulan: ['masuk', 'ditetapkan', 'tidak', 'median_hari', 'tanpa_putusan'],
}

const numeric = (text: string): Cell => ({ text, format: 'numeric' })

const withBar = (text: string, width: number): Cell => ({
  text: [text, <Bar parts={[{ width, shade: 3 }]} />],
  format: 'numeric',
})

/** A table that is wider than a telephone scrolls by itself. */
function Wide(props: { caption: string; head: readonly Cell[]; rows: readonly (readonly Cell[])[] }) {
  return (
    <div class="gulir" tabIndex={0} role="region" aria-label={props.caption}>
      <Table {...props} captionClasses="govuk-table__caption--m" firstCellIsHeader />
    </div>
  )
}

/** All numbers of a place, with the months beside each other: the chosen one first, then the ones before. */
export function MonthsSection({ context, periode, months, names }: AngkaProps) {
  const { bahasa } = context
  const { angka } = wordsIn(bahasa)
  const shown = [...months].filter(([one]) => one <= periode).slice(0, MONTHS_SHOWN)
  return (
    <Wide
      caption={angka.bulanan}
      head={[{ text: angka.hal }, ...shown.map(([one]) => numeric(formatPeriode(bahasa, one)))]}
      rows={listHal(shown.map(([, figures]) => figures)).map((hal) => [
        { text: nameHal(bahasa, hal, names) },
        ...shown.map(([, figures]) => numeric(sayHal(bahasa, figures, hal))),
      ])}
    />
  )
}

/** Why proposals were refused, the most frequent reason first. */
export function ReasonSection({ context, figures }: { context: PageContext; figures: Figures }) {
  const { angka } = wordsIn(context.bahasa)
  const known = ALASAN.flatMap((alasan) => {
    const jumlah = figures[`tidak.${alasan}`]
    return jumlah === undefined ? [] : [{ alasan, jumlah }]
  })
  if (known.length === 0) return null
  return (
    <Table
      caption={angka.alasanJudul}
      captionClasses="govuk-table__caption--m"
      firstCellIsHeader
      rows={known
        .toSorted((a, b) => b.jumlah - a.jumlah)
        .map(({ alasan, jumlah }) => [
          { text: angka.alasan[alasan] },
          numeric(sayCount(context.bahasa, jumlah)),
        ])}
    />
  )
}

/** The places inside this one, side by side. */
export function CompareSection(props: AngkaProps) {
  const { context, periode, kode, inside, names } = props
  const { bahasa } = context
  const { angka } = wordsIn(bahasa)
  const path = addressOf(bahasa, pathOf(periode, kode))
  const all = listHal(inside.values())
  const of = (group: CompareBy) => all.filter((hal) => GROUPS[group].includes(hal.split('.')[0] ?? ''))
  const has = (group: CompareBy) => of(group).length > 0
  // a month without a list has only its proposals
  const compareBy = has(props.compareBy) || !has('usulan') ? props.compareBy : 'usulan'
  const hals = of(compareBy)
  const rows = [...inside].toSorted(([a], [b]) => names.place(a).localeCompare(names.place(b), 'id'))
  const most = Math.max(...rows.map(([, figures]) => figures[hals[0] ?? ''] ?? 0))
  return (
    <section id="wilayah">
      <Wide
        caption={fill(angka.banding, { wilayah: names.place(kode) })}
        head={[{ text: angka.wilayah }, ...hals.map((hal) => numeric(nameHal(bahasa, hal, names)))]}
        rows={rows.map(([one, figures]) => [
          {
            text: (
              <a class="govuk-link" href={addressOf(bahasa, pathOf(periode, one))}>
                {names.counted(one)}
              </a>
            ),
          },
          ...hals.map((hal, at) =>
            at === 0 && most > 0
              ? withBar(sayHal(bahasa, figures, hal), (100 * (figures[hal] ?? 0)) / most)
              : numeric(sayHal(bahasa, figures, hal)),
          ),
        ])}
      />
      {COMPARE_BY.filter((one) => one !== compareBy && has(one)).map((one) => (
        <p class="govuk-body">
          <a class="govuk-link tautan-besar" href={`${path}?menurut=${one}#wilayah`}>
            {angka.bandingkan[one]}
          </a>
        </p>
      ))}
    </section>
  )
}

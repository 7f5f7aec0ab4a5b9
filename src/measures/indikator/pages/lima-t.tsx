import type { ComponentChildren } from 'preact'
import { FIGURES_STYLE } from '../../../platform/web/css/stylesheet.ts'
import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { limaTOf, type Nilai, pickNilai, rangeOf, type TepatNilai } from '../find-indikator.ts'
import { sayFigure, sayFirst, sayIndikator, sayLabel, sayNeeded } from '../indikator-words.ts'
import type { Change } from '../change.ts'
import { sayChange } from './say-change.ts'
import { Bar, FigureTable, Interval, Sparkline } from './charts.tsx'
import { sayCounts, sayMargin, sayNilai, sayUnknown } from './say-nilai.ts'

/** The stored figures of a place, and where each one leads: to its method for the public, to its cases for officers. */
export interface FiguresProps {
  bahasa: Bahasa
  periode: string
  all: readonly Nilai[]
  hrefOf: (nilai: Nilai) => string
}

/** Around the figures of a page. They have a style sheet of their own, so that other pages stay small. */
export function Figures({ children }: { children: ComponentChildren }) {
  return (
    <div class="ukuran">
      <link rel="stylesheet" href={FIGURES_STYLE.path} />
      {children}
    </div>
  )
}

/** The five T as five figures with their trends, and the same as a table. */
export function LimaT({
  bahasa,
  periode,
  all,
  hrefOf,
  changes,
}: FiguresProps & { changes: readonly Change[] }) {
  const { t } = wordsIn(bahasa).angka
  const five = limaTOf(all, periode)
  const months = [...new Set(all.map((one) => one.periode))]
  const counted = five.flatMap(({ tren }) => tren.map((one) => one.periode))
  const shown = [...new Set([periode, ...counted.filter((one) => months.includes(one))])]
    .toSorted()
    .toReversed()
  return (
    <section id="lima-t">
      <h2>{t.judul}</h2>
      <ul class="lima">
        {five.map(({ tepat, nilai, tren }) => (
          <li>
            <h3>{sayLabel(bahasa, tepat)}</h3>
            <a href={hrefOf(nilai)}>{sayIndikator(bahasa, nilai.kode).nama}</a>
            <Headline bahasa={bahasa} nilai={nilai} />
            <Trend bahasa={bahasa} all={all} tepat={tepat} nilai={nilai} tren={tren} changes={changes} />
          </li>
        ))}
      </ul>
      <CorrectionNote bahasa={bahasa} all={five.flatMap(({ tren }) => tren)} />
      <details>
        <summary>{t.tabel}</summary>
        <FigureTable
          caption={t.tabel}
          isQuiet
          head={[t.bulan, ...five.map(({ nilai }) => sayIndikator(bahasa, nilai.kode).nama)]}
          rows={shown.map((one) => [
            formatPeriode(bahasa, one),
            ...five.map(({ nilai: { kode, program } }) => {
              const found = pickNilai(all, { kode, program, periode: one })
              // a survey is about one month, and says nothing about the next
              return found.periode === one ? sayNilai(bahasa, found) : sayLabel(bahasa, 'tidak_diketahui')
            }),
          ])}
        />
      </details>
    </section>
  )
}

/** A percentage is large; words in its place are not. */
export function Headline({ bahasa, nilai }: { bahasa: Bahasa; nilai: Nilai }) {
  const kind = nilai.keadaan === 'di_bawah' || rangeOf(nilai) === null ? 'kata' : 'rentang'
  const [figure, margin] = [sayFigure(bahasa, nilai), sayMargin(rangeOf(nilai))]
  const first = sayFirst(bahasa, nilai)
  return (
    <div>
      <div class={nilai.keadaan === 'ada' ? 'besar' : `besar besar--${kind}`}>
        {figure}
        {margin && <small class="redup">{margin}</small>}
      </div>
      {first !== '' && (
        <p class="arah">
          <strong class="arah--ralat">{first}</strong>
        </p>
      )}
    </div>
  )
}

/** Why figures of these have a mark, and the file of all corrections. Nothing where none has one. */
export function CorrectionNote({ bahasa, all }: Pick<FiguresProps, 'bahasa' | 'all'>) {
  const corrected = all.find(({ terbit }) => terbit?.isCorrected)
  if (!corrected) return null
  const { ralat } = wordsIn(bahasa).angka
  return (
    <p class="redup">
      {ralat.kata}{' '}
      <a href={`/angka/indikator/${corrected.kode_wilayah || 'indonesia'}/csv?ralat=ya`}>{ralat.unduh}</a>
    </p>
  )
}

function Trend(
  props: Pick<FiguresProps, 'bahasa' | 'all'> &
    TepatNilai & { tren: readonly Nilai[]; changes: readonly Change[] },
) {
  const { bahasa, all, tepat, nilai, tren } = props
  const { t } = wordsIn(bahasa).angka
  if (nilai.keadaan === 'tidak_diketahui') {
    const last = tren.findLast((one) => rangeOf(one) !== null)
    const said = last && { nilai: sayNilai(bahasa, last), bulan: formatPeriode(bahasa, last.periode) }
    return (
      <p class="arah">
        {[sayUnknown(bahasa, nilai, all), sayNeeded(bahasa, tepat), said ? fill(t.terakhir, said) : []]
          .flat()
          .join(' ')}
      </p>
    )
  }
  if (rangeOf(nilai) === null) return <p class="arah">{sayCounts(bahasa, nilai)}</p>
  if (nilai.selang && nilai.persen !== null) {
    const label = [nilai.program, sayCounts(bahasa, nilai)].filter(Boolean).join('. ')
    return (
      <>
        <Interval label={label} nilai={nilai.persen} {...nilai.selang} />
        <p class="arah">{label}</p>
      </>
    )
  }
  const change = props.changes.find(({ now }) => now.kode === nilai.kode)
  if (!change) return <p class="arah">{t.tanpaTren}</p>
  const { kind, before, isBetter } = change
  const text = sayChange(bahasa, change)
  // a rising line would claim what the words do not
  if (kind === 'mix' || kind === 'redefined') return <p class="arah">{text}</p>
  const known = tren.filter(({ periode }) => periode >= before.periode).map(rangeOf)
  return (
    <>
      <Sparkline label={text} values={known} />
      <p class="arah">
        {isBetter !== null && (
          <strong class={isBetter ? 'arah--baik' : 'arah--buruk'}>{isBetter ? t.membaik : t.memburuk}</strong>
        )}{' '}
        {text}
      </p>
    </>
  )
}

/** A figure in a table, above its bar. */
export function NilaiCell({ bahasa, nilai, href }: { bahasa: Bahasa; nilai: Nilai; href?: string }) {
  const [text, share] = [sayNilai(bahasa, nilai) + sayMargin(rangeOf(nilai)), rangeOf(nilai)]
  if (nilai.keadaan === 'tidak_diketahui') return <span class="redup">{text}</span>
  return (
    <>
      {href === undefined ? <strong>{text}</strong> : <a href={href}>{text}</a>}
      {share !== null && (
        <Bar
          parts={[
            ...(share.nilai === null ? [{ width: share.atas, shade: 1 }] : []),
            { width: share.nilai ?? share.bawah, shade: 3 },
          ]}
        />
      )}
    </>
  )
}

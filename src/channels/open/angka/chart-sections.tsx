import { formatAngka, formatPeriode } from '../../../platform/lib/words/format.ts'
import { fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { FigureTable, LineChart } from '../../../measures/indikator/pages/charts.tsx'
import { type AngkaProps, sayHal } from './angka-words.ts'

/** How many people are in the register of this place, month by month. */
export function TrendSection({ context, periode, kode, months }: AngkaProps) {
  const { bahasa } = context
  const { angka } = wordsIn(bahasa)
  const known = [...months]
    .toReversed()
    .filter(([one, figures]) => one <= periode && figures['terdaftar'] !== undefined)
  // proposals are counted by regency
  const columns = kode.length > 4 ? (['terdaftar'] as const) : (['terdaftar', 'ditetapkan'] as const)
  const [first, last] = [known[0], known.at(-1)]
  const isFlat = new Set(known.map(([, figures]) => figures['terdaftar'])).size < 2
  if (!first || !last || isFlat) return null
  const temuan = fill(angka.temuanTerdaftar, {
    awal: sayHal(bahasa, first[1], 'terdaftar'),
    akhir: sayHal(bahasa, last[1], 'terdaftar'),
    bulan: formatPeriode(bahasa, first[0]),
  })
  return (
    <figure class="gambar">
      <figcaption>
        <h2 class="govuk-heading-m">{angka.garisTerdaftar}</h2>
        <p class="govuk-body">{temuan}</p>
      </figcaption>
      <LineChart
        label={`${angka.garisTerdaftar}. ${temuan}`}
        values={known.map(([, figures]) => figures['terdaftar'] ?? null)}
        months={[formatPeriode(bahasa, first[0]), formatPeriode(bahasa, last[0])]}
        say={(value) => formatAngka(bahasa, value)}
      />
      <details>
        <summary>{angka.t.tabelnya}</summary>
        <FigureTable
          caption={angka.garisTerdaftar}
          isQuiet
          head={[angka.t.bulan, ...columns.map((hal) => angka.cara[hal].nama)]}
          rows={known
            .toReversed()
            .map(([one, figures]) => [
              formatPeriode(bahasa, one),
              ...columns.map((hal) => sayHal(bahasa, figures, hal)),
            ])}
        />
      </details>
    </figure>
  )
}

import { formatAngka, formatPeriode } from '../../../platform/lib/words/format.ts'
import { addressOf, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { FigureTable, LineChart } from '../../../measures/indikator/pages/charts.tsx'
import { type AngkaProps, pathOf, sayHal } from './angka-words.ts'
import { type Tile, TileMap } from './chart.tsx'
import { MAP } from './map.ts'

/** The provinces as squares that lead to their pages. */
export function MapSection({ context, periode, inside, names }: AngkaProps) {
  const { angka } = wordsIn(context.bahasa)
  const countOf = (kode: string) => inside.get(kode)?.['terdaftar'] ?? 0
  const [most = ''] = [...inside.keys()].toSorted((a, b) => countOf(b) - countOf(a))
  if (countOf(most) === 0) return null
  const tiles = Object.keys(MAP).map((kode): Tile => {
    const href = inside.has(kode) ? addressOf(context.bahasa, pathOf(periode, kode)) : null
    const { own, semua } = names.coverage(kode)
    const kelas = classOf(countOf(kode), countOf(most))
    return { kode, nama: names.counted(kode), href, kelas, jumlah: own.length, semua }
  })
  const temuan = `${fill(angka.temuanPeta, { wilayah: names.place(most) })} ${angka.petaKelas}`
  const isPart = tiles.some(({ jumlah, semua }) => jumlah > 0 && jumlah < semua)
  return (
    <figure class="gambar">
      <figcaption>
        <h2 class="govuk-heading-m">{angka.petaJudul}</h2>
        <p class="govuk-body">{temuan}</p>
        {isPart && <p class="govuk-body">{wordsIn(context.bahasa).peta.sebagian}</p>}
      </figcaption>
      <div class="gulir" tabIndex={0} role="region" aria-label={angka.petaJudul}>
        <TileMap judul={angka.petaJudul} tiles={tiles} />
      </div>
    </figure>
  )
}

/** The class of a value, in quarters of the largest value; 0 when there is no value. */
function classOf(value: number, largest: number): Tile['kelas'] {
  const quarter = Math.ceil((value / largest) * 4)
  return quarter >= 4 ? 4 : quarter === 3 ? 3 : quarter === 2 ? 2 : quarter === 1 ? 1 : 0
}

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

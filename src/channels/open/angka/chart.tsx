import { MAP } from './map.ts'

/** A square for each province, with one of five classes: 0 means that there is no number. */
export interface Tile {
  kode: string
  nama: string
  /** The page of the province; null: it has no numbers. */
  href: string | null
  kelas: 0 | 1 | 2 | 3 | 4
}

const SIDE = 20
/** The height of a square's name. */
const NAME = 5
/** A longer name is made narrower, so that it stays in its square. */
const MOST_LETTERS = 5

/**
 * The provinces as equal squares, each a link. Classes differ in the number of lines across the square, not only in colour; the
 * numbers are in the table.
 */
export function TileMap({ judul, tiles }: { judul: string; tiles: readonly Tile[] }) {
  const places = Object.values(MAP)
  const width = (Math.max(...places.map(([column]) => column)) + 1) * SIDE
  const height = (Math.max(...places.map(([, row]) => row)) + 1) * SIDE
  return (
    <svg class="peta" role="group" aria-label={judul} viewBox={`0 0 ${width} ${height}`}>
      {tiles.map((tile) =>
        tile.href === null ? (
          <Square {...tile} />
        ) : (
          <a href={tile.href} aria-label={tile.nama}>
            <Square {...tile} />
          </a>
        ),
      )}
    </svg>
  )
}

function Square({ kode, nama, kelas }: Tile) {
  const [column, row, short] = MAP[kode] ?? [0, 0, '']
  const [x, y] = [column * SIDE + 1, row * SIDE + 1]
  const inner = SIDE - 2
  // below the name
  const lines = Array.from({ length: kelas }, (_, at) => y + NAME + ((at + 1) * (inner - NAME)) / (kelas + 1))
  return (
    <>
      <title>{nama}</title>
      <rect x={x} y={y} width={inner} height={inner} class={`peta__petak peta__petak--${kelas}`} />
      {lines.map((at) => (
        <line x1={x} x2={x + inner} y1={at} y2={at} class="peta__garis" />
      ))}
      <text
        x={x + 1}
        y={y + NAME}
        font-size="5"
        {...(short.length > MOST_LETTERS && { textLength: inner - 2, lengthAdjust: 'spacingAndGlyphs' })}
      >
        {short}
      </text>
    </>
  )
}

/** One point of a line: the month, its value, and both as text. */
export interface Point {
  nama: string
  nilai: number | null
}

const WIDTH = 600
const HEIGHT = 200
const PAD = 10

/** Months from left to right, with a dashed line at `acuan`, if there is one. The line has a gap where a value is missing. */
export function LineChart(props: {
  id: string
  judul: string
  temuan: string
  points: readonly Point[]
  acuan?: number
}) {
  const { acuan } = props
  const values = props.points.flatMap(({ nilai }) => (nilai === null ? [] : [nilai]))
  const top = Math.max(acuan ?? 0, ...values) * 1.1 || 1
  const xOf = (at: number) => PAD + (at * (WIDTH - 2 * PAD)) / Math.max(1, props.points.length - 1)
  const yOf = (value: number) => HEIGHT - PAD - (value / top) * (HEIGHT - 2 * PAD)
  const path = props.points
    .map(({ nilai }, at) => {
      if (nilai === null) return ''
      const isFirst = at === 0 || props.points[at - 1]?.nilai === null
      return `${isFirst ? 'M' : 'L'}${xOf(at).toFixed(1)} ${yOf(nilai).toFixed(1)}`
    })
    .join('')
  return (
    <svg
      class="garis"
      role="img"
      aria-labelledby={`${props.id}-judul ${props.id}-temuan`}
      viewBox={`0 0 ${WIDTH} ${HEIGHT}`}
    >
      <title id={`${props.id}-judul`}>{props.judul}</title>
      <desc id={`${props.id}-temuan`}>{props.temuan}</desc>
      <line x1={PAD} x2={WIDTH - PAD} y1={yOf(0)} y2={yOf(0)} class="garis__nol" />
      {acuan !== undefined && (
        <line x1={PAD} x2={WIDTH - PAD} y1={yOf(acuan)} y2={yOf(acuan)} class="garis__acuan" />
      )}
      <path d={path} class="garis__isi" />
      {props.points.map(({ nilai }, at) =>
        nilai === null ? null : <circle cx={xOf(at)} cy={yOf(nilai)} r="5" class="garis__titik" />,
      )}
    </svg>
  )
}

import type { ComponentChildren } from 'preact'
import type { Share } from '../../../core/disclosure/share.ts'
import { sum } from '../../../platform/lib/sum.ts'

// Positions are percentages of the chart, so that it fits any width while its text keeps its size.

const percent = (value: number) => `${value.toFixed(1)}%`

/** The values that the lower and the upper edge of a chart stand for. */
interface Range {
  low: number
  high: number
}

interface LineProps {
  /** What the line shows, for those who cannot see it. */
  label: string
  /** From left to right. The line has a gap where a value is unknown, and a bar where it is known only as a range. */
  values: readonly (number | Share | null)[]
  range: Range
}

/** A narrower range of percentages would make rounding look like a change. */
const LEAST_RANGE = 30
const STEP = 10

/** A small line of percentages between two round ones, which stand beside it; its last point is marked. */
export function Sparkline({ label, values }: Omit<LineProps, 'range'>) {
  const known = values.flatMap(endsOf)
  const top = Math.ceil(Math.max(...known) / STEP) * STEP
  const low = Math.max(0, Math.min(Math.floor(Math.min(...known) / STEP) * STEP, top - LEAST_RANGE))
  const range = { low, high: Math.max(top, low + LEAST_RANGE) }
  return (
    <svg class="tren tren--kecil" role="img" aria-label={label}>
      {[range.low, range.high].map((value) => (
        <>
          <line
            x2="100%"
            y1={percent(yOf(value, range))}
            y2={percent(yOf(value, range))}
            class="tren__skala"
          />
          <text x="-6" y={percent(yOf(value, range))} dy="5" text-anchor="end">{`${value}%`}</text>
        </>
      ))}
      <Line values={values} range={range} />
    </svg>
  )
}

/** One number, the two ends of a range, or nothing. */
function endsOf(value: number | Share | null): number[] {
  if (value === null) return []
  if (typeof value === 'number') return [value]
  const point = value.nilai
  return point === null ? [value.bawah, value.atas] : [point]
}

/** A line from zero, with its scale, its first and last month, and a dashed line at `acuan`. */
export function LineChart(props: {
  label: string
  values: LineProps['values']
  months: readonly [first: string, last: string]
  say: (value: number) => string
  acuan?: number | undefined
}) {
  const { label, values, months, say, acuan } = props
  const range = { low: 0, high: roundUp(Math.max(acuan ?? 0, ...values.flatMap(endsOf))) }
  const across = (value: number, kind: string) => (
    <line x2="100%" y1={percent(yOf(value, range))} y2={percent(yOf(value, range))} class={kind} />
  )
  return (
    <svg class="tren tren--besar" role="img" aria-label={label}>
      {[0, range.high / 2, range.high].map((value) => (
        <>
          {across(value, 'tren__skala')}
          <text y={percent(yOf(value, range))} dy="-5">
            {say(value)}
          </text>
        </>
      ))}
      <Line values={values} range={range} />
      {acuan !== undefined && across(acuan, 'acuan')}
      <text y="100%" dy="22">
        {months[0]}
      </text>
      <text x="100%" y="100%" dy="22" text-anchor="end">
        {months[1]}
      </text>
    </svg>
  )
}

/** The next round number whose half is whole: 2, 4, 6, 8, 10, 20, 40 ... */
function roundUp(value: number): number {
  const step = 2 * 10 ** Math.max(0, Math.ceil(Math.log10(value || 1)) - 1)
  return Math.max(step, Math.ceil(value / step) * step)
}

const yOf = (value: number, { low, high }: Range) => 100 - ((value - low) / (high - low)) * 100

function Line({ values, range }: Omit<LineProps, 'label'>) {
  const xOf = (at: number) => (values.length === 1 ? 50 : (at / (values.length - 1)) * 100)
  const runs: { x: number; y: number; ends: number[] }[][] = []
  for (const [at, value] of values.entries()) {
    if (value === null) continue
    if ((values[at - 1] ?? null) === null) runs.push([])
    const ends = endsOf(value).map((one) => yOf(one, range))
    runs.at(-1)?.push({ x: xOf(at), y: sum(ends) / ends.length, ends })
  }
  const bars = runs.flat().filter(({ ends }) => ends.length > 1)
  const through = (run: (typeof runs)[number]) =>
    run.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')
  const area = (run: (typeof runs)[number]) => `M${run[0]?.x.toFixed(1)} 100L${through(run)}V100Z`
  const marked = runs.flatMap((run, at) => (run.length === 1 || at === runs.length - 1 ? run.slice(-1) : []))
  return (
    <>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path d={runs.map(area).join('')} class="tren__bidang" />
        <path d={runs.map((run) => `M${through(run)}`).join('')} class="tren__garis" />
        {bars.length > 0 && (
          <path
            d={bars
              .map(({ x, ends }) => `M${x.toFixed(1)} ${ends.map((y) => y.toFixed(1)).join('V')}`)
              .join('')}
            class="tren__garis tren__rentang"
          />
        )}
      </svg>
      {marked.map(
        ({ x, y, ends }) => ends.length === 1 && <circle cx={percent(x)} cy={percent(y)} r="4.5" />,
      )}
    </>
  )
}

/** An estimate and its interval, on a scale from 0 to 100. */
export function Interval(props: { label: string; nilai: number; bawah: number; atas: number }) {
  return (
    <svg class="tren" role="img" aria-label={props.label}>
      <line x2="100%" y1="50%" y2="50%" class="tren__skala" />
      <rect x={percent(props.bawah)} width={percent(props.atas - props.bawah)} y="30%" height="40%" rx="4" />
      <circle cx={percent(props.nilai)} cy="50%" r="6" />
      <text y="100%" dy="2">
        0%
      </text>
      <text x="100%" y="100%" dy="2" text-anchor="end">
        100%
      </text>
    </svg>
  )
}

/**
 * Bars from the same left edge, each drawn over the one before, as percentages of the width. `shade` 0 to 4 is light to dark. The
 * numbers stand beside it as text.
 */
export function Bar(props: {
  parts: readonly { width: number; shade: number }[]
  /** Where the truth lies. */
  margin?: Share | undefined
  acuan?: number | undefined
}) {
  return (
    <svg class="batang" aria-hidden="true">
      <rect width="100%" height="100%" class="batang__dasar" />
      {props.parts.map(({ width, shade }) => (
        <rect width={percent(Math.min(100, width))} height="100%" class={`batang__${shade}`} />
      ))}
      {props.margin && (
        <rect
          x={percent(props.margin.bawah)}
          width={percent(props.margin.atas - props.margin.bawah)}
          y="40%"
          height="20%"
          class="batang__4"
        />
      )}
      {props.acuan !== undefined && (
        <line x1={percent(props.acuan)} x2={percent(props.acuan)} y1="-25%" y2="125%" class="acuan" />
      )}
    </svg>
  )
}

/** The first cell of each row names it. A table that is wider than a telephone scrolls by itself. */
export function FigureTable(props: {
  caption: string
  /** A heading above the table says the same. */
  isQuiet?: boolean
  head: readonly ComponentChildren[]
  rows: readonly (readonly ComponentChildren[])[]
}) {
  return (
    <div class="ukuran__tabel" tabIndex={0} role="region" aria-label={props.caption}>
      <table>
        {!props.isQuiet && <caption>{props.caption}</caption>}
        <thead>
          <tr>
            {props.head.map((cell) => (
              <th scope="col">{cell}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.rows.map(([name, ...cells]) => (
            <tr>
              <th scope="row">{name}</th>
              {cells.map((cell) => (
                <td>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

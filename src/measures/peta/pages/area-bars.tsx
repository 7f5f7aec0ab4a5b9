import type { VNode } from 'preact'
import { Bar } from '../../indikator/pages/charts.tsx'
import type { Area } from './draw-peta.tsx'

/** The counted regions as labelled bars, in place of a map without real boundaries. The unsure stretch of a range is lighter. */
export function AreaBars({
  areas,
  isPercent = false,
}: {
  areas: readonly Area[]
  isPercent?: boolean
}): VNode {
  const most = isPercent ? 100 : Math.max(1, ...areas.map(({ value, range }) => range?.atas ?? value ?? 0))
  return (
    <ul class="peta-batang">
      {rankAreas(areas).map(({ nama, text, value, range, href }) => (
        <li>
          <a href={href ?? ''}>{nama}</a> <strong>{text}</strong>
          {value !== null && (
            <Bar
              parts={[
                ...(range ? [{ width: (100 * range.atas) / most, shade: 1 }] : []),
                { width: (100 * (range?.bawah ?? value)) / most, shade: 3 },
              ]}
            />
          )}
        </li>
      ))}
    </ul>
  )
}

/** The counted regions, the highest figure first. */
export function rankAreas(areas: readonly Area[]): Area[] {
  return areas
    .filter(({ href }) => href !== null)
    .toSorted((a, b) => (b.value ?? -1) - (a.value ?? -1) || a.nama.localeCompare(b.nama, 'id'))
}

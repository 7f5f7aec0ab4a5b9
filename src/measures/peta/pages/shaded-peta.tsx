import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import type { Origin } from '../batas-store.ts'
import { type Area, drawPeta, HIDDEN_FILL, type Shade, shadesOf, UNCOUNTED_FILL } from './draw-peta.tsx'

interface ShadedProps {
  bahasa: Bahasa
  areas: readonly Area[]
  origins: readonly Origin[]
  /** Stands after each number of the key. */
  unit?: string
  note?: string | undefined
}

/** A shaded map with its key, and where its shapes come from. */
export function ShadedPeta({ bahasa, areas, origins, unit = '', note }: ShadedProps) {
  const { peta: kata } = wordsIn(bahasa)
  const say = (value: number) => formatAngka(bahasa, value) + unit
  const drawn = areas.filter(({ bentuk }) => bentuk !== null)
  const keys = [
    ...shadesOf(areas).map((shade) => [shade.fill, [...new Set(endsOf(shade, areas))].map(say).join(' - ')]),
    ...(drawn.some(({ value, href }) => value === null && href) ? [[HIDDEN_FILL, kata.tertutup]] : []),
    ...(drawn.some(({ href, covered }) => href === null || covered)
      ? [[UNCOUNTED_FILL, kata.tidakDihitung]]
      : []),
  ]
  const sumber = [...new Set(origins.flatMap((one) => (one.buatan ? [] : one.sumber)))].join('; ')
  const lacking = areas.filter(({ bentuk, href }) => bentuk === null && href !== null).length
  return (
    <figure class="peta-warna">
      {drawPeta(areas)}
      <figcaption>
        <ul class="peta__kunci">
          {keys.map(([colour, text]) => (
            <li>
              <svg width="24" height="16" aria-hidden="true">
                <rect width="24" height="16" fill={colour} stroke="#39424e" />
              </svg>
              {text}
            </li>
          ))}
        </ul>
        {drawn.some(({ covered }) => covered) && <p>{kata.sebagian}</p>}
        {origins.some(({ buatan }) => buatan) && (
          <p>
            <strong>{kata.buatan}</strong>
          </p>
        )}
        {sumber !== '' && <p class="redup">{fill(kata.sumber, { sumber })}</p>}
        {note !== undefined && <p class="redup">{note}</p>}
        {lacking > 0 && <p>{fill(kata.tanpaBentuk, { jumlah: formatAngka(bahasa, lacking) })}</p>}
      </figcaption>
    </figure>
  )
}

/** The least and the most that the figures of a shade can be: a key never names the middle of a range. */
function endsOf({ least, most }: Shade, areas: readonly Area[]): number[] {
  const ends = areas.flatMap(({ value, range }) => {
    if (value === null || value < least || value > most) return []
    return range ? [range.bawah, range.atas] : [value]
  })
  return [Math.min(...ends), Math.max(...ends)]
}

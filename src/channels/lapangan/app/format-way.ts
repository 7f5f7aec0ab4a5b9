import {
  bearingOf,
  isPoor,
  metresBetween,
  metresOff,
  type Position,
} from '../../../platform/lib/fields/position.ts'

const WINDS = ['utara', 'timur laut', 'timur', 'tenggara', 'selatan', 'barat daya', 'barat', 'barat laut']

/** "350 m ke timur laut". No direction is given where the two positions' errors could turn it round. */
export function formatWay(here: Position, house: Position): string {
  const metres = metresBetween(here, house)
  const error_m = (here.akurasi_m ?? 0) + metresOff(house)
  if (metres <= error_m) return `Dalam ${formatMetres(metres + error_m)} dari sini`
  const way = `${formatMetres(metres)} ke ${WINDS[Math.round(bearingOf(here, house) / 45) % WINDS.length]}`
  return isPoor(here) || isPoor(house) ? `${way} (±${formatMetres(error_m)})` : way
}

function formatMetres(metres: number): string {
  const tens = Math.max(10, Math.round(metres / 10) * 10)
  return tens < 1000 ? `${tens} m` : `${(metres / 1000).toFixed(1).replace('.', ',')} km`
}

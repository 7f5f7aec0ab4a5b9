// The field app's bundle imports this file.

/** Degrees, and how far off the phone said that it may be. Without `akurasi_m` that is unknown. */
export interface Position {
  lintang: number
  bujur: number
  akurasi_m?: number
}

/** Beyond this a position no longer tells a house from the next lane's. A phone under the open sky does better. */
export const GOOD_M = 50
/** What a position with three decimals may be off by. */
const ROUNDED_M = 80
const EARTH_M = 6_371_000
const RAD = Math.PI / 180

export function isPoor({ akurasi_m = 0 }: Position): boolean {
  return akurasi_m > GOOD_M
}

/** Of a house's positions, newest first: the newest that is not poor, or else the least poor. */
export function pickPosition<P extends Position>(newestFirst: readonly P[]): P | undefined {
  const least_m = Math.min(...newestFirst.map(({ akurasi_m = 0 }) => akurasi_m))
  return newestFirst.find((one) => !isPoor(one) || one.akurasi_m === least_m)
}

/** To three decimals, which is about 100 m. The accuracy stays that of the measurement. */
export function roundPosition<P extends Position>(position: P): P {
  const round = (degrees: number): number => Number(degrees.toFixed(3))
  return { ...position, lintang: round(position.lintang), bujur: round(position.bujur) }
}

export function isRounded({ lintang, bujur }: Position): boolean {
  return [lintang, bujur].every((degrees) => degrees === Number(degrees.toFixed(3)))
}

/** How far off the position may be as it stands: by its measurement and by rounding. An unknown accuracy counts as 0. */
export function metresOff(position: Position): number {
  return Math.round(position.akurasi_m ?? 0) + (isRounded(position) ? ROUNDED_M : 0)
}

/** By the haversine formula. */
export function metresBetween(a: Position, b: Position): number {
  const half = (degrees: number): number => Math.sin((degrees * RAD) / 2) ** 2
  const across = Math.cos(a.lintang * RAD) * Math.cos(b.lintang * RAD) * half(a.bujur - b.bujur)
  return 2 * EARTH_M * Math.asin(Math.sqrt(half(a.lintang - b.lintang) + across))
}

/** Degrees clockwise from north, on a flat map: enough within a province. */
export function bearingOf(from: Position, to: Position): number {
  const east = (to.bujur - from.bujur) * Math.cos(from.lintang * RAD)
  return (Math.atan2(east, to.lintang - from.lintang) / RAD + 360) % 360
}

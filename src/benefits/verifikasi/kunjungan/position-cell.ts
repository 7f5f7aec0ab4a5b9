import { say } from '../../../platform/lib/language.ts'
import { isPoor, isRounded, metresOff, type Position } from '../../../platform/lib/fields/position.ts'
import type { Cell } from '../../../core/perkara/look.ts'

/** A position as a link to the phone's map, always with how far off it may be. `doubt`: a warning that goes before that of a poor one. */
export function createPositionCell(position: Position, doubt?: string): Cell {
  const { lintang, bujur, akurasi_m } = position
  const accuracy =
    akurasi_m === undefined
      ? say('letak.tak_diketahui')
      : say('letak.akurasi', { meter: metresOff(position) })
  const tag = doubt ?? (isPoor(position) ? say('letak.kurang_teliti') : undefined)
  return {
    text: `${lintang}, ${bujur} (${isRounded(position) ? `${say('letak.dibulatkan')}, ` : ''}${accuracy})`,
    href: `geo:${lintang},${bujur}`,
    ...(tag !== undefined && { tag, tone: 'warn' }),
  }
}

/** The position of a visit's step, from its text "-6.482, 106.831" and its accuracy. */
export function readPosition(titik: string, akurasi_m: number | null): Position {
  const [lintang = 0, bujur = 0] = titik.split(',').map(Number)
  return { lintang, bujur, ...(akurasi_m !== null && { akurasi_m }) }
}

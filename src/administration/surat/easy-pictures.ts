import { NEED_PICTURES } from '../../core/form/need-pictures.ts'

const RING = 'M20 3a17 17 0 100 34 17 17 0 000-34'
const NOTE = 'M3 11h34v18H3zM20 16a4 4 0 100 8 4 4 0 000-8M8.5 20h1M30.5 20h1'

/** Lines on a field of 40 by 40. No reader of easy words has tested them. */
const PICTURES = {
  yes: `${RING}M12 21l6 6 11-13`,
  no: `${RING}M13 13l14 14M27 13L13 27`,
  wait: `${RING}M20 10v11l7 4`,
  warn: 'M20 4L3 35h34zM20 15v10M20 30v.2',
  why: `${RING}M14.5 15c0-7 11-7 11 0 0 4-5.5 4-5.5 9M20 29.5v.2`,
  money: NOTE,
  free: `${NOTE}M6 36L34 4`,
  day: 'M5 8h30v28H5zM5 16h30M13 4v7M27 4v7M11 23h3M18.5 23h3M26 23h3M11 29h3M18.5 29h3',
  place: 'M20 37C11 27 8 22 8 16a12 12 0 0124 0c0 6-3 11-12 21M20 12a4 4 0 100 8 4 4 0 000-8',
  letter: 'M4 9h32v23H4zM4 9l16 13L36 9',
  paper: 'M9 4h15l8 8v24H9zM24 4v8h8M14 20h13M14 26h13',
  health: 'M15 5h10v10h10v10H25v10H15V25H5V15h10z',
  home: NEED_PICTURES.di_rumah,
  speak: NEED_PICTURES.tulisan,
  ask: NEED_PICTURES.pendamping,
}

export type Picture = keyof typeof PICTURES

export function drawPicture(picture: Picture): string {
  const pen = 'fill="none" stroke="#000" stroke-width="2" stroke-linecap="round" stroke-linejoin="round"'
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 40 40"><path d="${PICTURES[picture]}" ${pen}/></svg>`
}

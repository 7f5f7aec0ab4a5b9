import type { Need } from './need-question.ts'

/** Lines on a field of 40 by 40. */
export const NEED_PICTURES: Readonly<Record<Need, string>> = {
  isyarat:
    'M12 23V8a2.5 2.5 0 015 0v13M17 21v-3a2.5 2.5 0 015 0v5M22 19a2.5 2.5 0 015 0v4M27 21V11a2.5 2.5 0 015 0v14c0 7-4 11-11 11-6 0-8-3-10-6l-6-7c1-3 4-3 7 1',
  tulisan: 'M5 7h30v20H19l-8 7v-7H5zM11 14h18M11 20h12',
  dibacakan: 'M4 15h7l9-8v26l-9-8H4zM26 14c3 3 3 9 0 12M31 9c6 6 6 16 0 22',
  huruf_besar: 'M2 33L12 7l10 26M6 24h12M25 33l6-15 6 15M27.5 28h7',
  mudah: 'M5 6h30v28H5zM14 12a3 3 0 100 6 3 3 0 000-6M9 34l16-15 10 9',
  di_rumah: 'M5 19L20 7l15 12M9 16v18h22V16M17 34V24h6v10',
  pendamping:
    'M13 7a5 5 0 100 10 5 5 0 000-10M3 34c0-8 4-12 10-12s10 4 10 12M28 9a4.5 4.5 0 100 9 4.5 4.5 0 000-9M27 23c6 0 10 3 10 11',
  sendirian: 'M20 5a6 6 0 100 12 6 6 0 000-12M8 35c0-9 5-14 12-14s12 5 12 14',
}

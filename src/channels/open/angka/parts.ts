import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { placesOf } from '../../../measures/indikator/pages/regions.tsx'
import { type AngkaProps, listHal, pathOf } from './angka-words.ts'

const KABKOTA = 4

/** The subjects of a place's month that have a page of their own. Each name is also an anchor on the summary. */
export const PARTS = [
  'cakupan',
  'lima-t',
  'wilayah',
  'daerah',
  'bulan',
  'corong',
  'kebutuhan',
  'indikator',
  'kajian',
  'unduh',
] as const
export type Part = (typeof PARTS)[number]

export function hasPart(
  { kode, inside, around, plan }: Pick<AngkaProps, 'kode' | 'inside' | 'around' | 'plan'>,
  bagian: Part,
): boolean {
  if (bagian === 'wilayah') return listHal(inside.values()).length > 0
  if (bagian === 'daerah') return placesOf(kode, around).length > 0
  if (bagian === 'kebutuhan') return plan !== null
  return bagian === 'bulan' || bagian === 'unduh' || kode.length <= KABKOTA
}

export function pathOfPart(periode: string, kode: string, bagian: Part): string {
  return `${pathOf(periode, kode)}?bagian=${bagian}`
}

export function sayPart(bahasa: Bahasa, bagian: Part): string {
  const { angka } = wordsIn(bahasa)
  return {
    cakupan: angka.ringkas.cakupan,
    'lima-t': angka.ringkas.tepat,
    wilayah: angka.ringkas.wilayah,
    daerah: angka.ringkas.daerah,
    bulan: angka.bulanan,
    corong: angka.corong.judul,
    kebutuhan: angka.ringkas.kebutuhan,
    indikator: angka.t.semua,
    kajian: angka.kajian.judul,
    unduh: angka.unduh,
  }[bagian]
}

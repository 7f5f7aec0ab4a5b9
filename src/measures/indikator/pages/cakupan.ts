import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, wordsIn } from '../../../platform/lib/words/words.ts'
import { LEAST_POINTS, riseOf } from '../change.ts'
import { type Nilai, pickNilai, rangeOf } from '../find-indikator.ts'
import { sayLabel, sayNilai } from '../indikator-words.ts'
import { CAKUPAN_LINES, LAINNYA } from '../rows/cakupan-rows.ts'
import { sayMargin } from './say-nilai.ts'

/** Coverage of the poorest deciles, and of those whose decile is not known. */
export const CAKUPAN = ['cakupan', 'cakupan_tanpa_desil'] as const
type Kode = (typeof CAKUPAN)[number]

export interface CakupanLine {
  nilai: Nilai
  /** The same group's people without a decile; null where they are the chart itself. */
  unranked: Nilai | null
  /** Surely fewer of them receive aid than of everybody else. */
  isBehind: boolean
}

/** What the page and the study draw. */
export interface Cakupan {
  kode: Kode
  lines: CakupanLine[]
  others: Nilai
  /** Everybody without a decile. */
  unranked: Nilai
}

/** A month of one place. A register without deciles shows the people who have none. Null: nothing is known. */
export function cakupanOf(
  all: readonly Nilai[],
  periode: string,
  among: readonly Kode[] = CAKUPAN,
): Cakupan | null {
  const kode = among.find((one) => rangeOf(pickNilai(all, { kode: one, periode })) !== null)
  if (!kode) return null
  const others = pickNilai(all, { kode, periode, kelompok: LAINNYA })
  const lines = CAKUPAN_LINES.map((kelompok): CakupanLine => {
    const nilai = pickNilai(all, { kode, periode, kelompok })
    const [own, rest] = [rangeOf(nilai), rangeOf(others)]
    return {
      nilai,
      unranked:
        kode === 'cakupan' ? pickNilai(all, { kode: 'cakupan_tanpa_desil', periode, kelompok }) : null,
      isBehind: own !== null && rest !== null && riseOf(own, rest).least >= LEAST_POINTS,
    }
  })
  return { kode, lines, others, unranked: pickNilai(all, { kode: 'cakupan_tanpa_desil', periode }) }
}

/** A share with its margin in points. In a counted month, a group without a figure is small, not unknown. */
export function sayLine(bahasa: Bahasa, nilai: Nilai): string {
  const share = rangeOf(nilai)
  return share === null ? sayLabel(bahasa, 'sedikit') : sayNilai(bahasa, nilai) + sayMargin(share)
}

/** Of how many people a line is, and how many more of its group it leaves out. */
export function sayBase(bahasa: Bahasa, { nilai, unranked }: CakupanLine): string {
  const { dari, tanpaDesil } = wordsIn(bahasa).angka.cakupan
  const sayAs = (text: string, one: Nilai | null) =>
    one?.dari ? [fill(text, { jumlah: formatAngka(bahasa, one.dari) })] : []
  return [...sayAs(dari, nilai), ...sayAs(tanpaDesil, unranked)].join(' ')
}

/** How the people fare whom a chart of the poorest leaves out. Empty where they have no share. */
export function sayUnranked(bahasa: Bahasa, { kode, unranked }: Cakupan): string {
  if (kode !== 'cakupan' || rangeOf(unranked) === null) return ''
  const said = { jumlah: formatAngka(bahasa, unranked.dari), nilai: sayLine(bahasa, unranked) }
  return fill(wordsIn(bahasa).angka.cakupan.diLuar, said)
}

/** The officers' page of exact figures; without a place, their own. */
export function exactPath(wilayah: string): string {
  return `/petugas/cakupan${wilayah && `?wilayah=${wilayah}`}`
}

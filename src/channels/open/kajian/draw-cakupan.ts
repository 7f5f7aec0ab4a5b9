import { formatPeriode } from '../../../platform/lib/words/format.ts'
import { wordsIn } from '../../../platform/lib/words/words.ts'
import { type Nilai, pickNilai, rangeOf } from '../../../measures/indikator/find-indikator.ts'
import { sayIndikator, sayLabel } from '../../../measures/indikator/indikator-words.ts'
import { CAKUPAN_LINES } from '../../../measures/indikator/rows/cakupan-rows.ts'
import {
  CAKUPAN,
  cakupanOf,
  sayBase,
  sayLine,
  sayUnranked,
} from '../../../measures/indikator/pages/cakupan.ts'
import { type Block, type ChartRow, heading, type Mark, note, type Study, text } from './blocks.ts'
import { MOST_REGENCIES } from './draw-charts.ts'

/** The chart that opens the study: each group beside everybody else, in its last month. */
export function drawCakupan(study: Study): Block[] {
  const { bahasa, all, periode } = study
  const { cakupan: kata, corong } = wordsIn(bahasa).angka
  const cakupan = cakupanOf(all, periode)
  if (!cakupan) return []
  const { nama, arti } = sayIndikator(bahasa, cakupan.kode)
  const rows = cakupan.lines.map((line) => ({
    name: sayLabel(bahasa, line.nilai.kelompok),
    note: sayBase(bahasa, line),
    isOwn: line.nilai.kelompok === cakupan.others.kelompok,
    marks: [markOf(study, line.nilai)],
  }))
  return [
    { kind: 'part', text: kata.judul, isOnNewPage: false },
    text(cakupan.kode === 'cakupan' ? arti : `${kata.desilKurang} ${arti}`),
    { kind: 'shares', head: [corong.siapa, `${nama}. ${formatPeriode(bahasa, periode)}`], rows },
    note(`${sayUnranked(bahasa, cakupan)} ${kata.batas}`.trim()),
  ]
}

/** The same groups month by month, and in the regencies that are compared. */
export function compareCakupan(study: Study): Block[] {
  const { bahasa, all, periode, months, regencies, provinces, own, names } = study
  const { t, wilayah } = wordsIn(bahasa).angka
  const byPlace = (list: readonly Nilai[]) => [...Map.groupBy(list, (one) => one.kode_wilayah)]
  const places = byPlace(byPlace(regencies).length > MOST_REGENCIES ? provinces : regencies)
  const chartOf = (first: string, rows: readonly ChartRow[]): Block => ({
    kind: 'shares',
    head: [first, ...CAKUPAN_LINES.map((one) => sayLabel(bahasa, one))],
    rows,
  })
  return CAKUPAN.flatMap((kode) => {
    const rowOf = (name: string, figures: readonly Nilai[], month: string, isOwn = false): ChartRow[] => {
      const marks = CAKUPAN_LINES.map((kelompok) =>
        markOf(study, pickNilai(figures, { kode, periode: month, kelompok })),
      )
      return marks.some(({ share }) => share) ? [{ name, isOwn, marks }] : []
    }
    const inMonths = [...months.keys()].flatMap((one) => rowOf(formatPeriode(bahasa, one), all, one))
    const inPlaces = places.flatMap(([one, figures]) =>
      rowOf(names.counted(one), figures, periode, one === own),
    )
    if (inMonths.length === 0) return []
    return [
      heading(sayIndikator(bahasa, kode).nama),
      chartOf(t.bulan, inMonths),
      ...(inPlaces.length > 1 ? [chartOf(wilayah, inPlaces)] : []),
    ]
  })
}

function markOf({ bahasa }: Study, nilai: Nilai): Mark {
  return { text: sayLine(bahasa, nilai), share: rangeOf(nilai) }
}

import { formatShare, type Share } from '../../../core/disclosure/share.ts'
import { formatMoment, formatPeriode } from '../../../platform/lib/words/format.ts'
import { type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import {
  type Corong,
  type Nilai,
  pickNilai,
  rangeOf,
  trendOf,
} from '../../../measures/indikator/find-indikator.ts'
import { type KodeIndikator, LIMA_T, TAHAP } from '../../../measures/indikator/indikator.ts'
import { sayIndikator, sayLabel, sayNilai } from '../../../measures/indikator/indikator-words.ts'
import type { Taksiran } from '../../../measures/survei/published-store.ts'
import { shareAt, splitCorong } from '../../../measures/indikator/pages/corong.ts'
import { sayChange } from '../../../measures/indikator/pages/say-change.ts'
import { sayCohort } from '../../../measures/indikator/pages/corong-section.tsx'
import {
  type Block,
  type ChartRow,
  heading,
  type Mark,
  note,
  type Study,
  subheading,
  text,
} from './blocks.ts'
import {
  COUNTED_T,
  pickChanges,
  rankChanges,
  shareOfTaksiran,
} from '../../../measures/published/kajian/findings.ts'
import type { Surveyed } from './kajian-store.ts'
import { nameSurvey } from './say-findings.ts'

/** Further surveys and funnels stand in the annex only. */
const MOST_FUNNELS = 2
const MOST_SURVEYS = 6
/** More regencies than this are drawn by province. */
export const MOST_REGENCIES = 40

/** The charts that have something to show; none for a register without figures. */
export function drawCharts(study: Study): Block[] {
  return [drawFunnels, drawSurveys, drawTrends, drawRegencies, drawPrograms].flatMap((draw) => draw(study))
}

function drawSurveys(study: Study): Block[] {
  const { kajian } = wordsIn(study.bahasa).angka
  const shown = study.surveyed.filter(({ semua }) => semua.eksklusi ?? semua.inklusi).slice(0, MOST_SURVEYS)
  if (shown.length === 0) return []
  return [heading(kajian.keliru), text(kajian.keliruKata), ...shown.flatMap((one) => drawSurvey(study, one))]
}

function drawSurvey(study: Study, survey: Surveyed): Block[] {
  const { bahasa } = study
  const { survei, angka } = wordsIn(bahasa)
  const { semua, groups, pelaksana, definisi } = survey
  const markOf = (found: Taksiran | null | undefined, otherwise: string): Mark =>
    found
      ? { text: `${found.persen}% (${found.bawah}–${found.atas})`, share: shareOfTaksiran(found) }
      : { text: otherwise, share: null }
  const rowOf = (ukuran: keyof typeof survei.ukuran): ChartRow => ({
    name: survei.ukuran[ukuran],
    isOwn: true,
    marks: [markOf(semua[ukuran], semua[ukuran] === null ? survei.keadaan.sedikit : survei.tidakDihitung)],
  })
  const isAsked = groups.some(({ keadaan }) => keadaan !== 'tidak_ditanya')
  const ofGroups = (isAsked ? groups : []).map(({ golongan, keadaan, eksklusi, sebagian }) => ({
    name: `– ${survei.golongan[golongan]}${sebagian ? ' *' : ''}`,
    isOwn: false,
    marks: [markOf(eksklusi, keadaan === 'ada' ? '' : survei.keadaan[keadaan])],
  }))
  const others = (['luar_register', 'inklusi', 'inklusi_tidak_miskin'] as const).map(rowOf)
  const notes = [
    `${pelaksana}. ${survei.definisi}: ${definisi}`,
    ...(isAsked ? [] : [survei.tanpaGolongan]),
    ...(groups.some(({ sebagian }) => sebagian) ? [`* ${survei.sebagian}`] : []),
  ]
  return [
    subheading(nameSurvey(study, survey)),
    {
      kind: 'shares',
      head: [angka.corong.siapa, angka.kajian.taksiran],
      rows: [rowOf('eksklusi'), ...ofGroups, ...others],
    },
    note(notes.join(' ')),
  ]
}

function drawFunnels({ bahasa, funnels }: Study): Block[] {
  const { corong, kajian } = wordsIn(bahasa).angka
  const drawn = funnels.slice(0, MOST_FUNNELS).flatMap((one) => drawFunnel(bahasa, one))
  return drawn.length === 0
    ? []
    : [heading(corong.judul), ...drawn, note(`${corong.batas} ${kajian.takDikabarkan}`)]
}

function drawFunnel(bahasa: Bahasa, corong: Corong): Block[] {
  const { semua, groups } = splitCorong(corong)
  const { corong: kata } = wordsIn(bahasa).angka
  const stages = TAHAP.slice(1)
  const markOf = (share: Share | null): Mark => ({
    share,
    text: share ? formatShare(bahasa, share) : kata.sedikit,
  })
  const rows = (semua ? [semua, ...groups] : []).map((line) => ({
    name: sayLabel(bahasa, line.kelompok),
    isOwn: line === semua,
    marks: stages.map((stage) => markOf(shareAt(line, stage))),
  }))
  if (!rows.some(hasFigure)) return []
  return [
    text(sayCohort(bahasa, corong)),
    { kind: 'shares', head: [kata.siapa, ...stages.map((stage) => sayLabel(bahasa, stage))], rows },
  ]
}

/** The counted T and the indicators whose change is a finding, over twelve months. */
export function listTrends({ all, periode, changes }: Study): Nilai[][] {
  const changed = pickChanges(rankChanges(changes)).map(({ kode }) => kode)
  return [...new Set([...COUNTED_T, ...changed])]
    .map((kode) => trendOf(all, { kode, periode }))
    .filter((trend) => trend.filter(rangeOf).length > 1)
}

function drawTrends(study: Study): Block[] {
  const { bahasa } = study
  const { t } = wordsIn(bahasa).angka
  const found = listTrends(study)
  const first = Math.min(...found.map((trend) => trend.findIndex(rangeOf)))
  const trends = found.map((whole) => {
    const trend = whole.slice(first)
    const points = trend.map((one, at) => ({
      month: formatMoment(bahasa, new Date(`${one.periode}-01T00:00:00Z`), {
        month: 'short',
        timeZone: 'UTC',
      }),
      year: at === 0 || one.periode.endsWith('-01') ? one.periode.slice(0, 4) : '',
      ...markOfNilai(study, one),
    }))
    const alt = trend
      .map((one) => `${formatPeriode(bahasa, one.periode)}: ${sayNilai(bahasa, one)}`)
      .join('; ')
    return { title: trend[0] ? sayIndikator(bahasa, trend[0].kode).nama : '', alt, points }
  })
  const warnings = study.changes
    .filter(({ kind, now }) => ['mix', 'redefined'].includes(kind) && found.some((one) => one.includes(now)))
    .map((one) => note(`${sayIndikator(bahasa, one.now.kode).nama}. ${sayChange(bahasa, one)}.`))
  return trends.length === 0 ? [] : [heading(t.tren), { kind: 'trends', trends }, ...warnings]
}

function drawRegencies(study: Study): Block[] {
  const { bahasa, periode, regencies, provinces, own, names } = study
  const { t, wilayah, kajian } = wordsIn(bahasa).angka
  const byPlace = (list: readonly Nilai[]) => Map.groupBy(list, (one) => one.kode_wilayah)
  const isMany = byPlace(regencies).size > MOST_REGENCIES
  const ownFigures = regencies.filter(({ kode_wilayah }) => kode_wilayah === own)
  const places = byPlace(isMany ? [...ownFigures, ...provinces] : regencies)
  const rows = [...places]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([kode, figures]) => ({
      name: isMany ? names.counted(kode) : names.place(kode),
      isOwn: kode === own,
      marks: COUNTED_T.map((one) => markOfNilai(study, pickNilai(figures, { kode: one, periode }))),
    }))
  if (rows.filter(hasFigure).length < 2) return []
  return [
    heading(`${t.daerah}, ${formatPeriode(bahasa, periode)}`),
    { kind: 'shares', head: headOf(study, wilayah), rows },
    note([kajian.tanpaSasaran, ...(isMany ? [kajian.perProvinsi] : [])].join(' ')),
  ]
}

function drawPrograms(study: Study): Block[] {
  const { bahasa, all, periode, names } = study
  const { t, kajian } = wordsIn(bahasa).angka
  const kinds: readonly KodeIndikator[] = COUNTED_T.filter((kode) => kode !== LIMA_T.administrasi)
  const programs = new Set(
    all.filter((one) => one.periode === periode && one.program !== '').map((one) => one.program),
  )
  const rows = [...programs]
    .toSorted()
    .map((program) => ({
      name: names.program(program),
      isOwn: false,
      marks: kinds.map((kode) => markOfNilai(study, pickNilai(all, { kode, periode, program }))),
    }))
    .filter(hasFigure)
  if (rows.length < 2) return []
  return [
    heading(`${t.program}, ${formatPeriode(bahasa, periode)}`),
    { kind: 'shares', head: headOf(study, kajian.program, kinds), rows },
  ]
}

function headOf({ bahasa }: Study, first: string, kinds: readonly KodeIndikator[] = COUNTED_T): string[] {
  return [first, ...kinds.map((kode) => sayIndikator(bahasa, kode).nama)]
}

function markOfNilai({ bahasa }: Study, nilai: Nilai): Mark {
  const share = rangeOf(nilai)
  return { text: sayNilai(bahasa, nilai), share }
}

function hasFigure({ marks }: ChartRow): boolean {
  return marks.some(({ share }) => share !== null)
}

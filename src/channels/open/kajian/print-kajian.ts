import { readFileSync } from 'node:fs'
import { renderPdf } from '../../../platform/lib/formats/render-pdf.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { formatAngka, formatPeriode, formatTanggal } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, findText, wordsIn } from '../../../platform/lib/words/words.ts'
import { LEAST_POINTS } from '../../../measures/indikator/change.ts'
import { limaTOf, type Nilai, pickNilai, rangeOf } from '../../../measures/indikator/find-indikator.ts'
import { INDIKATOR, KARTU, KELOMPOK, monthsOf } from '../../../measures/indikator/indikator.ts'
import { sayIndikator, sayLabel, sayNeeded } from '../../../measures/indikator/indikator-words.ts'
import type { Terbitan } from '../../../measures/survei/published-store.ts'
import {
  AKOMODASI,
  hasAkomodasi,
  pickAkomodasi,
  sayNoAkomodasi,
} from '../../../measures/indikator/pages/akomodasi.ts'
import { splitCorong } from '../../../measures/indikator/pages/corong.ts'
import { sayCohort, tableOfCorong } from '../../../measures/indikator/pages/corong-section.tsx'
import { sayCounts, sayNilai, saySum, sayTriwulan } from '../../../measures/indikator/pages/say-nilai.ts'
import { type Block, heading, note, type Study, text } from './blocks.ts'
import { drawCharts } from './draw-charts.ts'
import { compareCakupan, drawCakupan } from './draw-cakupan.ts'
import { sumOf } from './kajian-store.ts'
import { sayFindings, TOPICS } from './say-findings.ts'

const TEMPLATE = readFileSync(new URL('kajian.typ', import.meta.url), 'utf8')

/** The title of a study. */
export function titleOf({ bahasa, names, kode, triwulan, isDemo }: Study): string {
  const { angka, umum } = wordsIn(bahasa)
  const title = `${angka.kajian.judul}, ${sayTriwulan(bahasa, triwulan)}. ${names.counted(kode)}`
  return isDemo ? `${umum.percontohan}: ${title}` : title
}

/** The joint study as a PDF. The same figures on the same day give the same bytes. */
export function printKajian(study: Study): Buffer {
  const { bahasa, tanggal, months, triwulan } = study
  const { kajian, tidakPersis, lisensi } = wordsIn(bahasa).angka
  const bulan = [...months.keys()].map((one) => formatPeriode(bahasa, one)).join(', ')
  const made = fill(kajian.dibuat, { tanggal: formatTanggal(bahasa, tanggal), bulan })
  const isPart = months.size < monthsOf(triwulan).length
  const charts = [...compareCakupan(study), ...drawCharts(study)]
  const blocks: Block[] = [
    ...(study.isDemo ? [text(wordsIn(bahasa).umum.percontohanKata)] : []),
    note([made, ...(isPart ? [kajian.sebagian] : []), tidakPersis].join(' ')),
    ...drawCakupan(study),
    ...tellCards(study),
    ...tellFindings(study),
    ...(charts.length === 0 ? [] : [partOf(kajian.grafik), note(kajian.caraBaca), ...charts]),
    partOf(kajian.lampiran),
    ...[
      tellIndicators,
      tellErrors,
      tellFunnel,
      tellNeeds,
      tellRefusals,
      tellOutreach,
      tellLimits,
      tellRules,
      tellMethods,
    ].flatMap((tell) => tell(study)),
    text(lisensi),
  ]
  const isi = { bahasa, judul: titleOf(study), kaki: `Setara, ${formatTanggal(bahasa, tanggal)}`, blocks }
  return renderPdf(TEMPLATE, { isi: JSON.stringify(isi) }, new Date(`${tanggal}T00:00:00Z`))
}

/** Needs have a table of their own. */
const MONTHLY = INDIKATOR.filter(({ kala, kode }) => kala === 'bulan' && kode !== 'akomodasi')

function partOf(said: string, isOnNewPage = true): Block {
  return { kind: 'part', text: said, isOnNewPage }
}

function tellCards({ bahasa, all, periode, names, surveyed }: Study): Block[] {
  const { perKabupaten } = wordsIn(bahasa).angka.kajian
  const cards = limaTOf(all, periode).map(({ tepat, nilai }) => {
    const isUnknown = nilai.keadaan === 'tidak_diketahui'
    const about = nilai.selang ? names.program(nilai.program) : formatPeriode(bahasa, nilai.periode)
    const needed = tepat === 'sasaran' && surveyed.length > 0 ? perKabupaten : sayNeeded(bahasa, tepat)
    return {
      title: sayLabel(bahasa, tepat),
      figure: sayNilai(bahasa, nilai),
      name: sayIndikator(bahasa, nilai.kode).nama,
      note: isUnknown ? needed : `${about}. ${sayCounts(bahasa, nilai)}`,
    }
  })
  return [{ kind: 'cards', cards }]
}

function tellFindings(study: Study): Block[] {
  const { temuan } = wordsIn(study.bahasa).angka.kajian
  const found = sayFindings(study)
  const silent = TOPICS.filter((topic) => found[topic].length === 0)
  const title = partOf(temuan.judul, false)
  if (silent.length === TOPICS.length)
    return [title, text(temuan.kosong), { kind: 'list', items: TOPICS.map((topic) => temuan.tanpa[topic]) }]
  return [
    title,
    ...TOPICS.flatMap((topic): Block[] =>
      silent.includes(topic) ? [] : [...introduce(study, topic), { kind: 'findings', items: found[topic] }],
    ),
    note([...silent.map((topic) => temuan.tanpa[topic]), temuan.dasar].join(' ')),
  ]
}

/** People who are still on their way have not dropped out. */
function introduce({ bahasa, funnels: [corong] }: Study, topic: (typeof TOPICS)[number]): Block[] {
  const { topik, sejauhIni } = wordsIn(bahasa).angka.kajian.temuan
  if (topic !== 'berhenti' || !corong) return [heading(topik[topic])]
  return [heading(corong.isRunning ? sejauhIni : topik[topic]), text(sayCohort(bahasa, corong))]
}

/** An indicator that is unknown in all these months is named among the limits instead. */
function tellIndicators(study: Study): Block[] {
  const { bahasa, all, months } = study
  const { t } = wordsIn(bahasa).angka
  const tableOf = (first: string, list: readonly { kode: Nilai['kode']; nomor?: number }[]): Block[] => {
    const rows = list
      .filter(({ kode }) => !isNeverKnown(study, kode))
      .map(({ kode, nomor }) => [
        `${nomor ? `${nomor}. ` : ''}${sayIndikator(bahasa, kode).nama}`,
        ...[...months.keys()].map((one) => sayBoth(bahasa, pickNilai(all, { kode, periode: one }))),
      ])
    const head = [first, ...[...months.keys()].map((one) => formatPeriode(bahasa, one))]
    return rows.length === 0 ? [] : [{ kind: 'table', head, rows }]
  }
  const answers = KARTU.map((kode) => ({ kode }))
  const tables = [...tableOf(t.indikator, MONTHLY), ...tableOf(t.kartu, answers)]
  return tables.length === 0 ? [] : [heading(t.semua), ...tables]
}

function isNeverKnown({ all, months }: Study, kode: Nilai['kode']): boolean {
  return [...months.keys()].every(
    (periode) => pickNilai(all, { kode, periode }).keadaan === 'tidak_diketahui',
  )
}

/** The percentage with the counts that it comes from. */
function sayBoth(bahasa: Bahasa, nilai: Nilai): string {
  const figure = sayNilai(bahasa, nilai)
  return nilai.persen === null && !rangeOf(nilai)?.isOneSided
    ? figure
    : `${figure} (${sayCounts(bahasa, nilai)})`
}

function tellErrors({ bahasa, surveys, names }: Study): Block[] {
  const { kajian, t, wilayah } = wordsIn(bahasa).angka
  if (surveys.length === 0) return [heading(kajian.keliru), text(kajian.tanpaSurvei)]
  const estimateOf = ({ angka, periode }: Terbitan) => {
    const bulan = formatPeriode(bahasa, periode)
    if (angka === null) return `${bulan}: ${kajian.sampelKecil}`
    const interval = fill(t.selang, { bulan, bawah: String(angka.bawah), atas: String(angka.atas) })
    return `${angka.persen}%. ${interval}${angka.mutu === 'andal' ? '' : `; ${kajian.hatiHati}`}`
  }
  const rows = surveys.map((one) => [
    `${names.place(one.kode_kabkota)}, ${names.program(one.program)}`,
    wordsIn(bahasa).survei.ukuran[one.ukuran],
    estimateOf(one),
    `${one.pelaksana}. ${one.definisi}`,
  ])
  const head = [wilayah, t.indikator, t.nilai, kajian.pelaksana]
  return [heading(kajian.keliru), text(kajian.keliruKata), { kind: 'table', head, rows }]
}

function tellFunnel(study: Study): Block[] {
  const { bahasa, funnels } = study
  const { corong: kata } = wordsIn(bahasa).angka
  const tables = funnels.flatMap((corong): Block[] => {
    const { semua, groups, routes } = splitCorong(corong)
    const tableOf = (lines: typeof groups): Block => ({
      kind: 'table',
      ...tableOfCorong(bahasa, lines, corong.isRunning),
    })
    return [
      text(sayCohort(bahasa, corong)),
      tableOf(semua ? [semua, ...groups] : groups),
      ...(routes.length > 0 ? [text(`${kata.jalur}:`), tableOf(routes)] : []),
    ]
  })
  return [
    heading(kata.judul),
    ...(tables.length === 0 ? [text(kata.belum)] : tables),
    ...(funnels.some(({ isRunning }) => isRunning) ? [note(kata.caraBerjalan)] : []),
    ...tellRemovals(study),
  ]
}

/** Who lost their place, by group; it is counted when the quarter is over. */
function tellRemovals({ bahasa, all, triwulan: periode }: Study): Block[] {
  const kode = 'dikeluarkan'
  if (!all.some((one) => one.kode === kode && one.periode === periode)) return []
  const rows = ['', ...KELOMPOK].map((kelompok) => [
    sayLabel(bahasa, kelompok),
    sayBoth(bahasa, pickNilai(all, { kode, periode, kelompok })),
  ])
  return [
    { kind: 'table', head: [wordsIn(bahasa).angka.corong.siapa, sayIndikator(bahasa, kode).nama], rows },
  ]
}

/** A month without these figures has a sentence, and no column. */
function tellNeeds({ bahasa, all, months, definisiOf }: Study): Block[] {
  const { t } = wordsIn(bahasa).angka
  const { known = [], unknown = [] } = Object.groupBy(months.keys(), (periode) =>
    hasAkomodasi(all, periode) ? 'known' : 'unknown',
  )
  const head = [t.indikator, ...known.map((one) => formatPeriode(bahasa, one))]
  const rows = AKOMODASI.map((kode) => [
    sayIndikator(bahasa, kode).nama,
    ...known.map((one) => {
      const nilai = pickAkomodasi(all, kode, one)
      // a small place has a count and no percentage
      return nilai.keadaan === 'sedikit' && nilai.dari > 0 ? sayCounts(bahasa, nilai) : sayBoth(bahasa, nilai)
    }),
  ])
  return [
    heading(t.akomodasi),
    ...(known.length === 0 ? [] : [{ kind: 'table', head, rows } as const]),
    ...unknown.map((one) =>
      note(`${formatPeriode(bahasa, one)}: ${sayNoAkomodasi(bahasa, definisiOf([one]))}`),
    ),
  ]
}

function tellRefusals(study: Study): Block[] {
  const { bahasa, refusals } = study
  const { alasanJudul, kajian, cara } = wordsIn(bahasa).angka
  const most = Math.max(...refusals.map(({ jumlah }) => jumlah))
  const bars = refusals
    .filter(({ jumlah }) => jumlah > 0)
    .toSorted((a, b) => b.jumlah - a.jumlah)
    .map(({ alasan, jumlah }) => ({
      name: findText(bahasa, `angka.alasan.${alasan}`) ?? alasan,
      text: formatAngka(bahasa, jumlah),
      width: jumlah / most,
    }))
  const sums = (['masuk', 'ditetapkan', 'tidak'] as const).map(
    (hal) => `${cara[hal].nama}: ${saySum(bahasa, sumOf(study, hal))}.`,
  )
  return [
    heading(alasanJudul),
    text(`${sums.join(' ')} ${kajian.palingSedikit}`),
    bars.length === 0
      ? text(kajian.tanpaAlasan)
      : { kind: 'bars', bars, scale: [0, most / 2, most].map((one) => formatAngka(bahasa, one)) },
  ]
}

/** Whom an event was for, by the name of the group where the funnel has one. */
const GROUP_OF: Readonly<Record<string, string>> = {
  umum: '',
  tanpa_tempat_tinggal: 'tunawisma',
  adat_terpencil: 'adat',
}

function tellOutreach(study: Study): Block[] {
  const { bahasa, events } = study
  const { kajian, corong, cara } = wordsIn(bahasa).angka
  if (events.length === 0) return [heading(kajian.jangkau), text(kajian.tanpaJangkau)]
  const found = fill(kajian.jangkauKata, {
    kegiatan: formatAngka(
      bahasa,
      sumBy(events, ({ jumlah }) => jumlah),
    ),
    menyusul: saySum(bahasa, sumOf(study, 'menyusul')),
    masuk: saySum(bahasa, sumOf(study, 'masuk')),
  })
  const rows = events.map((one) => [
    findText(bahasa, `angka.kajian.cara.${one.cara}`) ?? one.cara,
    one.untuk === 'bencana' ? kajian.bencana : sayLabel(bahasa, GROUP_OF[one.untuk] ?? one.untuk),
    formatAngka(bahasa, one.jumlah),
  ])
  const head = [wordsIn(bahasa).angka.hal, corong.siapa, kajian.kegiatan]
  return [heading(kajian.jangkau), text(`${found} ${cara.menyusul.kata}`), { kind: 'table', head, rows }]
}

function tellLimits(study: Study): Block[] {
  const { bahasa } = study
  const { kajian, corong } = wordsIn(bahasa).angka
  const unknown = MONTHLY.filter(({ kode }) => isNeverKnown(study, kode))
  const daftar = unknown.map(({ kode }) => sayIndikator(bahasa, kode).nama).join('; ')
  const items = [sayLabel(bahasa, 'tidak_ditanya'), corong.batas, ...kajian.batas]
  if (daftar !== '') items.push(fill(kajian.takDiketahui, { daftar }))
  return [heading(kajian.batasJudul), { kind: 'list', items }]
}

function tellRules({ bahasa }: Study): Block[] {
  const { aturanJudul, aturan } = wordsIn(bahasa).angka.kajian
  return [
    heading(aturanJudul),
    { kind: 'list', items: aturan.map((one) => fill(one, { poin: LEAST_POINTS })) },
  ]
}

function tellMethods({ bahasa }: Study): Block[] {
  const { caraJudul, t } = wordsIn(bahasa).angka
  const rows = INDIKATOR.map(({ kode, nomor }) => {
    const { nama, arti, cara } = sayIndikator(bahasa, kode)
    return [`${nomor}. ${nama}`, `${arti} ${cara}`]
  })
  return [heading(caraJudul), { kind: 'table', head: [t.indikator, t.cara], rows }]
}

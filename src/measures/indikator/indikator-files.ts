import { Readable } from 'node:stream'
import { isPerturbed, roundShare, shareOf } from '../../core/disclosure/share.ts'
import { csvLine } from '../../platform/lib/formats/csv/csv-write.ts'
import { writeXlsx, XLSX_TYPE } from '../../platform/lib/formats/spreadsheet/xlsx-write.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { cohortCells, describeRunning } from './berjalan/berjalan-files.ts'
import { type DefinisiOf, findDefinisi } from './definisi.ts'
import { findNilai, findNilaiInside, type Nilai, pickNilai, rangeOf, type Reader } from './find-indikator.ts'
import { DEFINISI, FIGURES, findIndikator, INDIKATOR, LAST_WITH_MIDDLE, REACHED } from './indikator.ts'
import { sayAturan, sayIndikator, sayLabel } from './indikator-words.ts'
import { isTriwulan } from './triwulan.ts'

// biome-ignore format: a list of names
export const HEADER = [
  'periode', 'kode_wilayah', 'wilayah', 'nomor', 'indikator', 'nama_indikator', 'program', 'kelompok', 'nama_kelompok', 'bagian',
  'dari', 'persen', 'bawah', 'atas', 'keadaan', 'diusulkan_pada',
] as const
type Line = Readonly<Record<(typeof HEADER)[number], string | number | null>>

interface Names {
  /** The name of a place; '' is the nation. */
  place(kode: string): string
}

const KABKOTA = 4

/** What a file or the API answers with. */
export interface Lines {
  lines: Line[]
  /** All its months were published before shares had bounds, so it keeps the form that it had then. */
  isEarlier: boolean
  /** The newest definitions of its months, whose words it keeps. */
  definisi: number
  /** Some of its lines have a correction. */
  isCorrected: boolean
}

/**
 * All figures of a place; with `periode`, that month or quarter of it and of the places in it. A line stays as it was first published;
 * `ralat` gives the corrected ones instead, and no others. Null: no regency, province or nation.
 */
export async function findLines(
  from: Reader,
  wilayah: WilayahList,
  kode: string,
  { periode, ralat }: { periode?: string | undefined; ralat?: string | undefined },
): Promise<Lines | null> {
  if (kode !== '' && (kode.length > KABKOTA || wilayah.find(kode) === null)) return null
  const all = periode === undefined ? await findNilai(from, kode) : await findNilaiInside(from, periode, kode)
  const names = { place: (one: string) => (one === '' ? 'Semua daerah' : wilayah.nama(one)) }
  const definisiOf = await findDefinisi(from)
  const corrected = all.filter((one) => one.terbit?.isCorrected || findMiddle(one, definisiOf) !== null)
  const periods = (ralat === undefined ? all : corrected).flatMap(({ periode: one, batas }) =>
    batas ? one : [],
  )
  const definisi = definisiOf(periods)
  if (ralat !== undefined)
    return { lines: linesOf(corrected, names), isEarlier: false, definisi, isCorrected: false }
  const finished = all.filter((one) => one.diusulkan_pada === undefined)
  const counted = finished.filter(({ batas }) => batas !== null)
  const isEarlier = counted.length > 0 && counted.every(({ terbit }) => terbit)
  const first = (isEarlier ? finished : all).map((one) => asFirstPublished(one, definisiOf))
  const places = [...Map.groupBy(first, ({ kode_wilayah }) => kode_wilayah).values()]
  return {
    lines: linesOf(
      places.flatMap((own) => withUnknown(own, definisiOf)),
      names,
    ),
    isEarlier,
    definisi,
    isCorrected: corrected.length > 0,
  }
}

function asFirstPublished(nilai: Nilai, definisiOf: DefinisiOf): Nilai {
  if (nilai.terbit) return { ...nilai, ...nilai.terbit, batas: null }
  const persen = findMiddle(nilai, definisiOf)
  return persen === null ? nilai : { ...nilai, persen, keadaan: 'ada' }
}

/** In points. A wider bound never had a percentage. */
const WIDEST_WITH_MIDDLE = 14

/** The percentage that the files of an earlier month give in place of a bound; null for any other line. */
export function findMiddle(nilai: Nilai, definisiOf: DefinisiOf): number | null {
  const { periode, dari, batas } = nilai
  const share = rangeOf(nilai)
  if (!share?.isOneSided || !batas || definisiOf([periode]) > LAST_WITH_MIDDLE) return null
  const { bawah, atas } = share
  if (atas - bawah > WIDEST_WITH_MIDDLE) return null
  return roundShare(atas === 1 ? (100 * batas.part[1]) / dari / 2 : (bawah + atas) / 2)
}

/** One line for each figure. An empty cell is not zero: `keadaan` says why it is empty. */
export function linesOf(all: readonly Nilai[], names: Names): Line[] {
  return all
    .filter(({ kode }) => kode !== REACHED.kode)
    .map((nilai) => {
      const { periode, kode_wilayah, kode, program, kelompok, bagian, dari, persen, keadaan } = nilai
      const range = nilai.selang ?? rangeIn(nilai)
      return {
        periode,
        kode_wilayah,
        wilayah: names.place(kode_wilayah),
        nomor: findIndikator(kode)?.nomor ?? null,
        indikator: kode,
        nama_indikator: sayIndikator('id', kode).nama,
        program,
        kelompok,
        nama_kelompok: sayLabel('id', kelompok),
        // 149 of 149 would be divided, and quoted as everybody
        bagian: rangeOf(nilai)?.isOneSided ? null : bagian,
        dari: dari === 0 ? null : dari,
        // a bound is not the share
        persen: keadaan === 'ada' ? persen : null,
        bawah: range?.bawah ?? null,
        atas: keadaan === 'di_bawah' ? persen : (range?.atas ?? null),
        keadaan,
        ...cohortCells(nilai),
      }
    })
}

/** A perturbed figure has its range beside its percentage; one in tens, only in its place. */
function rangeIn({ keadaan, bagian, dari, batas }: Nilai): Nilai['selang'] {
  const isRange = keadaan === 'rentang' || keadaan === 'sedikit' || isPerturbed({ bagian, dari })
  return isRange && bagian !== null && batas !== null ? shareOf(bagian, dari, batas) : null
}

/** The figures of one place, with a line that says "unknown" for each indicator that a counted month lacks. */
export function withUnknown(all: readonly Nilai[], definisiOf: DefinisiOf = () => DEFINISI): Nilai[] {
  const surveys = all.filter(({ kode }) => findIndikator(kode)?.kala === 'survei')
  const counted = all.filter((one) => !surveys.includes(one))
  const missing = [...Map.groupBy(counted, ({ periode }) => periode)].flatMap(([periode, own]) =>
    INDIKATOR.filter(
      ({ kala, sejak = 1 }) =>
        (kala === 'triwulan') === isTriwulan(periode) && sejak <= definisiOf([periode]),
    )
      .map(({ kode }) => pickNilai([...own, ...surveys], { kode, periode }))
      .filter(({ keadaan }) => keadaan === 'tidak_diketahui'),
  )
  const rankOf = ({ kode }: Nilai) => findIndikator(kode)?.nomor ?? 0
  return [...all, ...missing].toSorted((a, b) => b.periode.localeCompare(a.periode) || rankOf(a) - rankOf(b))
}

/** What each figure means, for those who read a file or the API. */
export function describeAll(isEarlier = false, definisi = DEFINISI): object[] {
  const described = FIGURES.filter(({ sejak = 1 }) => sejak <= definisi).map((one) => ({
    nomor: one.nomor,
    indikator: one.kode,
    bidang: one.bidang,
    kala: one.kala,
    baik: one.baik,
    ...sayIndikator('id', one.kode, definisi === 1),
    pembulatan: sayAturan('id', one, definisi, isEarlier),
  }))
  return isEarlier ? described : [...described, ...describeRunning(definisi)]
}

export const FILE_TYPES = {
  csv: 'text/csv; charset=utf-8',
  xlsx: XLSX_TYPE,
  json: 'application/json; charset=utf-8',
} as const

const WIDTHS = [10, 14, 28, 8, 22, 36, 12, 18, 28, 12, 12, 8, 8, 8, 16, 16]

export function writeIndikator(
  jenis: keyof typeof FILE_TYPES,
  { lines, isEarlier, definisi }: Lines,
): string | Readable {
  const header = HEADER.filter((name) => !isEarlier || name !== 'diusulkan_pada')
  const rows = [header, ...lines.map((line) => header.map((name) => line[name]))]
  switch (jenis) {
    case 'csv':
      return rows.map((row) => csvLine(row.map((cell) => String(cell ?? '')))).join('')
    case 'xlsx':
      return Readable.from(writeXlsx({ nama: 'Indikator', widths: WIDTHS.slice(0, header.length), rows }))
    case 'json':
      return JSON.stringify({
        indikator: describeAll(isEarlier, definisi),
        nilai: lines.map((line) => Object.fromEntries(header.map((name) => [name, line[name]]))),
      })
  }
}

import type { Act } from '../../platform/audit/act.ts'
import { formatPeriode, formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { findPerturbed } from '../../core/disclosure/cell-key.ts'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { nilaiOf, rangeOf } from '../indikator/find-indikator.ts'
import { formatShare } from '../../core/disclosure/share.ts'
import { findBoardFigures, findBoardLimaT } from './board-figures.ts'
import { pickNewest } from './kebutuhan.ts'
import { listKebutuhan } from './kebutuhan-store.ts'
import {
  type BoardBounds,
  type BoardFigures,
  type BoardLimaT,
  HAMBATAN,
  HAMBATAN_NAMES,
  type Kebutuhan,
  type Laporan,
  listSarana,
  pickLaporan,
  BOARD_READERS,
} from './laporan.ts'
import { listLaporan } from './laporan-store.ts'
import { formatAmount, lookYears } from './look-rencana.ts'
import { type Work, defineWork } from '../../core/work/work.ts'

/** What the board knows of one regency. */
export interface BoardRow {
  kode: string
  nama: string
  angka: BoardFigures | null
  /** Null for a file of an earlier version. */
  batas: BoardBounds | null
  /** The figures came in a file. */
  isFromFile: boolean
  lima_t: BoardLimaT | null
  isLimaTFromFile: boolean
  kebutuhan: Kebutuhan | null
  laporan: readonly Laporan[]
}

export const BOARD = '/petugas/papan'
export const UNKNOWN = 'tidak diketahui'
export const UNREPORTED = 'belum melapor'

/** Every regency in a region, the silent ones too. */
export async function listBoardRows(act: Act, kode_wilayah: string): Promise<BoardRow[]> {
  const wilayah = loadWilayah()
  const counted = await findBoardFigures(act, kode_wilayah)
  const limaTOf = await findBoardLimaT(act, kode_wilayah, counted)
  const needs = await listKebutuhan(act, kode_wilayah)
  const reports = Map.groupBy(await listLaporan(act, kode_wilayah), (one) => one.kode_kabkota)
  const regencies = wilayah.children(null).flatMap(({ kode }) => wilayah.children(kode))
  return regencies
    .filter(({ kode }) => kode.startsWith(kode_wilayah))
    .map(({ kode, nama }) => {
      const laporan = reports.get(kode) ?? []
      const file = pickLaporan(laporan, 'berkas')[0]?.isi
      const sent = file?.angka
      const own = counted.get(kode)
      const isFromFile = !!sent && sent.periode >= (own?.angka.periode ?? '')
      const kebutuhan = pickNewest(needs.get(kode), file?.kebutuhan)
      const [ownT, sentT] = [limaTOf(kode), file?.lima_t]
      const isLimaTFromFile = !!sentT && sentT.periode >= (ownT?.periode ?? '')
      const { angka = null, batas = null } = (isFromFile ? file : own) ?? {}
      const lima_t = isLimaTFromFile ? sentT : ownT
      return { kode, nama, angka, batas, isFromFile, lima_t, isLimaTFromFile, kebutuhan, laporan }
    })
}

/** The regencies that report an obstacle or a blocked policy. */
async function countBlocked(act: Act): Promise<number> {
  const blocked = (await listLaporan(act, '')).filter((one) => {
    if (one.hal === 'kebijakan') return one.isi.pelaksanaan === 'terhambat'
    return one.hal === 'hambatan' && HAMBATAN_NAMES.some((name) => one.isi[`hambatan_${name}`] !== 'lancar')
  })
  return new Set(blocked.map(({ kode_kabkota }) => kode_kabkota)).size
}

/** The regencies, the slowest first and the unknown last. The nation's board leaves those that are silent to each province's. */
export function listShown(all: readonly BoardRow[], isNation: boolean): BoardRow[] {
  const shown = isNation
    ? all.filter((row) => row.angka || row.lima_t || row.kebutuhan || row.laporan.length > 0)
    : all
  const paceOf = ({ angka }: BoardRow) =>
    angka?.diperbarui?.whole ? angka.diperbarui.part / angka.diperbarui.whole : 2
  return shown.toSorted((a, b) => paceOf(a) - paceOf(b) || b.laporan.length - a.laporan.length)
}

/** `silent`: how many regencies are left out. */
export function lookRegencies(shown: readonly BoardRow[], silent: number): Section {
  const rows = shown.map((row) => [linkTo(row), ...tellFigures(row), tellObstacles(row)])
  return {
    title: silent > 0 ? `Menurut daerah (${silent} lainnya tanpa angka dan laporan)` : 'Menurut daerah',
    ...(rows.length > 0 && { columns: ['Daerah', ...FIGURE_LABELS, 'Hambatan'] }),
    rows,
  }
}

const FIGURE_LABELS = [
  'Angka bulan',
  'Diperbarui bulan itu',
  'Diperiksa dalam 24 bulan',
  'Usulan tanpa putusan pada hari ke-60',
]

export function linkTo({ kode, nama }: BoardRow): Cell {
  return { text: nama, href: `${BOARD}?wilayah=${kode}` }
}

function tellFigures({ angka, batas, isFromFile }: BoardRow): Cell[] {
  if (!angka) return ['belum ada', UNKNOWN, UNKNOWN, UNKNOWN]
  const month = formatPeriode(angka.periode)
  return [
    isFromFile ? { text: `${month} `, tag: 'dari berkas', tone: 'info' } : month,
    ...(['diperbarui', 'mutakhir', 'tertunda'] as const).map((name) => tellShare(angka[name], batas?.[name])),
  ]
}

function tellShare(share: BoardFigures['diperbarui'], ends: readonly number[] | null | undefined): string {
  if (!share) return UNKNOWN
  if (share.whole === 0) return 'terlalu sedikit untuk dihitung'
  // the public pages' rounding, which is the same for every indicator, month and place
  const key = { kode: 'diperbarui', periode: '', kode_wilayah: '', program: '', kelompok: '' } as const
  const spanAt = (at: number) => [ends?.[at] ?? 0, ends?.[at + 1] ?? 0] as const
  const bounded = ends && { batas: { part: spanAt(0), rest: spanAt(2), whole: spanAt(4) } }
  const pair = (bounded && findPerturbed(bounded.batas)) ?? { bagian: share.part, dari: share.whole }
  const nilai = nilaiOf({ ...key, ...pair, ...bounded })
  // one notation for the whole column, as in the table of the five T: a point or a range, and its whole
  const range = rangeOf(nilai)
  if (range === null) return 'terlalu sedikit untuk dihitung'
  return `${formatShare('id', { ...range, isOneSided: false })} dari sekitar ${formatAngka('id', nilai.dari)}`
}

function tellObstacles({ laporan }: BoardRow): Cell {
  const [said] = pickLaporan(laporan, 'hambatan')
  if (!said) return UNREPORTED
  const at = (level: string) =>
    HAMBATAN_NAMES.filter((name) => said.isi[`hambatan_${name}`] === level).map((name) => HAMBATAN[name])
  const [stopping, slowing] = [at('menghentikan'), at('mengganggu')]
  const day = `(${formatTanggal(dateOf(said.per))})`
  if (stopping.length + slowing.length === 0) return `Tidak ada ${day}`
  const text = `${slowing.length > 0 ? `Mengganggu: ${slowing.join(', ')} ` : ''}${day} `
  return stopping.length > 0 ? { text, tag: `Menghentikan: ${stopping.join(', ')}`, tone: 'bad' } : text
}

/** How many regencies each obstacle holds up. */
export function lookObstacles(all: readonly BoardRow[]): Section {
  const reports = all.flatMap(({ laporan }) => pickLaporan(laporan, 'hambatan'))
  const rows = HAMBATAN_NAMES.map((name) => [
    HAMBATAN[name],
    ...['menghentikan', 'mengganggu', 'lancar'].map((level) =>
      formatAmount(reports.filter(({ isi }) => isi[`hambatan_${name}`] === level).length, 'daerah'),
    ),
  ])
  return {
    title: `Enam hambatan: ${reports.length} dari ${all.length} daerah sudah melapor`,
    ...(reports.length > 0 && { columns: ['Hambatan', 'Menghentikan', 'Mengganggu', 'Lancar'] }),
    rows: reports.length > 0 ? rows : [],
  }
}

const TONES = { lancar: 'good', mengganggu: 'warn', menghentikan: 'bad' } as const

/** One regency: its figures, obstacles and means. `isOwn`: the reader reports for it. */
export function lookRegency(row: BoardRow, isOwn: boolean): Section[] {
  const [said] = pickLaporan(row.laporan, 'hambatan')
  const [file] = pickLaporan(row.laporan, 'berkas')
  const figures = tellFigures(row).map((cell, at): Cell[] => [FIGURE_LABELS[at] ?? '', cell])
  if (file) figures.push(['Berkas terakhir dibuat', dateOf(file.per)])
  const obstacles = HAMBATAN_NAMES.map((name): Cell[] => {
    const level = said?.isi[`hambatan_${name}`]
    return [HAMBATAN[name], level ? { text: '', tag: level, tone: TONES[level] } : UNREPORTED]
  })
  if (said) obstacles.push(['Dilaporkan', dateOf(said.per)])
  if (said?.isi.keterangan_laporan) obstacles.push(['Keterangan', said.isi.keterangan_laporan])
  return [
    { title: 'Pemutakhiran dan tunggakan', rows: figures },
    { title: 'Enam hambatan', rows: obstacles },
    lookYears(listSarana(row.laporan), isOwn),
  ]
}

export const blockedWork: Work = defineWork('hambatan', {
  cost: { kind: 'kantor', class: 'opportunity', unit: 'office', minutes: 15 },
  owners: BOARD_READERS,
  whenLate: [],
  href: '/petugas/papan',
  undated: 'It ends only when the regency reports that it has.',
  waiting: async (act) => [{ due: null, jumlah: await countBlocked(act) }],
})

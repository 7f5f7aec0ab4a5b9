import type { Change } from '../../../measures/indikator/change.ts'
import type { PageContext } from '../../../platform/web/page.tsx'
import { formatShare, quotable, ROUNDING, type Share } from '../../../core/disclosure/share.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type Bahasa, fill, findText, wordsIn } from '../../../platform/lib/words/words.ts'
import { type Nilai, pickNilai } from '../../../measures/indikator/find-indikator.ts'
import { sayLabel } from '../../../measures/indikator/indikator-words.ts'
import type { PublicPlan } from '../../../measures/rencana/find-public.ts'
import { sayCount } from '../../../measures/indikator/pages/say-nilai.ts'
import {
  type Figures,
  lostKey,
  type Penduduk,
  type Ratio,
  shareIn,
} from '../../../measures/published/angka/angka.ts'

/** Names that stand in no catalogue. */
export interface Names {
  /** The name of a place; '' is the nation. */
  place(kode: string): string
  /** The same for its figures: above the regency it says when they come from only a part of the place. */
  counted(kode: string): string
  /** The counted regencies of a province or the nation, and how many it has in all. */
  coverage(kode: string): { own: readonly string[]; semua: number }
  program(kode: string): string
}

/** What places are compared by: one group at a time, so that the table fits on a telephone and the page in its first answer. */
export const COMPARE_BY = ['bantuan', 'penduduk', 'usulan'] as const
export type CompareBy = (typeof COMPARE_BY)[number]

export interface AngkaProps {
  context: PageContext
  periode: string
  /** '' for the whole nation, or 2, 4, 6 or 10 digits. */
  kode: string
  /** The people who live there, where somebody recorded them. */
  penduduk: Penduduk | null
  /** The months of this place, newest first. */
  months: ReadonlyMap<string, Figures>
  /** The places directly inside it, in this month. */
  inside: ReadonlyMap<string, Figures>
  /** All indicators of this place, and the month's of the places inside it. There are none below the regency. */
  all: readonly Nilai[]
  around: readonly Nilai[]
  changes: readonly Change[]
  /** The definitions by which the month's indicators were counted. */
  definisi: number
  /** The files of some earlier month give the middle of a bound. */
  hasMiddle: boolean
  names: Names
  /** Places inside it have real boundaries. */
  hasPeta: boolean
  /** Only a regency has one. */
  plan: PublicPlan | null
  /** By what the places are compared. */
  compareBy: CompareBy
}

/** The address of a place's numbers. */
export function pathOf(periode: string, kode: string): string {
  return kode === '' ? `/angka/${periode}` : `/angka/${periode}/${kode}`
}

/** The nation in an address, where a place must be named. */
export const NATION = 'indonesia'

/** The address of one indicator of a place. */
export function pathOfIndikator(periode: string, kode: string, indikator: string): string {
  return `/angka/${periode}/${kode || NATION}/indikator/${indikator}`
}

/** The address of the map of a place. */
export function pathOfPeta(periode: string, kode: string): string {
  return `/angka/${periode}/${kode || NATION}/peta`
}

/** The code of the place that this one lies in; that of a province is the nation. */
export function above(kode: string): string {
  return kode.slice(0, kode.length === 10 ? 6 : -2)
}

/** Shares that the page shows instead of their counts, or beside them. */
const SHARES: Readonly<Record<string, Ratio>> = {
  dikabulkan: { part: 'dikabulkan', whole: 'keberatan', per: 100 },
  tanpa_putusan: { part: 'tanpa_putusan', whole: 'jatuh_tempo', per: 100 },
  bagian_terdaftar: { part: 'terdaftar', whole: 'penduduk', per: 100 },
}

/** Those that are indicators too. */
export const SHARED = ['dikabulkan', 'tanpa_putusan'] as const
const [KABKOTA, DESA] = [4, 10]

/** The figures of a place with what rounding can have taken from them. Above the regency the indicators know it. */
export function withRounding(
  figures: Figures,
  asked: { periode: string; kode_wilayah: string },
  all: readonly Nilai[],
): Figures {
  const { length } = asked.kode_wilayah
  const lost = length === DESA ? Object.keys(figures).map((hal) => [lostKey(hal), ROUNDING]) : []
  for (const kode of SHARED) {
    const { batas, terbit } = pickNilai(all, { ...asked, kode })
    // the counts gave no share of a small whole, so there is none to correct
    if (terbit?.isCorrected && terbit.persen !== null) lost.push([correctedKey(kode), 1])
    for (const side of ['part', 'whole'] as const) {
      const hal = SHARES[kode]?.[side] ?? kode
      if (length === KABKOTA) lost.push([lostKey(hal), ROUNDING])
      else if (batas) lost.push([lostKey(hal), Math.max(ROUNDING, batas[side][1] - (figures[hal] ?? 0))])
    }
  }
  return { ...figures, ...Object.fromEntries(lost) }
}

const correctedKey = (hal: string) => `ralat.${hal}`

/** Was this share first published with a rounding that could miss by too much? `figures` are those of `withRounding`. */
export function isCorrectedHal(figures: Figures, hal: string): boolean {
  return figures[correctedKey(hal)] !== undefined
}

/** Numbers that only make shares. */
const WHOLES: readonly string[] = ['jatuh_tempo', 'penduduk']

/** The order on every page: who is in the register and receives, then the proposals. */
const ORDER = [
  ...[
    'terdaftar',
    'bagian_terdaftar',
    'penerima.',
    'per_seribu.',
    'menunggu.',
    'masuk',
    'menyusul',
    'ditetapkan',
    'tidak',
    'ditarik',
    'median_hari',
  ],
  ...['tanpa_putusan', 'keberatan', 'dikabulkan'],
]
const rank = (hal: string) =>
  ORDER.findIndex((one) => hal === one || (one.endsWith('.') && hal.startsWith(one)))

/** What these places have numbers of, in the order of the page; without the reasons of a refusal. */
export function listHal(all: Iterable<Figures>): string[] {
  const known = new Set([...all].flatMap((figures) => Object.keys(figures)))
  for (const [hal, { whole }] of Object.entries(SHARES)) if (known.has(whole)) known.add(hal)
  if (known.has('penduduk'))
    for (const hal of [...known])
      if (hal.startsWith('penerima.')) known.add(hal.replace('penerima', 'per_seribu'))
  return [...known]
    .filter((hal) => rank(hal) >= 0 && !WHOLES.includes(hal))
    .toSorted((a, b) => rank(a) - rank(b) || (a < b ? -1 : 1))
}

export function nameHal(bahasa: Bahasa, hal: string, names: Pick<Names, 'program'>): string {
  const [kind = '', program] = hal.split('.')
  const nama = findText(bahasa, `angka.cara.${kind}.nama`) ?? kind
  return program === undefined ? nama : `${names.program(program)}: ${nama.toLowerCase()}`
}

/** A published file never changes, so it keeps the register's earlier name. */
export function nameAsPublished(hal: string, nama: string): string {
  return hal === 'terdaftar' ? nama.replace('DTSEN', 'DTKS') : nama
}

/** Who receives is compared with everybody who lives there: in large and small regions alike. */
function findShare(hal: string): Ratio | undefined {
  const [kind, program] = hal.split('.')
  if (kind === 'per_seribu') return { part: `penerima.${program}`, whole: 'penduduk', per: 1000 }
  return SHARES[hal]
}

/** Marks the figures of a month in which the regency had no list: who was registered or received is then unknown, not nobody. */
export const UNLISTED = 'tanpa_daftar'
const FROM_LIST = /^(terdaftar|penerima|menunggu)\b/

/** One number of a place, or the range that it lies in; null where its cell has neither. */
export function valueOfHal(figures: Figures, hal: string): number | Share | null {
  const ratio = findShare(hal)
  if (ratio === undefined) return hal === 'median_hari' ? (figures[hal] ?? null) : figures[hal] || null
  const share = figures[ratio.part] ? shareIn(figures, ratio) : null
  return share && ratio.per === 100 ? quotable(share) : share
}

/** Is this number a percentage? */
export function isPercent(hal: string): boolean {
  return findShare(hal)?.per === 100
}

/** One number of a place, as its cell says it. */
export function sayHal(bahasa: Bahasa, figures: Figures, hal: string): string {
  const { angka } = wordsIn(bahasa)
  if (figures[UNLISTED] && figures[hal] === undefined && FROM_LIST.test(hal)) return angka.tanpaDaftar
  const share = findShare(hal)
  if (share !== undefined) {
    const nilai = sayShare(bahasa, figures, share)
    return isCorrectedHal(figures, hal) ? fill(angka.ralat.tanda, { nilai }) : nilai
  }
  if (hal !== 'median_hari') return sayCount(bahasa, figures[hal])
  const hari = figures[hal]
  return hari === undefined ? angka.tertutup : fill(angka.hari, { nilai: hari })
}

function sayShare(bahasa: Bahasa, figures: Figures, ratio: Ratio): string {
  const { angka } = wordsIn(bahasa)
  if (ratio.whole === 'penduduk' && !figures['penduduk']) return angka.belumDicatat
  const share = shareIn(figures, ratio)
  if (share === null) return angka.tertutup
  const inPercent = ratio.per === 100
  if (inPercent && !quotable(share)) return sayLabel(bahasa, 'sedikit')
  const [about, below] = inPercent
    ? [angka.persen, angka.persenBawah]
    : [angka.perSeribu, angka.perSeribuBawah]
  if (share.nilai !== null) return fill(about, { nilai: formatAngka(bahasa, share.nilai) })
  if (figures[ratio.part]) return formatShare(bahasa, share, inPercent ? '%' : '')
  return fill(below, { nilai: formatAngka(bahasa, share.atas) })
}

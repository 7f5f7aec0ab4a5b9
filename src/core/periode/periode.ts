import {
  type Aturan,
  WINDOWED_KEGIATAN,
  type Kegiatan,
  type WindowedKegiatan,
  REZIM,
  type Rezim,
} from './rezim.ts'
import { dateOf, nextPeriode, periodeOf, readPeriode, startOfDate, startOfDay } from './wib.ts'

export type { Kegiatan, WindowedKegiatan, Rezim } from './rezim.ts'
export { addPeriode, isCorrection, monthOf, nextPeriode, periodeOf, previousPeriode } from './wib.ts'

/** When an activity of a period is open: from `dari` (inclusive) to `sampai` (exclusive). */
export interface Jendela {
  kegiatan: WindowedKegiatan
  periode: string
  dari: Date
  sampai: Date
}

/**
 * An extension by decree. The dates are days in WIB; `sampai` is the day after the last one. Without `kode_kabkota`
 * it applies to the whole nation.
 */
export interface Perpanjangan {
  nomor_surat: string
  periode: string
  kegiatan: Kegiatan
  dari: string
  sampai: string
  kode_kabkota: string | null
}

/** The place for which an activity is checked: the regency, and the known extensions. */
export interface Place {
  kode_kabkota: string | null
  perpanjangan: readonly Perpanjangan[]
}

const NATION: Place = { kode_kabkota: null, perpanjangan: [] }

/** The rule set that applies in a month; null before the first one. */
export function rezimOf(periode: string): Rezim | null {
  const governs = (r: Rezim) =>
    r.berlaku_dari <= periode && (r.berlaku_sampai === null || periode < r.berlaku_sampai)
  return REZIM.find(governs) ?? null
}

/** The window of an activity in a month, without extensions; null when no rule set applies. */
export function jendelaFor(kegiatan: WindowedKegiatan, periode: string): Jendela | null {
  const aturan = rezimOf(periode)?.aturan[kegiatan]
  if (!aturan) return null
  const { tahun, bulan } = readPeriode(periode)
  return {
    kegiatan,
    periode,
    dari: startOfDay(tahun, bulan, aturan.hari_buka),
    sampai: startOfDay(tahun, bulan, lastDay(aturan, tahun, bulan) + 1),
  }
}

/** All windows of a month. */
export function jendelaOf(periode: string): Jendela[] {
  return WINDOWED_KEGIATAN.map((kegiatan) => jendelaFor(kegiatan, periode)).filter(
    (jendela) => jendela !== null,
  )
}

/**
 * True when the activity is open at this time and place. The SQL function `jendela_terbuka` must give the same
 * result.
 */
export function isOpen(kegiatan: Kegiatan, at: Date, tempat: Place = NATION): boolean {
  if (!hasWindow(kegiatan)) return true
  const jendela = jendelaFor(kegiatan, periodeOf(at))
  return (jendela !== null && contains(jendela, at)) || extensionsAt(kegiatan, at, tempat).length > 0
}

/**
 * The period that work done now belongs to: the one whose window is extended now; otherwise this month until its
 * window closes, then the next month. A closed window never rejects work, it moves the work to the next period. The
 * SQL function `periode_tujuan` must give the same result.
 */
export function periodeTujuan(kegiatan: Kegiatan, at: Date, tempat: Place = NATION): string {
  const prolonged = extensionsAt(kegiatan, at, tempat).map((row) => row.periode)
  if (prolonged.length > 0) return prolonged.reduce((a, b) => (a < b ? a : b))
  const periode = periodeOf(at)
  const jendela = hasWindow(kegiatan) ? jendelaFor(kegiatan, periode) : null
  return jendela === null || at < jendela.sampai ? periode : nextPeriode(periode)
}

/** The time when the last window or extension of this activity and period closes; null when it has no window. */
export function closeOf(kegiatan: WindowedKegiatan, periode: string, tempat: Place = NATION): Date | null {
  const jendela = jendelaFor(kegiatan, periode)
  const ends = tempat.perpanjangan
    .filter((row) => row.kegiatan === kegiatan && row.periode === periode && isHere(row, tempat))
    .map((row) => startOfDate(row.sampai))
  if (jendela) ends.push(jendela.sampai)
  return ends.length === 0 ? null : new Date(Math.max(...ends.map((end) => end.getTime())))
}

export function hasWindow(kegiatan: Kegiatan): kegiatan is WindowedKegiatan {
  return (WINDOWED_KEGIATAN as readonly string[]).includes(kegiatan)
}

function extensionsAt(kegiatan: Kegiatan, at: Date, tempat: Place): Perpanjangan[] {
  const today = dateOf(at)
  return tempat.perpanjangan.filter(
    (row) => row.kegiatan === kegiatan && isHere(row, tempat) && row.dari <= today && today < row.sampai,
  )
}

function isHere(row: Perpanjangan, tempat: Place): boolean {
  return row.kode_kabkota === null || row.kode_kabkota === tempat.kode_kabkota
}

function lastDay(aturan: Aturan, tahun: number, bulan: number): number {
  if (aturan.hari_tutup !== undefined) return aturan.hari_tutup
  return new Date(Date.UTC(tahun, bulan, 0)).getUTCDate() - (aturan.monthsBack ?? 0)
}

function contains(jendela: Jendela, at: Date): boolean {
  return jendela.dari <= at && at < jendela.sampai
}

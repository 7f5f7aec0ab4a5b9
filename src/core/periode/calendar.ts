import { isDate } from '../../platform/lib/date.ts'
import { bahasaShown, noteEnglish, say } from '../../platform/lib/language.ts'
import { formatPeriode as formatMonth } from '../../platform/lib/words/format.ts'
import { type Jendela, jendelaOf, type WindowedKegiatan, type Perpanjangan, type Place } from './periode.ts'
import { NAMA_KEGIATAN } from './rezim.ts'
import { dateOf, isCorrection, lastOf, monthOf } from './wib.ts'

/** One line of the calendar of a month: first and last day as dates, whether it is open now, and its extensions. */
export interface CalendarRow {
  kegiatan: WindowedKegiatan
  nama: string
  /** First and last open day, `YYYY-MM-DD`. */
  hari_pertama: string
  hari_terakhir: string
  keadaan: 'belum_buka' | 'buka' | 'tutup'
  perpanjangan: readonly Perpanjangan[]
}

/** The windows of a month as a page shows them at the time `at`, sorted by opening time. */
export function calendarOf(periode: string, at: Date, tempat: Place): CalendarRow[] {
  return jendelaOf(periode)
    .toSorted((a, b) => a.dari.getTime() - b.dari.getTime() || a.sampai.getTime() - b.sampai.getTime())
    .map((jendela) => toBaris(jendela, at, tempat))
}

function toBaris(jendela: Jendela, at: Date, tempat: Place): CalendarRow {
  const { kegiatan, periode } = jendela
  const perpanjangan = tempat.perpanjangan.filter(
    (row) =>
      row.kegiatan === kegiatan &&
      row.periode === periode &&
      (row.kode_kabkota === null || row.kode_kabkota === tempat.kode_kabkota),
  )
  return {
    kegiatan,
    nama: NAMA_KEGIATAN[kegiatan],
    hari_pertama: dateOf(jendela.dari),
    hari_terakhir: dateOf(lastOf(jendela.sampai)),
    keadaan: stateOf(jendela, at, perpanjangan),
    perpanjangan,
  }
}

function stateOf(jendela: Jendela, at: Date, perpanjangan: readonly Perpanjangan[]): CalendarRow['keadaan'] {
  const today = dateOf(at)
  if (jendela.dari <= at && at < jendela.sampai) return 'buka'
  if (perpanjangan.some((row) => row.dari <= today && today < row.sampai)) return 'buka'
  return at < jendela.dari ? 'belum_buka' : 'tutup'
}

/** Formats `2026-11` as `November 2026`, and the correction `2026-11.1` as `November 2026, perbaikan 1`. */
export function formatPeriode(periode: string): string {
  const bulan = isDate(`${monthOf(periode)}-01`) ? formatMonth(bahasaShown(), periode) : periode
  return isCorrection(periode)
    ? say('label.bulan_perbaikan', { bulan, nomor: periode.slice(8) })
    : noteEnglish(bulan)
}

/** Formats `2026-11-17` as `17 November 2026`. */
export function formatTanggal(tanggal: string): string {
  return noteEnglish(`${Number(tanggal.slice(8, 10))} ${formatPeriode(tanggal.slice(0, 7))}`)
}

/** Formats `2026-11-17` as `17 Nov`, for lists of what happened lately. */
export function formatShortTanggal(tanggal: string): string {
  return noteEnglish(`${Number(tanggal.slice(8, 10))} ${formatPeriode(tanggal.slice(0, 7)).slice(0, 3)}`)
}

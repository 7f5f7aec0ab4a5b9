import { zoneOf } from '../local-time.ts'
import type { Bahasa } from './words.ts'

/** Formatters by language and options, because creating one is slow. */
const numberFormats = new Map<string, Intl.NumberFormat>()
const dateFormats = new Map<string, Intl.DateTimeFormat>()

const DAY = { dateStyle: 'long', timeZone: 'UTC' } as const

/** "1.234", or "1,234" in English. */
export function formatAngka(
  bahasa: Bahasa,
  value: number | bigint,
  options?: Intl.NumberFormatOptions,
): string {
  const key = options ? bahasa + JSON.stringify(options) : bahasa
  const format = numberFormats.get(key) ?? new Intl.NumberFormat(bahasa, options)
  numberFormats.set(key, format)
  return format.format(value)
}

/** A moment in any style; in WIB, the zone of all legal time limits, unless `options` names another. */
export function formatMoment(bahasa: Bahasa, waktu: Date, options: Intl.DateTimeFormatOptions): string {
  return getDateFormat(bahasa, options).format(waktu)
}

/** Calendar days as text, from 'YYYY-MM-DD' to 'YYYY-MM-DD': "1–17 November 2026". */
export function formatRentang(bahasa: Bahasa, dari: string, sampai: string): string {
  return getDateFormat(bahasa, DAY).formatRange(
    new Date(`${dari}T00:00:00Z`),
    new Date(`${sampai}T00:00:00Z`),
  )
}

/** A calendar day, "21 November 2026", from 'YYYY-MM-DD'. */
export function formatTanggal(bahasa: Bahasa, tanggal: string): string {
  return formatMoment(bahasa, new Date(`${tanggal}T00:00:00Z`), DAY)
}

/** The day (in WIB) of a moment. */
export function formatTanggalOf(bahasa: Bahasa, waktu: Date): string {
  return formatMoment(bahasa, waktu, { dateStyle: 'long' })
}

/** The hour of a moment in a region: "21 November 2026 pukul 09.00 WIB". */
export function formatPukul(bahasa: Bahasa, waktu: Date, kode_wilayah = ''): string {
  const { timeZone, label } = zoneOf(kode_wilayah)
  return `${formatMoment(bahasa, waktu, { dateStyle: 'long', timeStyle: 'short', timeZone })} ${label}`
}

/** A month as text, "November 2026", from 'YYYY-MM' or the name of a decided list. */
export function formatPeriode(bahasa: Bahasa, periode: string): string {
  return formatMoment(bahasa, new Date(`${periode.slice(0, 7)}-01T00:00:00Z`), {
    month: 'long',
    year: 'numeric',
  })
}

/** Consecutive months as text, "Oktober–Desember 2026". */
export function formatMonths(bahasa: Bahasa, months: readonly string[]): string {
  const [first = '', last = first] = [months[0], months.at(-1)]
  if (first === last) return formatPeriode(bahasa, first)
  const isOneYear = first.slice(0, 4) === last.slice(0, 4)
  const from = isOneYear
    ? formatMoment(bahasa, new Date(`${first}-01T00:00:00Z`), { month: 'long' })
    : formatPeriode(bahasa, first)
  return `${from}–${formatPeriode(bahasa, last)}`
}

function getDateFormat(bahasa: Bahasa, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const key = bahasa + JSON.stringify(options)
  // English dates start with the day, as on Indonesian documents
  const locale = bahasa === 'en' ? 'en-GB' : bahasa
  const format =
    dateFormats.get(key) ?? new Intl.DateTimeFormat(locale, { timeZone: 'Asia/Jakarta', ...options })
  dateFormats.set(key, format)
  return format
}

import { zoneOf } from '../local-time.ts'
import type { Bahasa } from './words.ts'

/** WIB: all legal time limits use this time zone. */
const ZONE = 'Asia/Jakarta'

/** "1.234", or "1,234" in English. */
export function formatAngka(bahasa: Bahasa, value: number): string {
  return new Intl.NumberFormat(bahasa).format(value)
}

/** Calendar days as text, from 'YYYY-MM-DD' to 'YYYY-MM-DD': "1–17 November 2026". */
export function formatRentang(bahasa: Bahasa, dari: string, sampai: string): string {
  const format = new Intl.DateTimeFormat(locale(bahasa), { dateStyle: 'long', timeZone: 'UTC' })
  return format.formatRange(new Date(`${dari}T00:00:00Z`), new Date(`${sampai}T00:00:00Z`))
}

/** A calendar day, "21 November 2026", from 'YYYY-MM-DD'. */
export function formatTanggal(bahasa: Bahasa, tanggal: string): string {
  return new Intl.DateTimeFormat(locale(bahasa), { dateStyle: 'long', timeZone: 'UTC' }).format(
    new Date(`${tanggal}T00:00:00Z`),
  )
}

/** The day (in WIB) of a moment. */
export function formatTanggalOf(bahasa: Bahasa, waktu: Date): string {
  return new Intl.DateTimeFormat(locale(bahasa), { dateStyle: 'long', timeZone: ZONE }).format(waktu)
}

/** The hour of a moment in a region: "21 November 2026 pukul 09.00 WIB". */
export function formatPukul(bahasa: Bahasa, waktu: Date, kode_wilayah = ''): string {
  const { timeZone, label } = zoneOf(kode_wilayah)
  const format = { dateStyle: 'long', timeStyle: 'short', timeZone } as const
  return `${new Intl.DateTimeFormat(locale(bahasa), format).format(waktu)} ${label}`
}

/** A month as text, "November 2026", from 'YYYY-MM' or the name of a decided list. */
export function formatPeriode(bahasa: Bahasa, periode: string): string {
  return new Intl.DateTimeFormat(locale(bahasa), { month: 'long', year: 'numeric', timeZone: 'UTC' }).format(
    new Date(`${periode.slice(0, 7)}-01T00:00:00Z`),
  )
}

/** English dates start with the day, as on Indonesian documents. */
function locale(bahasa: Bahasa): string {
  return bahasa === 'en' ? 'en-GB' : bahasa
}

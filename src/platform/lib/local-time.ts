import { AsyncLocalStorage } from 'node:async_hooks'

/** One of Indonesia's three time zones. Legal limits count in WIB everywhere; only the hour that is shown differs. */
export interface Zone {
  timeZone: string
  label: 'WIB' | 'WITA' | 'WIT'
}

const WIB: Zone = { timeZone: 'Asia/Jakarta', label: 'WIB' }
const WITA: Zone = { timeZone: 'Asia/Makassar', label: 'WITA' }
const WIT: Zone = { timeZone: 'Asia/Jayapura', label: 'WIT' }

/** By the province that a region's code begins with; WIB for the nation. No province lies in two zones. */
export function zoneOf(kode_wilayah: string): Zone {
  if (/^[89]/.test(kode_wilayah)) return WIT
  return /^(5|6[3-5]|7)/.test(kode_wilayah) ? WITA : WIB
}

const reader = new AsyncLocalStorage<Zone>()

/** Runs the answer to one request, whose hours are all shown in the zone of its reader. */
export function runInZone(zone: Zone, answer: () => void): void {
  reader.run(zone, answer)
}

export function zoneOfReader(): Zone {
  return reader.getStore() ?? WIB
}

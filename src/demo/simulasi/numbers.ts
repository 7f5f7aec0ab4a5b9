import { hashText } from './random.ts'

const SLOTS = 1 << 21

/**
 * Issues numbers as the civil registry does: district, date, serial. No number is issued twice:
 * the serials of one district and date only increase. The table of counters has a fixed size, so two dates may share
 * a counter, which leaves gaps.
 */
export class Issuer {
  readonly #nik = new Uint16Array(SLOTS)
  readonly #no_kk = new Uint16Array(SLOTS)

  constructor(lastSerial = 0) {
    if (lastSerial === 0) return
    this.#nik.fill(lastSerial)
    this.#no_kk.fill(lastSerial)
  }

  /** `tanggal` (YYYY-MM-DD) is the birth date, `kecamatan` the place of issue. For women, 40 is added to the day. */
  nik(kecamatan: string, tanggal: string, jenis_kelamin: 'L' | 'P'): string {
    const day = Number(tanggal.slice(8)) + (jenis_kelamin === 'P' ? 40 : 0)
    return next(
      this.#nik,
      `${kecamatan}${String(day).padStart(2, '0')}${tanggal.slice(5, 7)}${tanggal.slice(2, 4)}`,
    )
  }

  /** `tanggal` is the day on which the card was registered. */
  noKk(kecamatan: string, tanggal: string): string {
    return next(this.#no_kk, `${kecamatan}${tanggal.slice(8)}${tanggal.slice(5, 7)}${tanggal.slice(2, 4)}`)
  }
}

function next(counters: Uint16Array, prefix: string): string {
  const slot = hashText(prefix) & (SLOTS - 1)
  const serial = (counters[slot] ?? 0) + 1
  if (serial > 9999) throw new RangeError('more than 9999 numbers of one district and date')
  counters[slot] = serial
  return prefix + String(serial).padStart(4, '0')
}

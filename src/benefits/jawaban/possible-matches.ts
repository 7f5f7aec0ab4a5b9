import { isFullTanggal, readTanggal, toIso } from '../../platform/lib/date.ts'
import { normalizeNama, phoneticTokens, sortedNama } from '../../platform/lib/text/name.ts'
import { nikBirth } from '../../platform/lib/fields/nik.ts'
import type { Member } from './find-people.ts'
import type { Row } from './read-rows.ts'

/** The rows that match nobody by number, kept so that somebody who seems absent can be looked for among them. */
export class PossibleMatches {
  /** By the sound of the name: birth dates as YY-MM-DD and villages, each after a space; `?` for a row with neither. */
  readonly #clues = new Map<string, string>()
  /** Rows without a name: by birth date. */
  readonly #nameless = new Set<string>()

  add({ nama_lengkap, nik, tanggal_lahir, kode_desa }: Row): void {
    const days = [dayOfNik(nik), dayOfCell(tanggal_lahir)].filter((day) => day !== '')
    const sound = soundOf(normalizeNama(nama_lengkap).norm)
    if (sound === '') for (const day of days) this.#nameless.add(day)
    else
      this.#clues.set(
        sound,
        [this.#clues.get(sound) ?? '', ...(days.length > 0 ? days : ['?']), kode_desa].join(' '),
      )
  }

  /** A row has a name that sounds the same, and the same birth date or village, or nothing that tells them apart. */
  has({ nama_norm, tanggal_lahir, kode_desa }: Member): boolean {
    const day = tanggal_lahir?.slice(2)
    if (day !== undefined && this.#nameless.has(day)) return true
    const clues = this.#clues.get(soundOf(nama_norm ?? ''))
    return (
      clues !== undefined &&
      (day === undefined || ['?', day, kode_desa].some((clue) => clues.includes(` ${clue}`)))
    )
  }
}

function soundOf(norm: string): string {
  return sortedNama(phoneticTokens(norm).join(' '))
}

function dayOfNik(nik: string): string {
  const birth = nik === '' ? null : nikBirth(nik)
  return birth
    ? [birth.tahun_dua_angka, birth.bulan, birth.hari].map((part) => String(part).padStart(2, '0')).join('-')
    : ''
}

function dayOfCell(cell: string): string {
  // a year alone tells nobody apart, so no year counts as one
  const tanggal = readTanggal(cell, 0)
  return isFullTanggal(tanggal) ? toIso(tanggal).slice(2) : ''
}

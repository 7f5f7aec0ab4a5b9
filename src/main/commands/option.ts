import { readFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { formatAngka } from '../../platform/lib/words/format.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { rezimOf } from '../../core/periode/periode.ts'
import { readKode } from '../../core/wilayah/code.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import type { CommandInput } from './command.ts'

type Options = CommandInput['options']

/** The option as an integer from `min` to `max`. Throws LaunchProblem when it is missing or invalid. */
export function readNumber(options: Options, name: string, min: number, max: number): number {
  const text = options[name] ?? ''
  const value = Number(text)
  if (/^\d{1,15}$/.test(text) && value >= min && value <= max) return value
  throw wrong(name, `bilangan bulat ${formatAngka('id', min)} sampai ${formatAngka('id', max)}`)
}

/** The option as a date; undefined when it was not given. */
export function readDay(options: Options, name: string): string | undefined {
  const text = options[name]
  if (text === undefined) return undefined
  const day = new Date(`${text}T00:00:00Z`)
  if (/^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(day.getTime()) && day.toISOString().startsWith(text))
    return text
  throw wrong(name, 'tanggal yang ada, ditulis tahun-bulan-hari, misalnya 2026-11-21')
}

/** The option as one of `choices`. */
export function readChoice<const C extends string>(options: Options, name: string, choices: readonly C[]): C {
  const found = choices.find((choice) => choice === options[name])
  if (found !== undefined) return found
  throw wrong(name, `salah satu dari: ${choices.join(', ')}`)
}

/** The option as the code of a current regency or city, without dots. */
export function readKabkota(options: Options, name: string): string {
  const kode = readKode(options[name] ?? '')
  if (kode?.length === 4 && loadWilayah().find(kode)) return kode
  throw wrong(name, 'kode kabupaten atau kota yang ada, 4 angka, misalnya 3201')
}

/** The option as a month, not before the first rule set. */
export function readBulan(options: Options, name: string): string {
  const text = options[name] ?? ''
  if (/^\d{4}-(0[1-9]|1[0-2])$/.test(text) && rezimOf(text) !== null) return text
  throw wrong(name, 'bulan sejak 2022-04, ditulis tahun-bulan, misalnya 2026-11')
}

/** The size and place of the population to generate, from the options shared by `generate`, `bulan` and `dukcapil`. */
export function readPopulation(options: Options): { kode_kabkota: string; keluarga: number; seed: number } {
  return {
    kode_kabkota: readKabkota(options, 'kabkota'),
    keluarga: readNumber(options, 'keluarga', 1, 10_000_000),
    seed: readNumber(options, 'seed', 0, 2 ** 31 - 1),
  }
}

/** The text of a file that was named on the command line. Throws LaunchProblem. */
export function readNamedFile(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch (error) {
    throw new LaunchProblem(
      `Berkas ${path} tidak bisa dibaca.`,
      `Periksa namanya, dan apakah pengguna ${userInfo().username} boleh membacanya, lalu ulangi.`,
      error,
    )
  }
}

export function wrong(name: string, expected: string): LaunchProblem {
  return new LaunchProblem(
    `Isi --${name} tidak bisa dibaca.`,
    `Isi dengan ${expected}. Belum ada yang diubah.`,
  )
}

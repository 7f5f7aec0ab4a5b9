import { buildProgram, type Program } from './program.ts'
import { MOST_RUPIAH, type ProgramFile } from './file/program-file.ts'

/** A number that officials may change without a new file: a limit, or an amount. */
export interface ProgramNumber {
  nama: string
  arti: string
  nilai: number
  /** The lowest and highest number that may be chosen. */
  dari: number
  sampai: number
}
/** New numbers by name. */
export type Numbers = Readonly<Record<string, number>>

const OF_COMPONENT = 'komponen.'

export function numbersOf({ parameter = {}, jumlah, komponen = [] }: ProgramFile): ProgramNumber[] {
  const amount = { dari: 1, sampai: MOST_RUPIAH }
  return [
    ...Object.entries(parameter).flatMap(([nama, { nilai, batas, arti }]) => {
      const [dari, sampai] = batas ?? []
      if (typeof nilai !== 'number' || dari === undefined || sampai === undefined) return []
      return [{ nama, arti, nilai, dari, sampai }]
    }),
    ...(jumlah ? [{ nama: 'jumlah', arti: `rupiah per ${jumlah.per}`, nilai: jumlah.nilai, ...amount }] : []),
    ...komponen.map(({ kode, nama, jumlah: nilai }) => ({
      ...{ nama: `${OF_COMPONENT}${kode}`, arti: `rupiah setahun untuk ${nama}`, nilai, ...amount },
    })),
  ]
}

/** The same programme with other numbers. Its rules were checked when it was loaded. */
export function withNumbers({ file }: Pick<Program, 'file'>, numbers: Numbers): Program {
  const { parameter, jumlah, komponen } = file
  const isi: ProgramFile = {
    ...file,
    ...(parameter && {
      parameter: Object.fromEntries(
        Object.entries(parameter).map(([nama, one]) => [nama, { ...one, nilai: numbers[nama] ?? one.nilai }]),
      ),
    }),
    ...(jumlah && { jumlah: { ...jumlah, nilai: numbers['jumlah'] ?? jumlah.nilai } }),
    ...(komponen && {
      komponen: komponen.map((one) => ({ ...one, jumlah: numbers[OF_COMPONENT + one.kode] ?? one.jumlah })),
    }),
  }
  const built = buildProgram({ isi, placeOf: () => ({ baris: 1, kolom: 1 }) })
  if (!('syarat' in built)) throw new Error(`${file.program} can't be used with other numbers`)
  return built
}

/** Numbers that differ from the ones in force, as text: one a line, in words that the minister signs. */
export function writeNumbers(file: ProgramFile, numbers: Numbers): string {
  return numbersOf(file)
    .filter(({ nama, nilai }) => (numbers[nama] ?? nilai) !== nilai)
    .map(({ nama, arti }) => `${arti}: ${numbers[nama]}`)
    .join('\n')
}

/** Reads that text; a number may also be called by its name. Null when a line is not understood, or its number is out of bounds. */
export function readNumbers(file: ProgramFile, text: string): Numbers | null {
  const known = numbersOf(file)
  const entries = text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      const [, name = '', digits = ''] = /^\s*(\S(?:.*\S)?)\s*:\s*(\d+)\s*$/.exec(line) ?? []
      const found = known.find(({ nama, arti }) => nama === name || arti === name)
      const nilai = Number(digits)
      return found && digits !== '' && nilai >= found.dari && nilai <= found.sampai
        ? ([found.nama, nilai] as const)
        : null
    })
  const valid = entries.filter((entry) => entry !== null)
  return valid.length === entries.length ? Object.fromEntries(valid) : null
}

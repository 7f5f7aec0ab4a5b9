import type { Act } from '../../../platform/audit/act.ts'
import { headingKey } from '../../../platform/lib/formats/table/table-head.ts'
import type { TableChoice } from '../../../platform/lib/formats/table/table-question.ts'
import { type Anggaran, listAnggaran, listRounds, regencyOfCode } from '../../../core/kepesertaan/anggaran.ts'
import { programFinder } from '../../../core/aturan/find-program.ts'
import { FOR_PEOPLE, nameOfProgram, SERVED } from '../../../core/aturan/load-programs.ts'
import { type Period, readPeriod } from './read/read-period.ts'
import { openStatusReader, type StatusReader } from '../meaning/open-status-reader.ts'

/** The programmes that a sender's file may name. */
export interface Programs {
  /** Those that the sender may speak about. */
  own: readonly string[]
  choices: readonly TableChoice[]
  /** Those made by form, by their code. */
  local: ReadonlyMap<string, Anggaran>
  /** Those of them whose decrees hold accounts. */
  byBank: ReadonlyMap<string, Anggaran>
  /** Those for single people. */
  personal: ReadonlySet<string>
  /** The codes of all that a text names: a regency may use one name each year. */
  find(text: string): readonly string[]
  statuses: StatusReader
}

const IN_FILES = SERVED.map(({ program }) => program)

export async function openPrograms(act: Act): Promise<Programs> {
  const { program: allowed, kabkota } = act.actor
  const regencies = allowed?.flatMap((one) => regencyOfCode(one) ?? []) ?? kabkota.match(/\d{4}/g) ?? []
  const made: Anggaran[] = []
  for (const kode of new Set(regencies)) made.push(...(await listAnggaran(act, kode)))
  const local = made.filter(({ program }) => allowed?.includes(program) ?? true)
  const inFiles = IN_FILES.filter((program) => allowed?.includes(program) ?? true)
  const findInFiles = programFinder(IN_FILES)
  const known = new Map<string, readonly string[]>()
  const find = (text: string): readonly string[] => {
    const inFile = findInFiles(text)
    const key = headingKey(text)
    const named = local.filter((one) => [one.program, one.nama, nameOf(one)].map(headingKey).includes(key))
    return inFile ? [inFile] : named.map(({ program }) => program)
  }
  return {
    own: [...inFiles, ...local.map(({ program }) => program)],
    choices: [
      ...inFiles.map((nilai) => ({ nilai, label: nameOfProgram(nilai) })),
      ...local.flatMap((one) => (one.kode_desa ? [] : { nilai: one.program, label: nameOf(one) })),
    ],
    local: new Map(local.map((one) => [one.program, one])),
    byBank: new Map(local.filter(({ lewat }) => lewat === 'bank').map((one) => [one.program, one])),
    personal: new Set([
      ...FOR_PEOPLE,
      ...local.flatMap((one) => (one.unit === 'individu' ? one.program : [])),
    ]),
    find: (text) => known.get(text) ?? known.set(text, find(text)).get(text) ?? [],
    statuses: await openStatusReader(act),
  }
}

/** Officers know a national programme's code, but not that of one made by form. */
export function tellProgram({ local }: Programs, program: string): string {
  const anggaran = local.get(program)
  if (anggaran) return nameOf(anggaran)
  // nobody writes a code with an underscore
  return program.includes('_') && IN_FILES.includes(program) ? nameOfProgram(program) : program
}

function nameOf({ nama, mulai }: Anggaran): string {
  const year = mulai.slice(0, 4)
  return nama.includes(year) ? nama : `${nama} ${year}`
}

/** The one programme that a text names; of several, that of the year. '' if that leaves a doubt. */
export function chooseProgram({ find, local }: Programs, text: string, year: string): string {
  const named = find(text)
  const meant = named.length > 1 ? named.filter((one) => local.get(one)?.mulai.startsWith(year)) : named
  return meant.length === 1 ? (meant[0] ?? '') : ''
}

const ROMAN = ['i', 'ii', 'iii', 'iv', 'v', 'vi', 'vii', 'viii', 'ix', 'x', 'xi', 'xii']
const ROUND = /^(?:tahap|thp|termin)\W*(?:ke\W*)?(\d{1,2}|[ivx]{1,4})(?:\W+(?:tahun\W+)?(20\d\d))?$/i

export function namesRound(text: string): boolean {
  return ROUND.test(text)
}

/** "Tahap 2" is the programme's second round. A single month stands for its round, unless the row counts its months. */
export function readRound(
  anggaran: Anggaran,
  text: string,
  { tanggal, hasMonths }: { tanggal: string; hasMonths: boolean },
): Period | null {
  const rounds = listRounds(anggaran)
  const [, number, year] = ROUND.exec(text) ?? []
  if (number !== undefined) {
    const round = rounds[(Number(number) || ROMAN.indexOf(number.toLowerCase()) + 1) - 1]
    return round?.[0]?.startsWith(year ?? '') ? { periode: round[0], months: round.length } : null
  }
  const written = readPeriod(text, { program: anggaran.program, tanggal })
  if (!written || written.months !== null || hasMonths) return written
  const round = rounds.find((months) => months.includes(written.periode))
  return round?.[0] ? { periode: round[0], months: round.length } : written
}

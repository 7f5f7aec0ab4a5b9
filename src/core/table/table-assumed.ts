import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { say } from '../../platform/lib/language.ts'
import { UNREAD } from './table-columns.ts'

type Headed = { place?: number; judul: string }

/** Among a reading's answers: the questions that only a page would have asked. It is pinned with them, for the second officer. */
export const ASSUMED = 'semua.diandaikan'

/** A program that says "not read" of a column has answered for its values too. */
export function isDeclared(parameter: string, answers: TableAnswers): boolean {
  return !(parameter in answers) && answers[parameter.replace(/^saring\./, 'kolom.')] === UNREAD
}

/** So many fit into an answer of `Bacaan`. */
const MOST_NAMED = 6

/** The value of `ASSUMED`. */
export function joinAssumed(parameters: readonly string[]): string {
  const short = parameters.map((one) => /^(?:kolom|saring|semua)\.\w{1,6}|^\w+/.exec(one)?.[0])
  const all = [...new Set(short)]
  return (all.length > MOST_NAMED ? [...all.slice(0, MOST_NAMED), 'lainnya'] : all).join(' ')
}

/** A sentence about the questions that nobody has answered, if there are any. It quotes no cell. */
export function formatAssumed(parameters: readonly string[], columns: readonly Headed[]): string[] {
  const names = parameters.map((parameter) => {
    const [, at] = /^(?:kolom|saring|keterangan)\.(\d+)/.exec(parameter) ?? []
    const column = columns.find(({ place }) => place === Number(at))
    const [hal = ''] = parameter.replace(/^(semua|saring)\./, '').split('.')
    return say('tabel.diandaikan.hal', { hal: column ? 'judul' : hal, judul: column?.judul ?? '' })
  })
  return names.length > 0 ? [say('tabel.diandaikan', { hal: [...new Set(names)].join(', ') })] : []
}

/** The same for the table of an act. */
export function noteAssumed(reading: { answers: TableAnswers; columns: readonly Headed[] }): string[] {
  return formatAssumed(reading.answers[ASSUMED]?.split(' ') ?? [], reading.columns)
}

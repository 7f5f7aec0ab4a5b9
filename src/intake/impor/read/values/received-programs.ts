import type { TableAnswers } from '../../../../platform/lib/formats/table/table-question.ts'
import { looseKey, readOptionalCell } from '../../../../core/penduduk/cells/cell.ts'
import { hashWord } from '../../../../core/table/table-words.ts'
import {
  AID_COLUMNS,
  type AidColumn,
  isAid,
  namesAid,
  readAidMark,
} from '../../../../core/table/vocabulary/mark-words.ts'
import { readSpaced } from './spaced-answers.ts'

/** The parts of "PKH, BPNT dan KIS" that don't say "none". `aid`: the programme that a part names. */
export function splitPrograms(cell: string): { text: string; aid: AidColumn | undefined }[] {
  const whole = readOptionalCell(cell)
  // "bukan PKH/BPNT" denies both
  const parts = /\b(bukan|tidak|tdk|belum|non|eks|calon|usul\w*)\b/i.test(whole)
    ? [whole]
    : whole.split(/[,;/+&]| dan /i)
  return parts
    .map((part) => part.trim())
    .filter((text) => AID_COLUMNS.every((aid) => readAidMark(aid, text) !== false))
    .flatMap((text) => readProgram(text) ?? readSpaced(text, readAmongOthers) ?? { text, aid: undefined })
}

/** "BLT Sembako" is one programme's name. */
function readAmongOthers(text: string): ReturnType<typeof readProgram> {
  return looseKey(text) === 'blt' ? null : readProgram(text)
}

function readProgram(text: string): { text: string; aid: AidColumn | undefined }[] | null {
  const aid = AID_COLUMNS.find((one) => namesAid(one, looseKey(text)))
  return aid ? [{ text, aid }] : null
}

/** The parameter that says which programme an unknown part means. */
export function programParameter(place: number, text: string): string {
  return `saring.${place}.${hashWord(text)}`
}

export function readReceived(cell: string, place: number, answers: TableAnswers = {}): AidColumn[] {
  return splitPrograms(cell)
    .map(({ text, aid }) => aid ?? answers[programParameter(place, text)] ?? '')
    .filter(isAid)
}

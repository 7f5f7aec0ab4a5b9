import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { listDoorLayouts } from '../../../core/table/office-layout.ts'
import type { Account } from '../account/account.ts'
import { surveyFile, type Waiting, withUnread } from '../account/survey-file.ts'
import { layOut } from '../read/layout/lay-out.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { askAssumed, markAssumed } from './ask-assumed.ts'
import { guessSusunan } from './guess-susunan.ts'

/**
 * Asks of a checked long file what was asked of its beginning. Returns its reading with what is assumed for a program, or
 * without the answers that a page must ask again. Null when there is nothing to judge, or nothing for a page to ask.
 */
export async function judgeWhole(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  account: Account,
): Promise<Susunan | null> {
  const { susunan, kamus, tujuan } = impor
  const { unread, doubts, refusals } = account
  if (!susunan?.teliti || !unread) return null
  if (!(unread.length || doubts?.footnotes?.length || refusals?.baris.length)) return null
  const layouts = await run.act((act) => listDoorLayouts(act, tujuan, impor))
  const sender = { ...impor, wilayah: run.wilayah, layouts }
  const layout = await layOut(source, susunan)
  const guess = guessSusunan(layout, sender)
  if (!guess) return null
  const survey = await surveyFile({ susunan, kamus, layout, guess }, sender)
  const whole = withUnread(survey, account)
  if (!susunan.tanya) return markAssumed(whole, sender)
  const doubted = withoutAnswers(susunan, listOutdated(survey, whole))
  const seen = askAssumed(survey, sender).map(({ parameter }) => parameter)
  const grown = listGrown(survey, whole)
  const open = askAssumed({ ...whole, susunan: doubted }, sender)
    .map(({ parameter }) => parameter)
    .filter((parameter) => !seen.includes(parameter) || grown.includes(parameter))
  return open.length > 0 ? withoutAnswers(susunan, open) : null
}

/** The answers that would let in values which their officer was not shown. */
function listOutdated(survey: Waiting, whole: Waiting): string[] {
  return listGrown(survey, whole).filter((parameter) =>
    /^(semua|tanpa)/.test(survey.susunan.jawaban?.[parameter] ?? ''),
  )
}

function listGrown({ columns }: Waiting, whole: Waiting): string[] {
  return columns
    .filter(({ words }, n) => words.length < (whole.columns[n]?.words.length ?? 0))
    .map(({ place }) => `saring.${place}`)
}

function withoutAnswers(susunan: Susunan, parameters: readonly string[]): Susunan {
  const kept = Object.entries(susunan.jawaban ?? {}).filter(([one]) => !parameters.includes(one))
  return { ...susunan, jawaban: Object.fromEntries(kept) }
}

import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { listDoorLayouts } from '../../../core/table/office-layout.ts'
import { SHAPE_ANSWER } from '../../../core/table/checks/shape-holds.ts'
import { describes, isFigure, listRemarks, listValues } from '../../../core/table/table-splits.ts'
import type { Account } from '../account/account.ts'
import { surveyFile, type Waiting, withUnread } from '../account/survey-file.ts'
import { layOut } from '../read/layout/lay-out.ts'
import type { Susunan } from '../read/layout/susunan.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { guessSusunan } from './guess-susunan.ts'

/**
 * Judges a checked long file as its beginning was. Returns the reading that its sheet must show again;
 * null when the rest of the file has nothing new.
 */
export async function judgeWhole(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  account: Account,
): Promise<Susunan | null> {
  const { susunan, kamus, tujuan } = impor
  const { unread, doubts, refusals } = account
  if (!susunan?.teliti || !susunan.tanya || !unread) return null
  if (!(unread.length || doubts?.footnotes?.length || refusals?.baris.length)) return null
  const layouts = await run.act((act) => listDoorLayouts(act, tujuan, impor))
  const sender = { ...impor, wilayah: run.wilayah, layouts }
  const layout = await layOut(source, susunan)
  const guess = guessSusunan(layout, sender)
  if (!guess) return null
  const survey = await surveyFile({ susunan, kamus, layout, guess }, sender)
  const whole = withUnread(survey, account)
  const grown = listGrown(survey, whole)
  const holdsMore = (refusals?.baris.length ?? 0) > (survey.account.refusals?.baris.length ?? 0)
  if (grown.length === 0 && !holdsMore) return null
  // such an answer would let in values which its officer was not shown
  const kept = Object.entries(susunan.jawaban ?? {}).filter(
    ([parameter, said]) =>
      !(grown.includes(parameter) && /^(semua|tanpa)/.test(said)) &&
      !(grown.length > 0 && parameter === SHAPE_ANSWER.values),
  )
  return { ...susunan, jawaban: Object.fromEntries(kept) }
}

/** The columns with further values that may say who takes part. */
function listGrown({ columns }: Waiting, whole: Waiting): string[] {
  return whole.columns
    .filter((one, n) => listValues(one).length > listValues(columns[n] ?? one).length)
    .filter((one) => !describes(one) && (!isFigure(one) || listRemarks(one, false).length > 0))
    .map(({ place }) => `saring.${place}`)
}

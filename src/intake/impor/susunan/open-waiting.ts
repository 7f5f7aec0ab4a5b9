import { Problem } from '../../../platform/lib/problem.ts'
import { listDoorLayouts } from '../../../core/table/office-layout.ts'
import type { Account } from '../account/account.ts'
import { findAccount } from '../account/account-store.ts'
import { surveyFile, type Waiting, withUnread } from '../account/survey-file.ts'
import { type Layout, layOut } from '../read/layout/lay-out.ts'
import { withCards } from '../read/layout/susunan.ts'
import { recordOpening } from '../result-store.ts'
import { type ImporRun, openKept } from '../store/impor-run.ts'
import { type Impor, isChecked, mayReread } from '../store/impor-store.ts'
import { guessSusunan } from './guess-susunan.ts'
import type { Confirmed } from './susunan-store.ts'

type Change = (proposed: Confirmed, layout: Layout) => Confirmed

/**
 * Reads a file as it was proposed or confirmed, or as `change` makes of that. Problem impor.tidak_ada.
 */
export async function openWaiting(run: ImporRun, impor: Impor, change?: Change): Promise<Waiting> {
  if (impor.tahap !== 'disusun' && !mayReread(impor)) throw new Problem('impor.tidak_ada')
  return readKept(run, impor, change)
}

/** The same at any stage. `checked`: what its check has just found. */
export async function readKept(
  run: ImporRun,
  impor: Impor,
  change: Change = (same) => same,
  checked?: Account,
): Promise<Waiting> {
  if (isChecked(impor)) await run.act((act) => recordOpening(act, impor))
  const layout = await layOut(await openKept(run, impor), impor.susunan)
  const reading = { ...impor, wilayah: run.wilayah }
  const layouts = await run.act((act) => listDoorLayouts(act, impor.tujuan, impor))
  const guess = guessSusunan(layout, { ...reading, layouts })
  if (!guess) throw new Problem('impor.tidak_ada')
  // an earlier version has counted the columns of one sheet only
  const susunan = impor.susunan?.lembar ? withCards(impor.susunan, layout) : guess.susunan
  const proposed = { susunan, kamus: impor.kamus }
  const confirmed = change(proposed, layout)
  const survey = await surveyFile({ ...confirmed, layout, guess, proposed }, reading)
  const whole = survey.account.isWhole ? null : (checked ?? (await run.act((act) => findAccount(act, impor))))
  if (!whole) return survey
  if (impor.tahap !== 'disusun') return withUnread(survey, whole)
  // the check's doubts were about the columns that it read; it stops again if others give new ones
  const isSame = confirmed.kamus === impor.kamus && confirmed.susunan.kolom.join() === susunan.kolom.join()
  const { doubts, held, deaths } = survey.account
  const account = isSame ? whole : { ...whole, doubts, checked: survey.account.checked, held, deaths }
  return withUnread({ ...survey, leftOut: account.leftOut ?? survey.leftOut, account }, whole)
}

import { isDeepStrictEqual } from 'node:util'
import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { withoutShapeHolds } from '../../../core/table/checks/shape-holds.ts'
import { listDoorLayouts } from '../../../core/table/office-layout.ts'
import { type Account, hasOpenRows } from '../account/account.ts'
import { saveAccount } from '../account/account-store.ts'
import { isMiscounted } from '../check/check-count.ts'
import { readSheet } from '../sheet/read-sheet.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { getImpor, type Impor, lockImpor } from '../store/impor-store.ts'
import { type Asked, askSheet, findAsked } from './answer-program.ts'
import { judgeWhole } from './judge-whole.ts'
import { knownFinder } from './keep-mapping.ts'
import { proposeSusunan, type Sending } from './propose-susunan.ts'
import { type Confirmed, saveSusunan } from './susunan-store.ts'

/** `asked`: what a program is told about the file that it has just sent. */
export interface Settled {
  impor: Impor
  asked: Asked | null
}

/**
 * Decides how a new file is read, and again when a program sends a waiting one once more. A program's file without an open
 * question goes on to its check. A person always sees the sheet first, and goes on by `arrangeImpor`.
 */
export async function settleSusunan(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  sending: Sending = {},
): Promise<Settled> {
  const { tahap, susunan, mengganti_id } = impor
  const waiting = { ...impor, tahap: 'disusun' } as const
  // an earlier version took it without a sheet, and has not checked it yet
  if (tahap === 'diperiksa' && susunan?.per_baris) {
    const proposed = { susunan: { ...susunan, oleh_program: true, ragu: false }, kamus: impor.kamus }
    return saveSettled(run, impor, proposed, await findAsked(run, { ...waiting, ...proposed }))
  }
  const isNew = tahap === 'diperiksa' && susunan === null && mengganti_id === null
  const isResent = tahap === 'disusun' && !sending.canAsk && sending.said !== undefined
  if (!isNew && !isResent) return { impor, asked: null }
  const plan = await proposeSusunan(source, {
    ...impor,
    ...sending,
    // the list of a waiting import is a guess, or an earlier answer
    kamus: isNew ? impor.kamus : 'siak',
    layouts: await run.act((act) => listDoorLayouts(act, impor.tujuan, impor)),
    wilayah: run.wilayah,
    findKnown: knownFinder(run, impor),
  })
  if (!plan) return { impor, asked: null }
  return saveSettled(run, impor, plan, sending.canAsk ? null : askSheet(await readSheet(run, waiting, plan)))
}

/** A file that waits keeps only its sender's answers, so its sheet guesses anew. */
async function saveSettled(
  run: ImporRun,
  sent: Impor,
  proposed: Confirmed,
  asked: Asked | null,
): Promise<Settled> {
  const read = asked && !asked.questions.some(isOpenQuestion) ? asked.waiting : null
  const impor = await run.act(async (act) => {
    const isConfirmedMeanwhile = (await lockImpor(act, sent)).tahap !== sent.tahap
    if (isConfirmedMeanwhile) return getImpor(act, sent.impor_id)
    await saveSusunan(act, sent, read ?? proposed, read ? 'diperiksa' : 'disusun')
    if (sent.rincian_enc) await saveAccount(act, sent, null)
    return getImpor(act, sent.impor_id)
  })
  return { impor, asked }
}

/**
 * What follows a check that has read more than the sheet: the file waits for its sender again, or is checked again with the
 * sheet's guesses about the rest. Null when it goes on.
 */
export async function settleChecked(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  { account, mayRepeat }: { account: Account; mayRepeat: boolean },
): Promise<(Confirmed & { tahap: 'disusun' | 'diperiksa' }) | null> {
  const { susunan, kamus } = impor
  if (!susunan) return null
  const isOff = isMiscounted({ account, susunan })
  if (!susunan.oleh_program) {
    const judged = await judgeWhole(run, impor, source, account)
    const waits = isOff || (susunan.tanya && (judged || hasOpenRows(account)))
    return waits ? { susunan: { ...(judged ?? susunan), tanya: false }, kamus, tahap: 'disusun' } : null
  }
  const hasMore = account.unread && (account.unread.length > 0 || hasOpenRows(account))
  if (!isOff && !hasMore && !account.held?.nik) return null
  const { waiting, questions } = await findAsked(run, { ...impor, tahap: 'disusun' }, account)
  const [before, after] = [waiting.proposed?.susunan.jawaban, waiting.susunan.jawaban]
  // a new guess may settle the rows that this check has held
  const hasGuessed = !isDeepStrictEqual(withoutShapeHolds(before), withoutShapeHolds(after))
  if (!(hasGuessed && mayRepeat) && questions.some(isOpenQuestion))
    return { susunan: { ...susunan, tanya: false }, kamus, tahap: 'disusun' }
  if (!mayRepeat || isDeepStrictEqual(before, after)) return null
  return { susunan: waiting.susunan, kamus: waiting.kamus, tahap: 'diperiksa' }
}

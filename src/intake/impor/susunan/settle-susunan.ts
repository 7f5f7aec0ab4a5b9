import type { FileSource } from '../../../platform/lib/formats/csv/csv-file.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { listDoorLayouts } from '../../../core/table/office-layout.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { getImpor, type Impor, lockImpor } from '../store/impor-store.ts'
import { askImpor } from './ask-impor.ts'
import { proposeSusunan, type Said } from './propose-susunan.ts'
import { saveSusunan } from './susunan-store.ts'
import { knownFinder } from './keep-mapping.ts'
import { markAssumed } from './ask-assumed.ts'

/** How a file arrives. */
export interface Sending {
  said?: Said | undefined
  /** A person sends it on a page, and can be asked. A program is told afterwards. */
  canAsk?: boolean | undefined
}

/**
 * Decides how a new file is read, and again when a program sends a waiting one with its answers. A program's clear file
 * goes on to its check; any other waits for `arrangeImpor`. Returns the import as it is then.
 */
export async function settleSusunan(
  run: ImporRun,
  impor: Impor,
  source: FileSource,
  { said, canAsk = false }: Sending = {},
): Promise<Impor> {
  const isNew = impor.tahap === 'diperiksa' && impor.susunan === null && impor.mengganti_id === null
  const hasAnswers = Object.keys({ ...said?.jawaban, ...impor.susunan?.jawaban }).length > 0
  const isAnswered = impor.tahap === 'disusun' && !canAsk && said !== undefined && hasAnswers
  if (!isNew && !isAnswered) return impor
  const { wilayah } = run
  const findKnown = knownFinder(run, impor)
  const layouts = await run.act((act) => listDoorLayouts(act, impor.tujuan, impor))
  // the list of a waiting import is a guess, or an earlier answer
  const kamus = isNew ? impor.kamus : 'siak'
  const plan = await proposeSusunan(source, { ...impor, kamus, layouts, wilayah, said, canAsk, findKnown })
  if (!plan) return impor
  const ragu = plan.isUnsure || canAsk
  const read = canAsk ? plan.susunan : markAssumed(plan, { ...impor, wilayah })
  const susunan = { ...read, ragu, tanya: canAsk && !plan.account.isWhole }
  const waits =
    ragu || askImpor({ ...plan, susunan }, { ...impor, wilayah, isProgram: true }).some(isOpenQuestion)
  return run.act(async (act) => {
    // an officer may have confirmed it meanwhile
    if (isNew || (await lockImpor(act, impor)).tahap === 'disusun')
      await saveSusunan(act, impor, { susunan, kamus: plan.kamus }, waits ? 'disusun' : 'diperiksa')
    return getImpor(act, impor.impor_id)
  })
}

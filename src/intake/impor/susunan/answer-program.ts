import { type Static, Type } from 'typebox'
import type { Actor } from '../../../platform/db/transaction.ts'
import {
  isOpenQuestion,
  type TableQuestion,
  TableQuestionSchema,
} from '../../../platform/lib/formats/table/table-question.ts'
import type { ImporRun } from '../store/impor-run.ts'
import { getImpor, type Impor } from '../store/impor-store.ts'
import type { Waiting } from '../account/survey-file.ts'
import { arrangeImpor, openWaiting, readKept } from './arrange-impor.ts'
import { askImpor } from './ask-impor.ts'
import { ACCEPTS } from './ask-program.ts'
import { isUnconfirmed } from '../store/held-files.ts'
import { askHeld } from './ask-assumed.ts'

/** A waiting file with a program's questions. */
export interface Asked {
  waiting: Waiting
  questions: readonly TableQuestion[]
}

/** What the API and `--json` say about a file that waits. */
export const AskedSchema = Type.Object({
  dikenali: Type.Union([Type.String(), Type.Null()], { description: 'The name of its known layout.' }),
  kolom_berkas: Type.Array(
    Type.Object({ parameter: Type.String(), judul: Type.String(), sebagai: Type.String() }),
    { description: 'Its columns. `sebagai` is empty for one that is not read.' },
  ),
  pertanyaan: Type.Array(TableQuestionSchema, {
    description: 'Send the file again with an answer to each question whose `bawaan` and `jawaban` are null.',
  }),
})

export function describeAsked({ waiting, questions }: Asked): Static<typeof AskedSchema> {
  const { layout, guess, susunan } = waiting
  return {
    dikenali: guess.named?.layout.name ?? null,
    kolom_berkas: layout.headings.map((judul, n) => ({
      parameter: `kolom.${n}`,
      judul,
      sebagai: susunan.kolom[n] ?? '',
    })),
    pertanyaan: [...questions],
  }
}

/** The questions of a waiting import. `acceptsColumns` answers the one about its columns as a whole, and no other. */
export async function findAsked(run: ImporRun, impor: Impor, acceptsColumns = false): Promise<Asked> {
  const waiting = await openWaiting(run, impor)
  const questions = askImpor(waiting, { ...impor, wilayah: run.wilayah, isProgram: true }).map((one) =>
    acceptsColumns && one.parameter === ACCEPTS ? { ...one, jawaban: 'ya' } : one,
  )
  return { waiting, questions }
}

/** The questions for which a file's aid waits. They quote the file, so they are not stored. */
export async function findAssumed(run: ImporRun, impor: Impor): Promise<TableQuestion[]> {
  if (!isUnconfirmed(impor) || impor.dihapus_pada !== null) return []
  return askHeld(await readKept(run, impor), { ...impor, wilayah: run.wilayah })
}

/** Lets a waiting import go on when its program has confirmed it and left nothing open. Else `asked` says what is. */
export async function acceptColumns(
  run: ImporRun,
  actor: Actor,
  impor: Impor,
  acceptsColumns = false,
): Promise<{ impor: Impor; asked: Asked | null }> {
  if (impor.tahap !== 'disusun') return { impor, asked: null }
  const asked = await findAsked(run, impor, acceptsColumns)
  if (!acceptsColumns || asked.questions.some(isOpenQuestion)) return { impor, asked }
  const { waiting } = asked
  const susunan = { ...waiting.susunan, tanya: false, ragu: false }
  await arrangeImpor(run, actor, impor, { ...waiting, susunan }, true)
  return { impor: await run.act((act) => getImpor(act, impor.impor_id)), asked: null }
}

import { type Static, Type } from 'typebox'
import {
  isOpenQuestion,
  type TableQuestion,
  TableQuestionSchema,
} from '../../../platform/lib/formats/table/table-question.ts'
import type { Account } from '../account/account.ts'
import { findAccount } from '../account/account-store.ts'
import { listChecks, readSheet } from '../sheet/read-sheet.ts'
import { isUnconfirmed } from '../store/held-files.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { readKept } from './open-waiting.ts'
import { askProgram } from './ask-program.ts'
import type { Asking } from './doubt.ts'
import { answerSheet } from './fill-sheet.ts'

/** A file's sheet, as a program is told it. */
export interface Asked {
  waiting: Asking
  questions: readonly TableQuestion[]
  /** The lines under the sheet that hold nothing. */
  warnings: readonly string[]
}

export function askSheet(waiting: Asking): Asked {
  const checks = listChecks(waiting, { tahap: 'disusun' })
  const told = checks.filter(({ state, isAbove }) => state !== 'gagal' && (state !== 'lulus' || isAbove))
  return { waiting, questions: askProgram(waiting, checks), warnings: told.map(({ text }) => text) }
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

export function describeAsked({ waiting, questions }: Omit<Asked, 'warnings'>): Static<typeof AskedSchema> {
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

/** The sheet of a stored file. `checked`: what its check has just found. */
export async function findAsked(run: ImporRun, impor: Impor, checked?: Account): Promise<Asked> {
  const found = checked ?? (await run.act((act) => findAccount(act, impor))) ?? undefined
  const said = await readKept(run, impor, (stored, layout) => answerSheet({}, stored, layout), found)
  const read = await readSheet(run, impor, said)
  // only the check compares every NIK with the register
  const held = { ...read.account.held, ...(found?.held?.nik && { nik: found.held.nik }) }
  return askSheet({ ...read, account: { ...read.account, held } })
}

/** The open questions of a file whose proposals an earlier version has held. They quote the file, so they are not stored. */
export async function findAssumed(run: ImporRun, impor: Impor): Promise<TableQuestion[]> {
  if (!isUnconfirmed(impor) || impor.dihapus_pada !== null) return []
  const susunan = impor.susunan && { ...impor.susunan, ragu: false }
  return (await findAsked(run, { ...impor, susunan })).questions.filter(isOpenQuestion)
}

import type { SheetCheck } from '../../../platform/lib/formats/table/sheet.ts'
import { say } from '../../../platform/lib/language.ts'
import { tellColumn } from '../../../core/table/table-choose.ts'
import { columnLabel } from '../../../core/table/vocabulary/column-names.ts'
import type { Waiting } from '../account/survey-file.ts'
import { listSheetChecks } from '../check/sheet-checks.ts'
import { findOtherKind } from '../list-kinds.ts'
import { findClashes } from '../read/layout/twin-columns.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { noteHeadless } from '../susunan/choose-heads.ts'
import { type Asking, toAsking } from '../susunan/doubt.ts'
import { fillRegistered, type SentFile } from '../susunan/fill-registered.ts'
import { fillShapes, listImportShapeChecks } from '../susunan/fill-shapes.ts'
import { fillSheet } from '../susunan/fill-sheet.ts'
import type { Sender } from '../susunan/guess-susunan.ts'
import { noteNewPeople } from '../susunan/note-new-people.ts'
import { noteOldTitles } from '../susunan/note-old-titles.ts'
import { listSheetNotices } from '../susunan/sheet-notices.ts'
import type { OpenRows } from './open-rows.ts'

// The page, the API and the command read a file through these. A page shows their result, and a program is asked it.

/** A file as its sender has answered, with the sheet's guesses for the rest, and with holds on the rows that are in doubt. */
export async function readSheet(run: ImporRun, sent: SentFile, said: Waiting): Promise<Asking> {
  const sender = { ...sent, wilayah: run.wilayah }
  return toAsking(await fillShapes(run, sender, await fillRegistered(run, sent, said)), sender)
}

/** The same where there is no register to ask. */
export async function readUnregistered(sender: Sender, said: Waiting): Promise<Asking> {
  return toAsking(await fillShapes(null, sender, await fillSheet(said, sender, true)), sender)
}

/** Every line under a sheet. `rows`: where the rows that are shown were compared with the register. */
export function listChecks(
  asking: Asking,
  { tahap }: Pick<Impor, 'tahap'>,
  rows: Pick<OpenRows, 'checks' | 'hasNew'> = { checks: listSheetChecks(asking) },
): SheetCheck[] {
  return [
    ...noteDoubled(asking),
    ...noteHeadless(asking),
    ...noteOldTitles({ ...asking, tahap }, asking),
    ...rows.checks,
    ...(findOtherKind(asking) ? [] : listImportShapeChecks(asking)),
    ...noteNewPeople(asking, rows.hasNew),
    ...listSheetNotices(asking),
  ]
}

export function noteDoubled({ layout, susunan, columns }: Waiting): SheetCheck[] {
  return [...findClashes(layout, susunan)].map(([name, places]) => {
    const judul = columns
      .filter(({ place }) => places.includes(place))
      .map((one) => `"${tellColumn(one)}"`)
      .join(', ')
    const text = say('isi_lembar.dua_kali', { judul, kolom: columnLabel(name) })
    return { state: 'gagal', isAbove: true, holdsFile: true, text, column: Math.max(...places) }
  })
}

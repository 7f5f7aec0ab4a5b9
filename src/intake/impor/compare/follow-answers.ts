import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { runAct, runBulkAct } from '../../../platform/audit/act.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findActor } from '../../../core/petugas/petugas-store.ts'
import { readRows } from '../findings.ts'
import { mendRow, readMore } from '../mend-row.ts'
import { isGone } from '../mend/settle-left.ts'
import { readGone } from '../read/layout/extra-columns.ts'
import { COLUMNS } from '../../../core/table/vocabulary/header.ts'
import { approveImpor } from '../register/approve-impor.ts'
import { resumeImpor } from '../run-impor.ts'
import { type ImporDeps, type ImporRun, openKept } from '../store/impor-run.ts'
import { findMasks, getImpor } from '../store/impor-store.ts'
import { findWaitingRows } from './beda-store.ts'
import { compareFile } from './compare-file.ts'

export const ANSWERS_JOB = 'impor.jawab'

const JobInput = Type.Object({
  impor_id: Type.String(),
  petugas_id: Type.String(),
  peran: Type.String(),
  baris: Type.String(),
})

/** Job impor.jawab, as the officer who answered: compares a waiting file again, or stores the rows of a stored one that waited. */
export async function followAnswers(deps: ImporDeps, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return
  const actor = await findActor(deps.db, isi.petugas_id, isi.peran)
  const run: ImporRun = { ...deps, act: (fn) => runBulkAct(deps, actor, fn) }
  const impor = await run.act((act) => getImpor(act, isi.impor_id))
  if (impor.tahap === 'ditinjau') await compareFile(run, impor, await openKept(run, impor))
  if (impor.tahap !== 'selesai') return
  const waiting = await run.act((act) => findWaitingRows(act, impor))
  for (const [baris, row] of await readRows(
    run,
    impor,
    new Set(isi.baris.match(/\d+/g)?.map(Number)).difference(waiting),
  )) {
    const cells = Object.fromEntries(COLUMNS.map((kolom) => [kolom, row.cells[row.header[kolom]] ?? '']))
    const mask = (await run.act((act) => findMasks(act, impor, baris, baris))).get(baris) ?? 0
    const gone = isGone({ mask }) && { status_dasar: readGone(row.cells, row.extra) ?? 'hilang' }
    const made = await mendRow(deps, actor, impor, {
      baris,
      kali: 0,
      cells,
      wish: row.wish,
      more: { ...readMore(row), ...gone },
    })
    // a row that lists somebody waits for a second officer, as its file did
    if (made.tahap !== 'ditinjau' || made.terdaftar_sejak !== null) continue
    const { impor_id } = made
    await runAct(deps, actor, (act) =>
      approveImpor.run(act, { peristiwa_id: uuidFrom(impor_id), impor_id }, null),
    )
    await resumeImpor(deps, actor, { ...made, tahap: 'disimpan' })
  }
}

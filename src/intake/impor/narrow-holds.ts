import { sql } from 'kysely'
import { runAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { findAccount, saveAccount } from './account/account-store.ts'
import type { Refusals } from './read/doubt-rows.ts'
import { openAllRecords } from './read/open-file.ts'
import type { Susunan } from './read/layout/susunan.ts'
import { Tally } from './read/tally.ts'
import { releaseFile } from './store/held-files.ts'
import { type ImporDeps, type ImporRun, openKept } from './store/impor-run.ts'
import type { Impor } from './store/impor-store.ts'

/**
 * 0.11.0 held a program's whole file for any open question. Lets those go on that have no words against a row, and of
 * other proposals all but such rows. A register with such a row stays held, because its aid is approved as a whole.
 */
export async function narrowHolds(deps: ImporDeps, sistem: Actor): Promise<void> {
  const run: ImporRun = { ...deps, act: (fn) => runAct(deps, sistem, fn) }
  const { rows: files } = await run.act(({ tx }) =>
    sql<Impor & { susunan: Susunan }>`select * from impor
      where susunan ->> 'ditahan' = 'tanya' and susunan ->> 'per_baris' is null and dihapus_pada is null
        and (tahap = 'ditinjau' or tahap = 'selesai' and terdaftar_sejak is null)`.execute(tx),
  )
  for (const impor of files) {
    const { ditahan, ...rest } = impor.susunan
    const susunan = { ...rest, per_baris: true }
    const refusals = await findRefusals(run, { ...impor, susunan })
    if (!refusals || (refusals.baris.length > 0 && impor.tujuan !== 'usulan')) continue
    const held = refusals.baris.length > 0 && ditahan && { ditahan, baris_ditahan: refusals.baris }
    await run.act(async (act) => {
      if (!(await releaseFile(act, impor, { ...susunan, ...held }))) return
      const account = await findAccount(act, impor)
      if (account)
        await saveAccount(act, impor, { ...account, refusals, unread: held ? account.unread : undefined })
      const { impor_id, kode_kabkota } = impor
      const isi = { impor_id, ditahan: refusals.baris.length }
      await recordAudit(act, { jenis: 'impor.arrange', kode_kabkota, subject_id: null, isi })
    })
  }
}

/** Null when the file can't be opened any more. */
async function findRefusals(run: ImporRun, impor: Impor): Promise<Refusals | null> {
  try {
    const records = await openAllRecords(await openKept(run, impor), { ...impor, wilayah: run.wilayah })
    const tally = new Tally()
    const pass = records(tally)
    while (!(await pass.next()).done);
    return tally.refusals
  } catch (error) {
    if (error instanceof Problem) return null
    throw error
  }
}

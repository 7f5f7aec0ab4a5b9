import { sql } from 'kysely'
import { type ActDeps, runAct } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { closePengaduan } from './acts.ts'

export const PENGADUAN_JOB = 'pengaduan.tutup'

/** Closes complaints that were answered more than thirty days ago. */
export async function closeAnswered(setara: ActDeps, sistem: Actor): Promise<void> {
  await runAct(setara, sistem, async (act) => {
    const { rows } = await sql<{ perkara_id: string; urutan: number }>`
      select perkara_id, urutan from perkara
      where jenis = 'pengaduan' and status = 'dijawab' and tenggat <= ${act.now}`.execute(act.tx)
    const inputs = rows.map(({ perkara_id, urutan }) => {
      return {
        perkara_id,
        peristiwa_id: uuidFrom(perkara_id, 'tutup', String(urutan)),
        ke: 'ditutup' as const,
      }
    })
    await closePengaduan.take(act, inputs)
  })
}

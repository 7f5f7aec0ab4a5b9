import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { drawSamples, keepSeeds } from './sample/draw-sample.ts'
import { findOpenLists } from './penetapan-store.ts'
import { skipSamples } from './sample/skip-checks.ts'
import { writeList } from './list/write-list.ts'

export const LISTS_JOB = 'penetapan.tulis'
export const SAMPLE_JOB = 'sampel.undi'

const JobInput = Type.Object({ kode_kabkota: Type.String() })

/**
 * Job penetapan.tulis: writes a regency's missing lists for decided months and their corrections, oldest first, each in its own transaction
 * and in the name of the minister who decided it. Without a regency, enqueues one job for each regency that has a
 * missing list.
 */
export async function runLists(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(JobInput, isi)) return runAct(setara, sistem, spread)
  const { kode_kabkota } = isi
  const open = await runAct(setara, sistem, findOpenLists)
  for (const { petugas_id, tugas, kabkota, ...penetapan } of open) {
    if (!kabkota.includes(kode_kabkota)) continue
    const menteri = { petugas_id, peran: 'menteri', tugas: [tugas], kabkota: kode_kabkota, desa: '' }
    await runAct(setara, menteri, (act) => writeList(act, penetapan, kode_kabkota), 'repeatable read')
  }
}

async function spread(act: Act): Promise<void> {
  const open = await findOpenLists(act)
  for (const kode_kabkota of new Set(open.flatMap((month) => month.kabkota)))
    await enqueue(act.tx, { nama: LISTS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

/**
 * Job sampel.undi: moves cases that match the civil registry to the next step, and sends a sample of them to a
 * university first, if one is on the installation.
 */
export async function runSamples(setara: ActDeps, sistem: Actor, per10000?: number): Promise<void> {
  await runAct(setara, sistem, keepSeeds)
  const { rows } = await runAct(setara, sistem, ({ tx }) =>
    sql<{ kode_kabkota: string }>`
      select distinct kode_kabkota from perkara
      where jenis = 'usulan' and status in ('padan', 'qa') and tenggat is not null order by 1`.execute(tx),
  )
  const pass = (act: Act, kode_kabkota: string) =>
    act.luar.includes('perguruan_tinggi')
      ? skipSamples(act, kode_kabkota)
      : drawSamples(act, kode_kabkota, per10000)
  for (const { kode_kabkota } of rows)
    while ((await runAct(setara, sistem, (act) => pass(act, kode_kabkota))) > 0);
}

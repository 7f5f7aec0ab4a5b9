import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Problem, type ProblemCode } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { dateOf, periodeOf } from '../../core/periode/wib.ts'
import { BATCH_KINDS } from './batch/batch-kinds.ts'
import { freezeBatch } from './batch/freeze-batch.ts'
import { findMisplaced, holdOrRelease } from './batch/hold-batch.ts'
import { KEGIATAN_PENGESAHAN } from './pengesahan.ts'
import { rollOver } from './batch/roll-over.ts'
import { sendBatch } from './batch/send-batch.ts'

export const FREEZE_JOB = 'pengesahan.beku'
export const ROLL_OVER_JOB = 'pengesahan.bergeser'
export const SEND_JOB = 'pengesahan.kirim'

const Month = Type.Object({
  kode_kabkota: Type.String(),
  periode: Type.String(),
  kegiatan: Type.Enum([...KEGIATAN_PENGESAHAN]),
})
const Batch = Type.Object({ kode_kabkota: Type.String(), pengesahan_id: Type.String() })
const Regency = Type.Object({ kode_kabkota: Type.String() })

/** Nothing to freeze today, or a list that the head of the office has to look at first. */
const NO_FREEZE: readonly ProblemCode[] = [
  ...(['perkara.jendela_tutup', 'pengesahan.sudah_ada', 'pengesahan.kosong'] as const),
  ...(['kelayakan.terlalu_banyak', 'kelayakan.perlu_penjelasan'] as const),
  'pengesahan.perlu_izin',
  'pengesahan.semua_ditahan',
  'pbi.tanpa_kuota',
  'pbi.kuota_penuh',
]

/**
 * Job pengesahan.beku: shortly before a month closes, freezes the list if the head of the office has not, so that the
 * letter can still be signed. Without a regency, enqueues one job for each. On other days, or when there is a batch,
 * it does nothing.
 */
export async function runFreeze(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Month, isi)) return runAct(setara, sistem, (act) => spreadMonths(act, FREEZE_JOB))
  const { kode_kabkota, periode, kegiatan } = isi
  await unless(NO_FREEZE, () =>
    runAct(setara, { ...sistem, kabkota: kode_kabkota }, async (act) => {
      const peristiwa_id = uuidFrom('pengesahan', kegiatan, kode_kabkota, periode, dateOf(act.now))
      await freezeBatch.run(act, { peristiwa_id, ...isi }, null)
    }),
  )
}

/**
 * Job pengesahan.bergeser: after a month has closed, moves its remaining cases in a regency to the next month.
 * Without a regency, enqueues one job for each regency and month with such cases. While a window is open it does
 * nothing, so it may run on any day, also late.
 */
export async function runRollOver(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Month, isi)) return runAct(setara, sistem, (act) => spreadMonths(act, ROLL_OVER_JOB))
  await unless(['perkara.jendela_tutup'], () =>
    runAct(setara, { ...sistem, kabkota: isi.kode_kabkota }, (act) => rollOver(act, isi)),
  )
}

/** Runs `work`, and ignores these Problems: they mean that there is nothing to do today. */
async function unless(codes: readonly ProblemCode[], work: () => Promise<unknown>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!(error instanceof Problem && codes.includes(error.code))) throw error
  }
}

/**
 * Enqueues one job for each activity with a window, and each regency and month that has a frozen list of it or cases
 * that are ready for this month's list.
 */
async function spreadMonths(act: Act, nama: string): Promise<void> {
  const month = periodeOf(act.now)
  for (const kegiatan of KEGIATAN_PENGESAHAN) {
    const { jenis, siap, jalur, jendela } = BATCH_KINDS[kegiatan]
    if (jendela === null) continue
    const { rows } = await sql<{ kode_kabkota: string; periode: string }>`
      select kode_kabkota, periode from pengesahan where status = 'beku' and kegiatan = ${kegiatan}
      union
      select kode_kabkota, ${month} from perkara
      where jenis = ${jenis} and status = ${siap} and jalur = any (${jalur}::text[]) and tenggat is not null
        and periode <= ${month}`.execute(act.tx)
    for (const row of rows) {
      const key = `${kegiatan} ${row.kode_kabkota} ${row.periode}`
      await enqueue(act.tx, { nama, isi: { ...row, kegiatan }, key })
    }
  }
}

/**
 * Job pengesahan.kirim: sends an endorsed batch to the ministry; without a batch, enqueues a job for each one that
 * waits. With only a regency, it moves the proposals that wait for a hand-over (hold-batch.ts).
 */
export async function runSend(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (!Value.Check(Regency, isi)) return runAct(setara, sistem, spreadKirim)
  const { kode_kabkota } = isi
  await runAct(setara, { ...sistem, kabkota: kode_kabkota }, async (act) => {
    if (Value.Check(Batch, isi)) await sendBatch(act, isi)
    else await holdOrRelease(act, kode_kabkota)
  })
}

async function spreadKirim(act: Act): Promise<void> {
  for (const kode_kabkota of await findMisplaced(act))
    await enqueue(act.tx, { nama: SEND_JOB, isi: { kode_kabkota }, key: kode_kabkota })
  if (act.luar.includes('kementerian')) return
  const sent = KEGIATAN_PENGESAHAN.filter((kegiatan) => BATCH_KINDS[kegiatan].steps.sendBatch)
  const { rows } = await sql<{ kode_kabkota: string; pengesahan_id: string }>`
    select kode_kabkota, pengesahan_id from pengesahan
    where status = 'disahkan' and kegiatan = any (${sent}::text[])`.execute(act.tx)
  for (const { kode_kabkota, pengesahan_id } of rows)
    await enqueue(act.tx, {
      nama: SEND_JOB,
      isi: { kode_kabkota, pengesahan_id },
      key: pengesahan_id,
    })
}

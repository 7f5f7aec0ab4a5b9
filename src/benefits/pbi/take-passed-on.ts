import { sql } from 'kysely'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, type ActDeps, runAct } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { openJob } from '../../platform/keys/sealed-job.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { findIndividuByNik } from '../../core/penduduk/nik-store.ts'
import { recordPerawatan } from './record-perawatan.ts'
import { startPbi } from './start-pbi.ts'
import { startReaktivasi } from './reaktivasi/start-reaktivasi.ts'

const Sealed = Type.Object({ id: Type.String(), isi: Type.String() })

/** As `passOn` sealed it. */
interface PassedOn {
  actor: Actor
  tindakan: string
  input: { nik: string }
}

/**
 * Job pbi.teruskan: if the NIK is a protected person's, takes the act again as its sender, with her rows visible. Her
 * case team finds the case in its queue; nobody gets the answer. She can read that somebody asked about her.
 */
export async function takePassedOn(setara: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  const job = Value.Parse(Sealed, isi)
  const { actor, tindakan, input } = openJob(setara.keystore, job) as PassedOn
  const her = await runAct(setara, { ...sistem, kabkota: actor.kabkota }, (act) =>
    findProtected(act, input.nik),
  )
  if (!her) return
  const sender: Actor = { ...actor, seesProtected: true }
  const sent = { ...input, peristiwa_id: job.id }
  const begun = { perkara: [{ ...sent, perkara_id: uuidFrom(job.id, 'perkara') }] }
  const declared = [startPbi, startReaktivasi].find((one) => one.tindakan === tindakan)
  await runAct(setara, sender, (act) =>
    declared ? declared.call(act, begun) : recordPerawatan.call(act, sent),
  ).catch(ignoreRefusal)
  const said = { keperluan: 'pbi' satisfies Keperluan }
  await runAct(setara, sender, (act) =>
    recordAudit(act, { ...her, jenis: 'individu.find', isi: said }),
  ).catch(ignoreRefusal)
}

async function findProtected(act: Act, nik: string) {
  const owner = await findIndividuByNik(act, nik)
  if (!owner) return undefined
  const { rows } = await sql<{ subject_id: string; kode_kabkota: string }>`
    select individu_id as subject_id, kode_kabkota from individu
    where individu_id = ${owner.individu_id} and kode_kabkota = ${owner.kode_kabkota}
      and protection_level = 'tersegel'`.execute(act.tx)
  return rows[0]
}

/** The rules refuse it as they would for anybody: she is insured, say, or such a case is open. */
function ignoreRefusal(error: unknown): void {
  if (!(error instanceof Problem)) throw error
}

import { Value } from 'typebox/value'
import type { ActDeps } from '../../platform/audit/act.ts'
import type { Actor } from '../../platform/db/transaction.ts'
import { Regency, runBpjs } from '../pbi/bpjs/send-bpjs.ts'
import { requireLogged } from './require-logged.ts'

/** Job pbi.kirim: a regency's file for BPJS is written only while its health insurance matches the log. Problem log.selisih. */
export async function sendCompared(deps: ActDeps, sistem: Actor, isi: unknown): Promise<void> {
  if (Value.Check(Regency, isi))
    await requireLogged(deps, [{ kode_kabkota: isi.kode_kabkota, isInsured: true }])
  await runBpjs(deps, sistem, isi)
}

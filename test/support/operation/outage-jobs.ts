import { randomUUID } from 'node:crypto'
import { insertKabar } from '../../../src/core/kabar/kabar-store.ts'
import { createIndividuBulk } from '../../../src/core/penduduk/individu-store.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { orang } from '../people.ts'
import { saveTarget } from '../../../src/core/kabar/sms-target.ts'
import { periodeOf } from '../../../src/core/periode/wib.ts'
import { createJobs, sistemOf } from '../../../src/main/assembly/job-list.ts'
import { COORDINATOR_JOBS, REGIONAL_JOBS } from '../../../src/main/assembly/regional-jobs.ts'
import type { Setara } from '../../../src/main/assembly/setara.ts'
import { surviveOutage } from '../../../src/main/worker/survive-outage.ts'
import { runAct } from '../../../src/platform/audit/act.ts'

/** A new person of this regency has this telephone, and a notice waits for it. */
export function leaveSms(setara: Setara, kode_kabkota: string, nomor: string): Promise<void> {
  return runAct(setara, { ...sistemOf(setara.config), kabkota: kode_kabkota }, async (act) => {
    const wilayah = loadWilayah()
    const kode_desa = wilayah.children(wilayah.children(kode_kabkota)[0]?.kode ?? '')[0]?.kode ?? ''
    const person = { individu_id: randomUUID(), kode_desa, kode_kabkota }
    await createIndividuBulk(act, [orang('Bu Sariyem', person)])
    await saveTarget(act, [{ ...person, nomor }])
    await insertKabar(act, [
      { ...person, kode: 'usulan.disahkan', pembawa: 'desa', periode: periodeOf(act.now) },
    ])
  })
}

/** Runs each scheduled job that does not need all regions, as the worker does. Returns those that failed. */
export async function runSweeps(setara: Setara): Promise<string[]> {
  const failed: string[] = []
  for (const [nama, job] of Object.entries(surviveOutage(setara, createJobs(setara))))
    if (job.cron && (REGIONAL_JOBS.has(nama) || COORDINATOR_JOBS.has(nama)))
      await job.run({}, '0').catch((error: unknown) => failed.push(`${nama}: ${String(error)}`))
  return failed
}

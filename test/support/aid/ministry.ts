import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { openBenih, promiseBenih } from '../../../src/benefits/penetapan/sample/benih.ts'
import { determineMonth } from '../../../src/benefits/penetapan/month/determine-month.ts'
import { runLists } from '../../../src/benefits/penetapan/penetapan-jobs.ts'
import { recordKuota } from '../../../src/benefits/penetapan/record-kuota.ts'
import type { AnyAct } from '../../../src/core/perkara/act.ts'
import { act, actor, type OfficerName, type Regency } from '../regency.ts'

/** Runs an act that is not about a case, as an officer. The same fields give the same id. */
export function send(regency: Regency, nama: OfficerName, declared: AnyAct, fields: object) {
  const peristiwa_id = uuidFrom(declared.tindakan, JSON.stringify(fields))
  return act(regency, nama, (a) => declared.call(a, { peristiwa_id, ...fields }))
}

export interface Month {
  periode: string
  benih: string
  dasar: string
  /** Quota of Sembako in Kabupaten Bogor; null: unchanged. */
  kuota: number | null
}

/** The ministry's preparation: quota and seed hash on the tenth, the seed itself on the twentieth. */
export async function prepareMonth(regency: Regency, { periode, benih, kuota }: Month): Promise<void> {
  await regency.testDb.setJam(`${periode}-10T09:00:00+07:00`)
  if (kuota !== null)
    await send(regency, 'ratna', recordKuota, {
      ...{ program: 'BPNT', kode_kabkota: '3201', periode, jumlah: kuota, dasar: 'SK 9/2026' },
    })
  await send(regency, 'ratna', promiseBenih, { periode, benih })
  await regency.testDb.setJam(`${periode}-20T09:00:00+07:00`)
  await send(regency, 'ratna', openBenih, { periode, benih })
}

/** Pusdatin proposes the month's decision, and the minister makes it. */
export async function decideMonth(regency: Regency, { periode, dasar }: Pick<Month, 'periode' | 'dasar'>) {
  await send(regency, 'ratna', determineMonth, { periode, dasar })
  await send(regency, 'lestari', determineMonth, { periode, dasar })
}

/** Runs the job that follows the decision. */
export function writeLists(regency: Regency, kode_kabkota = '3201'): Promise<void> {
  return runLists(regency.setara, actor('sistem'), { kode_kabkota })
}

/** Plays the ministry's whole month. */
export async function playMonth(regency: Regency, month: Month): Promise<void> {
  await prepareMonth(regency, month)
  await decideMonth(regency, month)
  await writeLists(regency)
}

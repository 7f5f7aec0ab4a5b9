import { AsyncLocalStorage } from 'node:async_hooks'
import type { Act } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { sealJob } from '../../../platform/keys/sealed-job.ts'
import { findDangers } from '../../bahaya/find-dangers.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { withholdCase } from '../../kabar/withheld.ts'
import type { Case, CaseAct } from '../act.ts'
import type { PerkaraRow } from '../perkara-store.ts'
import type { Danger } from '../../bahaya/danger.ts'
import { isCitizenText } from '../fields.ts'

/** Job: opens an urgent request for help about a case. */
export const DANGER_JOB = 'pertolongan.terima'

const listener = new AsyncLocalStorage<(dangers: readonly Danger[]) => void>()

/** Tells `hear` of the dangers that any act finds during `run`, so that whoever entered them gets the numbers to call. */
export function listenForDanger(hear: (dangers: readonly Danger[]) => void, run: () => void): void {
  listener.run(hear, run)
}

/** A citizen's words in a case. */
interface Told extends Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'keluarga_id' | 'kode_desa'> {
  kata: string
}

/**
 * Searches the `CitizenText` fields of an act that an officer, a companion or a file has entered. What citizens type themselves is
 * searched at their own door, which answers with the numbers to call.
 */
export async function watchTold(
  act: Act,
  { fields, ke, tindakan }: CaseAct,
  cases: readonly Case[],
): Promise<void> {
  const { petugas_id, peran, isPendamping } = act.actor
  // a companion's page may act in a citizen's session
  const isEntered = petugas_id !== null || isPendamping || listener.getStore() !== undefined
  const isCitizen = !isEntered && (peran === 'pembuat' || peran === 'subjek')
  const hasWords = [fields, ...Object.values(ke)].some((some) => Object.values(some).some(isCitizenText))
  if (isCitizen || !hasWords) return
  const list = cases.map(({ perkara, input }) => ({
    perkara_id: perkara.perkara_id,
    keluarga_id: perkara.keluarga_id,
    kode_desa: perkara.kode_desa,
    // an objector does not speak for the person whom the case is about
    individu_id: tindakan === 'submitSanggahan' ? null : perkara.individu_id,
    kata: Object.entries(input)
      .filter(([name, text]) => text && isCitizenText(ke[input.ke]?.[name] ?? fields[name]))
      .map(([, text]) => text)
      .join('\n'),
  }))
  await passDanger(act, list)
}

/** Hands the words that tell of danger to a job, once for each family. Only the worker may open a request for help. */
export async function passDanger(act: Act, list: readonly Told[]): Promise<void> {
  const worded = list.filter(({ kata }) => kata.trim() !== '')
  for (const [kata, same] of Map.groupBy(worded, (one) => one.kata)) {
    const dangers = findDangers(kata)
    if (dangers.length === 0) continue
    listener.getStore()?.(dangers)
    for (const { perkara_id, individu_id } of dangers.includes('silence') ? same : [])
      if (individu_id !== null) await withholdCase(act, { perkara_id, individu_id, nomor: null })
    for (const [first] of Map.groupBy(same, (one) => one.keluarga_id ?? one.perkara_id).values()) {
      if (!first) continue
      const isi = sealJob(act.keystore, first.perkara_id, {
        dangers,
        // the previous release's worker requires it
        isSure: true,
        kata,
        kode_desa: first.kode_desa,
      })
      await enqueue(act.tx, { nama: DANGER_JOB, isi, key: uuid7(act.now) })
    }
  }
}

import { servedScopeOf } from '../../../core/wilayah/scope.ts'
import { FirstPass } from '../check/check-usulan-file.ts'
import type { FileKeys } from '../check/file-keys.ts'
import type { PersonRecord } from '../read/guard-answers.ts'
import { type Refusal, toRefusal } from '../read/refusal.ts'
import type { ImporRun } from '../store/impor-run.ts'
import type { Impor } from '../store/impor-store.ts'
import { batchRecords } from '../store/read-batches.ts'
import { judgePeople } from './judge-people.ts'
import { judgeRanks } from './judge-ranks.ts'
import type { Verdicts } from './verdict.ts'

/** What checking and storing would make of these records, by the same rules. It writes nothing. */
export async function judgeBlock(
  run: ImporRun,
  sent: Impor,
  records: PersonRecord[],
): Promise<Verdicts | Refusal> {
  // the people whom an earlier reading of this file has stored are in the register like any others
  const impor = { ...sent, kursor: 0, sidik_bi: run.keystore.blindIndex('berkas', sent.impor_id) }
  const keys = await checkAlone(run, impor, records)
  if ('alasan' in keys) return keys
  const batches = await Array.fromAsync(
    batchRecords(run, impor, async function* () {
      yield records
    }),
  )
  return impor.tujuan === 'desil' ? judgeRanks(run, impor, batches) : judgePeople(run, impor, batches, keys)
}

async function checkAlone(run: ImporRun, impor: Impor, records: PersonRecord[]): Promise<FileKeys | Refusal> {
  // as in the check: a regency's register may come before its officers
  const isInScope = await run.act(async ({ actor, layanan }) => servedScopeOf({ actor, layanan }))
  const pass = new FirstPass({ ...impor, wilayah: run.wilayah, isInScope }, impor.susunan?.jawaban)
  try {
    pass.takeBatch(records)
  } catch (error) {
    return toRefusal(error)
  }
  const { penolakan, keys } = pass.end()
  return penolakan ?? keys
}

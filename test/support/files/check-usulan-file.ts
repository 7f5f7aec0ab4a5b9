import {
  type CheckInput,
  checkRecords,
  type CheckSummary,
  summarize,
} from '../../../src/intake/impor/check/check-usulan-file.ts'
import type { Refusal } from '../../../src/intake/impor/read/refusal.ts'
import { writeCodesCsv } from '../../../src/intake/impor/check/write-codes-csv.ts'

/**
 * Checks a file of proposals by the rules of KODE.md, without storing anything, and writes the result file. Memory:
 * 40 bytes per record. A file that is damaged as a whole is returned as `penolakan`.
 */
export async function checkUsulanFile(
  input: CheckInput,
): Promise<{ penolakan: Refusal } | ({ penolakan: null } & CheckSummary)> {
  const check = await checkRecords(input)
  if (check.penolakan) return check
  if (input.hasil !== undefined) await writeCodesCsv(input.hasil, check.keys)
  return { penolakan: null, ...summarize(check.keys) }
}

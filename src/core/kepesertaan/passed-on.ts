import type { Act } from '../../platform/audit/act.ts'
import { enqueue } from '../../platform/db/jobs/enqueue.ts'

/** The source of a fact that a new family has from the one that it left, which keeps its own aid. */
export const FROM_SPLIT = 'keluarga_asal'

/** The source of the facts that end a holder's recorded aid and give it to the heir. */
export const PASSED = 'beralih'

/** The same where the ministry has answered about the holder. Such facts rank like its answers. */
export const PASSED_ANSWER = 'jawaban_beralih'

export const PASSED_ON: readonly string[] = [PASSED, PASSED_ANSWER]

/** Job: recorded aid follows its people (src/benefits/pembayaran/recorded). */
export const PASS_JOB = 'pembayaran.beralih'

/** Call it when a holder of recorded aid may have lost its last person, or got one back, and when a move is over. */
export async function enqueuePassing({ tx, luar }: Act, kode_kabkota: string): Promise<void> {
  if (luar.includes('kementerian'))
    await enqueue(tx, { nama: PASS_JOB, isi: { kode_kabkota }, key: kode_kabkota })
}

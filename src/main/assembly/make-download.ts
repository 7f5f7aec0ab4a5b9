import { Readable } from 'node:stream'
import type { BackupDownload } from '../../channels/office/frame/office.ts'
import { recordOutcome } from '../../platform/cadangan/record-outcome.ts'
import { runCadangan } from '../../platform/cadangan/run-cadangan.ts'
import { packSingleFile } from '../../platform/cadangan/single-file.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { isDiskFull } from '../../platform/lib/describe-error.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { planCadangan } from '../settings/config.ts'
import { asTypedHere } from '../settings/own-command.mjs'
import type { Setara } from './setara.ts'

/** It needs the owner's connection, which no other page gets. Problems: disk_penuh, cadangan.gagal. */
export async function makeBackupDownload({ config, urls }: Setara): Promise<BackupDownload> {
  const made = await runCadangan(planCadangan(config, urls.setara_migrasi)).catch((error: unknown) => {
    if (!(error instanceof LaunchProblem)) throw error
    if (isDiskFull(error.cause)) throw new Problem('disk_penuh', {}, error)
    throw new Problem('cadangan.gagal', { sebab: asTypedHere(`${error.message} ${error.langkah}`) }, error)
  })
  const { per, ukuran } = made
  return {
    body: Readable.from(packSingleFile(made, config.data), { objectMode: false }),
    recordSent: () => recordOutcome(urls.setara_migrasi, { jenis: 'diunduh', per, ukuran }),
  }
}

import type { KeyObject } from 'node:crypto'
import { copyFileSync, existsSync, mkdtempDisposableSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { SETTINGS_FILE } from '../../platform/cadangan/keterangan.ts'
import { rcloneConfigIn } from '../../platform/cadangan/rclone.ts'
import { recordOutcome } from '../../platform/cadangan/record-outcome.ts'
import { publicHalf, readRecoveryKey } from '../../platform/cadangan/recovery-key.ts'
import { openPair, restoreCadangan } from '../../platform/cadangan/restore-cadangan.ts'
import { writeRecipient } from '../../platform/cadangan/run-cadangan.ts'
import { readText } from '../../platform/cadangan/sealed-file.ts'
import { unpackSingleFile } from '../../platform/cadangan/single-file.ts'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { prepareEmpty } from '../../platform/db/prepare-database.ts'
import { formatAngka, formatPukul } from '../../platform/lib/words/format.ts'
import { openServer, openSetara, readOwnMigrations } from '../assembly/setara.ts'
import { type Config, keyDir, planCadangan } from '../settings/config.ts'
import { adoptSettings } from '../settings/settings-file.ts'

export interface Restored {
  /** How much has come back, as a sentence. */
  summary: string
  /** The moment that the backup shows, in words. */
  moment: string
  /** The site's address, if it had one. */
  alamat: string | undefined
  /** Its public log has begun. */
  hasLog: boolean
}

/** Restores the file that a village downloaded. Nothing is made until all of it has been read. Throws LaunchProblem. */
export async function restoreSingleFile(
  config: Config,
  path: string,
  identity: KeyObject,
): Promise<Restored> {
  using dir = mkdtempDisposableSync(join(tmpdir(), 'setara-cadangan-'))
  const { data, kunci, rclone } = await unpackSingleFile(path, identity, dir.path)
  return await restorePair(config, [data, kunci], identity, { rclone })
}

/** Fills an empty installation. `download`: the rest of the single file that the pair came in. Throws LaunchProblem. */
export async function restorePair(
  config: Config,
  files: readonly [string, string],
  identity: KeyObject,
  download?: { rclone: string },
): Promise<Restored> {
  const pair = await openPair(files, identity)
  const { per, jumlah, basis_data } = pair.data.about
  const moment = formatPukul('id', new Date(per))
  console.log(`Memulihkan keadaan ${moment} ...`)
  let alamat: string | undefined
  const server = await openServer(config)
  try {
    if (server.database !== basis_data)
      throw new LaunchProblem(
        `Basis data dalam cadangan bernama ${basis_data}, sedangkan yang dituju ${server.database}.`,
        `Tulis nama yang sama pada akhir DATABASE_URL: .../${basis_data}. Belum ada yang diubah.`,
      )
    const urls = await prepareEmpty({ ...server, keyDir: keyDir(config) })
    await restoreCadangan(pair, {
      ...planCadangan(config, urls.setara_migrasi),
      adminUrl: server.adminUrl,
      migrations: readOwnMigrations(),
    })
    // at once, because nothing can be restored over a register whose first opening was interrupted
    writeRecipient(config.data, publicHalf(identity))
    alamat = adoptSettings(config.data, config.database_url, await readText(pair.kunci, SETTINGS_FILE))
    if (download && existsSync(download.rclone) && !existsSync(rcloneConfigIn(config.data)))
      copyFileSync(download.rclone, rcloneConfigIn(config.data))
    // opens it as the site does: newer migrations are applied, and the keys must fit
    const setara = await openSetara(config)
    await setara.close()
    // a backup is older than the record of its own download
    if (download) await recordOutcome(urls.setara_migrasi, { jenis: 'diunduh', per })
    await recordOutcome(urls.setara_migrasi, { jenis: 'dipulihkan', per })
  } finally {
    await server.close()
  }
  const count = (table: string): string => formatAngka('id', jumlah[table] ?? 0)
  const summary = `Pulih: ${count('individu')} orang, ${count('perkara')} kasus, ${count('petugas')} petugas. Semua tabel sama jumlahnya dengan cadangan.`
  return { summary, moment, alamat, hasLog: (jumlah['log_checkpoint'] ?? 0) > 0 }
}

/** The recovery key as somebody typed it. Throws LaunchProblem. */
export function readPaperKey(text: string): KeyObject {
  const identity = readRecoveryKey(text)
  if (identity) return identity
  throw new LaunchProblem(
    'Ada huruf yang salah atau kurang dalam kunci pemulihan.',
    'Salin lagi seluruhnya, huruf besar atau kecil, dengan atau tanpa spasi.',
  )
}

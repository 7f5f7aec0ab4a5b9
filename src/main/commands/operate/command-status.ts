import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { findPlace } from '../../../platform/db/embedded/embedded-place.ts'
import { findPostmaster } from '../../../platform/db/embedded/embedded-process.ts'
import { hostOf } from '../../../platform/db/embedded/embedded-socket.ts'
import { findRunUser } from '../../../platform/db/embedded/embedded-user.ts'
import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { type Purpose, roleUrl } from '../../../platform/db/prepare-database.ts'
import { rolePrefix } from '../../../platform/db/schema/roles.ts'
import { isStandby } from '../../../platform/db/cluster/standby.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import { explain } from '../../adapters/explain.ts'
import { type Config, keyDir } from '../../settings/config.ts'
import { confineRegistry } from '../../settings/confine-registry.ts'
import { healthUrlOf } from '../../settings/health-url.ts'
import { askDatabase } from '../../status/ask-database.ts'
import { type Check, createCheck, findWorst, formatChecks, LEVELS } from '../../status/check.ts'
import { judgeStatus } from '../../status/judge-status.ts'
import { readFolders } from '../../status/read-folders.ts'
import { readRecords } from '../../status/read-records.ts'
import { checkArrears } from '../../status/unfetched-arrears.ts'
import type { CommandInput } from '../command.ts'
import { findPurpose } from '../../../platform/db/installation/installation-store.ts'

const UNKNOWN = 3
const PATIENCE_MS = 20_000

/** Exit code 0: good; 1: a warning; 2: bad; 3: it could not look. It neither starts nor migrates the database. */
export function run({ config }: CommandInput): Promise<number> {
  return showIn(config.bahasa, async () => {
    try {
      const checks = [...(await readChecks(config)), await checkSite(config)]
      console.log(formatChecks(checks))
      return LEVELS.indexOf(findWorst(checks))
    } catch (error) {
      console.error(explain(error, config.bahasa))
      return UNKNOWN
    }
  })
}

async function readChecks(config: Config): Promise<Check[]> {
  const url = findWorkerUrl(config)
  const folders = await readFolders(config)
  let purpose: Purpose = 'nyata'
  if (url === null) return judgeStatus({ config, purpose }, { kode: 'mati' }, folders)
  const arrears: Check[] = []
  const records = await askDatabase(url, async (client) => {
    purpose = await findPurpose(client)
    const read = await readRecords(client, config)
    if (read.nodes.every(({ isUp }) => isUp)) arrears.push(...(await checkArrears(client)))
    return read
  })
  const checks = judgeStatus({ config: confineRegistry(config, purpose), purpose }, records, folders, {
    hasNames: true,
  })
  return [...checks, ...arrears]
}

/** Only the command asks this: a page that is shown has a site, and a worker may run on another machine. */
async function checkSite(config: Config): Promise<Check> {
  const alamat = healthUrlOf(config)
  const answer = await fetch(alamat, { signal: AbortSignal.timeout(PATIENCE_MS) }).catch(() => null)
  const level = answer ? 'good' : 'bad'
  return createCheck('site', say('mesin.nama.site'), [[level, say(`mesin.situs.${level}`, { alamat })]])
}

/** Null when the embedded server is not running. */
function findWorkerUrl(config: Config): string | null {
  const secret = join(keyDir(config), 'pg-setara_pekerja')
  if (!existsSync(secret))
    throw new LaunchProblem(
      `Di ${config.data} tidak ada register.`,
      'Sebutkan SETARA_DATA yang sama dengan milik situsnya, dan jalankan sebagai pemilik folder itu. Foldernya hilang? Pulihkan dari cadangan (docs/operasi/cadangan.md).',
    )
  const server = config.database_url || findEmbeddedUrl(config.data)
  if (server === null) return null
  const database = new URL(server).pathname.slice(1) || 'setara'
  return roleUrl(server, 'setara_pekerja', readFileSync(secret, 'utf8'), database, rolePrefix(database))
}

function findEmbeddedUrl(home: string): string | null {
  if (!existsSync(join(home, 'pg'))) return null
  const { data } = findPlace(home, findRunUser())
  if (isStandby(data))
    throw new LaunchProblem(
      'Mesin ini siaga: ia menyalin basis data mesin utama.',
      'Jalankan perintah ini di mesin utama.',
    )
  const server = findPostmaster(data)
  return server && `postgres://${hostOf(data, server.port)}:${server.port}`
}

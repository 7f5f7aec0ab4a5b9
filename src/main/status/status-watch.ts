import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type pg from 'pg'
import { noteSambungan } from '../../platform/db/installation/sambungan.ts'
import { describeError } from '../../platform/lib/describe-error.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { say } from '../../platform/lib/language.ts'
import { openConfiguredSurel } from '../settings/surel-sender.ts'
import type { Setara } from '../assembly/setara.ts'
import { askDatabase } from './ask-database.ts'
import { type Check, formatChecks, formatSummary } from './check.ts'
import { type Mailed, readMailed, saveMailed, takeTurn } from './gangguan-store.ts'
import { judgeStatus } from './judge-status.ts'
import { readFolders } from './read-folders.ts'
import { readRecords } from './read-records.ts'

type Deps = Pick<Setara, 'config' | 'purpose' | 'urls' | 'log'>

const EVERY_MS = 120_000
const FAULT_AGAIN_MS = DAY_MS
const WARNING_AGAIN_MS = 7 * DAY_MS

/** Watches a real register with a mail server until the process ends. It keeps no process alive. */
export async function watchStatus(setara: Deps): Promise<void> {
  if (setara.purpose !== 'nyata' || setara.config.surel === '') return
  const watch = new StatusWatch(setara)
  for (;;) {
    await watch.look().catch((err: unknown) => setara.log.error({ err }, 'keadaan.gagal'))
    await sleep(EVERY_MS, null, { ref: false })
  }
}

/**
 * E-mails the status while a check is bad or something ends soon. It is no job, because it must speak when the worker or
 * the database has stopped. Processes share what was mailed through the database; without it, each writes for itself.
 */
export class StatusWatch {
  readonly #deps: Deps
  /** As last read, for when the database is away. */
  #recipients: readonly string[] = []
  /** The alarms of the round before. A restart is over by the second round. */
  #suspected: readonly string[] = []
  /** For when the database is away or can't write. */
  #mailed: Mailed = new Map()

  constructor(deps: Deps) {
    this.#deps = deps
  }

  /** One round. */
  async look(): Promise<void> {
    const { config, urls, log } = this.#deps
    const folders = await readFolders(config)
    const unread = await askDatabase(urls.setara_pekerja, async (client) => {
      const records = await readRecords(client, config)
      this.#recipients = records.recipients
      if (!(await takeTurn(client))) return null
      const checks = judgeStatus(this.#deps, records, folders)
      await this.#tell(checks, await readMailed(client), client)
      await saveMailed(client, this.#mailed).catch((err: unknown) => log.warn({ err }, 'basis_data.gagal'))
      return null
    })
    if (unread) await this.#tell(judgeStatus(this.#deps, unread, folders), new Map(), null)
  }

  async #tell(checks: readonly Check[], stored: Mailed, client: pg.Client | null): Promise<void> {
    const now = Date.now()
    const alarms = checks.flatMap(listAlarms).map((alarm) => ({
      ...alarm,
      last: Math.max(stored.get(alarm.nama) ?? 0, this.#mailed.get(alarm.nama) ?? 0),
    }))
    // a clock that was ahead must not silence it
    const isDue = alarms.some(
      ({ nama, last, again_ms }) => this.#suspected.includes(nama) && Math.abs(now - last) >= again_ms,
    )
    this.#suspected = alarms.map(({ nama }) => nama)
    const isSent = isDue && (await this.#send(checks, client))
    const mailed = alarms.filter(({ last }) => isSent || last > 0)
    this.#mailed = new Map(mailed.map(({ nama, last }) => [nama, isSent ? now : last]))
  }

  /** True when the mail server took it for anybody: one wrong address must not make the others get it in every round. */
  async #send(checks: readonly Check[], client: pg.Client | null): Promise<boolean> {
    const { config, log } = this.#deps
    if (this.#recipients.length === 0) return false
    const link = openConfiguredSurel(config)
    const judul = formatSummary(checks)
    const teks = say('surel.mesin', { laporan: formatChecks(checks), alamat: config.alamat })
    const tries = await Promise.allSettled(
      this.#recipients.map((ke) => link.send({ id: randomUUID(), ke, judul, teks })),
    )
    const errors = tries.flatMap((one): unknown[] => (one.status === 'rejected' ? [one.reason] : []))
    for (const err of errors) log.warn({ err }, 'keadaan.gagal')
    const isSent = errors.length < tries.length
    const galat = isSent ? null : describeError(errors[0]).kode || 'gagal'
    if (client)
      await noteSambungan(client, 'surel', galat).catch((err: unknown) =>
        log.warn({ err }, 'basis_data.gagal'),
      )
    return isSent
  }
}

/** A warning has a name of its own, so that it is news when it turns bad. */
function listAlarms({ id, level }: Check): { nama: string; again_ms: number }[] {
  if (level === 'bad') return [{ nama: id, again_ms: FAULT_AGAIN_MS }]
  return level === 'warn' && id === 'expiry' ? [{ nama: `${id}.warn`, again_ms: WARNING_AGAIN_MS }] : []
}

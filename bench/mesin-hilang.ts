import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { SUPERUSER } from '../src/platform/db/embedded/embedded-init.ts'
import { findPort } from '../src/platform/db/embedded/embedded-process.ts'
import { withClient } from '../src/platform/db/prepare-database.ts'
import { readOrCreateSecret } from '../src/platform/db/embedded/secret-file.ts'
import { takeOver } from '../src/platform/db/cluster/standby.ts'
import { remove } from '../test/support/cluster.ts'
import { CALM_MS, freshHome, PROPOSALS, underLoad } from './beban.ts'
import { killDatabase } from './kacau.ts'
import { Layanan } from './layanan.ts'
import type { BenchRow } from './row.ts'

const LIMIT_MS = 90_000

/** The main machine is lost under load, and a standby takes over: docs/operasi/siaga.md. */
export async function loseMachine(jumlah = PROPOSALS): Promise<BenchRow[]> {
  const [home, second] = [freshHome(), freshHome()]
  const pgPort = String(await findPort(0))
  const running: Layanan[] = []
  try {
    return await underLoad(
      home,
      { SETARA_PG_PORT: pgPort },
      (env) => running.push(new Layanan(['server', '--pekerja'], env)),
      async ({ env, warga }) => {
        cpSync(join(home, 'kunci'), join(second, 'kunci'), { recursive: true })
        const there = { ...env, SETARA_DATA: second, SETARA_PG_PORT: '0' }
        const standby = new Layanan(['siaga', 'ikuti', `127.0.0.1:${pgPort}`], there)
        await untilCopied(home, pgPort)
        await sleep(CALM_MS)
        running.pop()?.lose()
        killDatabase({ home })
        const began = performance.now()
        await standby.stop()
        await takeOver(second)
        const next = new Layanan(['server', '--pekerja'], there)
        const waited_ms = await warga.untilAllServed(began, LIMIT_MS)
        const nama = 'main machine lost'
        console.log(`${nama}: ${(waited_ms / 1000).toFixed(1)} s`)
        return { outcomes: [{ nama, waited_ms }], home: second, stop: () => next.stop() }
      },
      { title: 'Faults: standby takes over', jumlah },
    )
  } finally {
    await remove(home)
    await remove(second)
  }
}

/** Waits until every commit also reaches the standby. */
async function untilCopied(home: string, port: string): Promise<void> {
  const password = readOrCreateSecret(join(home, 'kunci'), 'pg-inti')
  const isCopied = () =>
    withClient(`postgres://${SUPERUSER}:${password}@127.0.0.1:${port}/postgres`, async (admin) => {
      const { rowCount } = await admin.query(`select from pg_stat_replication where sync_state = 'sync'`)
      return rowCount === 1
    })
  while (!(await isCopied())) await sleep(200)
}

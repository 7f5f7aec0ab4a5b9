import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Witness } from '../../../src/benefits/log/witness/ask-witnesses.ts'
import { logRoutes } from '../../../src/benefits/log/log-routes.ts'
import { openRemoteLog } from '../../../src/benefits/log/witness/remote-log.ts'
import { runSequencer } from '../../../src/benefits/log/sequence.ts'
import { LogWitness } from '../../../src/benefits/log/witness/witness.ts'
import { openWitnessFolder } from '../../../src/benefits/log/witness/witness-folder.ts'
import { createWitnessServer } from '../../../src/benefits/log/witness/witness-server.ts'
import { recordAuditBulk } from '../../../src/platform/audit/audit-store.ts'
import { createOfficeApp } from '../office-client.ts'
import { act, actor, type Regency } from '../regency.ts'
import { compareRegister } from '../../../src/benefits/log/compare/compare-register.ts'
import type { ActDeps } from '../../../src/platform/audit/act.ts'

/** A regency's log on a port of its own, with as many witnesses as a test starts. Close it in `after`. */
export async function openPublicLog(regency: Regency, step = 1) {
  const app = createOfficeApp(logRoutes(regency.testDb.db))
  const address = await app.listen({ host: '127.0.0.1', port: 0 })
  const closers: (() => unknown)[] = [() => app.close()]
  return {
    address,
    remote: openRemoteLog(address),
    sequence: (...witnesses: Witness[]) =>
      runSequencer(
        regency.setara,
        { ...actor('sistem'), kabkota: '*' },
        { alamat: address, witnesses, step },
      ),
    async startWitness() {
      const folder = mkdtempSync(join(tmpdir(), 'setara-saksi-'))
      const own = new LogWitness('saksi.test', openWitnessFolder(folder), openRemoteLog(address), null)
      const server = createWitnessServer(own).listen(0, '127.0.0.1')
      await once(server, 'listening')
      closers.push(() => {
        server.close().closeAllConnections()
        rmSync(folder, { recursive: true })
      })
      await own.follow()
      return { own, verifier: own.signer, url: `http://127.0.0.1:${Object(server.address()).port}` }
    },
    async close() {
      for (const close of closers) await close()
    },
  }
}

/** So many audit entries about nobody. */
export function entriesFor(count: number) {
  return Array.from({ length: count }, (_, n) => ({
    jenis: 'uji.many',
    kode_kabkota: '3201',
    subject_id: null,
    isi: { n },
  }))
}

export function writeEntries(regency: Regency, count: number): Promise<void> {
  return act(regency, 'sistem', (a) => recordAuditBulk(a, entriesFor(count)))
}

/** What lawful acts did raises no alarm: a false one would stop a payment list. */
export async function assertMatchesLog(setara: ActDeps): Promise<void> {
  const system = { ...actor('sistem'), kabkota: '*' }
  await runSequencer(setara, system, { alamat: 'http://127.0.0.1', witnesses: [], step: 1 })
  const results = await compareRegister(setara, Infinity)
  assert.ok(
    results.some(({ hal }) => hal === 'audit'),
    'the history was not compared',
  )
  assert.deepEqual(
    results.filter(({ isUsable }) => !isUsable),
    [],
  )
}

import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { findFaktaBulk } from '../../src/core/penduduk/open-individu.ts'
import type { Setara } from '../../src/main/assembly/setara.ts'
import { runAct } from '../../src/platform/audit/act.ts'
import { type AuditRow, openAudit } from '../../src/platform/audit/audit-store.ts'
import { commit } from '../../src/platform/audit/entry.ts'
import { withClient } from '../../src/platform/db/prepare-database.ts'
import { assertLedger, assertRepeatable } from './assert-ledger.ts'
import { finishAlone } from './finish-alone.ts'
import { isPlayedOn, type Kept } from './kept-file.ts'
import { findOpenCases, finishCases, formatCoverage } from './finish-cases.ts'
import { type App, withTodaysSite } from './open-site.ts'
import type { Site } from './site.ts'
import { openCase } from '../support/browser.ts'

export const select = <R extends object>({ urls }: Pick<Setara, 'urls'>, query: string) =>
  withClient(urls.setara_migrasi, async (owner) => (await owner.query<R>(query)).rows)

const SISTEM = { petugas_id: null, peran: 'sistem', tugas: [], kabkota: '*', desa: '', dasar: 'uji' }

/** Everybody's facts can be read, and every audit entry is what it was committed to. */
export async function assertReadable(setara: Setara): Promise<void> {
  const people = await select<{ individu_id: string }>(setara, 'select individu_id from individu')
  const entries = await select<AuditRow>(setara, 'select * from audit')
  assert.ok(people.length > 30 && entries.length > 30)
  await runAct(setara, SISTEM, async (act) => {
    const ids = people.map(({ individu_id }) => individu_id)
    assert.equal((await findFaktaBulk(act, ids)).size, people.length)
    for (const entry of entries) {
      const opened = await openAudit(act, entry)
      assert.ok(opened && commit(opened.salt, opened.payload).equals(entry.komitmen), entry.jenis)
    }
  })
}

export async function assertOpens(app: App, { tiket, pin }: { tiket: string; pin: string }): Promise<string> {
  const { statusCode, body } = await openCase(app, { tiket, pin })
  assert.equal(statusCode, 200, tiket)
  assert.match(body, /name="sesi"/)
  assert.doesNotMatch(body, /undefined|Kegiatan lain/)
  return body
}

/** Every case that the release left open ends, and its lists and ledger are what they were. */
export function assertCarriesOn(
  t: TestContext,
  release: Kept,
  setara: Setara,
  app: App,
  tokens: Site['tokens'],
): Promise<void> {
  return withTodaysSite(setara, app, tokens, async (site) => {
    const cases = await findOpenCases(site)
    t.diagnostic(formatCoverage(cases))
    // a regency on its own records the ministry's lists
    const hasOwnLists = release.mode === undefined
    if (hasOwnLists)
      await t.test('its lists can be computed again', async () => {
        const count = await assertRepeatable(site, setara)
        t.diagnostic(`${count} lists computed again`)
        if (!/^0\.[19]\./.test(release.name)) assert.ok(count > 0)
      })
    assert.ok(cases.length > (hasOwnLists ? 20 : 5))
    if (hasOwnLists && !isPlayedOn(release)) return
    await t.test('its open cases end', async () => {
      if (!hasOwnLists) return assert.deepEqual(await finishAlone(site, cases), [])
      // a converted register is a real one, where the month's letters and decision need passkeys
      await site.owner.query(`update installation set jenis = 'latihan'`)
      assert.deepEqual(await finishCases(site, setara, cases), [])
    })
    if (hasOwnLists) await t.test('its ledger opens with the same places', () => assertLedger(site))
  })
}

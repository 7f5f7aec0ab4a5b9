import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { root } from '../support/cluster.ts'
import { BLT_RECIPIENTS, payRound, VILLAGE_STEPS } from './fill-village.ts'
import { findOpenCases } from './finish-cases.ts'
import type { Kept } from './kept-file.ts'
import { withReleasedSite } from './open-site.ts'
import { lookUp } from './site.ts'
import { restoreForTest } from './upgrade-register.ts'
import { VillageBrowser } from './village-browser.ts'

/** Today's code serves it from a process of its own, because a village's wording holds for a whole process. */
export async function upgradeVillage(t: TestContext, kept: Kept): Promise<void> {
  const { old, assertNothingLost } = await restoreForTest(t, kept)
  await withReleasedSite(root, old, async (site) => {
    await assertNothingLost()
    const browser = new VillageBrowser(site, 'sri')
    const read = async (page: Promise<string>) => (await page).replaceAll(/(<[^>]*>|\s)+/g, ' ')
    assert.match(await read(browser.signIn()), /Desa Pasiraman Kidul.*60 orang dalam 20 keluarga/)

    const [program] = await lookUp(site, 'select program from anggaran')
    const readBlt = () => read(browser.open(`/petugas/program/${program}`))
    const paid = (rounds: number) => `Tersalur Rp${(rounds * BLT_RECIPIENTS * 300_000).toLocaleString('id')}`
    assert.match(await readBlt(), new RegExp(paid(1)))
    const kriteria = kept.name === '0.13.0' ? 'Belum dicatat' : 'Kehilangan mata pencaharian'
    assert.equal((await readBlt()).split(`Kriteria: ${kriteria}`).length - 1, BLT_RECIPIENTS)
    await payRound(site, browser, 2)
    assert.match(await readBlt(), new RegExp(paid(2)))

    const waiting = (await findOpenCases(site)).map(({ status }) => status)
    assert.deepEqual(new Set(waiting), new Set(Object.keys(VILLAGE_STEPS)))
    for (const step of Object.values(VILLAGE_STEPS)) await step(site, browser)
    assert.deepEqual(await findOpenCases(site), [])
    const tickets = [...old.screen.matchAll(/tiket (\w+) PIN (\d+)/g)]
    assert.ok(tickets.length >= new Set(waiting).size)
    for (const [, tiket = '', pin = ''] of tickets)
      assert.match(await browser.open('/kasus', { tiket, pin }), /Desa sudah mengetik usulan ini/)
  })
}

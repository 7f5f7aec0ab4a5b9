import assert from 'node:assert/strict'
import { test } from 'node:test'
import { MOVED } from '../../src/core/perkara/office/moved.ts'
import { listTasks } from '../../src/channels/office/tasks/list-tasks.ts'
import { actorOf, PERAN_PETUGAS, type PeranPetugas } from '../../src/core/petugas/petugas.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { PIHAK } from '../../src/platform/db/installation/pihak.ts'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { linksOf, openEveryRole, placeOfRole } from '../support/pages/menu.ts'
import { act, programOf, runWithout } from '../support/regency.ts'
/** What the menu and the home page linked to while the menu listed every page. */
import FORMER from './former-menu.json' with { type: 'json' }

const { regency, ask } = await openEveryRole()
const office = createOfficeDeps(regency.setara, loadWilayah())

/** An office finds these by their tasks and by the search box. */
const RARE = ['lintas', 'salinan']

type Page = Awaited<ReturnType<typeof ask>>

/** Opens each address once for each role. */
function createOpener(): (peran: PeranPetugas, url: string) => Promise<Page> {
  const pages = new Map<string, Page>()
  return async (peran, url) => {
    const page = pages.get(`${peran} ${url}`) ?? (await ask(peran, url))
    pages.set(`${peran} ${url}`, page)
    return page
  }
}

/** Every address within two clicks from home. Each page that is one click away must open. */
async function crawl(open: ReturnType<typeof createOpener>, peran: PeranPetugas): Promise<Set<string>> {
  const linksAt = async (url: string) => {
    const { statusCode, body } = await open(peran, url)
    assert.equal(statusCode, 200, `${peran}: ${url}`)
    return linksOf(body).flatMap(({ href }) => (href.startsWith('/petugas') ? href : []))
  }
  const first = new Set(await linksAt('/petugas'))
  const all = new Set(first)
  for (const url of first) for (const href of await linksAt(url)) all.add(href)
  return all
}

for (const [way, luar] of [
  ['all', []],
  ['alone', PIHAK],
] as const) {
  const open = createOpener()

  test(`${way}: every page of the former menu is at most two clicks from home, and opens`, async () => {
    await runWithout(regency, luar)
    for (const [peran, pages] of Object.entries(FORMER[way]) as [PeranPetugas, string][]) {
      const reached = await crawl(open, peran)
      for (const page of pages.split(' ').filter(Boolean)) {
        // the form of an act is opened from the row of its thing
        const [href = ''] = MOVED[page]?.[0]?.split('#') ?? [`/petugas/${page.replace(/\/\w*[A-Z]\w*$/, '')}`]
        // a queue leads to the inbox
        const { location = href } = (await open(peran, href)).headers
        assert.ok(RARE.includes(page) || reached.has(location.replace(/\?.*/, '')), `${peran}: ${href}`)
        assert.equal((await open(peran, location)).statusCode, 200, `${peran}: ${href}`)
      }
    }
  })

  test(`${way}: every task that the search box knows opens for its role`, async () => {
    await runWithout(regency, luar)
    const closed: string[] = []
    for (const peran of PERAN_PETUGAS) {
      const tugas = { peran, kode_wilayah: placeOfRole(peran), kabkota: ['3201'], ...programOf(peran) }
      const officer = actorOf(uuidFrom('petugas', peran), peran, [tugas])
      assert.ok(officer)
      const tasks = await act(regency, officer, async (own) => listTasks(own, office))
      for (const href of new Set(tasks.map((task) => task.href.replace(/#.*/, '')))) {
        const { statusCode } = await open(peran, href)
        if (statusCode !== 200) closed.push(`${peran}: ${href} ${statusCode}`)
      }
    }
    assert.deepEqual(closed, [])
  })
}

import type { FastifyInstance } from 'fastify'
import { type ActDeps, runAct } from '../src/platform/audit/act.ts'
import { uuidFrom } from '../src/platform/lib/uuid.ts'
import { createToken } from '../src/core/petugas/token-store.ts'
import type { TestDatabase } from '../test/support/database.ts'
import { createWholeApp } from '../test/support/whole-app.ts'
import { SISTEM } from './bulan-massal.ts'

const WARM_UP = 6
const ASKED = 100
const LINK = /<a [^>]*href="(\/(?:petugas|angka)[^"#]*)/g
/** Files and the handbook are no pages of the register. */
const NO_PAGE = /\.\w{3,7}(\?|$)|\/panduan|\/keluar|\/tindakan\//

export interface PageTimes {
  times: ReadonlyMap<string, number>
  /** Linked addresses that answered with an error. */
  refused: readonly string[]
}

/**
 * The p95 in milliseconds of each page that the minister reaches with two clicks from home, and of the nation's 5T
 * figures. Of pages that differ only in a region, month, indicator or programme, the first stands for all.
 */
export async function measureMenteri(testDb: TestDatabase, setara: ActDeps): Promise<PageTimes> {
  const petugas_id = uuidFrom('petugas', 'menteri')
  const token = await runAct(setara, SISTEM, (act) => createToken(act, { petugas_id, hari: 30 }))
  const { app } = createWholeApp({ testDb, setara })
  try {
    const refused = new Set<string>()
    const open = openerOf(app, token, refused)
    const times = new Map<string, number>()
    for (const [shape, url] of await findPages(open)) times.set(shape, await measure(() => open(url)))
    return { times, refused: [...refused] }
  } finally {
    await app.close()
  }
}

/** Gives the page, or null for what is a file or leads elsewhere. */
type Open = (url: string) => Promise<string | null>

function openerOf(app: FastifyInstance, token: string, refused: Set<string>): Open {
  let asked = 0
  return async (url) => {
    // each request from another network, because one network may ask only so often
    const remoteAddress = `10.0.${(asked += 1) % 256}.1`
    const { statusCode, body, headers } = await app.inject({
      url,
      remoteAddress,
      headers: { authorization: `Bearer ${token}` },
    })
    if (statusCode >= 400) refused.add(`${url} (${statusCode})`)
    return statusCode === 200 && String(headers['content-type']).startsWith('text/html') ? body : null
  }
}

async function findPages(open: Open): Promise<Map<string, string>> {
  const pages = new Map<string, string>()
  let next = ['/petugas', '/angka']
  for (let clicks = 0; clicks <= 2; clicks += 1) {
    const found: string[] = []
    for (const url of next) {
      const shape = url
        .replace(/\?.*/, '')
        .replace(/[0-9a-f-]{36}/g, 'ID')
        .replace(/\d/g, '0')
        .replace(/(\/indikator|\/program)\/\w+$/, '$1/NAME')
      const page = pages.has(shape) || NO_PAGE.test(url) ? null : await open(url)
      if (page === null) continue
      pages.set(shape, url)
      for (const [, href = ''] of page.matchAll(LINK)) found.push(href.replaceAll('&amp;', '&'))
    }
    next = found
  }
  return pages
}

async function measure(open: () => Promise<unknown>): Promise<number> {
  const times: number[] = []
  for (let n = -WARM_UP; n < ASKED; n += 1) {
    const began = performance.now()
    await open()
    if (n >= 0) times.push(performance.now() - began)
  }
  return times.toSorted((a, b) => a - b)[Math.ceil(ASKED * 0.95) - 1] ?? Number.NaN
}

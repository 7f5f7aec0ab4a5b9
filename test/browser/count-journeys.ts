import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { FastifyInstance } from 'fastify'
import type { Page, Request } from 'playwright-core'
import { root } from '../support/cluster.ts'
import type { Regency } from '../support/regency.ts'
import { Visitor } from '../support/pages/visitor.ts'
import { JOURNEYS, type Person } from './other-journeys.ts'

/** What a journey took. The bytes are those of compressed pages and style sheets, without headers. */
export interface Count {
  pages: number
  bytes: number
}

/** Somebody takes each journey, without a browser. */
export async function visitAll(app: FastifyInstance, regency: Regency, person: Person): Promise<Count[]> {
  const counts: Count[] = []
  for (const journey of Object.values(JOURNEYS)) {
    const count = { pages: 0, bytes: 0 }
    const hands = new Visitor(app, (page) => {
      count.pages += 1
      count.bytes += page.bytes
      if (count.pages > 1) person.needs?.(page, person)
    })
    await journey({ hands, person, regency })
    if (person.isGuest) assert.equal(hands.reader.cookieHeader(), '', 'the telephone remembers nothing')
    counts.push(count)
  }
  return counts
}

/** Counts what a browser loads in the meantime. */
export async function measure(
  page: Page,
  use: () => Promise<unknown>,
): Promise<Count & { requests: number }> {
  let pages = 0
  const sizes: ReturnType<Request['sizes']>[] = []
  page.on('load', () => (pages += 1))
  page.on('requestfinished', (request) => sizes.push(request.sizes()))
  await use()
  await page.waitForLoadState('load')
  const loaded = await Promise.all(sizes)
  const bytes = loaded.reduce((sum, { responseBodySize }) => sum + responseBodySize, 0)
  return { pages, bytes, requests: loaded.length }
}

/** A new word in a text changes the bytes a little. The number of pages is exact. */
const NEAR_KB = 2
const CELL = /(\d+) pages, (\d+) kB/g

/** Compares the table of docs/reference/accessibility.md with what the journeys took, and gives the rows to put there. */
export function assertSaid(counted: ReadonlyMap<Person, readonly Count[]>): void {
  const said = readFileSync(join(root, 'docs', 'reference', 'accessibility.md'), 'utf8').split('\n')
  const rows = [...counted].map(([{ siapa }, counts]) => {
    const cells = counts.map(({ pages, bytes }) => `${pages} pages, ${Math.round(bytes / 1000)} kB`)
    const line = said.find((one) => one.startsWith(`| ${siapa} | `) && one.includes(' kB')) ?? ''
    const known = [...line.matchAll(CELL)]
    const isSaid = counts.every(({ pages, bytes }, at) => {
      const [, knownPages, knownKb] = known[at] ?? []
      return pages === Number(knownPages) && Math.abs(bytes / 1000 - Number(knownKb)) <= NEAR_KB
    })
    return { isSaid, row: `| ${[siapa, ...cells].join(' | ')} |` }
  })
  assert.ok(
    rows.every(({ isSaid }) => isSaid),
    `put these rows into docs/reference/accessibility.md:\n${rows.map(({ row }) => row).join('\n')}`,
  )
}

import type { FastifyInstance } from 'fastify'
import { atFileStart, isLane } from '../lane.ts'
import { IS_FULL } from '../pairwise.ts'

interface Visitor {
  cookies: Readonly<Record<string, string>>
  /** The links that are followed. */
  within: RegExp
  /** 1: a link for each filter is enough, where otherwise each pair of filters has one. */
  together?: 1 | 2
  /** Asked about each link of a new shape. */
  isWanted?: (link: string) => boolean
  /** Wraps each request, to measure it. The pages are then opened one at a time. */
  watch?: (open: () => Promise<Visit>) => Promise<Visit>
}

export interface Visit {
  url: string
  statusCode: number
  body: string
  links: string[]
}

const AT_ONCE = 3
/** What asks no database: files of the program, the handbook. And the same pages in other languages. */
const ASIDE = /^\/(en|jv|su|petugas\/panduan)(\/|$)|\.(css|js|png|svg|ico|woff2|webmanifest|mp3|ogg)$/

/** Opens these addresses, and of the links that they lead to one of each shape. Tells how each answered. */
export async function crawl(
  app: FastifyInstance,
  starts: readonly string[],
  visitor: Visitor,
): Promise<Visit[]> {
  const { watch = (open) => open(), together } = visitor
  const waiting = [...starts]
  const shapes = new Set(starts.flatMap((url) => traitsOf(shapeOf(url), together)))
  const visits: Visit[] = []
  while (waiting.length > 0) {
    const urls = waiting.splice(0, visitor.watch ? 1 : AT_ONCE)
    const next = await Promise.all(urls.map((url) => watch(() => visit(app, url, visitor))))
    visits.push(...next)
    for (const link of next.flatMap(({ links }) => links)) {
      if (!visitor.within.test(link) || ASIDE.test(link)) continue
      const traits = traitsOf(shapeOf(link), together)
      if (traits.every((trait) => shapes.has(trait))) continue
      for (const trait of traits) shapes.add(trait)
      if (visitor.isWanted?.(link) ?? true) waiting.push(link)
    }
  }
  return visits
}

/** What makes a link worth following. Filters combine without end, so a test takes each once, or each pair once. */
export function traitsOf(shape: string, together: 1 | 2 = 2): string[] {
  const [path, ...filters] = shape.split(/[?&]/)
  if (IS_FULL || !isLane() || filters.length < 2) return [shape]
  if (together === 1) return filters.map((one) => `${path}?${one}`)
  return filters.sort().flatMap((one, at) => filters.slice(at + 1).map((other) => `${path}?${one}&${other}`))
}

let asked = 0
atFileStart(() => (asked = 0))

async function visit(app: FastifyInstance, url: string, { cookies }: Visitor): Promise<Visit> {
  asked += 1
  // each request from another network, so that no rate limit applies
  const remoteAddress = `10.${asked >> 8}.${asked & 255}.1`
  const answer = await app.inject({ url, cookies, headers: { accept: 'text/html' }, remoteAddress })
  const links = [...answer.body.matchAll(/ (?:href|src)="([^"#]+)/g)].map(([, link = '']) =>
    link.replaceAll('&amp;', '&'),
  )
  const { statusCode, body } = answer
  return { url, statusCode, body, links: [answer.headers.location ?? '', ...links] }
}

/** An address without its ids and values. The length of a region's code stays: a province's page is not a village's. */
export function shapeOf(url: string): string {
  return url
    .replaceAll(/[0-9a-f]{8}-[0-9a-f-]{27}/g, ':id')
    .replaceAll(/=[^&]*/g, '')
    .replaceAll(/\d/g, '0')
}

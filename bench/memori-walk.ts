import fastify from 'fastify'
import { LaunchProblem } from '../src/platform/db/launch-problem.ts'
import { crawl } from '../test/support/pages/crawl.ts'

/** The answers with status 200, and how many of them were files. */
export interface Walked {
  pages: number
  pdfs: number
  workbooks: number
}

const PUBLIC = ['', '/en', '/jv', '/su'].flatMap((prefix) => [prefix || '/', `${prefix}/formulir.pdf`])
const OFFICE = ['/petugas', '/petugas/lapangan/']
const GUIDE = /^\/petugas\/panduan\/[\w-]+$/

/** Opens one address of each shape that links lead to, as the public and in each session, and each linked guide with its PDF. */
export async function walkSite(address: string, sessions: readonly string[]): Promise<Walked> {
  const walked: Walked = { pages: 0, pdfs: 0, workbooks: 0 }
  // `crawl` asks an app in this process, which passes each request on
  const proxy = fastify()
  proxy.get('*', async ({ url, ip, headers: { cookie = '' } }, reply) => {
    const headers = { cookie, accept: 'text/html', 'x-forwarded-for': ip }
    const answer = await fetch(address + url, { headers, redirect: 'manual' })
    const type = answer.headers.get('content-type') ?? ''
    if (answer.ok) walked.pages += 1
    if (type.includes('pdf')) walked.pdfs += 1
    if (type.includes('spreadsheet')) walked.workbooks += 1
    reply.code(answer.status).header('location', answer.headers.get('location') ?? '')
    return answer.text()
  })
  await keepSignedIn(address, sessions)
  await crawl(proxy, PUBLIC, { cookies: {}, within: /^\/(?!petugas)/ })
  const guides = new Set<string>()
  for (const petugas of sessions) {
    await keepSignedIn(address, sessions)
    const visitor = { cookies: { petugas }, within: /^\/petugas/ }
    const visits = await crawl(proxy, OFFICE, visitor)
    const linked = new Set(visits.flatMap(({ links }) => links).filter((link) => GUIDE.test(link)))
    for (const guide of linked.difference(guides)) {
      guides.add(guide)
      await crawl(proxy, [guide, `${guide}/cetak.pdf`], { ...visitor, within: GUIDE })
    }
  }
  return walked
}

/** On a busy machine a session would expire before its turn. */
async function keepSignedIn(address: string, sessions: readonly string[]): Promise<void> {
  for (const session of sessions) {
    const headers = { cookie: `petugas=${session}`, accept: 'text/html' }
    const answer = await fetch(`${address}/petugas`, { headers, redirect: 'manual' })
    await answer.text()
    if (!answer.ok)
      throw new LaunchProblem(`/petugas menjawab ${answer.status}.`, 'Ulangi saat mesin lebih senggang.')
  }
}

import { lookup, type LookupAddress } from 'node:dns'
import { request as httpRequest } from 'node:http'
import { request as httpsRequest } from 'node:https'
import type { LookupFunction } from 'node:net'
import { isOuter } from '../alamat-balik.ts'

const LIMIT_MS = 15_000

/**
 * Sends an answer to a partner's address, which must be allowed (isAllowed). It follows no redirects, and a name that leads into our
 * own network is refused. Throws unless the partner takes the answer; the job is then tried again.
 */
export async function postAnswer(alamat: string, text: string): Promise<void> {
  const url = new URL(alamat)
  const send = url.protocol === 'https:' ? httpsRequest : httpRequest
  const headers = {
    'content-type': 'application/json; charset=utf-8',
    'content-length': Buffer.byteLength(text),
  }
  await new Promise<void>((resolve, reject) => {
    const outgoing = send(
      url,
      { method: 'POST', headers, lookup: lookupOuter, signal: AbortSignal.timeout(LIMIT_MS) },
      (answer) => {
        answer.resume()
        const status = answer.statusCode ?? 0
        if (status >= 200 && status < 300) resolve()
        else reject(new Error(`the partner answered ${status}`))
      },
    )
    outgoing.on('error', reject)
    outgoing.end(text)
  })
}

/** Looks a name up once, and connects only to what was checked. */
const lookupOuter: LookupFunction = (hostname, options, done) => {
  lookup(hostname, { ...options, all: true }, (error, found: LookupAddress[]) => {
    const outer = error ? [] : found.filter(({ address }) => isOuter(hostname, address))
    const [first] = outer
    if (!first) return done(error ?? new Error('this name leads to an inner address'), '', 4)
    if (options.all) return done(null, outer)
    done(null, first.address, first.family)
  })
}

import { type IncomingMessage, request } from 'node:http'
import { Agent, request as requestSafely } from 'node:https'
import { createSecureContext, getCACertificates } from 'node:tls'

/** The result of one call. `tunda_ms`: how long the service asked us to wait (429 or 503 with Retry-After). */
export type Panggilan =
  | { hasil: 'jawaban'; teks: string }
  | { hasil: 'gagal'; tunda_ms: number | null }
  | { hasil: 'ditolak'; isLogin?: true }

/** An answer for 1,000 people takes less than 1 MB. */
const BYTES_MAX = 16_000_000
const JSON_TYPE = /^(application|text)\/([\w.-]+\+)?json(\s*;|$)/i

/**
 * Sends one request to the registry. Never throws: `gagal` covers a refused connection, an error status, a timeout, a
 * broken connection, too long an answer, and an answer that is not JSON (such as a proxy's page with status 200).
 * `ditolak` is a request that the service will never accept. Redirects are not followed, so that NIKs are sent only
 * to the address in the contract.
 */
export async function callDukcapil(
  url: URL,
  isi: unknown,
  timeoutMs: number,
  agent?: Agent,
): Promise<Panggilan> {
  try {
    const response = await send(url, JSON.stringify(isi), AbortSignal.timeout(timeoutMs), agent)
    const { statusCode: status = 0, headers } = response
    if (status >= 200 && status < 300) return await readAnswer(response)
    response.destroy()
    if (status === 401) return { hasil: 'ditolak', isLogin: true }
    if (status >= 400 && status < 500 && status !== 408 && status !== 429) return { hasil: 'ditolak' }
    return { hasil: 'gagal', tunda_ms: readRetryAfter(headers['retry-after'] ?? null, Date.now()) }
  } catch {
    // for every kind of error the result is the same: no answer
    return { hasil: 'gagal', tunda_ms: null }
  }
}

/**
 * Shows the registry the certificate of this office (mutual TLS). `pem` has the certificate and its key; an authority in
 * it is trusted besides the usual ones. Throws when certificate or key are missing.
 */
export function openAgent(pem: string): Agent {
  const own = { cert: pem, key: pem }
  createSecureContext(own)
  return new Agent({ ...own, ca: [...getCACertificates(), pem], keepAlive: true })
}

/** `fetch` can neither show a certificate nor send the name and password of an address. */
function send(url: URL, body: string, signal: AbortSignal, agent?: Agent): Promise<IncomingMessage> {
  const headers = { 'content-type': 'application/json', accept: 'application/json' }
  const options = { method: 'POST', headers, signal }
  return new Promise((resolve, reject) => {
    const call = url.protocol === 'https:' ? requestSafely(url, { ...options, agent }) : request(url, options)
    call.once('response', resolve).on('error', reject).end(body)
  })
}

async function readAnswer(response: IncomingMessage): Promise<Panggilan> {
  if (!JSON_TYPE.test(response.headers['content-type'] ?? '')) {
    response.destroy()
    return { hasil: 'gagal', tunda_ms: null }
  }
  const pieces: Buffer[] = []
  let bytes = 0
  for await (const piece of response) {
    bytes += piece.length
    if (bytes > BYTES_MAX) return { hasil: 'gagal', tunda_ms: null }
    pieces.push(piece)
  }
  return { hasil: 'jawaban', teks: Buffer.concat(pieces).toString('utf8') }
}

/**
 * Retry-After in milliseconds: seconds or an HTTP date (RFC 9110 section 10.2.3); null when it is missing or invalid.
 */
export function readRetryAfter(text: string | null, now_ms: number): number | null {
  if (text === null || text.trim() === '') return null
  if (/^\d{1,9}$/.test(text.trim())) return Number(text) * 1000
  const at = Date.parse(text)
  return Number.isNaN(at) ? null : Math.max(0, at - now_ms)
}

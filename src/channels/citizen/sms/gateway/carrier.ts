import type { KabarKey, Report } from '../../../../core/kabar/record-report.ts'
import { VERSI } from '../../../../platform/lib/installation/version.ts'

/** Whatever takes a text to a telephone: an operator by SMPP, an HTTP gateway, or WhatsApp. */
export interface Carrier {
  /**
   * Hands a message over, which is not yet delivery. Resolves to the carrier's id for it, or ''. Throws Refused; after any
   * other error it is unknown whether the carrier has it.
   */
  send(message: Message): Promise<string>
  close(): Promise<void>
}

export interface Message {
  /** Digits, starting with the country code. */
  nomor: string
  text: string
  /** The notice that it carries. The carrier is asked to report its delivery. */
  kabar?: KabarKey
  /** The officer's reply that it carries. That is reported too. */
  reply?: ReplyKey
  /** It may replace an earlier try that still waits for the telephone. */
  isReplacing?: boolean
  /** It answers a message that is this old. */
  answers_ms?: number
}

export interface ReplyKey {
  pertolongan_id: string
  peristiwa_id: string
}

/** A report on a notice or on an officer's reply. */
export type CarrierReport = Report | { hasil: Report['hasil']; reply: ReplyKey }

/** The carrier said no. `code` is its own reason, such as `smpp.88` or `whatsapp.131026`. */
export class Refused extends Error {
  readonly code: string
  /** This message will never be taken, however often it is tried. */
  readonly isPermanent: boolean
  constructor(code: string, isPermanent = false) {
    super('the carrier said no')
    this.code = code
    this.isPermanent = isPermanent
  }
}

export function isRefusedForGood(error: unknown): boolean {
  return error instanceof Refused && error.isPermanent
}

/** A carrier over HTTP could not be reached, or did not answer in time. */
class Unreachable extends Error {
  readonly code: string
  constructor(name: string, cause: unknown) {
    super('no answer from the carrier', { cause })
    this.code = `${name}.putus`
  }
}

/** Providers may turn away a request that bears only its HTTP library's name. */
export const USER_AGENT = { 'user-agent': `Setara/${VERSI}` } as const

/** One request, with its whole answer. No redirect is followed: the request has credentials. */
export async function callCarrier(
  name: string,
  url: string | URL,
  request: { method?: string; headers?: Record<string, string>; body?: string | null },
  limit_ms: number,
): Promise<{ status: number; body: string }> {
  try {
    const headers = { ...USER_AGENT, ...request.headers }
    const answer = await fetch(url, {
      ...request,
      headers,
      redirect: 'manual',
      signal: AbortSignal.timeout(limit_ms),
    })
    return { status: answer.status, body: await answer.text() }
  } catch (error) {
    throw new Unreachable(name, error)
  }
}

const UUID = '[\\da-f]{8}(?:-[\\da-f]{4}){3}-[\\da-f]{12}'
const NAME = new RegExp(`^(?:(\\d{4})|(${UUID}))\\.(${UUID})$`, 'i')

/** The name of a notice or a reply, which a carrier gives back in its report. */
export function nameMessage({ kabar, reply }: Message): string | undefined {
  if (kabar) return `${kabar.kode_kabkota}.${kabar.kabar_id}`
  return reply && `${reply.pertolongan_id}.${reply.peristiwa_id}`
}

export function readMessageName(text: string): { kabar: KabarKey } | { reply: ReplyKey } | null {
  const [, kode_kabkota, pertolongan_id, id = ''] = NAME.exec(text) ?? []
  if (kode_kabkota) return { kabar: { kode_kabkota, kabar_id: id } }
  return pertolongan_id ? { reply: { pertolongan_id, peristiwa_id: id } } : null
}

/** The password of HTTP Basic; the name does not matter. */
export function readPassword(authorization = ''): string | undefined {
  const encoded = /^Basic (\S+)/i.exec(authorization)?.[1] ?? ''
  return /:(.*)$/s.exec(Buffer.from(encoded, 'base64').toString())?.[1]
}

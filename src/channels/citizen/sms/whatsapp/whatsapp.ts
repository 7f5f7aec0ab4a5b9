import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { HOUR_MS } from '../../../../platform/lib/duration.ts'
import { type Carrier, callCarrier, type Message, nameMessage, Refused } from '../gateway/carrier.ts'
import { isUserId } from '../sender.ts'

/** A business number on the WhatsApp Cloud API: at Meta, or at a Solution Provider with the same messages. */
export interface WhatsappOptions {
  /** `https://graph.facebook.com/v23.0/<phone number id>`, or the provider's address before `/messages`. */
  alamat: string
  /** Our own number in digits; '' when it is not known. */
  nomor: string
  token: string
  /** The header that carries the token; '' for `Authorization: Bearer`. */
  header: string
  /** What calls to us are signed with, or carry. */
  rahasia: string
  /** The verify token of the webhook's handshake; '' when there is none. */
  kunci: string
  tunggu_ms: number
}

/** A secret that is sent as it is must be too long to guess. */
export const SHORTEST_SECRET = 20

/** The office has this template approved, in Indonesian, with one variable: the notice. */
const TEMPLATE = { name: 'setara_kabar', language: { code: 'id' } } as const

/** An hour less than allowed: clocks differ, and a provider may queue the answer. */
export const FREE_TEXT_MS = 23 * HOUR_MS
/** WhatsApp's own count says that the 24 hours are over. */
const TOO_LATE = 'whatsapp.131047'

const Taken = Type.Object({ messages: Type.Array(Type.Object({ id: Type.String() }), { minItems: 1 }) })
const Failed = Type.Object({ error: Type.Object({ code: Type.Integer() }) })

/**
 * Meta's refusals that pass (outages and rate limits), or that the office can mend (token, rights, payment, account).
 * 200 to 299 are rights too.
 */
const PASSING = new Set([
  0, 1, 2, 3, 4, 10, 17, 190, 368, 80_007, 130_429, 131_000, 131_005, 131_016, 131_031, 131_042, 131_045,
  131_048, 131_056, 131_057, 133_004, 133_010,
])
/** Meta's answers to a message without a recipient: a parameter is wrong or missing. */
const INCOMPLETE = ['whatsapp.100', 'whatsapp.131008', 'whatsapp.131009']

export function openWhatsapp(options: WhatsappOptions): Carrier {
  return { send: (message) => sendWhatsapp(options, message, nameMessage(message)), close: async () => {} }
}

/**
 * Free text is allowed only for 24 hours after the person's last message. A template is allowed at any time, so each
 * notice is one, as is a later answer. WhatsApp's reports repeat `name`.
 */
export async function sendWhatsapp(
  options: WhatsappOptions,
  { nomor, text, answers_ms = Infinity }: Message,
  name: string | undefined,
): Promise<string> {
  if (answers_ms < FREE_TEXT_MS)
    try {
      return await replyWhatsapp(options, nomor, text, name)
    } catch (error) {
      if (!(error instanceof Refused && error.code === TOO_LATE)) throw error
    }
  // a template's variable may hold no line break
  const parameters = [{ type: 'text', text: text.replaceAll(/\s+/g, ' ') }]
  return post(options, nomor, {
    type: 'template',
    template: { ...TEMPLATE, components: [{ type: 'body', parameters }] },
    biz_opaque_callback_data: name,
  })
}

/** Answers a message of the last 24 hours. */
export function replyWhatsapp(
  options: WhatsappOptions,
  nomor: string,
  text: string,
  name?: string,
): Promise<string> {
  return post(options, nomor, {
    type: 'text',
    text: { body: text, preview_url: false },
    biz_opaque_callback_data: name,
  })
}

/** Tries the token and sends nothing: it reads our own number, or, where the address names none, writes to nobody. */
export async function checkWhatsapp(options: WhatsappOptions): Promise<void> {
  if (findPhoneNumberId(options.alamat) !== '') await call(options, '', null)
  else
    await call(options, '/messages', JSON.stringify({ messaging_product: 'whatsapp' })).catch(
      (error: unknown) => {
        if (!(error instanceof Refused && INCOMPLETE.includes(error.code))) throw error
      },
    )
}

/** '' when the address has none: a provider may know the number by its token. */
export function findPhoneNumberId(alamat: string): string {
  return /\/(\d+)$/.exec(new URL(alamat).pathname)?.[1] ?? ''
}

async function post(options: WhatsappOptions, nomor: string, content: object): Promise<string> {
  // Without the plus, WhatsApp may put the business number's country code in front. A user id in `to` is read as a number.
  const to = isUserId(nomor) ? { recipient: nomor } : { to: `+${nomor}` }
  const head = { messaging_product: 'whatsapp', recipient_type: 'individual', ...to }
  const answer = await call(options, '/messages', JSON.stringify({ ...head, ...content }))
  if (!Value.Check(Taken, answer)) throw new Refused('whatsapp.jawaban_asing')
  return answer.messages[0]?.id ?? ''
}

function call(options: WhatsappOptions, path: string, body: string | null): Promise<unknown> {
  const url = new URL(options.alamat)
  url.pathname = url.pathname.replace(/\/$/, '') + path
  return callWhatsapp(options, url, body)
}

export function credentialsOf({ header, token }: WhatsappOptions): Record<string, string> {
  return { [header || 'authorization']: header ? token : `Bearer ${token}` }
}

/** A GET, or with `body` a POST. Throws Refused. */
export async function callWhatsapp(
  options: WhatsappOptions,
  url: URL,
  body: string | null,
): Promise<unknown> {
  const headers = { ...credentialsOf(options), 'content-type': 'application/json' }
  const request = { method: body === null ? 'GET' : 'POST', headers, body }
  const answer = await callCarrier('whatsapp', url, request, options.tunggu_ms)
  const json = readJson(answer.body)
  if (Value.Check(Failed, json))
    throw new Refused(`whatsapp.${json.error.code}`, isPermanent(json.error.code, answer.status))
  if (answer.status < 200 || answer.status > 299) throw new Refused(`whatsapp.http_${answer.status}`)
  return json
}

function isPermanent(code: number, status: number): boolean {
  return !PASSING.has(code) && (code < 200 || code > 299) && status < 500 && ![401, 408, 429].includes(status)
}

export function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    // the caller refuses whatever has not the shape that it expects
    return null
  }
}

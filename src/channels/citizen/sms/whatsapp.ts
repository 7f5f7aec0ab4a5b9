import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Carrier, callCarrier, type Message, nameKabar, Refused } from './carrier.ts'

/** A business number on Meta's WhatsApp Cloud API. */
export interface WhatsappOptions {
  /** `https://graph.facebook.com/v23.0/<phone number id>` */
  alamat: string
  token: string
  /** The app's secret, with which Meta signs its calls. */
  rahasia: string
  /** The verify token of the webhook's handshake. */
  kunci: string
  tunggu_ms: number
}

/** The office has this template approved, in Indonesian, with one variable: the notice. */
const TEMPLATE = { name: 'setara_kabar', language: { code: 'id' } } as const

const Taken = Type.Object({ messages: Type.Array(Type.Object({ id: Type.String() }), { minItems: 1 }) })
const Failed = Type.Object({ error: Type.Object({ code: Type.Integer() }) })

/**
 * Free text is allowed only for 24 hours after the person's last message. A template is allowed at any time, so each
 * notice is one, and nothing is kept about when somebody wrote.
 */
export function openWhatsapp(options: WhatsappOptions): Carrier {
  const send = ({ nomor, text, kabar }: Message) =>
    post(options, nomor, {
      type: 'template',
      template: { ...TEMPLATE, components: [{ type: 'body', parameters: [{ type: 'text', text }] }] },
      biz_opaque_callback_data: kabar && nameKabar(kabar),
    })
  return { send, close: async () => {} }
}

/** Answers a message of the last 24 hours. */
export async function replyWhatsapp(options: WhatsappOptions, nomor: string, text: string): Promise<void> {
  await post(options, nomor, { type: 'text', text: { body: text, preview_url: false } })
}

/** Reads our own number with the token, and sends nothing. */
export async function checkWhatsapp(options: WhatsappOptions): Promise<void> {
  await call(options, '', null)
}

async function post(options: WhatsappOptions, nomor: string, content: object): Promise<string> {
  // without the plus, WhatsApp may put the business number's country code in front
  const head = { messaging_product: 'whatsapp', recipient_type: 'individual', to: `+${nomor}` }
  const answer = await call(options, '/messages', JSON.stringify({ ...head, ...content }))
  if (!Value.Check(Taken, answer)) throw new Refused('whatsapp.jawaban_asing')
  return answer.messages[0]?.id ?? ''
}

async function call(options: WhatsappOptions, path: string, body: string | null): Promise<unknown> {
  const headers = { authorization: `Bearer ${options.token}`, 'content-type': 'application/json' }
  const request = { method: body === null ? 'GET' : 'POST', headers, body }
  const answer = await callCarrier('whatsapp', options.alamat + path, request, options.tunggu_ms)
  const json = readJson(answer.body)
  if (Value.Check(Failed, json)) throw new Refused(`whatsapp.${json.error.code}`)
  if (answer.status !== 200) throw new Refused(`whatsapp.http_${answer.status}`)
  return json
}

export function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    // the caller refuses whatever has not the shape that it expects
    return null
  }
}

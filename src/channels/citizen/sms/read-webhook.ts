import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { readSenderNumber } from '../../../platform/lib/phone-number.ts'
import type { Report } from '../../../core/kabar/record-report.ts'
import { readKabarName } from './carrier.ts'

/** A person's message on WhatsApp. `text` is '' for a picture, a voice note and the like. */
export interface WhatsappMessage {
  id: string
  nomor: string
  text: string
  sent_ms: number
}

export interface Webhook {
  messages: WhatsappMessage[]
  reports: Report[]
  /** How many messages and statuses had a shape that is not known here, such as a sender without a number. */
  unread: number
}

const Payload = Type.Object({
  object: Type.Literal('whatsapp_business_account'),
  entry: Type.Array(Type.Object({ changes: Type.Optional(Type.Array(Type.Unknown())) })),
})
const Change = Type.Object({
  field: Type.Literal('messages'),
  value: Type.Object({
    metadata: Type.Object({ phone_number_id: Type.String() }),
    messages: Type.Optional(Type.Array(Type.Unknown())),
    statuses: Type.Optional(Type.Array(Type.Unknown())),
  }),
})
const Incoming = Type.Object({
  id: Type.String(),
  from: Type.String(),
  timestamp: Type.Union([Type.String({ pattern: '^\\d{1,12}$' }), Type.Integer()]),
  type: Type.String(),
  text: Type.Optional(Type.Object({ body: Type.String() })),
  /** A template's quick reply. */
  button: Type.Optional(Type.Object({ text: Type.String() })),
})
const Status = Type.Object({
  id: Type.String(),
  status: Type.String(),
  biz_opaque_callback_data: Type.Optional(Type.String()),
})

/** A message that was read at once gets no `delivered`. `sent` says only that WhatsApp has it. */
const RESULTS = new Map<string, Report['hasil']>([
  ['delivered', 'sampai'],
  ['read', 'sampai'],
  ['failed', 'gagal'],
])
/** Nobody expects an answer to these. */
const SILENT = new Set(['reaction', 'system'])

/** What a call from WhatsApp has for our number, which may share its app with others. Null when it is no such call. */
export function readWebhook(json: unknown, phone_number_id: string): Webhook | null {
  if (!Value.Check(Payload, json)) return null
  const values = json.entry
    .flatMap(({ changes = [] }) => changes)
    .flatMap((change) => (Value.Check(Change, change) ? [change.value] : []))
    .filter(({ metadata }) => metadata.phone_number_id === phone_number_id)
  const messages = values.flatMap((value) => value.messages ?? []).map(readMessage)
  const reports = values.flatMap((value) => value.statuses ?? []).map(readStatus)
  return {
    messages: messages.flatMap((one) => one ?? []).toSorted((a, b) => a.sent_ms - b.sent_ms),
    reports: reports.flatMap((one) => one ?? []),
    unread: [...messages, ...reports].filter((one) => one === null).length,
  }
}

function readMessage(one: unknown): WhatsappMessage[] | null {
  if (!Value.Check(Incoming, one)) return null
  const nomor = readSenderNumber(one.from)
  if (nomor === null) return null
  // an answer in a group would tell its members
  if (SILENT.has(one.type) || 'group_id' in one) return []
  const text = one.text?.body ?? one.button?.text ?? ''
  return [{ id: one.id, nomor, text, sent_ms: Number(one.timestamp) * 1000 }]
}

function readStatus(one: unknown): Report[] | null {
  if (!Value.Check(Status, one)) return null
  const hasil = RESULTS.get(one.status)
  if (!hasil) return []
  const kabar = readKabarName(one.biz_opaque_callback_data ?? '')
  return [kabar ? { hasil, kabar } : { hasil, ids: [one.id], numbers: [] }]
}

import { type Static, Type } from 'typebox'
import { Value } from 'typebox/value'
import { readSenderNumber } from '../../../../platform/lib/fields/phone-number.ts'
import { type CarrierReport, readMessageName } from '../gateway/carrier.ts'
import { isUserId } from '../sender.ts'
import { type LostHelplines, readHelplinesName } from './helplines.ts'
import { type LostAnswer, readAnswerName } from './lost-answer.ts'

/** A person's message on WhatsApp. Of a picture, a voice note and the like, `text` is the caption or ''. */
export interface WhatsappMessage {
  id: string
  /** The number, or the user id when WhatsApp hides the number. */
  nomor: string
  user_id: string | undefined
  text: string
  sent_ms: number
  rekaman?: Announced
  /** A later message of the same call forbids any answer. */
  isOvertaken?: boolean
}

/** A voice or video note. The webhook has only its id. */
export interface Announced {
  media_id: string
  isVideo: boolean
}

/** An answer of the program that did not arrive. */
export type Lost = LostHelplines | LostAnswer

export interface Webhook {
  messages: WhatsappMessage[]
  reports: CarrierReport[]
  lost: Lost[]
  /** Why messages did not arrive, answers as well as notices. */
  failures: Failure[]
  /** How many messages and statuses had a shape that is not known here, or may be for another number. */
  unread: number
}

export interface Failure {
  /** Such as `whatsapp.131042`. */
  kode: string
  /** It is about one recipient, and the service works. */
  isPersonal: boolean
}

/** Our number, as far as the settings name it: '' for what they don't. */
interface Own {
  phone_number_id: string
  nomor: string
}

const Payload = Type.Object({
  object: Type.Literal('whatsapp_business_account'),
  entry: Type.Array(Type.Object({ changes: Type.Optional(Type.Array(Type.Unknown())) })),
})
const Change = Type.Object({
  field: Type.Literal('messages'),
  value: Type.Object({
    metadata: Type.Object({
      phone_number_id: Type.String(),
      display_phone_number: Type.Optional(Type.String()),
    }),
    messages: Type.Optional(Type.Array(Type.Unknown())),
    statuses: Type.Optional(Type.Array(Type.Unknown())),
  }),
})
const Media = Type.Optional(
  Type.Object({
    caption: Type.Optional(Type.String()),
    id: Type.Optional(Type.Unknown()),
    mime_type: Type.Optional(Type.Unknown()),
  }),
)
const Incoming = Type.Object({
  id: Type.String(),
  from: Type.Optional(Type.Unknown()),
  from_user_id: Type.Optional(Type.Unknown()),
  timestamp: Type.Union([Type.String({ pattern: '^\\d{1,12}$' }), Type.Integer()]),
  type: Type.String(),
  text: Type.Optional(Type.Object({ body: Type.String() })),
  /** A template's quick reply. */
  button: Type.Optional(Type.Object({ text: Type.String() })),
  image: Media,
  audio: Media,
  video: Media,
  document: Media,
})
const Status = Type.Object({
  id: Type.String(),
  status: Type.String(),
  recipient_user_id: Type.Optional(Type.Unknown()),
  recipient_id: Type.Optional(Type.Unknown()),
  biz_opaque_callback_data: Type.Optional(Type.String()),
})
const WithErrors = Type.Object({
  errors: Type.Array(
    Type.Object({ code: Type.Union([Type.Integer(), Type.String({ pattern: '^\\d{1,9}$' })]) }),
  ),
})

/** Our own number, no WhatsApp or unreachable, more than 24 hours, held back by Meta, or opted out. */
const PERSONAL = new Set([130_472, 131_021, 131_026, 131_047, 131_049, 131_050, 131_056])
/** A message that was read at once gets no `delivered`. `sent` says only that WhatsApp has it. */
const RESULTS = new Map<string, CarrierReport['hasil']>([
  ['delivered', 'sampai'],
  ['read', 'sampai'],
  ['failed', 'gagal'],
])
/** Nobody expects an answer to these. */
const SILENT = new Set(['reaction', 'system'])

/** What a call from WhatsApp has for our number, which may share its app with others. Null when it is no such call. */
export function readWebhook(json: unknown, own: Own): Webhook | null {
  if (!Value.Check(Payload, json)) return null
  const all = json.entry
    .flatMap(({ changes = [] }) => changes)
    .flatMap((change) => (Value.Check(Change, change) ? [change.value] : []))
  const values = all.filter(({ metadata }) => isOwn(metadata, own))
  // a provider's webhook is for one number, so there another one means a wrong setting
  const foreign = own.phone_number_id === '' ? all.length - values.length : 0
  const messages = values.flatMap((value) => value.messages ?? []).map(readMessage)
  const reports = values.flatMap((value) => value.statuses ?? []).map(readStatus)
  return {
    messages: messages.flatMap((one) => one ?? []).toSorted((a, b) => a.sent_ms - b.sent_ms),
    reports: reports.flatMap((one) => one ?? []),
    lost: values.flatMap((value) => value.statuses ?? []).flatMap(readLost),
    failures: values.flatMap((value) => [value, ...(value.statuses ?? [])]).flatMap(readFailures),
    unread: foreign + [...messages, ...reports].filter((one) => one === null).length,
  }
}

function isOwn(metadata: { phone_number_id: string; display_phone_number?: string }, own: Own): boolean {
  if (own.phone_number_id !== '') return metadata.phone_number_id === own.phone_number_id
  const shown = readSenderNumber(metadata.display_phone_number ?? '')
  return shown === null || own.nomor === '' || shown === own.nomor
}

function readFailures(one: unknown): Failure[] {
  if (!Value.Check(WithErrors, one)) return []
  return one.errors.map(({ code }) => ({ kode: `whatsapp.${code}`, isPersonal: PERSONAL.has(Number(code)) }))
}

function readMessage(one: unknown): WhatsappMessage[] | null {
  if (!Value.Check(Incoming, one)) return null
  const names = [one.from, one.from_user_id].filter((name) => typeof name === 'string')
  const user_id = names.find(isUserId)
  const nomor = (typeof one.from === 'string' ? readSenderNumber(one.from) : null) ?? user_id
  if (nomor === undefined) return null
  // an answer in a group would tell its members
  if (SILENT.has(one.type) || 'group_id' in one) return []
  const text = one.text?.body ?? one.button?.text ?? (one.image ?? one.video ?? one.document)?.caption ?? ''
  const rekaman = findAnnounced(one)
  return [
    { id: one.id, nomor, user_id, text, sent_ms: Number(one.timestamp) * 1000, ...(rekaman && { rekaman }) },
  ]
}

/** A recording may also be sent as a document. What it claims to be decides only whether it is fetched. */
function findAnnounced({ audio, video, document }: Static<typeof Incoming>): Announced | null {
  const isRecording = /^(?:audio|video)\//.test(String(document?.mime_type))
  const file = audio ?? video ?? (isRecording ? document : undefined)
  if (typeof file?.id !== 'string' || !/^\w[\w.:=-]{0,199}$/.test(file.id)) return null
  return { media_id: file.id, isVideo: file === video || String(file.mime_type).startsWith('video/') }
}

function readStatus(one: unknown): CarrierReport[] | null {
  if (!Value.Check(Status, one)) return null
  const hasil = RESULTS.get(one.status)
  if (!hasil) return []
  const named = readMessageName(one.biz_opaque_callback_data ?? '')
  return [named ? { hasil, ...named } : { hasil, ids: [one.id], numbers: [] }]
}

function readLost(one: unknown): Lost[] {
  if (!Value.Check(Status, one) || one.status !== 'failed') return []
  const { id, biz_opaque_callback_data: name = '' } = one
  const recipients = [one.recipient_id, one.recipient_user_id]
    .filter((to) => typeof to === 'string')
    .flatMap((to) => (isUserId(to) ? to : (readSenderNumber(to) ?? [])))
  const helplines = readHelplinesName(name)
  if (helplines) return recipients.map((nomor) => ({ ...helplines, id, nomor }))
  const sent_ms = readAnswerName(name)
  return sent_ms === null ? [] : recipients.map((nomor) => ({ nomor, sent_ms }))
}

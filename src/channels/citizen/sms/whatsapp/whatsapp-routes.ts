import { createHmac } from 'node:crypto'
import type { IncomingHttpHeaders } from 'node:http'
import type { FastifyInstance } from 'fastify'
import { FOR_MITRA } from '../../../../platform/http/session.ts'
import { findSilenceWish } from '../../../../core/bahaya/silence-rules.ts'
import { type CarrierReport, readPassword } from '../gateway/carrier.ts'
import { type Failure, type Lost, readWebhook, type Webhook, type WhatsappMessage } from './read-webhook.ts'
import { findPhoneNumberId, readJson, SHORTEST_SECRET, type WhatsappOptions } from './whatsapp.ts'
import { isSecret } from '../../../../platform/keys/compare-secret.ts'

export interface WhatsappDeps {
  answer(message: WhatsappMessage): Promise<void>
  report(report: CarrierReport): Promise<boolean>
  onLost(lost: Lost): Promise<void>
  onFailure(failure: Failure): Promise<void>
  onError(error: unknown): void
  onUnread(count: number): void
}

const PATH = '/pesan/whatsapp'
/** Meta's own limit for one call. */
const LIMITS = { ...FOR_MITRA, bodyLimit: 3 * 1024 * 1024 }

/** The webhook: Meta's handshake, and the calls of Meta or a provider with messages and statuses. */
export function whatsappRoutes(options: WhatsappOptions, deps: WhatsappDeps) {
  const ours = { phone_number_id: findPhoneNumberId(options.alamat), nomor: options.nomor }
  return (app: FastifyInstance): void => {
    app.register(async (own) => {
      // the signature is over the bytes as they were sent
      own.removeAllContentTypeParsers()
      own.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => done(null, body))
      own.get<{ Querystring: Record<string, unknown> }>(PATH, FOR_MITRA, async ({ query }, reply) => {
        const { 'hub.mode': mode, 'hub.verify_token': token, 'hub.challenge': challenge } = query
        reply.header('cache-control', 'no-store').type('text/plain; charset=utf-8')
        if (
          mode === 'subscribe' &&
          options.kunci !== '' &&
          isSecret(token, options.kunci) &&
          typeof challenge === 'string'
        )
          return challenge
        return reply.code(403).send('Isi Verify token dengan SETARA_WHATSAPP_KUNCI.')
      })
      own.post<{ Body: Buffer | undefined }>(PATH, LIMITS, async ({ body = Buffer.of(), headers }, reply) => {
        if (!isGenuine(headers, body, options.rahasia))
          return reply
            .code(401)
            .send('X-Hub-Signature-256 atau rahasia penyedia tidak cocok dengan SETARA_WHATSAPP_RAHASIA.')
        const webhook = readWebhook(readJson(body.toString()), ours)
        if (!webhook) return reply.code(400).send('Ini bukan kiriman whatsapp_business_account.')
        // after anything but 200, Meta delivers the whole call again
        return reply.code((await takeAll(webhook, deps)) ? 200 : 503).send('')
      })
    })
  }
}

/**
 * Meta signs the body in `X-Hub-Signature-256`. A provider signs it the same way in a header with a name of its own, or
 * sends a header that the office has chosen: the secret alone, as a bearer token or as a Basic password.
 */
function isGenuine(headers: IncomingHttpHeaders, body: Buffer, rahasia: string): boolean {
  const signature = createHmac('sha256', rahasia).update(body).digest('hex')
  const values = Object.values(headers).filter((value) => typeof value === 'string')
  if (values.some((value) => isSecret(value.replace(/^sha256=/, ''), signature))) return true
  const plain = [
    readPassword(headers.authorization),
    ...values.map((value) => value.replace(/^Bearer /i, '')),
  ]
  return rahasia.length >= SHORTEST_SECRET && plain.some((value) => isSecret(value, rahasia))
}

/** One sender's failure holds up only that sender's later messages. False when something is left to do. */
async function takeAll(
  { messages, reports, lost, failures, unread }: Webhook,
  deps: WhatsappDeps,
): Promise<boolean> {
  if (unread > 0) deps.onUnread(unread)
  for (const report of reports) await deps.report(report)
  for (const failure of failures) await deps.onFailure(failure)
  const bans = new Map(
    messages.flatMap(({ nomor, text }, at) =>
      findSilenceWish(text) === 'watched' ? [[nomor, at] as const] : [],
    ),
  )
  const waiting = new Set<string>()
  for (const [at, message] of messages.entries())
    try {
      const isOvertaken = at < (bans.get(message.nomor) ?? 0)
      if (!waiting.has(message.nomor)) await deps.answer({ ...message, isOvertaken })
    } catch (error) {
      deps.onError(error)
      waiting.add(message.nomor)
    }
  for (const one of lost)
    await deps.onLost(one).catch((error: unknown) => {
      deps.onError(error)
      waiting.add(one.nomor)
    })
  return waiting.size === 0
}

import { createHmac } from 'node:crypto'
import type { FastifyInstance } from 'fastify'
import { FOR_MITRA } from '../../../platform/http/session.ts'
import type { Report } from '../../../core/kabar/record-report.ts'
import { isSecret } from './carrier.ts'
import { readWebhook, type Webhook, type WhatsappMessage } from './read-webhook.ts'
import { readJson, type WhatsappOptions } from './whatsapp.ts'

export interface WhatsappDeps {
  answer(message: WhatsappMessage): Promise<void>
  report(report: Report): Promise<boolean>
  onError(error: unknown): void
  onUnread(count: number): void
}

const PATH = '/pesan/whatsapp'
/** Meta's own limit for one call. */
const LIMITS = { ...FOR_MITRA, bodyLimit: 3 * 1024 * 1024 }

/** The webhook: Meta's handshake, and its signed calls with messages and statuses. */
export function whatsappRoutes(options: WhatsappOptions, deps: WhatsappDeps) {
  const ownId = options.alamat.split('/').at(-1) ?? ''
  return (app: FastifyInstance): void => {
    app.register(async (own) => {
      // the signature is over the bytes as they were sent
      own.removeAllContentTypeParsers()
      own.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => done(null, body))
      own.get<{ Querystring: Record<string, unknown> }>(PATH, FOR_MITRA, async ({ query }, reply) => {
        const { 'hub.mode': mode, 'hub.verify_token': token, 'hub.challenge': challenge } = query
        reply.header('cache-control', 'no-store').type('text/plain; charset=utf-8')
        if (mode === 'subscribe' && isSecret(token, options.kunci) && typeof challenge === 'string')
          return challenge
        return reply.code(403).send('Isi Verify token dengan SETARA_WHATSAPP_KUNCI.')
      })
      own.post<{ Body: Buffer | undefined }>(PATH, LIMITS, async ({ body = Buffer.of(), headers }, reply) => {
        const signature = `sha256=${createHmac('sha256', options.rahasia).update(body).digest('hex')}`
        if (!isSecret(headers['x-hub-signature-256'], signature))
          return reply.code(401).send('X-Hub-Signature-256 tidak cocok dengan SETARA_WHATSAPP_RAHASIA.')
        const webhook = readWebhook(readJson(body.toString()), ownId)
        if (!webhook) return reply.code(400).send('Ini bukan kiriman whatsapp_business_account.')
        // after anything but 200, Meta delivers the whole call again
        return reply.code((await takeAll(webhook, deps)) ? 200 : 503).send('')
      })
    })
  }
}

/** One sender's failure holds up only that sender's later messages. False when something is left to do. */
async function takeAll({ messages, reports, unread }: Webhook, deps: WhatsappDeps): Promise<boolean> {
  if (unread > 0) deps.onUnread(unread)
  for (const report of reports) await deps.report(report)
  const waiting = new Set<string>()
  for (const message of messages)
    try {
      if (!waiting.has(message.nomor)) await deps.answer(message)
    } catch (error) {
      deps.onError(error)
      waiting.add(message.nomor)
    }
  return waiting.size === 0
}

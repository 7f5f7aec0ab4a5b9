import type { FastifyInstance, FastifyReply } from 'fastify'
import { FOR_MITRA } from '../../../../platform/http/session.ts'
import type { IncomingSms } from '../answer-sms.ts'
import { type CarrierReport, readMessageName, readPassword } from './carrier.ts'
import { type GatewayOptions, readGatewayStatus, REPORT_PATH, signKabar } from './gateway.ts'
import { toGsm7 } from './gsm7.ts'
import { readAddress } from './smpp-address.ts'
import { isSecret } from '../../../../platform/keys/compare-secret.ts'

export interface GatewayDeps {
  answer(masuk: IncomingSms): Promise<string | null>
  report(report: CarrierReport): Promise<boolean>
}

interface Call {
  Querystring: Readonly<Record<string, unknown>>
  Body: Buffer | undefined
}

/** Kannel's `coding` of a message. */
const CODING = { binary: '1', ucs2: '2' } as const

/** What the gateway calls: a citizen's message, whose answer is the response, and a delivery report. */
export function gatewayRoutes(options: GatewayOptions, deps: GatewayDeps) {
  return (app: FastifyInstance): void => {
    app.register(async (own) => {
      own.removeAllContentTypeParsers()
      own.addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => done(null, body))
      own.post<Call>('/pesan/sms', FOR_MITRA, async (request, reply) => {
        // Kannel sends no error's text to the citizen: it sends its own `reply-couldnotfetch`
        if (!isSecret(readPassword(request.headers.authorization), options.kunci))
          return say(reply.header('www-authenticate', 'Basic'), 401, 'Isi sandi dengan SETARA_GERBANG_KUNCI.')
        const { dari, id, kode } = request.query
        if (typeof dari !== 'string')
          return say(reply, 400, 'Tambahkan ?dari=%p&id=%I&kode=%c pada post-url.')
        const nomor = readAddress(dari.replace(/^ /, '+'))
        if (nomor === null || kode === CODING.binary) return say(reply, 200, '')
        const text = new TextDecoder(kode === CODING.ucs2 ? 'utf-16be' : 'utf-8').decode(request.body)
        const pesan_id = typeof id === 'string' && id !== '' ? id : null
        return say(reply, 200, toGsm7((await deps.answer({ nomor, text, pesan_id })) ?? ''))
      })
      own.get<Call>(REPORT_PATH, FOR_MITRA, async ({ query }, reply) => {
        const { kabar: name, tanda, status } = query
        const isSigned = typeof name === 'string' && isSecret(tanda, signKabar(options, name))
        const named = isSigned ? readMessageName(name) : null
        if (!named) return say(reply, 401, 'Alamat laporan ini bukan dari Setara.')
        const hasil = readGatewayStatus(status)
        if (hasil) await deps.report({ ...named, hasil })
        return say(reply, 200, '')
      })
    })
  }
}

function say(reply: FastifyReply, status: number, text: string): FastifyReply {
  return reply.code(status).header('cache-control', 'no-store').type('text/plain; charset=utf-8').send(text)
}

import type { FastifyError, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { enqueue } from '../../../platform/db/jobs/enqueue.ts'
import { withTimeout } from '../../../platform/db/plans.ts'
import { jsonAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { nameSize, toProblem } from '../../../platform/http/error-handler.ts'
import { FOR_MITRA } from '../../../platform/http/session.ts'
import { describeError } from '../../../platform/lib/describe-error.ts'
import type { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { isAllowed } from '../alamat-balik.ts'
import type { FindMitra } from '../find-mitra.ts'
import { type Mitra, mitraActor } from '../mitra.ts'
import { answerMessage } from './answer-message.ts'
import { ANSWER_JOB } from './dci-jobs.ts'
import type { Action, Header } from './message.ts'
import { takeMessage } from './message-store.ts'
import { ANSWERED_LATER, ANSWERED_NOW } from './paths.ts'
import type { Found } from './find-people.ts'
import { requireFound } from './require-found.ts'
import { PageMemory } from './page-memory.ts'
import { MessageFault, readMessage } from './read-message.ts'
import { jwksOf } from './sign-message.ts'

const BODY_BYTES = LIMITS.messageBytes
/** Who waits for an answer does not wait longer; bigger questions are answered later. */
const PATIENCE = '30s'

export interface DciDeps extends ActDeps {
  findMitra: FindMitra
}

/**
 * The Social Registry API 1.0.0 of the Digital Convergence Initiative (standards.spdci.org), for partners with a key.
 * GET /.well-known/jwks.json has the keys of our signatures.
 */
export function addDciRoutes(app: FastifyInstance, deps: DciDeps): void {
  app.get('/.well-known/jwks.json', async (_request, reply) =>
    sendAnswer(reply, jsonAnswer(jwksOf(deps.keystore))),
  )
  const memory = new PageMemory()
  app.register(async (scope) => {
    scope.setErrorHandler<FastifyError | MessageFault | Problem>(answerFault)
    // signatures cover the body as it was sent
    scope.removeAllContentTypeParsers()
    scope.addContentTypeParser(
      'application/json',
      { parseAs: 'string', bodyLimit: BODY_BYTES },
      (_, body, done) => done(null, body),
    )
    const options = { ...FOR_MITRA, bodyLimit: BODY_BYTES }
    const read = async (action: Action, { headers, body }: FastifyRequest) => {
      const mitra = await deps.findMitra(headers.authorization)
      const text = typeof body === 'string' ? body : ''
      return { mitra, text, sent: readMessage(action, text, mitra, new Date()) }
    }
    for (const [path, action] of ANSWERED_NOW)
      scope.post(path, options, async (request, reply) => {
        const { mitra, sent } = await read(action, request)
        const named: Found[] = []
        const answer = await runAct(deps, mitraActor(mitra), (act) =>
          withTimeout(act, PATIENCE, async () => {
            const korelasi_id = await takeMessage(act, mitra, sent)
            return answerMessage(sent, { act, mitra, korelasi_id, memory, named })
          }),
        )
        await requireFound(deps, named)
        return sendAnswer(reply, { ...jsonAnswer(null), body: answer })
      })
    for (const [path, action, callback] of ANSWERED_LATER)
      scope.post(path, options, async (request, reply) => {
        const { mitra, text, sent } = await read(action, request)
        const alamat_balik = addressOf(mitra, sent.header, callback)
        const korelasi_id = await runAct(deps, mitraActor(mitra), async (act) => {
          const taken = await takeMessage(act, mitra, sent, { alamat_balik, text })
          const isi = { mitra_id: mitra.mitra_id, korelasi_id: taken }
          await enqueue(act.tx, { nama: ANSWER_JOB, isi, key: taken })
          return taken
        })
        return sendAnswer(reply, jsonAnswer(acknowledge('ACK', korelasi_id), 202))
      })
  })
}

function addressOf({ alamat_balik }: Mitra, { sender_uri }: Header, callback: string): string {
  const [first = ''] = alamat_balik
  const alamat = sender_uri ?? (first === '' ? '' : new URL(callback, first.replace(/\/?$/, '/')).href)
  if (!isAllowed(alamat, alamat_balik))
    throw new MessageFault(
      400,
      'err.sender_uri.invalid',
      'answers go only to the addresses of your permission',
    )
  return alamat
}

function acknowledge(ack_status: 'ACK' | 'ERR', correlation_id: string, error?: object) {
  return {
    message: { ack_status, timestamp: new Date().toISOString(), correlation_id, ...(error && { error }) },
  }
}

const CODES: Readonly<Record<number, string>> = {
  401: 'err.request.unauthorized',
  403: 'err.request.forbidden',
  429: 'err.request.too_many_requests',
  503: 'err.service.unavailable',
}

/** The standard's own form of a failure, with the HTTP status that it means. */
function answerFault(
  error: FastifyError | MessageFault | Problem,
  request: FastifyRequest,
  reply: FastifyReply,
): FastifyReply {
  const fault = error instanceof MessageFault ? error : faultOf(error, reply)
  if (fault.status >= 500) request.log.error(describeError(error), 'gagal')
  const { status, code, message } = fault
  return sendAnswer(reply, jsonAnswer(acknowledge('ERR', uuid7(new Date()), { code, message }), status))
}

function faultOf(error: FastifyError | Problem, reply: FastifyReply): MessageFault {
  if ('statusCode' in error && error.statusCode === 415)
    return new MessageFault(415, 'err.request.bad', 'Content-Type is application/json')
  const { status, pesan, langkah, data } = nameSize(toProblem(error), reply.request)
  if (data['tunggu_s'] !== undefined) reply.header('retry-after', String(data['tunggu_s']))
  return new MessageFault(status, CODES[status] ?? 'err.request.bad', `${pesan} ${langkah}`)
}

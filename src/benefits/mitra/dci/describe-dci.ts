import { Type } from 'typebox'
import { type Action, MESSAGES } from './message.ts'
import { ANSWERED_LATER, ANSWERED_NOW } from './paths.ts'
import { resultOf } from './results.ts'

const Ack = Type.Object({
  message: Type.Object({
    ...{ ack_status: Type.Enum(['ACK', 'ERR']), timestamp: Type.String({ format: 'date-time' }) },
    correlation_id: Type.String(),
    error: Type.Optional(Type.Object({ code: Type.String(), message: Type.String() })),
  }),
})

/** These routes as paths of an OpenAPI document. */
export function describeDci(): Record<string, object> {
  const now = ANSWERED_NOW.map(([path, action]) => [path, describe(path, action, 200, resultOf(action))])
  const later = ANSWERED_LATER.map(([path, action]) => [path, describe(path, action, 202, Ack)])
  return Object.fromEntries([...now, ...later])
}

function describe(path: string, action: Action, status: number, answer: object) {
  return {
    post: {
      operationId: `post${path.replaceAll('/', '_')}`,
      summary: 'Social Registry API 1.0.0 (standards.spdci.org)',
      tags: ['mitra'],
      security: [{ mitra: [] }],
      requestBody: { required: true, content: { 'application/json': { schema: MESSAGES[action] } } },
      ...(status === 202 && {
        callbacks: { answer: { '{$request.body#/header/sender_uri}': sendLater(action) } },
      }),
      responses: {
        [status]: { description: 'OK', content: { 'application/json': { schema: answer } } },
        default: { description: 'ERR', content: { 'application/json': { schema: Ack } } },
      },
    },
  }
}

function sendLater(action: Action): object {
  const content = { 'application/json': { schema: resultOf(action) } }
  return { post: { requestBody: { required: true, content }, responses: { '2XX': { description: 'OK' } } } }
}

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { FOTO_MASUK_BYTES } from '../../../intake/usulan/foto.ts'
import { type FotoForm, readFotoForm } from './read-photo.ts'

/** Larger than the photo limit, so that a slightly too large photo gets a proper message on the case page. */
const FORM_BYTES = 2 * FOTO_MASUK_BYTES

/** The only route that accepts forms with a file. */
export function addFotoRoute(
  app: FastifyInstance,
  path: string,
  take: (request: FastifyRequest, reply: FastifyReply, form: FotoForm | null) => Promise<FastifyReply>,
): void {
  void app.register(async (scope) => {
    scope.addContentTypeParser(
      'multipart/form-data',
      { parseAs: 'buffer', bodyLimit: FORM_BYTES },
      async (request: FastifyRequest, body: Buffer) =>
        readFotoForm(request.headers['content-type'] ?? '', body),
    )
    scope.post<{ Body: FotoForm | null }>(path, { bodyLimit: FORM_BYTES }, (request, reply) =>
      take(request, reply, request.body),
    )
  })
}

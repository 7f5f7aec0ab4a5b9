import type { FastifyInstance, FastifyRequest } from 'fastify'
import { Problem } from '../../../platform/lib/problem.ts'
import type { SentBody } from './take-form.ts'

/** Parses forms that may contain files (RFC 7578): texts by name, a file as its bytes, empty fields left out. */
export function addMultipart(app: FastifyInstance): void {
  app.addContentTypeParser<Buffer>(
    'multipart/form-data',
    { parseAs: 'buffer' },
    async (request: FastifyRequest, bytes: Buffer) =>
      readMultipart(request.headers['content-type'] ?? '', bytes),
  )
}

/** Problem masukan.tidak_sah for a form that is cut off or damaged. */
export async function readMultipart(type: string, bytes: Buffer): Promise<SentBody> {
  const headers = { 'content-type': type }
  const form = await new Response(new Uint8Array(bytes), { headers }).formData().catch(() => {
    throw new Problem('masukan.tidak_sah')
  })
  const body: Record<string, string | string[] | Buffer> = {}
  for (const [name, value] of form) {
    const known = body[name]
    if (typeof value !== 'string') {
      if (value.size > 0) body[name] = Buffer.from(await value.arrayBuffer())
    } else if (known === undefined || known === '') body[name] = value
    else if (!Buffer.isBuffer(known) && value !== '') body[name] = [known, value].flat()
  }
  return body
}

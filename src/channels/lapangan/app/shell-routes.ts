import type { FastifyInstance } from 'fastify'
import { APP_PATH, type Bundle, createBundle, SHELL } from './bundle.ts'

/**
 * GET /petugas/lapangan/ and the app's files. They hold no data and need no sign-in, because the app must open after a
 * session has ended. They are built at the first request.
 */
export function shellRoutes(app: FastifyInstance): void {
  let bundle: Bundle | undefined
  for (const name of [...SHELL, 'sw.js'])
    app.get(`${APP_PATH}${name}`, async (_request, reply) => {
      bundle ??= await createBundle()
      const file = bundle.files.get(name)
      return reply
        .headers({ 'content-type': file?.type, 'cache-control': 'no-cache', 'setara-versi': bundle.versi })
        .send(file?.body)
    })
}

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { FOTO_MASUK_BYTES } from '../../../core/foto/foto.ts'
import { acceptFiles, limitToFile, readFormAround } from '../../../platform/http/upload.ts'
import { Problem } from '../../../platform/lib/problem.ts'

export interface FotoForm {
  /** Ticket and PIN, encrypted. */
  sesi: string
  /** Empty when no file was chosen. */
  foto: Uint8Array
  isTooLarge: boolean
}

/** The only route that accepts forms with a file. */
export function addFotoRoute(
  app: FastifyInstance,
  path: string,
  take: (request: FastifyRequest, reply: FastifyReply, form: FotoForm | null) => Promise<FastifyReply>,
): void {
  void app.register(async (scope) => {
    acceptFiles(scope)
    scope.post(path, limitToFile(FOTO_MASUK_BYTES, 'drained'), async (request, reply) =>
      take(request, reply, await readFotoForm(request)),
    )
  })
}

/** Null when the form is invalid. */
async function readFotoForm(request: FastifyRequest): Promise<FotoForm | null> {
  try {
    const { form, isTooLarge } = await readFormAround(request, FOTO_MASUK_BYTES)
    const { sesi, foto } = form
    if (typeof sesi !== 'string') return null
    return { sesi, foto: Buffer.isBuffer(foto) ? foto : new Uint8Array(), isTooLarge }
  } catch (error) {
    if (error instanceof Problem && error.code === 'masukan.tidak_sah') return null
    throw error
  }
}

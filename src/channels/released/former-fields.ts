import type { FastifyInstance } from 'fastify'
import { uuid7 } from '../../platform/lib/uuid.ts'
import { addressOf, BAHASA } from '../../platform/lib/words/words.ts'
import { renameFields } from '../../core/perkara/read-input.ts'

type Names = Readonly<Record<string, string>>

const CASE_FORMS = ['/kasus/foto/lihat', '/kasus/pendamping', '/kasus/rujukan'].flatMap((path) =>
  BAHASA.map((bahasa): [string, Names] => [`POST ${addressOf(bahasa, path)}`, { kunci: 'sesi' }]),
)

/** Pages that are where they were, with today's name of each field of their form or query that had another one. */
export const FORMER_FIELDS: ReadonlyMap<string, Names> = new Map([
  ...CASE_FORMS,
  ['GET /petugas/usulan', { saringan: 'bagian' }],
  ['GET /petugas/sanggahan', { saringan: 'bagian' }],
  ['POST /petugas/lintas/:pasangan_id', { keterangan_id: 'peristiwa_id' }],
  ['POST /petugas/telaah/:pasangan_id', { telaah_id: 'peristiwa_id' }],
  ['POST /petugas/penetapan/correctMonth', { kode_kabkota: 'kabkota_daftar' }],
])

/** This form had no field at all. */
export const WITHOUT_ID = 'POST /petugas/telaah/:pasangan_id/lepas'

/** Gives those fields their names of today before the page reads them. */
export function addFormerFields(app: FastifyInstance): void {
  app.addHook('preValidation', (request, _reply, done) => {
    const route = `${request.method} ${request.routeOptions.url}`
    const names = FORMER_FIELDS.get(route)
    if (names && request.method === 'GET') request.query = rename(request.query, names)
    else if (names) request.body = rename(request.body, names)
    else if (route === WITHOUT_ID && typeof (request.body ?? {}) === 'object')
      request.body = { peristiwa_id: uuid7(new Date()), ...(request.body as object) }
    done()
  })
}

function rename(sent: unknown, names: Names): unknown {
  if (typeof sent !== 'object' || sent === null) return sent
  return renameFields(sent, names)
}

import { Readable } from 'node:stream'
import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { runAct } from '../../../platform/audit/act.ts'
import { sendDownload } from '../../../platform/http/download.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { csvLine } from '../../../platform/lib/formats/csv-write.ts'
import { writeXlsx, XLSX_TYPE } from '../../../platform/lib/formats/xlsx-write.ts'
import { openDaftarPadan, takeDaftarPadan } from '../../../records/padan/daftar-padan.ts'
import { PEMADANAN_PAGE } from '../../../records/padan/look-berkas-padan.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type OfficeDeps, requirePart } from '../frame/office.ts'

const ofFile = { params: Type.Object({ daftar_id: Uuid, bentuk: Type.Enum(['csv', 'xlsx']) }) }
const WIDTHS = [19, 19, 30, 14, 14, 24, 18, 30]

/**
 * GET /petugas/pemadanan/:daftar_id/daftar.:bentuk: a list for the civil registry office that this officer took within the last day.
 */
export function addPadanPages(scope: FastifyInstance, deps: OfficeDeps): void {
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  routes.get(`${PEMADANAN_PAGE}/:daftar_id/daftar.:bentuk`, { schema: ofFile }, async (request, reply) => {
    const { daftar_id, bentuk } = request.params
    const rows = await runAct(deps, requireActor(request), (act) => {
      requirePart(act, takeDaftarPadan)
      return openDaftarPadan(act, daftar_id)
    })
    const name = `pemadanan-${daftar_id.slice(-8)}.${bentuk}`
    if (bentuk === 'csv') {
      const body = `\ufeff${rows.map(csvLine).join('')}`
      return sendDownload(reply, { name, type: 'text/csv; charset=utf-8', body })
    }
    const body = Readable.from(writeXlsx({ nama: 'Pemadanan', widths: WIDTHS, rows }))
    return sendDownload(reply, { name, type: XLSX_TYPE, body })
  })
}

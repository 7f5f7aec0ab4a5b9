import { Readable } from 'node:stream'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { csvLine } from '../../../platform/lib/formats/csv-write.ts'
import { writeXlsx, XLSX_TYPE } from '../../../platform/lib/formats/xlsx-write.ts'
import { openDaftarPadan, takeDaftarPadan } from '../../../records/padan/daftar-padan.ts'
import { PEMADANAN_PAGE } from '../../../records/padan/look-berkas-padan.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type OfficeDeps, requirePart, rolesOf } from '../frame/office.ts'

const WIDTHS = [19, 19, 30, 14, 14, 24, 18, 30]

/**
 * GET /petugas/pemadanan/:daftar_id/daftar.:bentuk: a list for the civil registry office that this officer took within the last day.
 */
export function addPadanPages(scope: FastifyInstance, deps: OfficeDeps): void {
  addOfficerRoute(scope, deps, {
    path: `${PEMADANAN_PAGE}/:daftar_id/daftar.:bentuk`,
    peran: rolesOf(takeDaftarPadan),
    params: Type.Object({ daftar_id: Uuid, bentuk: Type.Enum(['csv', 'xlsx']) }),
    async answer(act, { params: { daftar_id, bentuk } }) {
      requirePart(act, takeDaftarPadan)
      const rows = await openDaftarPadan(act, daftar_id)
      const name = `pemadanan-${daftar_id.slice(-8)}.${bentuk}`
      if (bentuk === 'csv')
        return { name, type: 'text/csv; charset=utf-8', body: `\ufeff${rows.map(csvLine).join('')}` }
      const body = Readable.from(writeXlsx({ nama: 'Pemadanan', widths: WIDTHS, rows }))
      return { name, type: XLSX_TYPE, body }
    },
  })
}

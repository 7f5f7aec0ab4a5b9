import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { ActDeps } from '../../../platform/audit/act.ts'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { scanDownload } from '../../../platform/http/download.ts'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'
import { printAgenda, printBeritaAcara } from './print-musyawarah.ts'
import { getBeritaAcara } from './record-berita-acara.ts'

const MUSYAWARAH = '/petugas/musyawarah'
/** The papers contain names, so only the operator who holds the meeting and the camat may read them. */
const READERS: readonly string[] = ['operator_desa', 'camat']

/**
 * GET /petugas/musyawarah/agenda.pdf?kode_desa=: the names to discuss, and the attendance sheet. GET
 * /petugas/musyawarah/:musyawarah_id/berita-acara.pdf: the decisions, to be signed; .../pindaian: the signed scan.
 */
export function musyawarahRoutes(deps: ActDeps & { wilayah: WilayahList }): (app: FastifyInstance) => void {
  const { wilayah } = deps
  return (app) => {
    const one = { peran: READERS, params: Type.Object({ musyawarah_id: Uuid }) }
    addOfficerRoute(app, deps, {
      path: `${MUSYAWARAH}/agenda.pdf`,
      peran: READERS,
      query: Type.Object({ kode_desa: KodeDesa }),
      answer: async (act, { query }) =>
        scanDownload('agenda', await printAgenda(act, wilayah, query.kode_desa)),
    })
    addOfficerRoute(app, deps, {
      ...one,
      path: `${MUSYAWARAH}/:musyawarah_id/berita-acara.pdf`,
      answer: async (act, { params }) =>
        scanDownload('berita-acara', await printBeritaAcara(act, wilayah, params.musyawarah_id)),
    })
    addOfficerRoute(app, deps, {
      ...one,
      path: `${MUSYAWARAH}/:musyawarah_id/pindaian`,
      answer: async (act, { params }) =>
        scanDownload('berita-acara', await getBeritaAcara(act, params.musyawarah_id)),
    })
  }
}

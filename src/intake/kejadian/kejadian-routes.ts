import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { ActDeps } from '../../platform/audit/act.ts'
import { pdfAnswer } from '../../platform/http/answer.ts'
import { addOfficerRoute } from '../../platform/http/officer-route.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import { addPeople } from './add-people.ts'
import { printSheet } from './print-sheet.ts'

/** GET /petugas/pendataan/:kejadian_id.pdf: an empty list of the event's people, to fill in by pen. */
export function kejadianRoutes(deps: ActDeps): (app: FastifyInstance) => void {
  return (app) =>
    addOfficerRoute(app, deps, {
      path: '/petugas/pendataan/:kejadian_id.pdf',
      peran: addPeople.oleh,
      params: Type.Object({ kejadian_id: Uuid }),
      answer: async (act, { params }) => pdfAnswer(await printSheet(act, params.kejadian_id), 'daftar-orang'),
    })
}

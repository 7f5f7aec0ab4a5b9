import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { addPage } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { listParts } from './list-parts.ts'
import { PartPage } from './part-page.tsx'

/** GET /petugas/{part}. */
export function addPartPages(scope: FastifyInstance, deps: OfficeDeps): void {
  for (const part of listParts(deps))
    addPage(scope, deps, {
      path: `/petugas/${part.name}`,
      peran: (act) => part.mayOpen(act),
      query: Type.Record(Type.String(), Type.String(), { properties: part.takes ?? {} }),
      async show(act, { query }) {
        const view = await part.show(act, query)
        return { title: view.title, body: <PartPage name={part.name} view={view} /> }
      },
    })
}

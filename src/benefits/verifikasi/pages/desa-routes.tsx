import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { say } from '../../../platform/lib/language.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { addPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { addPage } from '../../../platform/http/add-page.ts'
import { DESA, DesaPage } from './desa-page.tsx'
import { type DesaQuery, listUsulanDesa, type Stage, STAGES } from './desa-store.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { findOwnKantor } from '../../../core/petugas/kantor-store.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

/** A form sends empty fields as ''. */
const Query = Type.Object({
  cari: Type.Optional(Type.String({ maxLength: 100 })),
  tempat: Type.Optional(Type.Enum(['', ...(Object.keys(STAGES) as Stage[])])),
  periode: Type.Optional(Type.String({ pattern: '^([0-9]{4}-[0-9]{2})?$' })),
  sesudah: Type.Optional(Type.String({ pattern: '^([0-9a-f-]{36})?$' })),
})
/** Number of past months in the filter; the next month is also included. */
const MONTHS = 12

/** /petugas/desa: the proposals of the operator's villages. */
export function addDesaPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path: DESA,
    peran: ['operator_desa'],
    query: Query,
    async show(act, asked) {
      const query = Object.fromEntries(Object.entries(asked.query).filter(([, value]) => value)) as DesaQuery
      const months = Array.from({ length: MONTHS + 1 }, (_, n) => {
        const value = addPeriode(periodeOf(act.now), 1 - n)
        return { value, text: formatPeriode(value) }
      })
      const list = await listUsulanDesa(act, query)
      const body = (
        <DesaPage
          query={query}
          list={list}
          months={months}
          kantor={await findOwnKantor(act)}
          isVillage={isVillageRegister(act)}
        />
      )
      return { title: say('noun.desa'), body }
    },
  })
}

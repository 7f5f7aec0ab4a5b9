import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import type { Act } from '../../../platform/audit/act.ts'
import { redirectAnswer } from '../../../platform/http/answer.ts'
import { addOfficerRoute } from '../../../platform/http/officer-route.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { findAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { findServed, getState, isOwner, isServing, OWNERS, SERVING, type State } from '../own-anggaran.ts'
import { candidatesAddress, namesAddress } from '../say-anggaran.ts'
import { KodeProgram } from '../../pembayaran/reconcile/decide-findings.ts'
import { PROGRAM_PAGE, programAddress } from '../../program/look-program.ts'
import { addPage, answerPage } from '../../../platform/http/add-page.ts'
import { showCandidates } from './candidates-page.tsx'
import { showNames } from './names-page.tsx'
import { addTickPages } from './tick-routes.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'

const cari = Type.Optional(Type.String({ maxLength: 100, pattern: '^[^\\u0000]*$' }))
const Count = Type.Optional(Type.String({ pattern: '^[1-9][0-9]{0,3}$' }))

/** /petugas/program/:program/penerima: the names and decrees of a programme made by form. .../calon: people to add. */
export function addLocalPages(scope: FastifyInstance, deps: PageDeps): void {
  addOfficerRoute(scope, deps, {
    path: namesAddress(':program'),
    peran: SERVING,
    params: Type.Object({ program: Type.Union([KodeProgram, Uuid]) }),
    query: Type.Object({ cari, halaman: Count }),
    async answer(act, { params: { program }, query, request }) {
      // an act's form knows only the id, and may have discarded the programme
      if (isUuidText(program)) {
        const found = await findServed(act, program)
        return redirectAnswer(found ? chooseLanding(await getState(act, found)) : PROGRAM_PAGE)
      }
      const state = await getServed(act, program, isServing)
      return answerPage(act, deps, request, { show: () => showNames(act, deps, state, query) })
    },
  })
  addPage(scope, deps, {
    path: candidatesAddress(':program'),
    peran: OWNERS,
    params: Type.Object({ program: KodeProgram }),
    query: Type.Object({ cari, tercantum_id: Type.Optional(Uuid), mulai_tahap: Count }),
    show: async (act, { params, query }) =>
      showCandidates(act, deps, await getServed(act, params.program, isOwner), query),
  })
  addTickPages(scope, deps)
}

/** Once the names are settled, the next step is about a round. */
function chooseLanding({ anggaran: { program, ditetapkan }, frozen, draft }: State): string {
  return ditetapkan && !frozen && draft.length === 0 ? programAddress(program) : namesAddress(program)
}

async function getServed(act: Act, program: string, mayOpen: typeof isOwner): Promise<State> {
  const anggaran = await findAnggaran(act, program)
  if (!anggaran || !mayOpen(act, anggaran)) throw new Problem('halaman.tidak_ada')
  return getState(act, anggaran)
}

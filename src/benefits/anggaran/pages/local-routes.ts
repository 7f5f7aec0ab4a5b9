import type { FastifyInstance } from 'fastify'
import { type Static, Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { addPage, sendPage } from '../../../platform/http/add-page.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { KodeProgram, Uuid } from '../../../core/perkara/fields.ts'
import { addPenerima, findLeftOut, type LeftOut, MOST_ADDED } from '../add-penerima.ts'
import { getState, isOwner, OWNERS, refuse, type State } from '../own-anggaran.ts'
import { candidatesAddress, namesAddress } from '../say-anggaran.ts'
import { type CandidatesAsked, showCandidates } from './candidates-page.tsx'
import { addTickPages } from './tick-routes.ts'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { addInvitationPage } from './invitation-page.tsx'
import { addTickedRoute } from './ticked-routes.ts'

const Text = Type.String({ maxLength: 100, pattern: '^[^\\u0000]*$' })
const Count = Type.Optional(Type.String({ pattern: '^[1-9][0-9]{0,3}$' }))

const path = candidatesAddress(':program')
const params = Type.Object({ program: KodeProgram })
const query = Type.Object({
  cari: Type.Optional(Text),
  tercantum_id: Type.Optional(Uuid),
  mulai_tahap: Count,
})
/** Only the button that adds the ticked people sends `peristiwa_id`. A person's criterion is `kriteria_blt.<id>`. */
const Form = Type.Object(
  {
    cari: Text,
    halaman: Count,
    mulai_tahap: Count,
    calon_dipilih: Type.Optional(Type.Union([Uuid, Type.Array(Uuid, { maxItems: MOST_ADDED })])),
    peristiwa_id: Type.Optional(Uuid),
  },
  { additionalProperties: Text },
)
const KRITERIA = 'kriteria_blt.'

/** /petugas/program/:program/calon: people to add to a programme made by form. Also its forms for ticked rows. */
export function addLocalPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path,
    peran: OWNERS,
    params,
    query,
    async show(act, asked) {
      return showCandidates(act, deps, await getOwn(act, asked.params.program), selectQuery(asked.query))
    },
  })
  scope.post(path, { schema: { params, querystring: query, body: Form } }, async (request, reply) => {
    const actor = requireRole(request, OWNERS)
    const { program } = request.params as Static<typeof params>
    const {
      peristiwa_id,
      calon_dipilih = [],
      cari,
      halaman,
      mulai_tahap,
    } = request.body as Static<typeof Form>
    const asked: CandidatesAsked = {
      ...selectQuery(request.query as Static<typeof query>),
      ...(mulai_tahap && { mulai_tahap }),
      cari,
      halaman: Number(halaman ?? 1),
      ticked: [...new Set([calon_dipilih].flat())],
      kriteria: readChosen(request.body as object),
    }
    try {
      if (peristiwa_id) {
        asked.leftOut = await runAct(deps, actor, (act) => addTicked(act, program, peristiwa_id, asked))
        if (asked.leftOut.length === 0) return sendAnswer(reply, redirectAnswer(namesAddress(program)))
      }
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.code !== 'masukan.tidak_sah' || !problem.fields)
        throw problem
      asked.faults = Object.values(problem.fields)
    }
    return sendPage(reply, deps, {
      show: async (act) => showCandidates(act, deps, await getOwn(act, program), asked),
    })
  })
  addTickedRoute(scope, deps)
  addTickPages(scope, deps)
  addInvitationPage(scope, deps)
}

async function getOwn(act: Act, program: string): Promise<State> {
  const anggaran = await findAnggaran(act, program)
  if (!anggaran || !isOwner(act, anggaran)) throw new Problem('halaman.tidak_ada')
  return getState(act, anggaran)
}

/** An address may have more than its schema checks. */
function selectQuery({ cari = '', tercantum_id, mulai_tahap }: Static<typeof query>): CandidatesAsked {
  return { cari, ...(tercantum_id && { tercantum_id }), ...(mulai_tahap && { mulai_tahap }) }
}

function readChosen(body: object): Map<string, string> {
  const chosen = Object.entries(body).filter(([name, value]) => name.startsWith(KRITERIA) && value !== '')
  return new Map(chosen.map(([name, value]) => [name.slice(KRITERIA.length), String(value)]))
}

/** Adds all or nobody, because the officer must choose between two of one family. Returns who stands in the way. */
async function addTicked(
  act: Act,
  program: string,
  peristiwa_id: string,
  { ticked = [], kriteria, mulai_tahap }: CandidatesAsked,
): Promise<LeftOut[]> {
  const { anggaran_id } = (await getOwn(act, program)).anggaran
  if (ticked.length === 0) throw refuse('calon_dipilih', 'galat.calon_kosong')
  const sent = { peristiwa_id, anggaran_id, ...(mulai_tahap && { mulai_tahap: Number(mulai_tahap) }) }
  const calls = [...Map.groupBy(ticked, (id) => kriteria?.get(id))].map(([kriteria_blt, calon_dipilih]) => ({
    ...sent,
    peristiwa_id: uuidFrom(peristiwa_id, kriteria_blt ?? ''),
    calon_dipilih,
    ...(kriteria_blt && { kriteria_blt }),
  }))
  const leftOut = await findLeftOut(act, sent, calls)
  if (leftOut.length === 0) for (const call of calls) await addPenerima.call(act, call)
  return leftOut
}

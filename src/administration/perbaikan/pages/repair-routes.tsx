import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { problemOfDatabase } from '../../../platform/db/constraint.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor, requireRole } from '../../../platform/http/session.ts'
import type { Actor } from '../../../platform/db/transaction.ts'
import { findPerson, mendIndividu } from '../../../records/individu/public.ts'
import { openKelayakan } from '../../../benefits/kelayakan/public.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { KodeDesa, Uuid } from '../../../core/perkara/fields.ts'
import { readForm } from '../../../core/perkara/read-input.ts'
import type { Verdict } from '../../../core/perkara/take.ts'
import { addPage, sendPage, type Shown } from '../../../platform/http/add-page.ts'
import { hasPart, rolesOf } from '../../../core/perkara/act-roles.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import { BoardPage } from './board-page.tsx'
import { BOARD, type BoardQuery, countRepairs, listRepairs, OWNERS, REPAIR_KINDS } from '../board-store.ts'
import { findPeopleAnomali } from '../../../intake/impor/public.ts'
import { hrefOfVillage, listFaultyVillages, listVillagers, type Opportunity } from '../village-store.ts'
import { lookBlocked } from '../look-blocked.ts'
import { VillagePage } from './village-page.tsx'
import { showMend } from './mend-page.tsx'
import { hasRepairs, readMend, type Mend, type MendDeps } from '../mend-store.ts'
import { listUnreferred } from '../../../records/padan/public.ts'

const BoardSearch = Type.Object({
  macam: Type.Optional(Type.Enum([...REPAIR_KINDS])),
  pemilik: Type.Optional(Type.Enum([...OWNERS])),
  umur: Type.Optional(Type.Enum(['terlambat'])),
  sesudah: Type.Optional(Type.String({ pattern: '^[0-9T:.Z-]{24}_[0-9a-f-]{36}$' })),
  kode_desa: Type.Optional(KodeDesa),
  halaman: Type.Optional(Type.String({ pattern: '^[1-9][0-9]{0,3}$' })),
  beres: Type.Optional(Type.String({ maxLength: 20 })),
})
/** Roles that mend data or explain them. */
const MENDERS = rolesOf(mendIndividu)
const person = { params: Type.Object({ individu_id: Uuid }) }
const MendSearch = Type.Object({ samakan: Type.Optional(Type.String()), masih: Type.Optional(Type.String()) })

/**
 * /petugas/perbaiki: everything to mend in the officer's region. /petugas/perbaiki/{individu_id}: a person beside the
 * civil registry; after saving, both check again at once, and the next person opens.
 */
export function addRepairPages(scope: FastifyInstance, deps: MendDeps): void {
  addBoard(scope, deps)
  addPage(scope, deps, {
    path: `${BOARD}/:individu_id`,
    peran: MENDERS,
    params: person.params,
    query: MendSearch,
    isIndonesian: true,
    prepare: ({ params, query, request }) =>
      readMend(deps, requireActor(request), params.individu_id, query.samakan !== undefined),
    show: (act, { query, prepared }) => showPerson(act, deps, prepared, query.masih !== undefined),
  })
  const typed = scope.withTypeProvider<TypeBoxTypeProvider>()
  typed.post(`${BOARD}/:individu_id`, { schema: person }, async (request, reply) => {
    const actor = requireRole(request, MENDERS)
    const { individu_id } = request.params
    const body = request.body as FormBody
    const [finding] = await runAct(deps, actor, (act) => findPeopleAnomali(act, [individu_id]))
    const refused = await correct(deps, actor, individu_id, body)
    if (!refused)
      return sendAnswer(
        reply,
        redirectAnswer(await runAct(deps, actor, (act) => findNext(act, individu_id, finding?.kode_desa))),
      )
    const again = { ...(await readMend(deps, actor, individu_id, false)), body, verdicts: [refused] }
    return sendPage(reply, deps, {
      isIndonesian: true,
      show: (act) => ({ ...showPerson(act, deps, again, false), status: refused.masalah?.status }),
    })
  })
}

function showPerson(act: Act, deps: MendDeps, mend: Mend, isSaved: boolean): Shown {
  const village = villageIn(deps, mend.kode_desa)
  const isListed = mend.isListed && hasPart(openKelayakan, act.actor.peran)
  return showMend({ ...mend, village, isListed, isSaved, now: act.now }, deps)
}

function addBoard(scope: FastifyInstance, deps: MendDeps): void {
  addPage(scope, deps, {
    path: BOARD,
    peran: mendIndividu.oleh,
    query: BoardSearch,
    async show(act, { query: { sesudah, beres, kode_desa, halaman = '1', ...query } }) {
      const isDone = beres !== undefined
      if (kode_desa) {
        const macam: Opportunity = query.macam === 'tanpa_nik' ? query.macam : 'anomali'
        const asked = { macam, kode_desa, halaman: Number(halaman) }
        const found = await listVillagers(act, asked)
        const page = (
          <VillagePage {...asked} {...found} village={villageIn(deps, kode_desa)} isDone={isDone} />
        )
        return { title: say('perbaiki'), body: page }
      }
      const rows = await listRepairs(act, { ...query, ...(sesudah && { sesudah: readKey(sesudah) }) })
      const hasVillages = (macam: Opportunity): boolean =>
        (query.macam ?? macam) === macam && !sesudah && !query.umur
      const body = (
        <BoardPage
          query={query}
          counts={await countRepairs(act)}
          rows={rows}
          blocked={await lookBlocked(act)}
          unreferred={hasVillages('tanpa_nik') ? await listUnreferred(act) : []}
          faulty={hasVillages('anomali') ? await listFaultyVillages(act) : []}
          isDone={isDone}
          now={act.now}
          villageOf={(kode) => villageIn(deps, kode)}
        />
      )
      return { title: say('perbaiki'), body }
    },
  })
}

/** Stores a correction, and has the civil registry asked at once. Returns why it was refused, or null. */
async function correct(
  deps: MendDeps,
  actor: Actor,
  individu_id: string,
  body: FormBody,
): Promise<Verdict | null> {
  const peristiwa_id = String(body['peristiwa_id'] ?? '')
  const sent = { ...readForm(mendIndividu.fields, { ...body, individu_id }, ''), peristiwa_id }
  try {
    await runAct(deps, actor, (act) => mendIndividu.call(act, sent))
  } catch (error) {
    return refusalOf(error)
  }
  const { kode_kabkota } = await runAct(deps, actor, (act) => findPerson(act, individu_id))
  await deps.registry?.check(individu_id, kode_kabkota, peristiwa_id)
  return null
}

/** The same person while something is left to mend; otherwise the board, or the village of a register's finding. */
async function findNext(act: Act, individu_id: string, kode_desa: string | undefined): Promise<string> {
  if (await hasRepairs(act, individu_id)) return `${BOARD}/${individu_id}?masih=ya`
  return kode_desa ? `${hrefOfVillage('anomali', kode_desa)}&beres=ya` : `${BOARD}?beres=ya`
}

function refusalOf(error: unknown): Verdict {
  const masalah = error instanceof Problem ? error : problemOfDatabase(error)
  if (!masalah) throw error
  return { perkara_id: '', masalah }
}

function villageIn({ wilayah }: MendDeps, kode: string): string {
  return wilayah.path(kode).slice(-2).toReversed().join(', ')
}

function readKey(text: string): NonNullable<BoardQuery['sesudah']> {
  const [tenggat = '', perkara_id = ''] = text.split('_')
  const at = new Date(tenggat)
  if (Number.isNaN(at.getTime())) throw new Problem('masukan.tidak_sah', { isian: 'sesudah' })
  return { tenggat: at, perkara_id }
}

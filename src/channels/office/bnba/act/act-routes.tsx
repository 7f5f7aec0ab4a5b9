import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../../platform/audit/act.ts'
import { problemOfDatabase } from '../../../../platform/db/constraint.ts'
import { requireRole } from '../../../../platform/http/session.ts'
import { LIMITS } from '../../../../platform/lib/limits.ts'
import { Problem } from '../../../../platform/lib/problem.ts'
import { uuid7 } from '../../../../platform/lib/uuid.ts'
import { isUuidText } from '../../../../core/perkara/read-input.ts'
import { READERS } from '../../../../measures/bnba/conditions.ts'
import { type Filter, filterQuery, type Query, readFilter } from '../../../../measures/bnba/filter.ts'
import { listBnba } from '../../../../measures/bnba/rows.ts'
import type { Sent, FormBody } from '../../../../core/perkara/office/form-state.ts'
import { readChoices } from '../../forms/choices.ts'
import { addPage, sendPage, type Shown } from '../../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../frame/office.ts'
import { requirePart } from '../../../../core/perkara/office/declared.ts'
import { showActForm, showOffers, showOutcomes } from './act-pages.tsx'
import type { ListAct } from './list-act.ts'
import { ACT_PATH, LIST_ACTS, offerListActs } from './list-acts.ts'
import { MOST_ROWS, takeOnList } from './take-on-list.ts'
import { groupTargets, nameTargets } from './targets.ts'

const Texts = Type.Record(Type.String(), Type.Union([Type.String(), Type.Array(Type.String())]))

/** What the address asks for. */
interface Asked {
  filter: Filter
  name: string
  listAct: ListAct | undefined
  /** The rows that were ticked; none means the whole list. */
  ticked: readonly string[]
  /** Where this part of a long list begins. */
  after: string | undefined
}

/**
 * GET /petugas/bnba/tindak?<filter>&tindakan=: whom an act concerns, with its form. POST takes it on the people whom that page
 * showed, family by family, and says what came of each.
 */
export function addListActPages(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: ACT_PATH,
    peran: READERS,
    query: Texts,
    show: (act, { query }) => showForm(act, deps, readAsked(act, query)),
  })
  const options = { bodyLimit: LIMITS.formBytes, schema: { querystring: Texts, body: Texts } }
  scope.post<{ Querystring: Query; Body: FormBody }>(ACT_PATH, options, async (request, reply) => {
    const actor = requireRole(request, READERS)
    const { query, body } = request
    const asked = await runAct(deps, actor, async (act) => readAsked(act, query))
    const { listAct, name, filter } = asked
    if (!listAct) throw new Problem('masukan.tidak_sah', { isian: 'tindakan' })
    const taken = await takeOnList(deps, actor, listAct, body).catch(keepRefusal)
    if (taken instanceof Problem) {
      const again = { body, verdicts: [{ perkara_id: '', masalah: taken }] }
      return sendPage(reply, deps, {
        show: async (act) => ({ ...(await showForm(act, deps, asked, again)), status: taken.status }),
      })
    }
    const next = typeof body['berikut'] === 'string' ? hrefOf({ ...asked, after: body['berikut'] }) : null
    return sendPage(reply, deps, { show: () => showOutcomes({ name, listAct, filter, taken, next }) })
  })
}

function readAsked(act: Act, query: Query): Asked {
  const filter = readFilter(query, act.actor, ['tindakan', 'pilih', 'sesudah'])
  if (filter.dilindungi) throw new Problem('keluarga.dilindungi')
  const { tindakan: name = '', sesudah: after, pilih = [] } = query
  const ticked = [pilih].flat()
  if (
    typeof name !== 'string' ||
    typeof after === 'object' ||
    !ticked.every(isUuidText) ||
    ticked.length > MOST_ROWS
  )
    throw new Problem('masukan.tidak_sah')
  const listAct = Object.hasOwn(LIST_ACTS, name) ? LIST_ACTS[name] : undefined
  if (listAct) requirePart(act, listAct.declared)
  return { filter, name, listAct, ticked, after }
}

async function showForm(act: Act, deps: OfficeDeps, asked: Asked, again?: Sent): Promise<Shown> {
  const { filter, name, listAct, ticked, after } = asked
  if (!listAct) return showOffers({ filter, ticked, offers: offerListActs(act) })
  const { ids, next } = ticked.length > 0 ? { ids: ticked, next: null } : await readPart(act, filter, after)
  const withRelatives = filter.unit === 'keluarga' && listAct.scope !== 'keluarga'
  const families = await groupTargets(act, ids, withRelatives)
  const shown = listAct.scope === 'keluarga' ? families.map(([first]) => [first] as const) : families
  return showActForm({
    name,
    listAct,
    filter,
    families: await nameTargets(act, shown, listAct.keperluan),
    isTicked: ticked.length > 0,
    next,
    choices: { ...(await readChoices(act, deps, [listAct.fields])), ...listAct.choose?.(act) },
    peristiwa_id: uuid7(act.now),
    again,
  })
}

async function readPart(
  act: Act,
  filter: Filter,
  after: string | undefined,
): Promise<{ ids: string[]; next: string | null }> {
  const { rows, next } = await listBnba(act, filter, { columns: [], limit: MOST_ROWS, after })
  return { ids: rows.map(({ individu_id }) => individu_id), next }
}

function hrefOf({ filter, name, after = '' }: Asked): string {
  return `${ACT_PATH}?${filterQuery(filter)}&${new URLSearchParams({ tindakan: name, sesudah: after })}`
}

function keepRefusal(error: unknown): Problem {
  const problem = error instanceof Problem ? error : problemOfDatabase(error)
  if (!problem) throw error
  return problem
}

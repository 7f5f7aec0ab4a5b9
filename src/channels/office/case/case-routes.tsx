import { VISIT_OF } from '../../../benefits/verifikasi/public.ts'
import type { FastifyInstance } from 'fastify'
import type { TProperties } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../../platform/audit/act.ts'
import { withPlan } from '../../../platform/db/plans.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { say } from '../../../platform/lib/language.ts'
import { kodeOf, uuid7 } from '../../../platform/lib/uuid.ts'
import type { Perkara } from '../../../core/perkara/perkara-store.ts'
import { findExceptions } from '../../../core/perkara/catatan.ts'
import { findPrepared } from '../../../core/perkara/approval/prepared-store.ts'
import { TAKE_BACK } from '../../../core/perkara/undo/standing.ts'
import type { Kind } from '../../../core/perkara/steps.ts'
import { DECIDERS } from '../../../intake/usulan/public.ts'
import { errorsOf, type FormState } from '../../../core/perkara/office/form-state.ts'
import { type Around, type CaseQueue, showCase } from './case-page.tsx'
import { type CaseView, openCase, readCase } from './case-store.ts'
import { readChoices } from '../forms/choices.ts'
import { addFormPage } from '../forms/form-page.tsx'
import type { OfficeFrame } from '../frame/frame-store.ts'
import { type KindOfCase, kindsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import type { FamilyView } from './family-parts.tsx'
import { type Relative, readRelatives } from './read-relatives.ts'
import { takeChosen } from './take-family.ts'
import { addCaseFoto, PHOTOGRAPHERS } from './foto-routes.ts'
import { findNeighbours } from '../../../administration/tugas/queue/queue-order.ts'
import { readCaseLines } from '../queue/bundle-lines.ts'
import { hrefOf as inboxHref, withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { QUEUE_QUERY, type QueueQuery } from '../../../administration/tugas/queue/find-cases.ts'
import { findTurns, type QueueRow } from '../../../core/perkara/queue/queue-store.ts'
import { askAboutCase } from '../forms/sides.ts'
import { idOf } from '../forms/take-form.ts'

/**
 * /petugas/kasus/{perkara_id}: a case of any kind, its evidence, and every possible step. After saving, the next case
 * opens.
 */
export function addCasePage(scope: FastifyInstance, deps: OfficeDeps): void {
  const acts = kindsOf(deps.acts).flatMap((one) => one.acts)
  addFormPage(scope, deps, {
    path: '/petugas/kasus/:perkara_id',
    acts,
    hasDokumen: true,
    takeFoto: (request) => addCaseFoto(deps, request),
    // the page itself never waits for the civil registry
    ask: async (request) =>
      request.query['dukcapil'] === undefined
        ? null
        : askAboutCase(deps, requireActor(request), request.params.perkara_id),
    async show(act, { request, frame, again, asked }) {
      const { perkara_id: id } = request.params
      const part = partOf(request.query)
      const askHref = withQuery(`/petugas/kasus/${id}`, { ...part, dukcapil: 'ya' })
      const view = await withPlan(act, 'byKeys', () => readCase(act, deps, id, { asked, askHref }))
      const family = await withPlan(act, 'byKeys', () => readFamily(act, deps, view))
      const { perkara, look } = view
      const values = Object.entries(look.values ?? {}).map(([name, value]) => [
        `${perkara.perkara_id}.${name}`,
        value,
      ])
      const typed = { ...Object.fromEntries(values), ...again?.body }
      const form = {
        ...prepareWords(view, typed, errorsOf(again?.verdicts ?? [])),
        words: look.words ?? {},
        choices: { ...(await readChoices(act, deps, fieldsOf(view))), ...look.choices },
      }
      const village = deps.wilayah.path(perkara.kode_desa).slice(-2).toReversed().join(', ')
      const queue = await findQueue(act, view, { family, frame, part })
      const { baru: saved, foto: result = '' } = request.query
      const mayAdd = PHOTOGRAPHERS.includes(act.actor.peran) && perkara.jenis === 'usulan'
      const foto = mayAdd && perkara.tenggat !== null ? (again?.foto ?? result) : null
      const shown = { frame, view, family, village, again, form, saved, foto, queue, now: act.now }
      return showCase({ ...shown, peristiwa_id: uuid7(act.now) })
    },
    async take(act, body, request) {
      const { perkara_id } = request.params
      const { perkara, kind, acts: own } = await openCase(act, deps, perkara_id)
      const relatives = await readRelatives(act, { kind, acts: own }, perkara)
      const verdicts = await takeChosen(act, own, perkara, body)
      return {
        verdicts,
        async next(then) {
          // who prepared a record sees that it is not yet a step
          if (await isPrepared(then, kind, perkara, idOf(body))) return `/petugas/kasus/${perkara_id}`
          // after a take-back the right decision is still to be taken
          if (String(body[`${perkara_id}.langkah`]).startsWith(`${TAKE_BACK}.`))
            return `/petugas/kasus/${perkara_id}`
          // a referral reaches its provider only by this sheet
          if (body[`${perkara_id}.langkah`] === SENT_ON) return `/petugas/kasus/${perkara_id}/lembar`
          const taken = verdicts.map((one) => one.perkara_id)
          return findNextPage(then, { kind, acts: own }, { relatives, taken }, partOf(request.query))
        },
      }
    },
  })
}

/** The queue that a case's page belongs to, and the case's place in it. */
async function findQueue(
  act: Act,
  view: CaseView,
  { family, frame, part }: { family: FamilyView | null; frame: OfficeFrame; part: Part },
): Promise<CaseQueue> {
  const { perkara, kind } = view
  const waiting = frame.waiting.find((one) => one.jenis === perkara.jenis && one.status === perkara.status)
  if (isVisit(act, kind)) return { href: '/petugas/rute', text: say('rute'), waiting }
  const around = await findAround(act, view, family?.relatives ?? [{ perkara, leftOut: null }], part)
  return { ...around, href: inboxHref(kind.jenis, part), text: say(`jenis.${kind.jenis}`), waiting }
}

const SENT_ON = 'sendPelayanan.dirujuk'

/** The family of a case, for a kind that is worked on by family. A guest is shown the one case that waits for them. */
async function readFamily(act: Act, deps: OfficeDeps, view: CaseView): Promise<FamilyView | null> {
  const { kind, perkara, options } = view
  if (!kind.family?.jalur.includes(perkara.jalur) || !FAMILY_READERS.includes(act.actor.peran)) return null
  const relatives = await readRelatives(act, view, perkara)
  const ids = relatives.flatMap((one) => (one.leftOut === 'lama' ? [] : one.perkara.perkara_id))
  const lead = perkara.perkara_id
  if (ids.length > 1) {
    const mayAct = options.some(({ problem }) => problem === null)
    return { lead, relatives, lines: await readCaseLines(act, deps, kind, ids, mayAct), exception: undefined }
  }
  const exception = (await findExceptions(act, kind, ids)).get(lead)
  return { lead, relatives, lines: { columns: [], lines: new Map() }, exception }
}

const FAMILY_READERS: readonly string[] = [...DECIDERS, 'operator_desa', 'petugas_lapangan', 'dukcapil']

/**
 * Where the work goes on after a step: the route, the rest of the family, the next family, or the queue. `taken`: the cases that
 * have just had the step.
 */
async function findNextPage(
  act: Act,
  of: KindOfCase,
  { relatives, taken }: { relatives: readonly Relative[]; taken: readonly string[] },
  part: Part,
): Promise<string> {
  const [baru = ''] = taken
  const left = relatives.find(
    ({ perkara, leftOut }) => leftOut === null && !taken.includes(perkara.perkara_id),
  )
  if (isVisit(act, of.kind)) return `/petugas/rute?baru=${kodeOf(baru)}`
  if (left?.perkara.tenggat) return withQuery(`/petugas/kasus/${left.perkara.perkara_id}`, { ...part, baru })
  const { next } = await findAround(act, of, relatives, { ...part, baru })
  return next ?? inboxHref(of.kind.jenis, { ...part, baru })
}

/** The fields of the possible steps, and of the one that was prepared. */
function fieldsOf({ options, prepared }: CaseView): TProperties[] {
  const asked = options.flatMap(({ act, step }) => [act.fields, act.ke[step.ke] ?? {}])
  if (!prepared) return asked
  return [...asked, prepared.declared.fields, prepared.declared.ke[prepared.input.ke] ?? {}]
}

async function isPrepared(act: Act, kind: Kind, perkara: Perkara, usul_id: string): Promise<boolean> {
  if (act.luar.length === 0 || act.actor.peran !== 'verifikator') return false
  return (await findPrepared(act, kind, perkara)).some((one) => one.usul_id === usul_id)
}

/** For who visits, the next case follows the route, not the due date. */
function isVisit({ actor }: Act, { jenis }: Kind): boolean {
  return actor.peran in VISIT_OF && jenis === 'usulan'
}

/**
 * The second officer's form contains the text that the first one proposed, and can be changed; the evidence must be
 * the second officer's own. For a reason without a text, the prepared text is filled in.
 */
function prepareWords(
  { perkara, look, steps }: CaseView,
  typed: FormState['body'],
  errors: FormState['errors'],
): Pick<FormState, 'body' | 'errors'> {
  const at = `${perkara.perkara_id}.`
  const proposed = perkara.status.startsWith('usul_') ? steps.at(-1) : undefined
  const alasan = typed[`${at}alasan`] ?? proposed?.alasan ?? ''
  const kata = typed[`${at}kata`] ?? proposed?.kata ?? ''
  const prepared = kata === '' ? look.words?.[String(alasan)] : undefined
  return {
    body: { ...typed, [`${at}alasan`]: alasan, [`${at}kata`]: prepared ?? kata },
    errors: { ...errors, ...(prepared && { [`${at}kata`]: 'galat.kata_disiapkan' }) },
  }
}

/** The filters that stay while an officer works through a queue. */
type Part = Pick<QueueQuery, 'wilayah' | 'siapa' | 'urut'>

function partOf({ wilayah, siapa, urut }: Readonly<Record<string, string>>): Part {
  const part = { ...(wilayah && { wilayah }), ...(siapa && { siapa }), ...(urut && { urut }) }
  return Value.Check(QUEUE_QUERY, part) ? part : {}
}

/** The pages of the families around this one in the same part of the queue, and its place there. */
async function findAround(
  act: Act,
  { acts }: KindOfCase,
  relatives: readonly Relative[],
  { baru, ...part }: Part & { baru?: string },
): Promise<Around> {
  const [first, ...others] = relatives.flatMap(({ perkara: { tenggat, ...perkara }, leftOut }) =>
    tenggat === null || leftOut === 'petugas' ? [] : [{ ...perkara, tenggat }],
  )
  const turns = findTurns(act, acts).filter((turn) => turn.status === first?.status)
  if (!first || turns.length === 0) return {}
  const found = await findNeighbours(act, turns, [first, ...others], part)
  const hrefOf = (row: QueueRow | undefined) =>
    row && withQuery(`/petugas/kasus/${row.perkara_id}`, { ...part, baru })
  return { next: hrefOf(found.next), previous: hrefOf(found.previous), before: found.before }
}

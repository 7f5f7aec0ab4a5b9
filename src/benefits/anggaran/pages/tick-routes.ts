import type { FastifyInstance, FastifyReply } from 'fastify'
import { Type } from 'typebox'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import type { FieldFaults } from '../../../platform/lib/fields/field-fault.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuidFrom } from '../../../platform/lib/uuid.ts'
import { findAnggaran } from '../../../core/kepesertaan/anggaran.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { type Meant, PAYOUT_PARAMS, PAYOUT_PATH, PAYOUT_QUERY, payoutAddress } from '../export-tahap.ts'
import { parseHandOut } from '../divide-lines.ts'
import { getState, OWNERS, refuse, type State } from '../own-anggaran.ts'
import { mayPay } from '../read-payable.ts'
import { recordTunai, type Said } from '../record-tunai.ts'
import { programAddress } from '../../program/public.ts'
import type { FormBody } from '../../../core/perkara/office/form-state.ts'
import { addPage, sendPage } from '../../../platform/http/add-page.ts'
import type { TicksAsked } from './read-ticks.ts'
import { showTicks, type Typed } from './tick-page.tsx'
import type { PageDeps } from '../../../core/perkara/office/page-deps.ts'
import { getSpan, type Span } from '../joint-rounds.ts'

const path = `${PAYOUT_PATH}/tunai`
const params = Type.Object(PAYOUT_PARAMS)
const query = Type.Object({
  ...PAYOUT_QUERY,
  halaman: Type.Optional(Type.String({ pattern: '^[1-9][0-9]{0,3}$' })),
  semua: Type.Optional(Type.Literal('ya')),
  ralat: Type.Optional(Type.String({ pattern: '^[0-9a-f._-]{44,132}$' })),
})
const Form = Type.Object({ peristiwa_id: Uuid }, { additionalProperties: true })
const COLLECTOR = 'pengambil.'

/** /petugas/program/:program/tahap/:periode/tunai: the form of `recordTunai` for whole rounds, with what earlier ones carry. */
export function addTickPages(scope: FastifyInstance, deps: PageDeps): void {
  addPage(scope, deps, {
    path,
    peran: OWNERS,
    params,
    query,
    async show(act, request) {
      const asked = { ...request.query, ...request.params }
      return showTicks(act, deps, await getRound(act, asked), asked)
    },
  })
  scope.post(path, { schema: { params, querystring: query, body: Form } }, async (request, reply) => {
    const actor = requireRole(request, OWNERS)
    const asked = { ...(request.query as object), ...(request.params as object) } as TicksAsked
    const body = request.body as FormBody
    const showAgain = (typed: Typed): Promise<FastifyReply> =>
      sendPage(reply, deps, {
        show: async (act) => showTicks(act, deps, await getRound(act, asked), asked, typed),
      })
    if (body['semua']) return showAgain({ body })
    try {
      await runAct(deps, actor, (act) => takeTicks(act, asked, body))
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.code !== 'masukan.tidak_sah') throw problem
      return showAgain({ body, errors: problem.fields ?? {} })
    }
    const { program, periode, desa, pembagian } = asked
    const next = desa
      ? payoutAddress({ program, periode, pembagian }, 'tunai')
      : programAddress(program, { periode })
    return sendAnswer(reply, redirectAnswer(next))
  })
}

async function getRound(
  act: Act,
  { program, periode, sejak, daftar }: Meant,
): Promise<Span & { state: State }> {
  const anggaran = await findAnggaran(act, program)
  const state = anggaran && mayPay(act, anggaran, daftar !== undefined) ? await getState(act, anggaran) : null
  if (!state) throw new Problem('halaman.tidak_ada')
  return { state, ...getSpan(state, { periode, sejak }) }
}

/** Takes the act once for each round and hand-out that the ticks are about. */
async function takeTicks(act: Act, asked: TicksAsked, body: FormBody): Promise<void> {
  const { anggaran_id } = (await getRound(act, asked)).state.anggaran
  const ticks = readForm(body)
  if (ticks.length === 0) throw refuse('serah', 'galat.tunai_kosong')
  const listsOf = ({ key }: FormTick): string[] => {
    const [months = '', , ...handOut] = key.split('.')
    return months.split('_').map((month) => [month, ...handOut].join('.'))
  }
  for (const list of new Set(ticks.flatMap(listsOf))) {
    const [periode, handOut] = list.split('.')
    const own = ticks.filter((tick) => listsOf(tick).includes(list))
    const sent = {
      peristiwa_id: uuidFrom(String(body['peristiwa_id']), list),
      anggaran_id,
      periode,
      tanggal_serah: body['tanggal_serah'],
      penerima_tunai: own.map(({ said }) => said),
      ...(handOut && parseHandOut(handOut)),
      ...(asked.ralat && { ralat_tunai: true }),
      ...(body['sebelum_dibuka'] === 'ya' && { sebelum_dibuka: true }),
    }
    await recordTunai.call(act, sent).catch((problem: unknown) => {
      if (!(problem instanceof Problem) || !problem.fields) throw problem
      throw new Problem(problem.code, problem.data, undefined, placeFaults(problem.fields, own))
    })
  }
}

interface FormTick {
  key: string
  said: Said
}

/** Problem masukan.tidak_sah for a row that says both that it was received and that it was not. */
function readForm(body: FormBody): FormTick[] {
  const keysOf = (name: string): string[] => [body[name] ?? []].flat().map(String)
  const collectorOf = (key: string): string => String(body[COLLECTOR + key] ?? '').trim()
  const absent = new Set(keysOf('tidak'))
  const both = keysOf('serah').filter((key) => absent.has(key))
  if (both.length > 0)
    throw new Problem(
      'masukan.tidak_sah',
      {},
      undefined,
      Object.fromEntries(both.map((key) => [key, 'galat.tunai_keduanya'])),
    )
  const keys = absent.union(new Set(keysOf('serah')))
  for (const name of Object.keys(body).filter((one) => one.startsWith(COLLECTOR))) {
    const key = name.slice(COLLECTOR.length)
    if (collectorOf(key) !== '' && !keys.has(key)) throw refuse(key, 'galat.tunai_centang')
  }
  return [...keys].map((key) => ({
    key,
    said: {
      tercantum_id: key.split('.')[1] ?? '',
      hasil_tunai: absent.has(key) ? 'tidak_diambil' : 'diserahkan',
      ...(collectorOf(key) !== '' && { nama_pengambil: collectorOf(key) }),
    },
  }))
}

function placeFaults(faults: FieldFaults, ticks: readonly FormTick[]): FieldFaults {
  return Object.fromEntries(
    Object.entries(faults).map(([name, fault]) => [ticks[Number(name.split('.')[1])]?.key ?? name, fault]),
  )
}

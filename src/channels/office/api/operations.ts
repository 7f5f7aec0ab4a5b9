import { type TProperties, type TSchema, Type } from 'typebox'
import { type Act, getFileStore } from '../../../platform/audit/act.ts'
import { problemBody } from '../../../platform/http/problem-page.tsx'
import { TableQuestionSchema } from '../../../platform/lib/formats/table/table-question.ts'
import { say } from '../../../platform/lib/language.ts'
import { Problem, PROBLEMS } from '../../../platform/lib/problem.ts'
import type { AnyAct, CaseAct, Sent } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import type { Look } from '../../../core/perkara/look.ts'
import { DOKUMEN } from '../../../core/perkara/recorded/pencatatan.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { isUuidText, outcomeFields, strict } from '../../../core/perkara/read-input.ts'
import { takeOne } from '../../../core/perkara/recorded/record-step.ts'
import { recordedSteps, stepsOfAct } from '../../../core/perkara/steps.ts'
import { AWAITED_ANSWERS, type Verdict } from '../../../core/perkara/take.ts'
import { indikatorOperation } from './indikator-operation.ts'
import { bnbaOperations } from '../bnba/bnba-operations.ts'
import { readCase } from '../case/case-store.ts'
import { hasPart, rolesOf } from '../../../core/perkara/act-roles.ts'
import { type KindOfCase, requirePart, kindsOf, officeActsOf } from '../../../core/perkara/office/declared.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { keyOf } from '../../../core/perkara/queue/queue-address.ts'
import { findCases, QUEUE_QUERY } from '../../../administration/tugas/queue/find-cases.ts'
import { describeCorrection, formatActCorrections } from '../forms/correction-words.ts'
import { carriesFile, keepsFile } from '../forms/take-form.ts'
import { shownUrutan } from '../../../core/perkara/hidden-steps.ts'

/** The input of a call: path parameters, query and body. */
export interface Call {
  params: Readonly<Record<string, string>>
  query: Readonly<Record<string, string>>
  body: unknown
}

/** One operation of the API. Both its route and its documentation are made from this. */
export interface Operation {
  method: 'GET' | 'POST'
  /** With `{names}`, as in OpenAPI. */
  path: string
  tag: string
  summary: string
  /** How a mistake in it is corrected. */
  corrections?: readonly string[]
  /** Roles that may call it; undefined means every officer. */
  roles?: readonly string[]
  query?: TProperties
  body?: TSchema
  /** The body is a file of any type instead of JSON. */
  isFile?: true
  /** The JSON may hold a file. */
  hasFile?: boolean
  answer: TSchema
  run(act: Act, call: Call): Promise<unknown>
}

/** All operations of the API, derived from the acts. */
export function operationsOf(deps: OfficeDeps): Operation[] {
  const kinds = kindsOf(deps.acts)
  return [
    ...kinds.map(listOperation),
    readOperation(deps),
    ...kinds.flatMap(({ acts }) => acts.filter(({ derived }) => !derived).map(oneOperation)),
    ...derivedOperations(kinds),
    ...kinds.flatMap(({ acts }) => acts.filter(({ bulk }) => bulk).map(manyOperation)),
    ...officeActsOf(deps.acts).map(officeOperation),
    fileOperation(deps),
    indikatorOperation(deps),
    ...bnbaOperations(),
  ]
}

const CASE = '/api/v1/perkara/{perkara_id}'
const Time = Type.String({ format: 'date-time' })
const TimeOrNull = Type.Union([Time, Type.Null()])
/** RFC 9457. Codes are never reused; `isian` names each field to correct. */
export const ProblemBody = Type.Object({
  ...{ type: Type.String(), title: Type.String(), status: Type.Integer(), detail: Type.String() },
  code: Type.Enum(Object.keys(PROBLEMS)),
  isian: Type.Optional(Type.Record(Type.String(), Type.String())),
  /** About a table: each is answered by its `parameter` in `bacaan`, or in a partner's query. */
  pertanyaan: Type.Optional(Type.Array(TableQuestionSchema)),
})

const Cell = Type.Object({
  text: Type.String(),
  ...Type.Partial(
    Type.Object({ tag: Type.String(), tone: Type.String(), href: Type.String(), image: Type.String() }),
  ).properties,
})
/** A part of a case page, as a table. */
const Section = Type.Object({
  title: Type.String(),
  columns: Type.Optional(Type.Array(Type.String())),
  rows: Type.Array(Type.Array(Type.Union([Type.String(), Cell]))),
})

function listOperation(of: KindOfCase): Operation {
  const { jenis } = of.kind
  const row = { perkara_id: Uuid, status: Type.String(), kode_desa: Type.String() }
  return {
    ...{ method: 'GET', path: `/api/v1/${jenis}`, tag: jenis, summary: say('api.antrean') },
    query: QUEUE_QUERY.properties,
    answer: Type.Object({
      perkara: Type.Array(Type.Object({ ...row, created_at: Time, tenggat: Time })),
      sesudah: Type.Union([Type.String(), Type.Null()]),
    }),
    async run(act, { query }) {
      const { rows, last } = await findCases(act, of, query)
      const perkara = rows.map(({ jenis: _inPath, ...one }) => one)
      return { perkara, sesudah: last ? keyOf(last) : null }
    },
  }
}

function readOperation(deps: OfficeDeps): Operation {
  const step = {
    tindakan: Type.String(),
    ke: Type.String(),
    paraf: Type.Boolean(),
    pencatatan: Type.Optional(Type.Literal(true)),
  }
  return {
    ...{ method: 'GET', path: CASE, tag: 'perkara', summary: say('api.kasus') },
    answer: Type.Object({
      ...{ perkara_id: Uuid, jenis: Type.String(), status: Type.String(), urutan: Type.Integer() },
      ...{ periode: Type.String(), kode_desa: Type.String(), tenggat: TimeOrNull },
      ...{ judul: Type.String(), bagian: Type.Array(Section) },
      langkah: Type.Array(Type.Object({ ...step, masalah: Type.Optional(ProblemBody) })),
      disiapkan: Type.Optional(
        Type.Object({ peristiwa_id: Uuid, tindakan: Type.String(), isi: Type.Object({}) }),
      ),
    }),
    async run(act, { params }) {
      const {
        perkara,
        options,
        title: judul,
        look,
        prepared,
      } = await readCase(act, deps, params['perkara_id'] ?? '')
      const { perkara_id, jenis, status, periode, kode_desa, tenggat } = perkara
      const urutan = shownUrutan(perkara)
      const langkah = options.map(({ step: { tindakan, ke }, isParaf: paraf, isPreparing, problem }) => ({
        ...{ tindakan, ke, paraf },
        ...(isPreparing && { pencatatan: true }),
        ...(problem && { masalah: problemBody(problem) }),
      }))
      const stand = { perkara_id, jenis, status, urutan, periode, kode_desa, tenggat }
      const disiapkan = prepared?.isWaiting
        ? { peristiwa_id: prepared.usul_id, tindakan: prepared.tindakan, isi: prepared.input }
        : undefined
      return { ...stand, judul, bagian: listSections(look), langkah, disiapkan }
    },
  }
}

/** A program gets the link to a form on another page as a section without rows. */
function listSections({ sections: placed, elsewhere }: Look): Look['sections'] {
  const sections = placed.map(({ lead: _onPage, gist: _folded, tanggal: _ordered, ...section }) => section)
  if (!elsewhere) return sections
  const { title, href, text } = elsewhere
  return [...sections, { title, rows: [], next: { href, text } }]
}

/** An act on one case. When it begins a new case, the caller chooses the id. */
function oneOperation(declared: CaseAct): Operation {
  const { tindakan, kind, fields } = declared
  const ids = { peristiwa_id: Uuid, urutan: Type.Optional(Type.Integer()) }
  return {
    ...{ method: 'POST', path: `${CASE}/${tindakan}`, tag: kind.jenis, summary: say(tindakan) },
    corrections: formatActCorrections(declared, undefined, describeCorrection),
    roles: [...new Set(rolesOf(declared))],
    body: anyOf([
      ...outcomesOf(declared).map((own) => strict({ ...ids, ...fields, ...own })),
      ...recordBodies(declared, ids),
    ]),
    answer: verdictOf(declared),
    async run(act, { params, body }) {
      requirePart(act, declared)
      const [verdict] = await takeOne({ ...act, mayWait: true }, declared, { ...readObject(body), ...params })
      if (verdict?.masalah) throw verdict.masalah
      return verdict && tellVerdict(verdict)
    },
  }
}

/** A derived act has the same name, and so the same address, in every kind: the case says which is meant. */
function derivedOperations(kinds: readonly KindOfCase[]): Operation[] {
  const derived = kinds.flatMap(({ acts }) => acts.filter((one) => one.derived))
  return [...Map.groupBy(derived, ({ tindakan }) => tindakan).values()].flatMap((same) => {
    const [first] = same
    if (!first) return []
    const steps = same.flatMap(stepsOfAct)
    const ke = Object.fromEntries(steps.map((step) => [step.ke, {}]))
    const joined = { ...first, ke, ...(first.derived && { derived: { ...first.derived, steps } }) }
    const run: Operation['run'] = async (act, call) => {
      requirePart(act, joined)
      const perkara_id = call.params['perkara_id'] ?? ''
      if (!isUuidText(perkara_id)) throw new Problem('perkara.tidak_ada')
      const { jenis } = await getRow(act, perkara_id)
      const own = same.find(({ kind }) => kind.jenis === jenis)
      if (!own || !hasPart(own, act.actor.peran)) throw new Problem('perkara.tidak_ada')
      return oneOperation(own).run(act, call)
    }
    return [{ ...oneOperation(joined), tag: 'perkara', run }]
  })
}

/** An act on many cases, with the results that can be chosen for many. Fields beside `perkara` apply to all cases. */
function manyOperation(declared: CaseAct): Operation {
  const { tindakan, kind, fields, bulk = [] } = declared
  const one = anyOf(bulk.map((ke) => strict({ perkara_id: Uuid, ...outcomeFields(declared, ke) })))
  return {
    ...{ method: 'POST', path: `/api/v1/${kind.jenis}/${tindakan}`, tag: kind.jenis },
    summary: say('api.sekaligus', { tindakan: say(tindakan) }),
    corrections: formatActCorrections(declared, bulk, describeCorrection),
    roles: [...new Set(rolesOf(declared))],
    body: strict({ peristiwa_id: Uuid, ...fields, perkara: Type.Array(one, { maxItems: MOST_CASES }) }),
    answer: Type.Array(verdictOf(declared)),
    async run(act, { body }) {
      requirePart(act, declared)
      const { perkara = [], ...once }: Sent = readObject(body)
      if (!Array.isArray(perkara) || perkara.length > MOST_CASES)
        throw new Problem('masukan.tidak_sah', { isian: 'perkara' })
      const [only = ''] = bulk
      const cases = perkara.map((sent) => ({ ...readObject(sent), ke: sent.ke ?? only }))
      if (cases.some(({ ke }) => !bulk.includes(ke))) throw new Problem('perkara.satu_satu')
      return (await declared.call({ ...act, isBulk: true }, { ...once, perkara: cases })).map(tellVerdict)
    },
  }
}

/** PostgreSQL accepts at most 65,535 parameters in a statement. */
const MOST_CASES = 1000

function officeOperation(declared: ReturnType<typeof officeActsOf>[number]): Operation {
  const { noun, tindakan, fields } = declared
  return {
    ...{ method: 'POST', path: `/api/v1/${noun}/${tindakan}`, tag: noun, summary: say(tindakan) },
    corrections: formatActCorrections(declared, undefined, describeCorrection),
    roles: [...new Set(rolesOf(declared))],
    body: strict({ peristiwa_id: Uuid, ...fields }),
    hasFile: carriesFile(declared),
    answer: verdictOf(declared),
    async run(act, { body }) {
      const [verdict] = await declared.call({ ...act, mayWait: true }, readObject(body))
      if (verdict?.masalah) throw verdict.masalah
      return verdict ? tellVerdict(verdict) : {}
    },
  }
}

/** Stores a file, for roles that have an act which needs one. */
function fileOperation({ acts }: OfficeDeps): Operation {
  const asking = acts.filter(keepsFile)
  return {
    ...{ method: 'POST', path: '/api/v1/berkas', tag: 'berkas', summary: say('api.berkas'), isFile: true },
    answer: Type.Object({ sidik: Type.String() }),
    async run(act, { body }) {
      if (!asking.some((one) => hasPart(one, act.actor.peran))) throw new Problem('sesi.peran_salah')
      if (!Buffer.isBuffer(body) || body.length === 0)
        throw new Problem('masukan.tidak_sah', { isian: 'berkas' })
      return { sidik: await getFileStore(act).receive(body, 'expires') }
    },
  }
}

function outcomesOf(declared: AnyAct): TProperties[] {
  return Object.keys(declared.ke).map((ke) => outcomeFields(declared, ke))
}

function anyOf(schemas: TSchema[]): TSchema {
  const [first = Type.Object({}), ...more] = schemas
  return more.length === 0 ? first : Type.Union(schemas)
}

/** For the steps of an outside party: what the verifikator sends, and what the head sends to confirm it. */
function recordBodies(declared: CaseAct, ids: TProperties): TSchema[] {
  const outcomes = [...new Set(recordedSteps(declared).map(({ ke }) => ke))]
  const prepared = outcomes.map((ke) =>
    strict({ ...ids, ...declared.fields, ...outcomeFields(declared, ke), ...DOKUMEN }),
  )
  return outcomes.length === 0 ? [] : [...prepared, strict({ peristiwa_id: Uuid })]
}

function verdictOf({ hands = Type.Null() }: AnyAct): TSchema {
  const hasil = Type.Union([hands, Type.Null()])
  const said = {
    status: Type.String(),
    hasil,
    masalah: ProblemBody,
    menunggu: Type.Enum([...AWAITED_ANSWERS]),
  }
  return Type.Object({ perkara_id: Type.String(), ...Type.Partial(Type.Object(said)).properties })
}

function tellVerdict({ masalah, ...verdict }: Verdict) {
  return { ...verdict, ...(masalah && { masalah: problemBody(masalah) }) }
}

function readObject(body: unknown): object {
  if (typeof body === 'object' && body !== null && !Array.isArray(body) && !Buffer.isBuffer(body)) return body
  throw new Problem('masukan.tidak_sah')
}

import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Act } from '../../src/platform/audit/act.ts'
import { PIHAK, type Pihak, PIHAK_OF } from '../../src/platform/db/installation/pihak.ts'
import { KINDS } from '../../src/main/assembly/features.ts'
import { findTurns } from '../../src/core/perkara/queue/queue-store.ts'
import { findAwaited, findMissing } from '../../src/administration/kantor/stuck/find-missing.ts'
import type { CaseAct } from '../../src/core/perkara/act.ts'
import type { Option } from '../../src/core/perkara/options.ts'
import { isOn, type Kind, type Step, tanpaOf } from '../../src/core/perkara/steps.ts'
import { isPeranPetugas } from '../../src/core/petugas/petugas.ts'
import { DESA } from '../support/regency.ts'
import {
  actOf,
  findOpen,
  INSTALLATIONS,
  keyOf,
  listUnlike,
  newcomer,
  officersOf,
  type State,
  take,
  withoutWaiting,
} from './small-office.ts'

// Every case that an office of five can make, on every installation. Parties may come and go while a case is under
// way, so each case is judged on all of them, wherever it began.

// each refused option is an Error, and there are millions
Error.stackTraceLimit = 0

/** These end a case without an answer to it. */
const GIVEN_UP: readonly string[] = ['ditarik', 'duplikat', 'ditutup_atas_permintaan']

/** What one installation makes of one case. */
interface Outlook {
  /** Where steps lead that nobody has to think of: no optional act, and no withdrawal. */
  ahead: string[]
  /** It stands in an officer's queue or list, or the system goes on with it. */
  isQueued: boolean
  /** Whom the head is told to appoint. */
  missing: string[]
}
type Graph = Map<string, { state: State; outlooks: Map<string, Outlook> }>

const signatures = new Map<string, string>()

/** Installations with the same steps at a place are the same for a case there. */
function signatureOf(kind: Kind, { jalur, status }: State, n: number): string {
  const place = `${kind.jenis} ${jalur} ${status} ${n}`
  const known =
    signatures.get(place) ??
    stepsAt(kind, jalur, status)
      .map((step) => Number(isOn(step, INSTALLATIONS[n] ?? [])))
      .join('')
  signatures.set(place, known)
  return known
}

const places = new Map<Kind, Map<string, Step[]>>()

function stepsAt(kind: Kind, jalur: string, status: string): Step[] {
  const byPlace = places.get(kind) ?? Map.groupBy(kind.steps, (step) => `${step.jalur} ${step.dari}`)
  places.set(kind, byPlace)
  return byPlace.get(`${jalur} ${status}`) ?? []
}

/** All cases of a kind that begin with these parts already taken. */
function explore(kind: Kind, declared: readonly CaseAct[], histories: readonly State['pelaku'][]): Graph {
  // only a protected person's case is passed on: all others must end without that
  const acts = withoutWaiting(declared.filter(({ tindakan }) => tindakan !== 'passOn'))
  const graph: Graph = new Map()
  const add = (state: State) => {
    const key = keyOf(state)
    if (!graph.has(key)) graph.set(key, { state, outlooks: new Map() })
    return key
  }
  const begin = (pelaku: State['pelaku']) => {
    for (const jalur of kind.jalur)
      add({ jalur, status: 'belum_ada', asal: '', kode_desa: DESA, pelaku, paraf: [], sekali: [] })
  }
  for (const pelaku of histories) begin(pelaku)
  for (const { state, outlooks } of graph.values()) {
    // a reopening restores the state before the closing, which the graph has already
    const here = acts.filter(
      ({ tindakan }) =>
        tindakan !== 'reopenDeceased' && kind.find(tindakan, state.jalur, state.status).length > 0,
    )
    for (const [n, luar] of INSTALLATIONS.entries()) {
      const signature = signatureOf(kind, state, n)
      if (!outlooks.has(signature)) outlooks.set(signature, look(kind, here, state, luar, add))
    }
    // a withdrawn appeal may be made again, and its reviewers stay reviewers
    if (kind.jenis === 'keberatan' && !(state.status in kind.tempo)) begin(state.pelaku)
  }
  return graph
}

function look(
  kind: Kind,
  acts: readonly CaseAct[],
  state: State,
  luar: readonly Pihak[],
  add: (state: State) => string,
): Outlook {
  const steps = stepsAt(kind, state.jalur, state.status)
  const officers = officersOf(luar)
  // the head sees no complaint, so nobody is told about one
  const awaited = kind.jenis === 'pengaduan' ? [] : findAwaited(acts, luar, state)
  const missing = state.status in kind.tempo ? findMissing(awaited, state, officers) : []
  const [head = newcomer('kepala_opd')] = officers
  const isNamed = (peran: string) =>
    steps.some((step) => [step.peran, step.peran_kedua].includes(peran) || step.peran === 'luar')
  const present = [
    ...listUnlike(
      officers.filter(({ peran }) => isNamed(peran)),
      state,
    ).map((one) => actOf(one, luar)),
    ...['pembuat', 'subjek', 'sistem'].filter(isNamed).map((peran) => actOf(peran, luar)),
    ...luar
      .filter((pihak) => steps.some(({ kelas }) => kelas === pihak))
      .map((pihak) => actOf(head, luar, pihak)),
  ]
  const appointed = missing.map((peran) => actOf(newcomer(peran, 3), luar))
  const outlook: Outlook = { ahead: [], isQueued: false, missing }
  for (const act of [...present, ...appointed])
    for (const option of findOpen(act, state, acts)) {
      const goesBack = stepsAt(kind, state.jalur, option.step.ke).some(({ syarat }) => syarat === 'kembali')
      const key = add(take(act, state, option, goesBack))
      if (isAhead(act, option)) outlook.ahead.push(key)
      outlook.isQueued ||= present.includes(act) && isQueued(act, option, acts, steps)
    }
  return outlook
}

function isAhead({ actor }: Act, { act, step }: Option): boolean {
  if (GIVEN_UP.includes(step.ke) || ['pembuat', 'subjek'].includes(actor.peran)) return false
  return actor.peran === 'sistem' || !act.aside
}

function isQueued(act: Act, option: Option, acts: readonly CaseAct[], steps: readonly Step[]): boolean {
  const { step, act: declared } = option
  if (!isAhead(act, option)) return false
  if (step.peran === 'sistem') {
    // beside an officer's step the system's one is a short cut that may never come, unless it stands in for a party
    const isWork = (one: Step) =>
      isPeranPetugas(one.peran) &&
      tanpaOf(one) === null &&
      acts.some((own) => own.tindakan === one.tindakan && !own.aside)
    return step.ke !== step.dari && (tanpaOf(step) !== null || !steps.some(isWork))
  }
  // the cases of a list wait on the page of that list
  if (declared.through) return true
  return findTurns(act, [declared]).some((turn) => turn.steps.includes(step))
}

/** The open cases that break the property on some installation, one example for each place and fault. */
function findFaults(kind: Kind, graph: Graph): string[] {
  const faults = new Map<string, string>()
  const seen = new Set<string>()
  for (const [n, luar] of INSTALLATIONS.entries()) {
    const whole = kind.steps.map((step) => Number(isOn(step, luar))).join('')
    if (seen.has(whole)) continue
    seen.add(whole)
    const ending = findEnding(kind, graph, n)
    for (const [key, { state, outlooks }] of graph) {
      const outlook = outlooks.get(signatureOf(kind, state, n))
      if (!(state.status in kind.tempo) || !outlook) continue
      const isTold = outlook.missing.length > 0
      const isAbsent = (peran: string) => luar.some((pihak) => PIHAK_OF[peran] === pihak)
      const found = [
        !ending.has(key) && 'reaches no end',
        !outlook.isQueued && !isTold && 'waits for nobody, and the head is not told',
        outlook.missing.some(isAbsent) && 'asks for somebody of an absent party',
      ]
      for (const fault of found.filter(Boolean)) {
        const place = `${state.jalur} ${state.status} ${fault}`
        if (!faults.has(place)) faults.set(place, `${fault}: ${key}; without ${luar.join() || 'nobody'}`)
      }
    }
  }
  return [...faults.values()]
}

/** The cases from which an end is reached on one installation, if the head appoints whom the home page names. */
function findEnding(kind: Kind, graph: Graph, n: number, mayAppoint = true): Set<string> {
  const before = new Map<string, string[]>([...graph.keys()].map((key) => [key, []]))
  const ending = new Set<string>()
  for (const [key, { state, outlooks }] of graph) {
    const outlook = outlooks.get(signatureOf(kind, state, n))
    if (state.status !== 'belum_ada' && !(state.status in kind.tempo)) ending.add(key)
    else if (outlook && (mayAppoint || outlook.missing.length === 0))
      for (const next of outlook.ahead) before.get(next)?.push(key)
  }
  for (const key of ending) for (const earlier of before.get(key) ?? []) ending.add(earlier)
  return ending
}

/** The parts that the five may have had in these cases. */
function historiesOf(graphs: readonly Graph[]): State['pelaku'][] {
  const states = graphs.flatMap((graph) => [...graph.values()].map(({ state }) => state))
  const bare = states.map((state) => ({ ...state, jalur: '', status: '', asal: '', paraf: [], sekali: [] }))
  return [...new Map(bare.map((state) => [keyOf(state), state.pelaku])).values()]
}

/** These share their classes with the case that they belong to, so they are explored after it. */
const CHILDREN: readonly string[] = ['rujukan', 'keberatan']
const graphs = new Map<string, Graph>()
for (const { kind, acts } of KINDS.filter((one) => !CHILDREN.includes(one.kind.jenis)))
  graphs.set(kind.jenis, explore(kind, acts, [{}]))
for (const jenis of CHILDREN)
  for (const { kind, acts } of KINDS.filter((one) => one.kind.jenis === jenis)) {
    const roots = [...graphs].flatMap(([own, graph]) => (own === 'pengaduan' ? [] : [graph]))
    graphs.set(jenis, explore(kind, acts, historiesOf(roots)))
  }

for (const { kind } of KINDS)
  test(`${kind.jenis}: every open case stands in a queue and can end, or the head is told whom to appoint`, (t) => {
    const graph: Graph = graphs.get(kind.jenis) ?? new Map()
    t.diagnostic(`${graph.size} cases`)
    const reached = new Set([...graph.values()].map(({ state }) => state.status))
    const unseen = Object.keys(kind.tempo).filter((status) => !reached.has(status))
    assert.deepEqual([...unseen.map((status) => `never reached: ${status}`), ...findFaults(kind, graph)], [])
  })

const ALONE = INSTALLATIONS.findIndex((luar) => luar.length === PIHAK.length)

for (const { kind } of KINDS.filter((one) => !CHILDREN.includes(one.kind.jenis)))
  test(`${kind.jenis}: with nobody else, the five end a case that nobody has touched without appointing anybody`, () => {
    const graph: Graph = graphs.get(kind.jenis) ?? new Map()
    const ending = findEnding(kind, graph, ALONE, false)
    const fresh = [...graph].filter(
      ([, { state }]) => state.status in kind.tempo && Object.keys(state.pelaku).length === 0,
    )
    assert.deepEqual(
      fresh.map(([key]) => key).filter((key) => !ending.has(key)),
      [],
    )
  })

test('five are enough for a refusal and its appeal; after a second visit the head is told to find a reviewer', () => {
  const refused = { head: 'kepala_opd', first: 'lapangan', second: 'verifikator' }
  const found = KINDS.find(({ kind }) => kind.jenis === 'keberatan')
  assert.ok(found)
  const graph: Graph = graphs.get('keberatan') ?? new Map()
  const keyFor = (pelaku: State['pelaku']) =>
    keyOf({ jalur: 'daerah', status: 'diajukan', asal: '', kode_desa: DESA, pelaku, paraf: [], sekali: [] })
  assert.ok(findEnding(found.kind, graph, ALONE, false).has(keyFor(refused)))
  const twice = graph.get(keyFor({ ...refused, third: 'lapangan' }))
  assert.ok(twice)
  assert.deepEqual(twice.outlooks.get(signatureOf(found.kind, twice.state, ALONE))?.missing, ['verifikator'])
})

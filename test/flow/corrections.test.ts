import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findWords } from '../../src/platform/lib/language.ts'
import { kindsOf, officeActsOf } from '../../src/core/perkara/office/declared.ts'
import type { CaseAct } from '../../src/core/perkara/act.ts'
import { type Correction, correctionOf } from '../../src/core/perkara/undo/correction.ts'
import { TAKE_BACK } from '../../src/core/perkara/undo/standing.ts'
import { type Step, stepsOfAct } from '../../src/core/perkara/steps.ts'
import { ACTS } from '../../src/main/assembly/features.ts'
import { isOfficer } from '../support/acts/walk.ts'

const onCases = kindsOf(ACTS).flatMap(({ acts }) => acts)
const office = officeActsOf(ACTS)
const byOfficers = (act: CaseAct) =>
  stepsOfAct(act).filter(({ peran }) => isOfficer(peran) || peran === 'luar')

/** Every officer's act, and of one on a case every step, with what it declares. */
const DECLARED = [
  ...onCases.flatMap((act) =>
    byOfficers(act).map((step) => ({
      name: `${step.jenis}/${step.tindakan} ${step.dari}>${step.ke}`,
      step,
      correction: correctionOf(act, step),
    })),
  ),
  ...office.map(({ noun, tindakan, correction }) => ({
    name: `${noun}/${tindakan}`,
    step: undefined,
    correction: correction as Correction | undefined,
  })),
]

function findFaults(
  isFaulty: (correction: Correction | undefined, step: Step | undefined) => boolean,
): string[] {
  return [
    ...new Set(DECLARED.filter(({ correction, step }) => isFaulty(correction, step)).map(({ name }) => name)),
  ]
}

function findCaseAct(name: string, jenis: string | undefined): CaseAct | undefined {
  const full = name.includes('/') ? name : `${jenis}/${name}`
  return onCases.find(({ kind, tindakan }) => `${kind.jenis}/${tindakan}` === full)
}

/** An officer can take it on the case as the step left it, or it begins a new case. */
function canFollow(act: CaseAct, step: Step | undefined): boolean {
  return byOfficers(act).some(
    ({ jenis, jalur, dari }) =>
      jenis !== step?.jenis || dari === 'belum_ada' || (jalur === step.jalur && dari === step.ke),
  )
}

test('every act of an officer says how it is corrected', () => {
  assert.ok(onCases.length > 80 && office.length > 150)
  assert.deepEqual(
    findFaults((correction) => correction === undefined),
    [],
  )
})

test('an act that is named as the correction exists, and an officer can take it next', () => {
  const faults = findFaults((correction, step) => {
    if (typeof correction !== 'object' || !('by' in correction)) return false
    const onCase = findCaseAct(correction.by, step?.jenis)
    return onCase ? !canFollow(onCase, step) : office.every(({ tindakan }) => tindakan !== correction.by)
  })
  assert.deepEqual(faults, [])
})

test('a step that is corrected by doing it again can be done again', () => {
  const faults = findFaults((correction, step) => {
    const act = step && findCaseAct(step.tindakan, step.jenis)
    return correction === 'again' && act !== undefined && (step?.syarat === 'sekali' || !canFollow(act, step))
  })
  assert.deepEqual(faults, [])
})

test('a take-back leads to the status before the step, and needs the same humans', () => {
  const faults = findFaults((correction, step) => {
    if (correction !== 'takeBack') return false
    const takeBack = step && step.dari !== 'belum_ada' && findCaseAct(TAKE_BACK, step.jenis)
    if (!takeBack) return true
    const humansOf = (one: Step) => [one.jalur, one.peran, one.kelas, one.peran_kedua, one.kelas_kedua].join()
    const back = stepsOfAct(takeBack).filter(
      (one) =>
        one.dari === step.ke && one.ke === step.dari && one.jalur === step.jalur && one.peran === step.peran,
    )
    // a row for one officer beside it would let the database accept a take-back without the second
    const isWeaker = step.peran_kedua !== '' && back.some(({ peran_kedua }) => peran_kedua === '')
    return isWeaker || !back.map(humansOf).includes(humansOf(step))
  })
  assert.deepEqual(faults, [])
})

test('a final act gives its reason, and a text that is named exists', () => {
  const faults = findFaults((correction) => {
    if (typeof correction !== 'object') return false
    return !findWords(`koreksi.${'final' in correction ? correction.final : (correction.text ?? 'by')}`)
  })
  assert.deepEqual(faults, [])
})

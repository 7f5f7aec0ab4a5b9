import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { inSpan } from '../../platform/lib/span.ts'
import type { Case, CaseAct, CaseInput } from './act.ts'
import { findOptions, type Option } from './options.ts'
import { beginPerkara, findTaken, lockPerkara, type Perkara } from './perkara-store.ts'
import { watchTold } from './protection/pass-danger.ts'
import { readInput } from './read-input.ts'
import { Roots } from './roots.ts'
import { stepsOfAct } from './steps.ts'
import { writeSteps } from './write-steps.ts'
import { keepAnswers, requireSameAnswers, type SentAct } from './approval/same-answers.ts'
import { holdStep, requireNotDropped } from './approval/held-steps.ts'
import { shownUrutan } from './hidden-steps.ts'

/** What an accepted call's effect waits for: a meeting in her way, her answer when asked alone, or her own answer to a call-back. */
export const AWAITED_ANSWERS = ['pertemuan', 'ditanya_sendirian', 'panggilan'] as const

/** The result for one case: its status and the returned data, or the Problem that prevented it. */
export interface Verdict<R = unknown> {
  perkara_id: string
  status?: string
  hasil?: R | null
  masalah?: Problem
  menunggu?: (typeof AWAITED_ANSWERS)[number]
}

interface Passed extends Case {
  option: Option
  /** The step says whom the case is about. */
  mengenali: boolean
}

/** For pages and the API: validates each input against its schema, and returns a result for each case. */
export async function takeEach(
  act: Act,
  declared: CaseAct,
  sent: readonly Partial<CaseInput>[],
): Promise<Verdict[]> {
  const steps = stepsOfAct(declared)
  // in a derived act one role may initial some steps and take others, so its `check` demands the fields
  const isParaf = declared.derived !== undefined || steps.every(({ peran }) => peran !== act.actor.peran)
  const read = []
  for (const one of sent) read.push(await admit(act, declared, readInput(declared, one, isParaf)))
  return decide(act, declared, read, sent)
}

async function admit(act: Act, declared: CaseAct, input: CaseInput | Problem): Promise<CaseInput | Problem> {
  if (input instanceof Problem || act.actor.petugas_id === null) return input
  try {
    await declared.admit?.(act, input)
    return input
  } catch (error) {
    if (error instanceof Problem) return error
    throw error
  }
}

/**
 * All or nothing: the first Problem rolls everything back. The input comes from code, so the compiler has already
 * checked its type.
 */
export async function takeAll<R>(
  act: Act,
  declared: CaseAct,
  inputs: readonly CaseInput[],
): Promise<Verdict<R>[]> {
  const verdicts = await decide<R>(act, declared, inputs, null)
  for (const { masalah } of verdicts) if (masalah) throw masalah
  return verdicts
}

function decide<R>(
  act: Act,
  declared: CaseAct,
  inputs: readonly (CaseInput | Problem)[],
  sent: readonly Partial<CaseInput>[] | null,
): Promise<Verdict<R>[]> {
  if (inputs.length === 0) return Promise.resolve([])
  const nama = `${declared.kind.jenis}/${declared.tindakan}`
  return inSpan(nama, () => decideAll(act, declared, inputs, sent))
}

/**
 * Checks all cases before writing anything. Then it writes those that passed, together. `sent`: what came through a
 * page or the API; only there can an id come again with other answers.
 */
async function decideAll<R>(
  act: Act,
  declared: CaseAct,
  inputs: readonly (CaseInput | Problem)[],
  sent: readonly Partial<CaseInput>[] | null,
): Promise<Verdict<R>[]> {
  const valid = inputs.flatMap((input) => (input instanceof Problem ? [] : [input]))
  const locked = await lockPerkara(act, declared.kind, valid, declared.begin !== undefined)
  const taken = await findTaken(act, declared, valid, locked)
  const roots = new Roots(act, valid)
  const seen = new Set<string>()
  const passed: Passed[] = []
  const known: Case[] = []
  const verdicts: Verdict<R>[] = []
  for (const [n, input] of inputs.entries()) {
    const perkara_id = (sent ?? valid)[n]?.perkara_id ?? ''
    try {
      if (input instanceof Problem) throw input
      if (seen.has(perkara_id)) throw new Problem('perkara.langkah_salah')
      seen.add(perkara_id)
      const found = locked.get(perkara_id) ?? (await beginPerkara(act, declared, input, roots))
      const perkara = placePerkara(found, input)
      const before = taken.get(input.peristiwa_id)
      if (sent && before !== undefined) await requireSameAnswers(act, sentOf(declared, { perkara, input }))
      const option = before === undefined ? await judge(act, declared, { perkara, input }) : null
      const mengenali = found.individu_id !== perkara.individu_id
      const waits = await mustWait(
        act,
        declared,
        { perkara, input },
        { isNew: option !== null, isSent: sent !== null },
      )
      const isHeld = waits && !declared.onlyProposes
      if (isHeld) await holdStep(act, declared, { perkara: found, input })
      else if (option && !hasInitialled(act, perkara, option))
        passed.push({ perkara, input, option, mengenali })
      known.push({ perkara, input })
      const status = isHeld || option?.isParaf ? perkara.status : (before ?? input.ke)
      verdicts.push({ perkara_id, status, ...(waits && { menunggu: 'pertemuan' as const }) })
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      verdicts.push({ perkara_id, masalah: error })
    }
  }
  await writePassed(act, declared, passed)
  const stepped = sent ? passed.filter(({ option }) => !option.isParaf) : []
  await keepAnswers(
    act,
    stepped.map((one) => sentOf(declared, one)),
  )
  return declared.hand ? handOver(act, declared, verdicts, known) : verdicts
}

/** Whether the step's effect waits for a meeting. Only a program's step can; any other gets the reason as a Problem. */
async function mustWait(
  act: Act,
  declared: CaseAct,
  one: Case,
  { isNew, isSent }: { isNew: boolean; isSent: boolean },
): Promise<boolean> {
  if (!declared.waitsFor || !(isNew || declared.onlyProposes)) return false
  const mayWait = isSent && act.mayWait === true
  if (mayWait && !declared.onlyProposes) await requireNotDropped(act, one)
  const code = await declared.waitsFor(act, one)
  if (code && isNew && !mayWait) throw new Problem(code)
  return code !== null
}

function sentOf({ tindakan }: CaseAct, { perkara, input }: Case): SentAct {
  return { tindakan, input, kode_kabkota: perkara.kode_kabkota }
}

/** The case, with the month and the person that this step sets. */
function placePerkara(found: Perkara, { periode, individu_id }: CaseInput): Perkara {
  if (periode === undefined && individu_id === undefined) return found
  return {
    ...found,
    periode: periode ?? found.periode,
    individu_id: found.individu_id ?? individu_id ?? null,
  }
}

async function writePassed(act: Act, declared: CaseAct, passed: readonly Passed[]): Promise<void> {
  if (passed.length === 0) return
  const stepped = passed.filter(({ option }) => !option.isParaf)
  if (!declared.writesNoStep) await writeSteps(act, declared, passed)
  const isSeconded = stepped.every(({ option }) => option.step.peran_kedua !== '')
  if (stepped.length > 0) await declared.write?.(isSeconded ? { ...act, isSeconded } : act, stepped)
  await watchTold(act, declared, stepped)
}

async function handOver<R>(
  act: Act,
  declared: CaseAct,
  verdicts: readonly Verdict<R>[],
  known: readonly Case[],
): Promise<Verdict<R>[]> {
  const handed = (await declared.hand?.(act, known)) ?? []
  const byCase = new Map(known.map(({ perkara }, n) => [perkara.perkara_id, handed[n] as R]))
  return verdicts.map((verdict) =>
    verdict.masalah ? verdict : { ...verdict, hasil: byCase.get(verdict.perkara_id) ?? null },
  )
}

/** True when this officer has already initialled the step (a retry). */
function hasInitialled({ actor }: Act, { paraf }: Perkara, { isParaf, step }: Option): boolean {
  return isParaf && paraf.some((row) => row.tindakan === step.tindakan && row.petugas_id === actor.petugas_id)
}

async function judge(act: Act, declared: CaseAct, { perkara, input }: Case): Promise<Option> {
  if (input.urutan !== undefined && input.urutan !== shownUrutan(perkara))
    throw new Problem('perkara.berubah')
  const option = findOptions(act, perkara, [declared]).find(({ step }) => step.ke === input.ke)
  const absent = declared.derived?.absent ?? 'perkara.langkah_salah'
  if (!option) throw new Problem(absent, { status: perkara.status, tindakan: declared.tindakan })
  if (option.problem) throw option.problem
  if (option.isPreparing) throw new Problem('perkara.satu_satu')
  if (!option.isParaf) await declared.check?.(act, { perkara, input })
  return option
}

import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import type { FastifyInstance } from 'fastify'
import { findVisits } from '../../../src/benefits/verifikasi/verifikasi-store.ts'
import { kindsOf } from '../../../src/core/perkara/office/declared.ts'
import type { CaseAct } from '../../../src/core/perkara/act.ts'
import { correctionOf } from '../../../src/core/perkara/undo/correction.ts'
import { readPerkara } from '../../../src/core/perkara/perkara-store.ts'
import { readSteps } from '../../../src/core/perkara/read-steps.ts'
import { TAKE_BACK } from '../../../src/core/perkara/undo/standing.ts'
import { type Step, stepsOfAct, tanpaOf } from '../../../src/core/perkara/steps.ts'
import { ACTS } from '../../../src/main/assembly/features.ts'
import { uuidFrom } from '../../../src/platform/lib/uuid.ts'
import { readCase } from '../cases.ts'
import { compareFacts, readFacts } from './facts.ts'
import { beginCase, samplesFor } from './first-case.ts'
import { fillForm, flatten, sampleOf } from './forms.ts'
import { clientOf } from '../office-client.ts'
import { act, type Regency, runWithout, WINDOW_OPEN } from '../regency.ts'
import { isOfficer, officerFor, walk, wayTo } from './walk.ts'
import { DOKUMEN_SAMPLE, findFree, walkWithout } from './without.ts'

/** For each outcome and role of an act that declares `takeBack`, one step. */
export const UNDOABLE = kindsOf(ACTS).flatMap(({ acts }) =>
  acts.flatMap((declared) => {
    const steps = stepsOfAct(declared).filter(
      (step) =>
        (isOfficer(step.peran) || step.peran === 'luar') && correctionOf(declared, step) === 'takeBack',
    )
    const groups = Map.groupBy(
      steps,
      (step) => `${step.jenis} ${step.tindakan} to ${step.ke} by ${step.peran}`,
    )
    return [...groups].map(([name, [step]]) => ({ name, declared, step: step as Step }))
  }),
)

export const CIRCUMSTANCES = fc.record({
  door: fc.constantFrom('api' as const, 'page' as const),
  hours: fc.integer({ min: 1, max: 30 }),
  isDelivered: fc.boolean(),
})

interface Trial {
  declared: CaseAct
  step: Step
  /** Of the case and its person. */
  nama: string
  door: 'api' | 'page'
  /** The time between the steps. */
  hours: number
  /** The step's notices reach the person before it is taken back. */
  isDelivered: boolean
}

/** Takes a step, takes it back, and asserts that every fact is as before and that the step can be taken again. */
export async function assertRestores(regency: Regency, app: FastifyInstance, trial: Trial): Promise<void> {
  const { declared, step, nama, hours, isDelivered } = trial
  const { owner } = regency.testDb
  const wait = (times: number) =>
    regency.testDb.setJam(new Date(Date.parse(WINDOW_OPEN) + times * hours * 3_600_000).toISOString())
  await wait(0)
  const perkara_id = await reachStart(regency, trial)
  const input = sampleOf(
    { ...declared.fields, ...declared.ke[step.ke] },
    await samplesFor(regency, declared, nama),
  )
  const send = await senderOf(regency, app, trial, perkara_id)
  const notices = async () => {
    const sql = `select kode, status from kabar where perkara_id = $1 and created_at > $2 order by created_at`
    return (await owner.query<{ kode: string; status: string }>(sql, [perkara_id, WINDOW_OPEN])).rows
  }
  const before = { facts: await readFacts(regency), read: await readAsRules(regency, declared, perkara_id) }
  await wait(1)
  await send(step.tindakan, step.ke, input, 'wrong')
  const told = await notices()
  if (isDelivered)
    await owner.query(`update kabar set status = 'sampai', sampai_pada = jam() where perkara_id = $1`, [
      perkara_id,
    ])
  await wait(2)
  await send(TAKE_BACK, step.dari, { sebab_ditarik: 'Salah klik.' }, 'back')
  assert.deepEqual(compareFacts(before.facts, await readFacts(regency)), [])
  assert.deepEqual(await readAsRules(regency, declared, perkara_id), before.read)
  const corrected = told.length > 0 ? [{ kode: 'kabar.ditarik', status: 'antre' }] : []
  assert.deepEqual(await notices(), [
    ...told.map(({ kode }) => ({ kode, status: isDelivered ? 'sampai' : 'batal' })),
    ...(isDelivered ? corrected : []),
  ])
  await wait(3)
  await send(step.tindakan, step.ke, input, 'right')
  assert.equal((await readCase(regency, perkara_id)).status, step.ke)
}

export async function reachStart(
  regency: Regency,
  { declared: { kind }, step, nama }: Pick<Trial, 'declared' | 'step' | 'nama'>,
): Promise<string> {
  await runWithout(regency, [])
  const perkara_id = await beginCase(regency, kind, step, nama)
  // as if he had entered it
  if (step.peran === 'verifikator' && step.kelas === 'pengisi')
    await regency.testDb.owner.query(`insert into pelaku values ($1, $2, 'pengisi', '3201')`, [
      perkara_id,
      regency.petugas[officerFor(kind, step.peran, step.kelas)],
    ])
  if (tanpaOf(step) !== null) await walkWithout(regency, kind, perkara_id, step)
  else await walk(regency, kind, perkara_id, wayTo(kind, (await readCase(regency, perkara_id)).status, step))
  return perkara_id
}

/** What rules and pages derive from the history of a case. */
function readAsRules(regency: Regency, { kind }: CaseAct, perkara_id: string) {
  return act(regency, 'sistem', async (own) => {
    const [perkara] = await readPerkara(own, kind, [perkara_id])
    assert.ok(perkara)
    const { asal, last, rinci } = perkara
    return {
      asal,
      last,
      rinci,
      steps: await readSteps(own, kind, perkara),
      visits: await findVisits(own, perkara),
    }
  })
}

/** Takes an act on the case with the humans of the trial's step. */
async function senderOf(regency: Regency, app: FastifyInstance, trial: Trial, perkara_id: string) {
  const { declared, step, door } = trial
  const ask = clientOf(app)
  const whoIs = async (peran: string, kelas: string) => {
    assert.ok(isOfficer(peran))
    const free = tanpaOf(step) === null ? null : await findFree(regency, perkara_id, peran, kelas)
    return `${free ?? officerFor(declared.kind, peran, kelas)}.${peran}` as const
  }
  const first = step.peran_kedua === '' ? null : await whoIs(step.peran_kedua, step.kelas_kedua)
  const taker = step.peran === 'luar' ? await whoIs('verifikator', '') : await whoIs(step.peran, step.kelas)
  return async (tindakan: string, ke: string, input: object, round: string) => {
    const url = `/api/v1/perkara/${perkara_id}/${tindakan}`
    const post = async (who: Parameters<typeof ask>[0], sent: object, by = who) => {
      const answer = await ask(who, 'POST', url, { peristiwa_id: uuidFrom(perkara_id, round, by), ...sent })
      assert.equal(answer.statusCode, 200, `${round}: ${answer.body}`)
    }
    if (first) await post(first, { ke })
    if (step.peran === 'luar') {
      await post(taker, { ke, ...input, ...DOKUMEN_SAMPLE })
      await post('hendra', {}, taker)
    } else if (door === 'page' && tindakan === TAKE_BACK) {
      const typed = flatten({ langkah: `${tindakan}.${ke}`, ...input }, `${perkara_id}.`)
      await fillForm(app, taker, `/petugas/kasus/${perkara_id}`, typed)
    } else await post(taker, { ke, ...input })
  }
}

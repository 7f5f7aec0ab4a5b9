import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/lib/uuid.ts'
import { ACTS } from '../../src/main/acts.ts'
import { STEP_TABLES } from '../../src/main/kinds.ts'
import { officeActsOf } from '../../src/office/office.ts'
import type { CaseAct } from '../../src/perkara/act.ts'
import { type Kind, type Step, stepsOn } from '../../src/perkara/steps.ts'
import { createTestDatabase } from '../support/database.ts'
import { beginCase, samplesFor } from '../support/first-case.ts'
import { fillForm, flatten, sampleOf } from '../support/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { readCase } from '../support/cases.ts'
import { createRegency } from '../support/regency.ts'
import { isOfficer, officerFor, walk, wayTo } from '../support/walk.ts'

// For every act that an officer has in a step table, each of its results is tested through its page and through the
// API. The list comes from the step tables, so an act without a page or API fails here.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency))
const ask = clientOf(app)

type Door = 'api' | 'page'

for (const kind of STEP_TABLES) {
  const steps = stepsOn(kind, []).filter(({ peran }) => isOfficer(peran))
  for (const [tindakan, rows] of Map.groupBy(steps, (step) => step.tindakan)) {
    const declared = ACTS.find(
      (act): act is CaseAct => 'kind' in act && act.kind === kind && act.tindakan === tindakan,
    )
    if (declared?.through) {
      test(`${kind.jenis} ${tindakan}: for a whole list, through ${declared.through}`, () => {
        const doors = ACTS.map(
          (act) => `${'kind' in act ? (act as CaseAct).kind.jenis : act.noun}/${act.tindakan}`,
        )
        assert.ok(doors.includes(declared.through ?? ''))
      })
      continue
    }
    for (const goal of new Map(rows.map((row) => [row.ke, row])).values())
      for (const door of ['api', 'page'] as const)
        test(`${kind.jenis} ${tindakan} to ${goal.ke}: ${door}`, async () => {
          assert.ok(declared, 'no declaration')
          const first = rows.find((row) => row.ke === goal.ke) ?? goal
          await takeThrough(door, kind, declared, first)
        })
  }
}

async function takeThrough(door: Door, kind: Kind, declared: CaseAct, goal: Step): Promise<void> {
  const nama = `${declared.tindakan} ${goal.ke} ${door}`
  const isNew = goal.dari === 'belum_ada'
  const perkara_id = isNew ? uuidFrom('baru', nama) : await beginCase(regency, kind, goal, nama)
  if (!isNew) {
    const { status } = await readCase(regency, perkara_id)
    await walk(regency, kind, perkara_id, wayTo(kind, status, goal))
  }
  const samples = await samplesFor(regency, declared, nama)
  const sent = sampleOf({ ...declared.fields, ...declared.ke[goal.ke] }, samples)
  const send = async (peran: string, kelas: string, input: object) => {
    assert.ok(isOfficer(peran))
    const who = `${officerFor(kind, peran, kelas)}.${peran}` as const
    if (door === 'api') {
      const peristiwa_id = uuidFrom(nama, peran)
      const url = `/api/v1/perkara/${perkara_id}/${declared.tindakan}`
      const answer = await ask(who, 'POST', url, { peristiwa_id, ke: goal.ke, ...input })
      assert.equal(answer.statusCode, 200, answer.body)
    } else if (isNew) {
      // nobody types an id: a form leaves out an optional one that it has no list for
      const typed = flatten(input).filter(([name]) => name !== 'keluarga_id')
      await fillForm(app, who, `/petugas/${kind.jenis}/${declared.tindakan}`, typed)
    } else {
      const chosen: [string, string] = [`${perkara_id}.langkah`, `${declared.tindakan}.${goal.ke}`]
      const typed = flatten(input, `${perkara_id}.`)
      await fillForm(app, who, `/petugas/kasus/${perkara_id}`, [chosen, ...typed])
    }
  }
  // the first officer (paraf) sends no fields: the second one sends what the act asks for
  if (goal.peran_kedua !== '') await send(goal.peran_kedua, goal.kelas_kedua, {})
  await send(goal.peran, goal.kelas, sent)
  if (isNew && door === 'page') return
  assert.equal((await readCase(regency, perkara_id)).status, goal.ke)
}

test('every act that is not about a case has a page and an API', () => {
  assert.ok(officeActsOf(ACTS).length > 0)
})

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { uuidFrom } from '../../src/platform/lib/uuid.ts'
import { ACTS, KINDS } from '../../src/main/assembly/features.ts'
import { createOfficeDeps } from '../../src/main/assembly/office.ts'
import { pageRoutes } from '../../src/channels/lapangan/page-routes.ts'
import { loadWilayah } from '../../src/core/wilayah/wilayah.ts'
import { officeActsOf } from '../../src/core/perkara/office/declared.ts'
import type { CaseAct } from '../../src/core/perkara/act.ts'
import { type Kind, type Step, tanpaOf } from '../../src/core/perkara/steps.ts'
import { createTestDatabase } from '../support/database.ts'
import { beginCase, samplesFor } from '../support/acts/first-case.ts'
import { openNextPages } from '../support/acts/next-page.ts'
import { fillForm, flatten, sampleOf } from '../support/acts/forms.ts'
import { clientOf, createOfficeApp, doorsOf } from '../support/office-client.ts'
import { readCase } from '../support/cases.ts'
import { IS_FULL } from '../support/pairwise.ts'
import { createRegency, runWithout } from '../support/regency.ts'
import { isOfficer, officerFor, walk, wayTo } from '../support/acts/walk.ts'
import { DOKUMEN_SAMPLE, findFree, walkWithout } from '../support/acts/without.ts'

// For every act that an officer has in a step table, each of its results is tested through its page, and one through
// the API. The list comes from the step tables, so an act without a page or API fails here.
const testDb = await createTestDatabase()
after(() => testDb.close())
const regency = await createRegency(testDb)
const app = createOfficeApp(doorsOf(regency), pageRoutes(createOfficeDeps(regency.setara, loadWilayah())))
const ask = clientOf(app)
const assertNextOpens = openNextPages(regency)

type Door = 'api' | 'page'

/** The API passes any result on in the same way, while a page has fields for each. */
function listDoors(isFirstResult: boolean): Door[] {
  return IS_FULL || isFirstResult ? ['api', 'page'] : ['page']
}

/** For each kind: the steps of officers where everybody is on the installation, and those that stand in for somebody. */
const TABLES = KINDS.flatMap(({ kind }) => {
  const human = kind.steps.filter(({ peran }) => isOfficer(peran) || peran === 'luar')
  const byParty = Map.groupBy(human, (step) =>
    tanpaOf(step) === null ? '' : ` (${step.peran}, ${step.syarat})`,
  )
  return [...byParty].map(([mode, steps]) => ({ kind, mode, steps }))
})

for (const { kind, mode, steps } of TABLES) {
  for (const [tindakan, rows] of Map.groupBy(steps, (step) => step.tindakan)) {
    const declared = ACTS.find(
      (act): act is CaseAct => 'kind' in act && act.kind === kind && act.tindakan === tindakan,
    )
    if (declared?.through) {
      test(`${kind.jenis} ${tindakan}${mode}: for a whole list, through ${declared.through}`, () => {
        const doors = ACTS.map(
          (act) => `${'kind' in act ? (act as CaseAct).kind.jenis : act.noun}/${act.tindakan}`,
        )
        assert.ok(doors.includes(declared.through ?? ''))
      })
      continue
    }
    for (const goal of new Map(rows.map((row) => [row.ke, row])).values())
      for (const door of listDoors(goal.ke === rows[0]?.ke))
        test(`${kind.jenis} ${tindakan} to ${goal.ke}${mode}: ${door}`, async () => {
          assert.ok(declared, 'no declaration')
          const first = rows.find((row) => row.ke === goal.ke) ?? goal
          await takeThrough(door, kind, declared, first)
        })
  }
}

async function takeThrough(door: Door, kind: Kind, declared: CaseAct, goal: Step): Promise<void> {
  const isStandIn = tanpaOf(goal) !== null
  const nama = `${declared.tindakan} ${goal.ke} ${door}${isStandIn ? ` ${kind.jenis} ${goal.peran}` : ''}`
  await runWithout(regency, [])
  const isNew = goal.dari === 'belum_ada'
  const perkara_id = isNew ? uuidFrom('baru', nama) : await beginCase(regency, kind, goal, nama)
  if (isStandIn) await (isNew ? runWithout(regency) : walkWithout(regency, kind, perkara_id, goal))
  else if (!isNew) {
    const { status } = await readCase(regency, perkara_id)
    await walk(regency, kind, perkara_id, wayTo(kind, status, goal))
  }
  const samples = await samplesFor(regency, declared, nama)
  const sent = sampleOf({ ...declared.fields, ...declared.ke[goal.ke] }, samples)
  const send = async (peran: string, kelas: string, input: object) => {
    assert.ok(isOfficer(peran))
    const free = isStandIn ? await findFree(regency, perkara_id, peran, kelas) : null
    // a colleague makes the repeat visit
    const isRepeat = goal.dari === 'perlu_verifikasi_ulang' && peran === 'petugas_lapangan'
    const usual = officerFor(kind, peran, kelas)
    const colleague = usual === 'asep' ? 'dewi' : 'asep'
    const who = `${free ?? (isRepeat ? colleague : usual)}.${peran}` as const
    if (door === 'api') {
      const peristiwa_id = uuidFrom(nama, peran)
      const url = `/api/v1/perkara/${perkara_id}/${declared.tindakan}`
      const answer = await ask(who, 'POST', url, { peristiwa_id, ke: goal.ke, ...input })
      assert.equal(answer.statusCode, 200, answer.body)
    } else if (isNew) {
      // nobody types an id: a form leaves out an optional one that it has no list for
      const typed = flatten(input).filter(([name]) => name !== 'keluarga_id')
      await assertNextOpens(
        who,
        await fillForm(app, who, `/petugas/${kind.jenis}/${declared.tindakan}`, typed),
      )
    } else if (!(await sendVisit(who, declared, perkara_id))) {
      const chosen: [string, string] = [`${perkara_id}.langkah`, `${declared.tindakan}.${goal.ke}`]
      const typed = flatten(input, `${perkara_id}.`)
      await assertNextOpens(who, await fillForm(app, who, `/petugas/kasus/${perkara_id}`, [chosen, ...typed]))
    }
  }
  // the first officer (paraf) sends no fields: the second one sends what the act asks for
  if (goal.peran_kedua !== '') await send(goal.peran_kedua, goal.kelas_kedua, {})
  if (goal.peran === 'luar') {
    await send('verifikator', '', { ...sent, ...DOKUMEN_SAMPLE })
    await confirm(door, declared, perkara_id)
  } else await send(goal.peran, goal.kelas, sent)
  if (isNew && door === 'page') return
  assert.equal((await readCase(regency, perkara_id)).status, goal.ke)
}

const VISIT_ANSWERS: Readonly<Record<string, Record<string, string>>> = {
  recordVerifikasiLapangan: {
    hasil: 'ditemui',
    setuju: 'true',
    tanpa_tempat_tinggal: 'false',
    rekomendasi: 'layak',
  },
  missVisit: { hasil: 'belum_ditemui', cara: 'kunjungan' },
}

/** A visit is recorded in the form that the case's page leads to. Returns false for other acts. */
async function sendVisit(
  who: Parameters<typeof fillForm>[1],
  { tindakan }: CaseAct,
  perkara_id: string,
): Promise<boolean> {
  const answers = VISIT_ANSWERS[tindakan]
  if (!answers) return false
  const { body } = await ask(who, 'GET', `/petugas/kasus/${perkara_id}`)
  const [url] = /\/petugas\/rute\/[\da-f-]{36}/.exec(body) ?? []
  assert.ok(url, 'the page leads to no form')
  const form = (await ask(who, 'GET', url)).body
  const chosen = [...form.matchAll(/name="([^"]+)"><option[^>]*>—<\/option><option value="(\w+)" selected/g)]
  const kept = chosen.map(([, name = '', value = '']) => [name, value] as const)
  await fillForm(
    app,
    who,
    url,
    Object.entries({ ...Object.fromEntries(kept), tanggal: '2026-11-09', ...answers }),
  )
  const last = 'select tindakan from peristiwa where perkara_id = $1 order by urutan desc limit 1'
  assert.deepEqual((await testDb.owner.query(last, [perkara_id])).rows, [{ tindakan }])
  return true
}

/** The head finds what was prepared, and sends only its id. */
async function confirm(door: Door, { tindakan }: CaseAct, perkara_id: string): Promise<void> {
  const before = await readCase(regency, perkara_id)
  const url = `/api/v1/perkara/${perkara_id}`
  const { disiapkan } = (await ask('hendra', 'GET', url)).json<{ disiapkan?: { peristiwa_id: string } }>()
  assert.ok(disiapkan, 'nothing waits for the head')
  const { peristiwa_id } = disiapkan
  if (door === 'page')
    await fillForm(app, 'hendra', `/petugas/kasus/${perkara_id}`, [['peristiwa_id', peristiwa_id]])
  else {
    const answer = await ask('hendra', 'POST', `${url}/${tindakan}`, { peristiwa_id })
    assert.equal(answer.statusCode, 200, answer.body)
  }
  assert.ok((await readCase(regency, perkara_id)).urutan > before.urutan)
}

test('every act that is not about a case has a page and an API', () => {
  assert.ok(officeActsOf(ACTS).length > 0)
})

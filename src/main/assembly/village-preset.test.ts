import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { root } from '../../../test/support/cluster.ts'
import LAPTOP from '../../platform/lib/words/laptop.json' with { type: 'json' }
import { PIHAK } from '../../platform/db/installation/pihak.ts'
import { isCaseAct } from '../../core/perkara/act-roles.ts'
import { listApprovals } from '../../core/perkara/approval/requests.ts'
import { requireVillageSecond } from '../../core/perkara/approval/village-second.ts'
import { isOn, stepsOfAct } from '../../core/perkara/steps.ts'
import { correctionOf } from '../../core/perkara/undo/correction.ts'
import {
  isVillageWork,
  listVillageActRoles,
  VILLAGE_ROLES,
  type VillagePost,
} from '../../core/petugas/village-preset.ts'
import { chooseVillageRole } from '../../channels/office/desa/village-doors.ts'
import { ACTS } from './features.ts'

const luar = [...PIHAK, 'dinas'] as const
const POSTS = ['operator', 'head'] as const
const OTHER = { operator: 'head', head: 'operator' } as const
const NAMES = new Set(ACTS.map(({ tindakan }) => tindakan))

function officer(post: VillagePost, peran: string = VILLAGE_ROLES[post][0]) {
  return { petugas_id: post, peran, roles: VILLAGE_ROLES[post], tugas: [], kabkota: '3302', desa: '' }
}

const rolesFor = (post: VillagePost, tindakan: string) => listVillageActRoles(officer(post), tindakan)
const isOffered = (tindakan: string) => POSTS.some((post) => rolesFor(post, tindakan).length > 0)

/** She has the task in this role, its page opens in it, and so do the acts that answer it. */
function isReached(post: VillagePost, peran: string, work: string, page: string, acts: readonly string[]) {
  const one = officer(post, peran)
  const isOpen = chooseVillageRole(page, one, NAMES) === peran
  return isVillageWork(one, work) && isOpen && acts.every((name) => rolesFor(post, name).includes(peran))
}

/** The steps that the two can take. Their cases are all on the village's own branch. */
const STEPS = ACTS.filter(isCaseAct).flatMap((declared) =>
  stepsOfAct(declared)
    .filter((step) => isOn(step, luar) && step.jalur === 'desa')
    .filter((step) => POSTS.some((post) => rolesFor(post, declared.tindakan).includes(step.peran)))
    .map((step) => ({ declared, step })),
)

test('what one of a village’s two begins is a task of the other, who can confirm and refuse it', () => {
  const refused: string[] = []
  const approvals = listApprovals(ACTS, luar).filter(({ declared }) => isOffered(declared.tindakan))
  assert.ok(approvals.length > 10)
  for (const {
    declared: { tindakan },
    first,
    second,
  } of approvals)
    for (const post of POSTS)
      for (const peran of rolesFor(post, tindakan).filter((one) => first.some((role) => role === one))) {
        const begin = () => requireVillageSecond({ actor: officer(post, peran), luar }, tindakan, second)
        const acts = [tindakan, 'refuseUsul']
        if (
          second.some((role) =>
            isReached(OTHER[post], role, `persetujuan_${role}`, '/petugas/usul_tindakan', acts),
          )
        )
          begin()
        else {
          assert.throws(begin, { code: 'desa.operator_dahulu' }, `${post} begins ${tindakan} as ${peran}`)
          refused.push(post)
        }
      }
  assert.deepEqual(new Set(refused), new Set(['head']))
})

test('a note about aid is a task of the other of the two, whoever made it', () => {
  const acts = ['confirmCatatan', 'refuseCatatan']
  for (const [post, peran] of [
    ['head', 'kepala_opd'],
    ['operator', 'verifikator'],
  ] as const)
    for (const work of [`catatan_${peran}`, 'ubahan_sampel'])
      assert.ok(isReached(post, peran, work, '/petugas/catatan_bantuan', acts), `${post}: ${work}`)
})

test('no step from a status that a village’s case can reach needs a second officer', () => {
  const reached = new Set(['usulan diajukan'])
  for (const place of reached)
    for (const { step } of STEPS)
      if (`${step.jenis} ${step.dari}` === place && step.tindakan !== 'takeBackStep')
        reached.add(`${step.jenis} ${step.ke}`)
  assert.ok(reached.has('usulan diketik'))
  const own = STEPS.filter(({ step }) => reached.has(`${step.jenis} ${step.dari}`))
  assert.deepEqual(
    own.filter(({ step }) => step.peran_kedua).map(({ step }) => step),
    [],
  )
})

test('the correction of each act of a village is offered there too', () => {
  const corrections = [
    ...ACTS.filter((one) => !isCaseAct(one) && isOffered(one.tindakan)).map(({ correction }) => correction),
    ...STEPS.map(({ declared, step }) => correctionOf(declared, step)),
  ]
  const needed = corrections.flatMap((one) => {
    if (one === 'takeBack') return 'takeBackStep'
    return typeof one === 'object' && 'by' in one ? one.by.replace(/.*\//, '') : []
  })
  assert.ok(needed.length > 30)
  assert.deepEqual(
    needed.filter((name) => !isOffered(name)),
    [],
  )
})

/** Only pages that a village lacks have these. */
const ELSEWHERE = /^kantor\.(api|bantu\.dikirim|bulan|testSambungan|askKuota|nanti)\b/

test('no text or refusal sends a village to an administrator, or to a menu that it lacks', () => {
  // the words change for the whole process, which other files share
  const script = `
    import { Problem, PROBLEMS } from './src/platform/lib/problem.ts'
    import { useVillageWording } from './src/platform/lib/words/village-wording.ts'
    import { listTextKeys, textOf } from './src/platform/lib/words/words.ts'
    useVillageWording({ isLaptop: true })
    const texts = listTextKeys().filter((key) => /^(kantor|masalah)\\./.test(key)).map((key) => [key, textOf('id', key)])
    const refusals = Object.keys(PROBLEMS).map((code) => [code, new Problem(code).langkah])
    console.log(JSON.stringify([...texts, ...refusals]))`
  const argv = ['--import', './bin/tsx-hook.mjs', '--input-type=module', '--eval', script]
  const said = execFileSync(process.execPath, argv, { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 24 })
  const texts: [key: string, text: string][] = JSON.parse(said)
  const astray =
    /\badmin(istrator)?\b(?!\s*[,{}])|operator desa kab|(menu|halaman|di) Kantor\b|\bmenu (?!BLT|SIKS)[A-Z]/
  assert.deepEqual(
    texts.filter(([key, text]) => astray.test(text) && !ELSEWHERE.test(key)),
    [],
  )
  const keys = new Set(texts.map(([key]) => key))
  assert.deepEqual(
    Object.keys(LAPTOP).filter((key) => !keys.has(key)),
    [],
  )
})

import type { FastifyInstance } from 'fastify'
import type { Act } from '../../../platform/audit/act.ts'
import { htmlAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireActor } from '../../../platform/http/session.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { renderPage } from '../../../platform/web/page.tsx'
import { atOf } from '../forms/form-page.tsx'
import { readFrame } from '../frame/frame-store.ts'
import { runPage } from '../frame/run-page.ts'
import type { OfficeDeps } from '../frame/office.ts'
import { tellAidSteps } from './aid-steps.ts'
import { BULAN_SECTION, type MonthStep } from './bulan.ts'
import { BulanPage } from './bulan-page.tsx'
import { countTaken, readMonth } from './bulan-store.ts'
import { tellCaseSteps } from './case-steps.ts'
import { tellLetterSteps } from './letter-steps.ts'
import { tellMinistrySteps } from './ministry-steps.ts'

/** GET /petugas/bulan: the steps of this month in their order, for the head. */
export function addBulanPage(scope: FastifyInstance, deps: OfficeDeps): void {
  scope.get(BULAN_SECTION.path, async (request, reply) => {
    const actor = requireActor(request)
    if (!BULAN_SECTION.peran.includes(actor.peran)) throw new Problem('sesi.peran_salah')
    const html = await runPage(deps, request, async (act) => {
      const frame = await readFrame(act, deps, atOf(request))
      const regencies = []
      for (const kode of actor.kabkota.split(','))
        regencies.push({ nama: deps.wilayah.nama(kode), steps: await tellSteps(act, kode) })
      return renderPage(<BulanPage frame={frame} regencies={regencies} now={act.now} />)
    })
    return sendAnswer(reply, htmlAnswer(html))
  })
}

async function tellSteps(act: Act, kode_kabkota: string): Promise<MonthStep[]> {
  const month = await readMonth(act, kode_kabkota)
  const taken = await countTaken(act, month)
  return [
    ...tellCaseSteps(month, taken),
    ...(await tellLetterSteps(act, month)),
    ...(await tellMinistrySteps(act, month, taken)),
    ...(await tellAidSteps(act, month)),
  ]
}
